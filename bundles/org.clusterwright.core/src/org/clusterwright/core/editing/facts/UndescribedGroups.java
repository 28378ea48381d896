package org.clusterwright.core.editing.facts;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.text.WordList;

/** The volume groups that services activate although the design does not describe them, as after an import. */
public final class UndescribedGroups {
	private static final int MOST_NAMES = 8;

	private UndescribedGroups() {
	}

	/** Empty if there are none. */
	public static Optional<String> sentence(EffectiveCluster cluster) {
		Set<String> described = cluster.volumes().groups().stream().map(group -> group.name().value())
				.collect(Collectors.toSet());
		List<String> names = cluster.services().defined().stream().filter(resource -> resource.type().equals("lvm"))
				.flatMap(resource -> resource.parameter("vg-name").stream()).map(name -> name.value().value())
				.filter(name -> !described.contains(name)).distinct().toList();
		String listed = names.size() <= MOST_NAMES ? WordList.of(names)
				: String.join(", ", names.subList(0, MOST_NAMES)) + " and " + (names.size() - MOST_NAMES) + " more";
		return names.isEmpty() ? Optional.empty() : Optional.of("Activated by services, but not described here: "
				+ listed + ". To get their volumes, import /etc/lvm/backup of a node.");
	}
}
