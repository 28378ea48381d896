package org.clusterwright.model.stack.pacemaker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;

/** The stated resources that {@code depend}, {@code runs-with} and {@code avoid} can name. */
final class StatedTargets {

	/** {@code need} is the promoted instance of a promotable clone. */
	record Target(CibDraft.Need need, boolean isClone) {
	}

	private final Map<String, Target> byId = new HashMap<>();

	StatedTargets(List<ConfigElement> tops) {
		for (ConfigElement top : tops) {
			boolean isClone = top.tag().matches("clone|master|bundle");
			boolean promotes = top.tag().equals("master") || Optional.ofNullable(CibView.meta(top).get("promotable"))
					.filter(on -> CibResource.isTrue(on.value())).isPresent();
			// A constraint must name the clone, not what is inside it.
			top.all().filter(part -> part == top ? !top.tag().equals("template")
					: part.tag().equals("primitive") || part.tag().equals("group")).forEach(part -> byId.put(part.id(),
							new Target(new CibDraft.Need(isClone ? top.id() : part.id(), promotes), isClone)));
		}
	}

	/** By {@code service:ID} or {@code vm:ID}. */
	Optional<Target> find(String reference) {
		return Optional.of(reference).filter(text -> text.matches("(?:service|vm):.*"))
				.map(text -> byId.get(text.substring(text.indexOf(':') + 1)));
	}
}
