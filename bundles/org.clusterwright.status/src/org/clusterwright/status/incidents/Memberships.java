package org.clusterwright.status.incidents;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Who is in corosync's lists of members. Those have only IDs, and the logs seldom tie every ID to a name. */
final class Memberships {
	/** Pacemaker names the lost nodes within this time of corosync's list. */
	private static final long NAMING_MILLIS = 5000;

	private final IncidentTimeline timeline;
	private final Set<String> names = new TreeSet<>();
	/** The lists that are longer than their host's previous one. */
	private final Set<Logged> grown = new HashSet<>();
	/** For each list, the nodes that its host saw join, if no list has lacked anybody since. */
	private final Map<Logged, Set<String>> kept = new HashMap<>();
	/** The cluster has at least this many nodes. */
	private int size;

	Memberships(IncidentTimeline timeline) {
		this.timeline = timeline;
		Set<String> ids = new HashSet<>();
		Set<String> remote = new HashSet<>();
		for (Logged line : timeline.all()) {
			// Corosync does not know a remote node. The connection to it is a resource of its name.
			remote.add(line.is("remote-lost") ? line.node() : line.resource());
			if (line.is("members", "members-left", "left-silently")) {
				ids.addAll(line.ids());
				names.add(line.host());
			} else if (line.is("node-lost", "node-back", "fencing", "fencing-decided", "fenced", "peer-silent")) {
				names.add(line.host());
				names.add(line.node());
			}
			if (line.is("members")) {
				size = Math.max(size, line.ids().size() + lostAround(line));
			}
		}
		names.removeIf(name -> NodeNames.isOnlyId(name) || remote.contains(name));
		size = Math.max(size, Math.max(ids.size(), names.size()));
		compareLists();
	}

	private void compareLists() {
		Map<String, Logged> lists = new HashMap<>();
		Map<String, Set<String>> joined = new HashMap<>();
		timeline.between(-IncidentTimeline.NEVER, IncidentTimeline.NEVER, "members", "node-back", "node-lost")
				.forEach(line -> {
			Set<String> seen = joined.computeIfAbsent(line.host(), _ -> new HashSet<>());
			if (line.is("node-back")) {
				seen.add(line.node());
			} else if (line.is("node-lost")) {
				seen.remove(line.node());
			} else {
				Logged before = lists.put(line.host(), line);
				if (before == null || !line.ids().containsAll(before.ids())) {
					seen.clear();
				} else if (line.ids().size() > before.ids().size()) {
					grown.add(line);
				}
				kept.put(line, Set.copyOf(seen));
			}
		});
	}

	/** How many nodes Pacemaker names as lost beside this line of corosync. */
	int lostAround(Logged list) {
		return (int) timeline.by(list.host(), list.time() - IncidentTimeline.MOMENT, list.time() + NAMING_MILLIS,
				"node-lost")
				.map(Logged::node).distinct().count();
	}

	/** The nodes that a list is known to have: its author, those with a known ID, and all if none can be missing. */
	Set<String> of(Logged list) {
		Set<String> listed = new TreeSet<>(List.of(list.host()));
		list.ids().forEach(id -> listed.add(timeline.names().ofId(id)));
		if (list.ids().size() >= size && !answersSilence(list)) {
			listed.addAll(names);
		}
		return listed;
	}

	/**
	 * Whether the list has a node that was away. The logs may not know every node, so the count alone shows that only
	 * if the list grew, and no other node is named as the one that joined.
	 */
	boolean showsReturn(Logged list, String node) {
		return list.host().equals(node) || list.ids().stream().map(timeline.names()::ofId).anyMatch(node::equals)
				|| kept.get(list).contains(node) || grown.contains(list) && of(list).contains(node) && timeline
						.between(list.time() - IncidentTimeline.MOMENT, list.time() + NAMING_MILLIS, "node-back")
						.noneMatch(line -> line.host().equals(list.host()) && !line.node().equals(node));
	}

	/** Such a list lacks the silent node, even if an excerpt has no other line on that. */
	private boolean answersSilence(Logged list) {
		return timeline.by(list.host(), list.time() - NodeHistory.CONSENSUS_MILLIS, list.time(), "peer-silent",
				"members", "members-same", "members-left", "node-lost").filter(line -> line.isBefore(list))
				.max(Logged.ORDER).filter(line -> line.is("peer-silent")).isPresent();
	}
}
