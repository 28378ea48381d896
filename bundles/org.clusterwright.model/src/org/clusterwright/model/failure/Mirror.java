package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Span;

/** One DRBD resource through a failure: who still replicates with whom, what the fencing policy makes of it, and on which nodes the data can be used. */
final class Mirror {
	enum Access {
		OK, FROZEN, NO_QUORUM, OUTDATED, IO_ERRORS, NO_DATA
	}

	final ReplicatedResource resource;

	private final EffectiveCluster cluster;
	private final Membership membership;
	private final List<EffectiveNode> hosts;
	private final List<EffectiveNode> primaries;
	private final Optional<EffectiveNetwork> network;
	private final String policy;
	private Rack seen;
	private List<List<EffectiveNode>> sides;

	Mirror(EffectiveCluster cluster, ReplicatedResource resource, Membership membership, List<EffectiveNode> primaries) {
		this.cluster = cluster;
		this.resource = resource;
		this.membership = membership;
		this.primaries = new ArrayList<>(primaries);
		hosts = resource.hosts().stream().map(ReplicaHost::node).distinct().toList();
		// An address in none of the design's subnets is reached through a router.
		network = new ReplicationNetworks(cluster).of(resource).stream().findFirst()
				.or(() -> resource.hosts().stream().flatMap(h -> h.address().stream()).findFirst().flatMap(a -> Wiring.of(cluster).network(a.value())))
				.or(cluster.networks()::replicationNetwork);
		policy = option("disk", "fencing");
	}

	/** The running hosts, grouped by who replicates with whom. */
	List<List<EffectiveNode>> sides() {
		Rack rack = membership.rack();
		if (rack != seen) {
			seen = rack;
			sides = Wiring.groups(hosts.stream().filter(rack::isRunning).toList(), (a, b) -> network.map(n -> rack.reaches(a, b, n)).orElse(true));
		}
		return sides;
	}

	void demote(List<EffectiveNode> nodes) {
		primaries.removeAll(nodes);
	}

	boolean isWhole() {
		return sides().size() == 1 && sides().getFirst().size() == hosts.size();
	}

	boolean hasFencing() {
		return policy.startsWith("resource-");
	}

	/** Whether I/O waits for the fence-peer handler. */
	boolean freezes() {
		return policy.equals("resource-and-stonith");
	}

	boolean hasOwnHandler() {
		return option("handlers", "fence-peer").contains(cluster.replication().fencePeer());
	}

	/** Until DRBD gives up on a silent peer. A write would time out sooner. */
	Span detection() {
		Optional<Effective<String>> interval = cluster.replication().option(resource, "net", "ping-int");
		return new Span(number("net", "ping-int") * 1000 + number("net", "ping-timeout") * 100, "DRBD ping-int + ping-timeout",
				interval.filter(Effective::isSet).map(i -> i.origin().element()));
	}

	/** The sides that have a Primary and, if DRBD counts votes, quorum. */
	List<List<EffectiveNode>> writers() {
		return sides().stream().filter(s -> hasQuorum(s) && s.stream().anyMatch(primaries::contains)).toList();
	}

	/** The hosts that a side has lost although they are still in its cluster. */
	List<EffectiveNode> estranged(List<EffectiveNode> side) {
		return hosts.stream().filter(h -> !side.contains(h) && membership.partitionOf(side.getFirst()).contains(h)).toList();
	}

	Access access(EffectiveNode node) {
		List<EffectiveNode> side = sides().stream().filter(s -> s.contains(node)).findFirst().orElse(List.of());
		if (side.stream().noneMatch(this::hasCopy)) {
			return Access.NO_DATA;
		}
		if (hasLostDisk(node) && option("disk", "on-io-error").equals("pass_on")) {
			return Access.IO_ERRORS;
		}
		if (side.size() == hosts.size()) {
			return Access.OK;
		}
		if (!hasQuorum(side)) {
			return option("options", "on-no-quorum").equals("io-error") ? Access.NO_QUORUM : Access.FROZEN;
		}
		if (!writers().isEmpty() && !writers().contains(side) && hasFencing() && !estranged(side).isEmpty()) {
			return Access.OUTDATED;
		}
		boolean unfenced = membership.unclean(node).stream().anyMatch(h -> hosts.contains(h) && !side.contains(h));
		boolean unanswered = !estranged(side).isEmpty() && (cluster.failover().fencesForDrbd() || writers().size() > 1);
		return freezes() && (unfenced || unanswered) ? Access.FROZEN : Access.OK;
	}

	/** {@code usedTwice} says that a service on it runs on two nodes. */
	Replica.State state(boolean usedTwice) {
		List<EffectiveNode> running = sides().stream().flatMap(List::stream).toList();
		if (hosts.stream().noneMatch(this::hasCopy)) {
			return hosts.stream().anyMatch(this::hasLostDisk) ? Replica.State.LOST : Replica.State.OFFLINE;
		}
		if (running.stream().noneMatch(this::hasCopy)) {
			return Replica.State.OFFLINE;
		}
		if (isWhole()) {
			return hosts.stream().anyMatch(this::hasLostDisk) ? Replica.State.DEGRADED : Replica.State.CONNECTED;
		}
		long writing = writers().stream().filter(s -> access(s.getFirst()) == Access.OK).count();
		if (writing > 1 || usedTwice && sides().size() > 1) {
			return Replica.State.SPLIT_BRAIN;
		}
		return writing == 0 && running.stream().anyMatch(n -> access(n) == Access.FROZEN) ? Replica.State.FROZEN : Replica.State.DEGRADED;
	}

	/** What the resource does about failed backing disks, as the ends of sentences that begin with its name. */
	List<String> diskTrouble() {
		String reaction = option("disk", "on-io-error").equals("pass_on") ? ": I/O errors are passed on to what runs there (on-io-error pass_on)" : ": it detaches"
				+ (hosts.stream().anyMatch(this::hasCopy) ? " and uses a peer's copy" : "");
		return hosts.stream().filter(h -> hasLostDisk(h) && membership.rack().isRunning(h)).map(h -> "the backing disk on " + h.name().value() + " is gone" + reaction).toList();
	}

	/** Whether a node has detached its disk, and reads from a peer. */
	boolean isDetached(EffectiveNode node) {
		return hasLostDisk(node) && access(node) == Access.OK;
	}

	private boolean hasQuorum(List<EffectiveNode> side) {
		String quorum = cluster.replication().hasQuorum(resource) ? option("options", "quorum") : "1";
		return side.size() >= (quorum.matches("[0-9]{1,2}") ? Integer.parseInt(quorum) : quorum.equals("all") ? hosts.size() : hosts.size() / 2 + 1);
	}

	private boolean hasCopy(EffectiveNode node) {
		return resource.hosts().stream().anyMatch(h -> h.node() == node && !h.isDiskless()) && !hasLostDisk(node);
	}

	private boolean hasLostDisk(EffectiveNode node) {
		Disks disks = membership.rack().disks();
		return disks.isHit(node) && resource.volumes().stream().flatMap(v -> v.on(node).stream())
				.flatMap(d -> Stream.concat(d.disk().map(Effective::value).stream(), d.metaDevice().stream())).anyMatch(path -> disks.isLost(node, path));
	}

	private String option(String section, String name) {
		return cluster.replication().option(resource, section, name).map(Effective::value).orElse("");
	}

	private long number(String section, String name) {
		return option(section, name).matches("[0-9]{1,9}") ? Long.parseLong(option(section, name)) : 0;
	}
}
