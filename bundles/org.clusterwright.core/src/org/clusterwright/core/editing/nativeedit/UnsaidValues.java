package org.clusterwright.core.editing.nativeedit;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.formats.meaning.TreeMeaning;
import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.cib.UsualIds;
import org.clusterwright.model.config.ConfigElement;

/**
 * Fills in what a typed CIB leaves to the tool, as the design's statements would. Otherwise the statements would have
 * to spell out crmsh's habits, and that an attribute is absent.
 */
final class UnsaidValues {
	private UnsaidValues() {
	}

	/** Changes only those elements of {@code typed} that differ from the generated ones. */
	static void fill(CibStyle style, ConfigElement generated, ConfigElement typed) {
		if (style == CibStyle.CRM) {
			return;
		}
		Map<String, ConfigElement> known = new HashMap<>();
		generated.all().forEach(element -> known.putIfAbsent(element.id(), element));
		Set<ConfigElement> namedByCrm = UsualIds.in(CibStyle.CRM, typed);
		for (ConfigElement element : typed.all().toList()) {
			ConfigElement before = known.get(element.id());
			if (element.tag().equals("rsc_order") && element.value("first").isPresent()) {
				fillActions(element, before);
			} else if (before == null && namedByCrm.contains(element)) {
				element.set("id", "");
				if (element.tag().equals("op") && element.value("interval").equals(Optional.of("0"))) {
					element.set("interval", "0s");
				}
			}
		}
		UsualIds.fill(style, typed);
	}

	/** Pacemaker takes "start" for a missing first action, and the first action for a missing second one. */
	private static void fillActions(ConfigElement order, ConfigElement before) {
		if (before == null || !TreeMeaning.values(before).equals(TreeMeaning.values(order))) {
			String first = order.value("first-action").orElse("start");
			order.set("first-action", first).set("then-action", order.value("then-action").orElse(first));
		}
	}
}
