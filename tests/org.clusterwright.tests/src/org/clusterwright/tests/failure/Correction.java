package org.clusterwright.tests.failure;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.tests.failure.RandomSite.Mention;
import org.clusterwright.tests.failure.RandomSite.Service;
import org.clusterwright.tests.failure.ReleaseComparison.Harm;
import org.clusterwright.tests.failure.ReleaseComparison.Outage;
import org.clusterwright.tests.failure.ReleaseComparison.Port;

/** The only ways in which an unchanged design may behave differently than in a release. */
enum Correction {
	STARTS_A_STOPPED_SERVICE("may move once, so that the stopped one can start"),
	NEEDS_ITS_FILES("leaves a node that has lost that mount"),
	ONLY_SERVER_IS_OPEN("is the only server of a service with `clients`"),
	PEERS_CONNECT("ports that its instances use among themselves"),
	BACK_END_CLOSES("closes that port again"),
	GUESSED_TIE_ENDS("removes the tie"),
	LEADER_STAYS("stays where it is, and the follower waits"),
	LEADERS_PART("waits while they are on different nodes"),
	LEADER_CHOOSES("goes by its own copies and its failover domain again"),
	LEADERS_JOIN("One of the two moves once, and the follower starts"),
	ONLY_NODES("admits only the nodes' own addresses");

	/** Words of its upgrade note in CHANGELOG.md. */
	final String note;

	Correction(String note) {
		this.note = note;
	}

	static Optional<Correction> of(Harm harm, RandomSite site, String release) {
		// The sites list no client in that subnet, and each node has a rule of its own.
		if (harm instanceof Port port && !port.opens()
				&& port.rule().matches("ip saddr 192.168.10.0/24 \\w+ dport \\S+")) {
			return Optional.of(ONLY_NODES);
		}
		if (harm instanceof Outage outage && !release.equals("1.6") && leadersHaveJoined(outage, site)) {
			return Optional.of(LEADERS_JOIN);
		}
		if (!List.of("1.3", "1.4").contains(release)) {
			return Optional.empty();
		}
		boolean isFrom13 = release.equals("1.3");
		return Optional.ofNullable(switch (harm) {
			case Port port -> ofPort(port, isFrom13);
			case Outage outage -> ofOutage(outage, site, isFrom13);
		});
	}

	private static Correction ofPort(Port port, boolean isFrom13) {
		if (port.opens() != isFrom13) {
			return null;
		}
		if (isFrom13 && port.rule().matches("ip saddr 192.168.10.\\d+ tcp dport (4369|25672)")) {
			return PEERS_CONNECT;
		}
		if (port.service().isEmpty() || !port.rule().matches("ip saddr 10.0.0.0/8 .* (6379|873|5672|110|143|99[35])")) {
			return null;
		}
		if (port.service().get().server().isPresent()) {
			return isFrom13 ? null : BACK_END_CLOSES;
		}
		return isFrom13 ? ONLY_SERVER_IS_OPEN : null;
	}

	private static Correction ofOutage(Outage outage, RandomSite site, boolean isFrom13) {
		Set<Service> family = site.family(outage.service());
		String copy = outage.trouble().copy();
		if (outage.isDown()) {
			if (!isFrom13 && leadersHaveParted(outage)) {
				return LEADERS_PART;
			}
			boolean followerLostItsCopy = outage.trouble().score().isEmpty() && outage.service().withLeaders().stream()
					.anyMatch(follower -> follower.copies().contains(copy) && !follower.leaders().isEmpty()
							&& follower.leaders().stream().allMatch(leader -> runs(outage.today(), leader)));
			return followerLostItsCopy ? LEADER_STAYS : null;
		}
		if (family.stream().anyMatch(other -> !runs(outage.old(), other) && runs(outage.today(), other))) {
			return STARTS_A_STOPPED_SERVICE;
		}
		if (isFrom13 && copy.equals(RandomSite.SHARED_COPY)
				&& family.stream().anyMatch(other -> other.mention() == Mention.PATH)) {
			return NEEDS_ITS_FILES;
		}
		if (!isFrom13 && family.size() > 1 && leaderHasChosen(outage, family)) {
			return LEADER_CHOOSES;
		}
		if (!isFrom13 && family.stream().anyMatch(other -> other.mention() == Mention.TEXT
				|| other.mention() == Mention.PATH && !RandomSite.STORAGE_NODES.containsAll(other.nodes()))) {
			return GUESSED_TIE_ENDS;
		}
		return null;
	}

	/** A service has moved and runs again, because leaders that were apart have met. */
	private static boolean leadersHaveJoined(Outage outage, RandomSite site) {
		return !outage.isDown() && site.family(outage.service()).stream().filter(Service::hasIndependentLeaders)
				.anyMatch(follower -> nodesOfLeaders(outage.old(), follower) > 1
						&& nodesOfLeaders(outage.today(), follower) == 1);
	}

	private static long nodesOfLeaders(SettledCluster cluster, Service follower) {
		return follower.withLeaders().stream().map(service -> cluster.running().get(service.name()))
				.filter(Objects::nonNull).distinct().count();
	}

	/** One has left its own bad copy and both run, where 1.4.0 let each one's copies hold or stop the other. */
	private static boolean leadersHaveParted(Outage outage) {
		List<Service> leaders = outage.service().leaders();
		return leaders.stream().allMatch(leader -> !leader.copies().isEmpty() && runs(outage.today(), leader))
				&& leaders.stream().anyMatch(leader -> leader.copies().contains(outage.trouble().copy()))
				&& leaders.stream().map(leader -> outage.today().running().get(leader.name())).distinct().count() > 1;
	}

	/** It fails back as its domain says, or leaves its own bad copy, where 1.4.0 let a follower outweigh that. */
	private static boolean leaderHasChosen(Outage outage, Set<Service> family) {
		String node = outage.today().running().get(outage.service().name());
		return family.stream().filter(leader -> leader.leaders().isEmpty())
				.anyMatch(leader -> leader.failsBack() && leader.nodes().stream()
						.filter(RandomSite.STORAGE_NODES::contains).limit(1).anyMatch(node::equals)
						|| leader.copies().contains(outage.trouble().copy()) && !node.equals(outage.trouble().node()));
	}

	private static boolean runs(SettledCluster cluster, Service service) {
		return cluster.running().containsKey(service.name());
	}
}
