package org.clusterwright.model.stack.pacemaker;

import java.util.Optional;

import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;

/** The arbiter outside the cluster. {@code host} is its address where the design has a {@code host} of that name, so that quorum does not depend on DNS. */
public record QuorumDevice(Section design, Optional<Effective<String>> host, Effective<String> algorithm, Effective<Long> votes) {
	public static Optional<QuorumDevice> of(EffectiveCluster cluster) {
		return cluster.daemons().section("qdevice").map(section -> {
			Effective<String> algorithm = cluster.daemons().value("qdevice", "algorithm").orElseThrow();
			long votes = algorithm.value().equals("lms") ? Math.max(1, cluster.nodes().size() - 1) : 1;
			return new QuorumDevice(section, Settings.text(section, "host").map(h -> resolve(cluster, h)), algorithm,
					Effective.derived(votes, section, "one vote with ffsplit, one fewer than there are nodes with lms", algorithm.origin()));
		});
	}

	/** The name under which we log in to its host: the one in the design, unless a node has that too. */
	public Optional<String> loginName(EffectiveCluster cluster) {
		return Settings.text(design, "host").map(Effective::value)
				.filter(name -> cluster.nodes().stream().noneMatch(node -> node.name().value().equals(name)))
				.or(() -> host.map(Effective::value));
	}

	private static Effective<String> resolve(EffectiveCluster cluster, Effective<String> name) {
		return Statements.all(cluster.design(), Host.class).stream().filter(h -> name.value().equals(h.getName()) && h.getAddress() != null).findFirst()
				.map(h -> Effective.set(h.getAddress().toString(), h, h.eClass().getEStructuralFeature("address"))).orElse(name);
	}
}
