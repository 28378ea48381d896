package org.clusterwright.evidence.incidents;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Who is in corosync's lists of members. Those have only IDs, and the logs seldom tie every ID to a name. */
final class Memberships {
	/** Pacemaker names the lost nodes within this time of corosync's list. */
	private static final long NAMING_MILLIS = 5000;

	private final Timeline timeline;
	private final Set<String> names = new TreeSet<>();
	/** The cluster has at least this many nodes. */
	private int size;

	Memberships(Timeline timeline) {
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
	}

	private int lostAround(Logged list) {
		return (int) timeline.by(list.host(), list.time() - Timeline.MOMENT, list.time() + NAMING_MILLIS, "node-lost")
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

	/** Such a list lacks the silent node, even if an excerpt has no other line on that. */
	private boolean answersSilence(Logged list) {
		return timeline.by(list.host(), list.time() - NodeHistory.CONSENSUS_MILLIS, list.time(), "peer-silent",
				"members", "members-same", "members-left", "node-lost").filter(line -> line.isBefore(list))
				.max(Logged.ORDER).filter(line -> line.is("peer-silent")).isPresent();
	}
}
