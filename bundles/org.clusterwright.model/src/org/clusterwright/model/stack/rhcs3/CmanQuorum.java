package org.clusterwright.model.stack.rhcs3;

import java.util.List;
import java.util.Optional;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Quorum;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Counts;

/** Votes, and the identity that cman gives the cluster. Numbers from cman(5), qdisk(5) and the tutorial. */
final class CmanQuorum implements Quorum {
	private final EffectiveCluster cluster;

	CmanQuorum(EffectiveCluster cluster) {
		this.cluster = cluster;
	}

	@Override
	public Optional<Section> disk() {
		return Statements.section(cluster.design(), "quorumd");
	}

	/** Whether cman's two_node is on: written, or because there are two nodes of one vote and no quorum disk. */
	@Override
	public Effective<Boolean> twoNode() {
		Optional<Effective<Boolean>> written = cman().flatMap(c -> Settings.flag(c, "two-node"));
		if (written.isPresent()) {
			return written.get();
		}
		Optional<Effective<String>> kind = Settings.text(cluster.design(), "quorum");
		if (kind.isPresent()) {
			return kind.get().map("two-node"::equals);
		}
		boolean follows = cluster.nodes().size() == 2 && disk().isEmpty() && cluster.nodes().stream().allMatch(n -> n.votes().value() == 1);
		return Effective.derived(follows, cluster.design(), "two nodes with one vote each and no quorum disk");
	}

	/** expected_votes of cluster.conf; absent where cman's own sum of the nodes' votes is meant. */
	@Override
	public Optional<Effective<Long>> expectedVotes() {
		Optional<Effective<Long>> written = cman().flatMap(c -> Settings.parsed(c, "expected-votes", Counts::parse));
		if (written.isPresent()) {
			return written;
		}
		if (twoNode().value()) {
			return Optional.of(Effective.derived(1L, cluster.design(), "cman(5): two_node needs expected_votes 1", twoNode().origin()));
		}
		return diskVotes().map(d -> Effective.derived(nodeVotes() + d.value(), disk().map(Block.class::cast).orElse(cluster.design()),
				"the sum of the node and quorum disk votes", d.origin()));
	}

	/** Votes of the quorum disk, where there is one: written, or one less than there are nodes. */
	@Override
	public Optional<Effective<Long>> diskVotes() {
		return disk().map(d -> Settings.parsed(d, "votes", Counts::parse)
				.orElseGet(() -> Effective.derived(Math.max(0L, cluster.nodes().size() - 1L), d, "qdisk(5): the number of nodes minus one")));
	}

	@Override
	public long nodeVotes() {
		return cluster.nodes().stream().mapToLong(n -> n.votes().value()).sum();
	}

	@Override
	public long quorum() {
		long expected = Math.max(expectedVotes().map(Effective::value).orElse(0L), twoNode().value() ? 0 : totalVotes());
		return twoNode().value() ? 1 : expected / 2 + 1;
	}

	/**
	 * The number of the cluster on the wire: written, or predicted by cman's rule, FNV-1a of the name folded to 16 bits. The rule was checked
	 * against the tutorial's cluster only.
	 */
	@Override
	public Effective<Long> clusterId() {
		Optional<Effective<Long>> written = cman().flatMap(c -> Settings.parsed(c, "cluster-id", Counts::parse));
		return written.orElseGet(() -> Effective.derived(idOf(cluster.name().value()), cluster.design(), "the FNV-1a hash of the cluster name, folded to 16 bits",
				cluster.name().origin()));
	}

	@Override
	public Optional<Effective<Address>> multicast() {
		Optional<Effective<String>> transport = cluster.daemons().value("cman", "transport");
		boolean broadcast = cman().flatMap(c -> Settings.flag(c, "broadcast")).map(Effective::value).orElse(false);
		if (broadcast || transport.isPresent() && List.of("udpu", "udpb").contains(transport.get().value())) {
			return Optional.empty();
		}
		Optional<Effective<Address>> written = cman().flatMap(c -> Settings.parsed(c, "multicast", Address::parse));
		Effective<Long> id = clusterId();
		return written.or(() -> Optional.of(Effective.derived(predicted(id.value()), cluster.design(), "239.192 followed by the cluster ID", id.origin())));
	}

	@Override
	public Effective<Long> port() {
		return cman().flatMap(c -> Settings.parsed(c, "port", Counts::parse)).orElseGet(() -> Effective.byDefault(cluster.catalog().defaultNumber("cman", "port"), cluster.design(), "cman(5)"));
	}

	private static Address predicted(long id) {
		return new Address(239L << 24 | 192L << 16 | (id >> 8 & 255) << 8 | id % 255);
	}

	private static long idOf(String name) {
		int hash = 0x811c9dc5;
		for (byte b : name.getBytes(java.nio.charset.StandardCharsets.UTF_8)) {
			hash = (hash ^ b & 0xff) * 0x01000193;
		}
		return hash >>> 16 ^ hash & 0xffff;
	}

	private Optional<Section> cman() {
		return Statements.section(cluster.design(), "cman");
	}
}
