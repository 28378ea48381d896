package org.clusterwright.model.stack.pacemaker;

import java.util.Optional;

import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Quorum;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Counts;

/** Votes as votequorum(5) counts them. The quorum device takes the place of a quorum disk. */
final class VoteQuorum implements Quorum {
	private final EffectiveCluster cluster;

	VoteQuorum(EffectiveCluster cluster) {
		this.cluster = cluster;
	}

	@Override
	public Effective<Boolean> twoNode() {
		boolean follows = cluster.nodes().size() == 2 && disk().isEmpty() && cluster.nodes().stream().allMatch(n -> n.votes().value() == 1)
				&& cluster.daemons().section("votequorum").flatMap(s -> Settings.flag(s, "auto-tie-breaker")).filter(Effective::value).isEmpty();
		return Settings.text(cluster.design(), "quorum").filter(k -> !k.value().equals("with-disk")).map(k -> k.map("two-node"::equals))
				.orElseGet(() -> Effective.derived(follows, cluster.design(), "two nodes with one vote each and no tie-breaker"));
	}

	@Override
	public Optional<Section> disk() {
		return cluster.daemons().section("qdevice");
	}

	@Override
	public Optional<Effective<Long>> expectedVotes() {
		return number("votequorum", "expected-votes");
	}

	@Override
	public Optional<Effective<Long>> diskVotes() {
		return QuorumDevice.of(cluster).map(QuorumDevice::votes);
	}

	@Override
	public long nodeVotes() {
		return cluster.nodes().stream().mapToLong(n -> n.votes().value()).sum();
	}

	@Override
	public long quorum() {
		return twoNode().value() ? 1 : Math.max(expectedVotes().map(Effective::value).orElse(0L), totalVotes()) / 2 + 1;
	}

	@Override
	public Effective<Long> clusterId() {
		return Effective.byDefault(0L, cluster.design(), "corosync 3 identifies a cluster by its name");
	}

	@Override
	public Optional<Effective<Address>> multicast() {
		return Optional.empty();
	}

	@Override
	public Effective<Long> port() {
		return DaemonPorts.configuredPort(CorosyncTree.of(cluster), 0).map(port -> port.map(Integer::longValue)).orElseGet(() -> Effective.byDefault(cluster.catalog().defaultNumber("totem", "port"), cluster.design(), "corosync.conf(5)"));
	}

	private Optional<Effective<Long>> number(String section, String key) {
		return cluster.daemons().section(section).flatMap(s -> Settings.parsed(s, key, Counts::parse));
	}
}
