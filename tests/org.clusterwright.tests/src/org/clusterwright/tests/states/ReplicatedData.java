package org.clusterwright.tests.states;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The copies of a promotable resource: DRBD, or a database that replicates itself. A client writes all the time. */
final class ReplicatedData {
	static final String UP_TO_DATE = "UpToDate";
	static final String CONSISTENT = "Consistent";
	static final String OUTDATED = "Outdated";
	static final String INCONSISTENT = "Inconsistent";
	static final String DISKLESS = "Diskless";
	/** A resync gets on only while the product waits. */
	private static final int PAUSES_PER_RESYNC = 2;

	static final class Copy {
		/** The truth: it has every write. No answer tells this. */
		boolean isCurrent = true;
		String disk = UP_TO_DATE;
		boolean isBlank;
		boolean isStandAlone;
		boolean hasDiverged;
		int pausesLeft;
		final Set<Machine> outdatedPeers = new HashSet<>();
	}

	final String id;
	final boolean isDrbd;
	/** After its next start, DRBD connects only once the product has paused this often. No copy is good until then. */
	int pausesToConnect;
	private boolean isConnecting;
	private final ModelCluster cluster;
	private final Map<Machine, Copy> copies = new HashMap<>();
	private List<Machine> unbanned;

	ReplicatedData(ModelCluster cluster, String id) {
		this.cluster = cluster;
		this.id = id;
		isDrbd = id.startsWith("drbd-");
		unbanned = cluster.nodes;
	}

	Copy on(Machine node) {
		return copies.computeIfAbsent(node, _ -> new Copy());
	}

	boolean isUp(Machine node) {
		return node.running.containsKey(id);
	}

	/** Those that it is connected to. */
	List<Machine> peers(Machine node) {
		return cluster.nodes.stream().filter(other -> other != node && isUp(node) && isUp(other) && node.reaches(other)
				&& !on(node).isStandAlone && !on(other).isStandAlone && !isConnecting).toList();
	}

	private boolean hasSource(Machine node) {
		return peers(node).stream().anyMatch(peer -> on(peer).disk.equals(UP_TO_DATE));
	}

	/** A DRBD primary reads from a peer what it lacks. */
	boolean readsCurrentData(Machine node) {
		return on(node).isCurrent || isDrbd && peers(node).stream().anyMatch(peer -> on(peer).isCurrent);
	}

	/** It waits for a fencing, or has no data to work on. */
	boolean isFrozen(Machine node) {
		return isDrbd && node.isPromoted(id) && (!on(node).outdatedPeers.containsAll(node.unclean.keySet())
				|| !canPromote(node));
	}

	boolean canPromote(Machine node) {
		return !isDrbd || !isConnecting && on(node).disk.equals(UP_TO_DATE) || hasSource(node);
	}

	/** As drbd_update_master_score in DRBD's agent sets it by default; or with the scores of the pgsql agent. */
	Optional<String> score(Machine node) {
		boolean isGood = on(node).disk.equals(UP_TO_DATE);
		if (!isUp(node) || !canPromote(node)) {
			return Optional.empty();
		} else if (!isDrbd) {
			return Optional.of(node.isPromoted(id) ? "1000" : isGood ? "100" : "-INFINITY");
		}
		return Optional.of(!isGood ? "10" : node.isPromoted(id) || knowsAllPeers(node) ? "10000" : "1000");
	}

	private boolean knowsAllPeers(Machine node) {
		return cluster.nodes.stream().allMatch(other -> other == node || peers(node).contains(other)
				|| on(node).outdatedPeers.contains(other));
	}

	/** Called before an orderly stop. */
	void disconnect(Machine node) {
		if (on(node).disk.equals(UP_TO_DATE) && peers(node).stream().anyMatch(peer -> peer.isPromoted(id))) {
			on(node).disk = OUTDATED;
		}
	}

	/** Follows a change of roles or connections. */
	void update() {
		isConnecting |= pausesToConnect > 0 && cluster.nodes.stream().noneMatch(this::isUp);
		for (Machine node : cluster.nodes) {
			Copy copy = on(node);
			copy.outdatedPeers.removeAll(peers(node));
			if (isDrbd && !isUp(node) && copy.disk.equals(UP_TO_DATE) && !knowsAllPeers(node)) {
				copy.disk = CONSISTENT;
			} else if (isUp(node) && copy.isCurrent && (!isDrbd || !peers(node).isEmpty())) {
				copy.disk = UP_TO_DATE;
			}
		}
		for (Machine node : cluster.nodes) {
			Copy copy = on(node);
			if (copy.isCurrent || copy.disk.equals(DISKLESS)
					|| peers(node).stream().noneMatch(peer -> on(peer).isCurrent)) {
				copy.pausesLeft = 0;
			} else if (copy.pausesLeft == 0) {
				copy.disk = INCONSISTENT;
				copy.pausesLeft = PAUSES_PER_RESYNC;
			}
		}
		cluster.nodes.stream().filter(node -> node.isPromoted(id) && !isFrozen(node) && readsCurrentData(node)
				&& node.unclean.isEmpty()).findFirst().ifPresent(this::write);
		cluster.nodes.stream().filter(node -> isDrbd && isUp(node) && on(node).isCurrent && unbanned.contains(node))
				.findFirst().ifPresent(node -> banAllBut(node, other -> unbanned.contains(other)
						|| peers(node).contains(other) && on(other).isCurrent));
	}

	private void write(Machine primary) {
		List<Machine> away = cluster.nodes.stream().filter(node -> node != primary && !peers(primary).contains(node))
				.toList();
		for (Machine node : away) {
			on(node).isCurrent = false;
			on(node).disk = isDrbd ? on(node).disk : OUTDATED;
		}
		on(primary).outdatedPeers.addAll(away);
		if (isDrbd) {
			banAllBut(primary, node -> unbanned.contains(node) && !away.contains(node));
		}
	}

	/** DRBD's handlers run only when something changes, so a ban that somebody deletes stays deleted. */
	private void banAllBut(Machine caller, Predicate<Machine> isAllowed) {
		List<Machine> allowed = cluster.nodes.stream().filter(isAllowed).toList();
		if (allowed.equals(unbanned) || !caller.runsPacemaker) {
			return;
		}
		unbanned = allowed;
		String prefix = "drbd-fence-by-handler-" + id.substring("drbd-".length()) + "-";
		String clone = id + "-clone";
		String ban = "<rsc_location rsc=\"" + clone + "\" id=\"" + prefix + clone + "\">\n<rule role=\"Master\" "
				+ "score=\"-INFINITY\" id=\"" + prefix + "rule-" + clone + "\">\n"
				+ Texts.lines(allowed.stream().map(node -> "<expression attribute=\"#uname\" operation=\"ne\" value=\""
						+ node.uname + "\" id=\"" + prefix + "expr-" + node.id + "-" + clone + "\"/>"))
				+ "</rule>\n</rsc_location>\n";
		cluster.configure(caller, caller.configuration
				.replaceAll("(?s)<rsc_location [^>]*" + prefix + clone + ".*?</rsc_location>\n", "")
				.replace("</constraints>", (allowed.equals(cluster.nodes) ? "" : ban) + "</constraints>"));
	}

	/** Returns whether a resync was under way, or DRBD has connected. */
	boolean pause() {
		if (isConnecting) {
			isConnecting = --pausesToConnect > 0;
			return !isConnecting;
		}
		List<Copy> syncing = copies.values().stream().filter(copy -> copy.pausesLeft > 0).toList();
		syncing.forEach(copy -> copy.isCurrent = --copy.pausesLeft == 0);
		return !syncing.isEmpty();
	}
}
