package org.clusterwright.core.editing.edits;

import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.NicNames;
import org.clusterwright.model.effective.Statements;

/**
 * The NICs that are renamed on all nodes or on none. One node without their MAC addresses changes the network files of
 * all others.
 */
public record RenamedNics(Set<String> names) {
	public static RenamedNics in(EffectiveCluster cluster) {
		return new RenamedNics(cluster.nodes().stream()
				.flatMap(node -> Statements.all(node.design(), Nic.class).stream())
				.filter(nic -> nic.getBond() == null && NicNames.hasKernelName(nic) && cluster.nicNames().isPinned(nic))
				.map(Nic::getName).collect(Collectors.toUnmodifiableSet()));
	}

	/** Whether they lose their names when this node is added. */
	public boolean needMacsOf(Node added) {
		return Statements.all(added, Nic.class).stream()
				.anyMatch(nic -> nic.getMac() == null && nic.getName() != null && names.contains(nic.getName()));
	}
}
