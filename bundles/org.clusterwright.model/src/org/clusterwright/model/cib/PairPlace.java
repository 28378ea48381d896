package org.clusterwright.model.cib;

import java.util.LinkedHashMap;
import java.util.Map;

import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;

/**
 * Where an nvpair stands in a CIB.
 *
 * @param holder the tag of the element around its set, such as {@code node}, {@code crm_config} or {@code group}
 * @param id     that element's ID; empty if it has none
 * @param type   that element's agent, without class and provider; empty if it has none
 * @param set    the tag of its set, such as {@code meta_attributes}
 */
public record PairPlace(String holder, String id, String type, String set, String name) {
	/** The nvpairs of a configuration, in the order of the text. */
	public static Map<ConfigElement, PairPlace> in(CibView cib) {
		Map<ConfigElement, PairPlace> places = new LinkedHashMap<>();
		cib.root().child("configuration").stream().flatMap(ConfigElement::all).forEach(holder -> {
			for (ConfigElement set : holder.children()) {
				set.children("nvpair").forEach(pair -> places.put(pair, new PairPlace(holder.tag(), holder.id(),
						holder.value("type").orElse(""), set.tag(), pair.value("name").orElse(""))));
			}
		});
		return places;
	}
}
