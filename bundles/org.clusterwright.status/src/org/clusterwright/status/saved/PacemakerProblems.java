package org.clusterwright.status.saved;

import static org.clusterwright.status.saved.Report.part;
import static org.clusterwright.status.saved.Report.parts;
import static org.clusterwright.status.saved.Report.subject;
import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.status.Concern;
import org.clusterwright.status.FenceEvent;
import org.clusterwright.status.FenceLoop;
import org.clusterwright.status.Judgement;
import org.clusterwright.status.readers.CrmMon.Fencing;
import org.clusterwright.status.readers.CrmMon.Node;
import org.clusterwright.status.saved.Report.Draft;
import org.clusterwright.status.saved.Report.Rank;
import org.clusterwright.status.state.NodeCondition;
import org.clusterwright.status.state.ResourceState.Trait;
import org.clusterwright.status.state.ShownState;

/** Finds what is wrong with quorum, nodes and fencing in Pacemaker's status. */
final class PacemakerProblems {
	private PacemakerProblems() {
	}

	static void find(List<PacemakerStatus> outputs, Report report) {
		PacemakerStatus before = null;
		int open = report.drafts.size();
		long newest = Long.MIN_VALUE;
		for (PacemakerStatus status : outputs) {
			int first = report.drafts.size();
			boolean hasResources = !status.state.resources().isEmpty();
			report.madeAt(status.updated);
			PlacementProblems placement = new PlacementProblems(status, report);
			String summary = parts(summary(status), part(placement.held(), "kept from failing over by a ban"));
			report.summaries.merge("cluster", summary, (old, last) -> hasResources ? last : old);
			Optional<Draft> blocking = nodes(status, report);
			new ResourceProblems(status, report).find(blocking, placement.connectivity());
			placement.takeovers();
			placement.counts();
			placement.unlistedNodes();
			report.unread.addAll(status.listing.unread);
			long time = Line.time(status.updated).orElse(Long.MIN_VALUE);
			if (time >= newest && hasResources || report.state == ShownState.NOTHING) {
				report.state = status.state;
				report.unlisted = status.unlisted;
			}
			if (time > newest && hasResources && report.drafts.subList(first, report.drafts.size())
					.stream().allMatch(draft -> draft.rank == Rank.OVER)) {
				for (; newest != Long.MIN_VALUE && open < first; open++) {
					report.drafts.get(open).rank = Rank.OVER;
					report.drafts.get(open).what = "In an earlier output: " + report.drafts.get(open).what;
				}
			} else if (before != null && misses(status, before) && misses(before, status)) {
				report.add(Rank.ROOT, "network", "The nodes do not see each other: each output lists the other's "
						+ "nodes as offline.", "If both were made at the same time, check the addresses in "
						+ "\"corosync-cfgtool -s\", the firewall and corosync's key on each node.", Stream
						.of(before, status).flatMap(one -> one.nodeLines(one.absent()).stream()).toList());
			}
			newest = Math.max(newest, time);
			before = status;
		}
	}

	private static boolean misses(PacemakerStatus one, PacemakerStatus other) {
		List<String> online = other.nodes(NodeCondition.MEMBER);
		return !online.isEmpty() && new HashSet<>(one.absent()).containsAll(online);
	}

	private static String summary(PacemakerStatus status) {
		String nodes = parts(part(status.members(node -> !node.isInStandby() && !node.isInMaintenance()), "online"),
				part(status.members(Node::isInStandby), "in standby"),
				part(status.members(node -> node.isInMaintenance() && !node.isInStandby()), "in maintenance"),
				part(status.nodes(NodeCondition.JOINING), "joining"),
				part(status.nodes(NodeCondition.STOPPED), "offline"), part(status.nodes(NodeCondition.LOST), "unclean"),
				!status.monitor.hasController() ? "no DC" : !status.monitor.hasQuorum() ? "without quorum"
						: status.controllerLine().contains("with quorum") ? "with quorum" : "quorum not shown");
		int all = status.state.resources().size();
		int running = status.ids(one -> !one.running().isEmpty()).size();
		String counted = all == 0 ? "no resources listed" : running + " of " + all
				+ (all == 1 ? " resource" : " resources") + " running"
				+ (status.state.listsStopped() || running < all ? "" : " (stopped ones may not be listed)");
		if (status.unlisted > 0 || !status.listing.brief.isEmpty()) {
			counted = status.listing.active(status.monitor) + (status.listing.configured == 0 ? ""
					: " of " + status.listing.configured) + " resource instances listed as running";
		}
		return nodes + "; " + parts(counted,
				part(status.ids(one -> one.is(Trait.DISABLED)), "disabled"), status.monitor.isInMaintenance()
						? "maintenance mode"
						: part(status.ids(one -> one.is(Trait.UNMANAGED) && !one.is(Trait.BLOCKED)), "unmanaged"));
	}

	/** Returns the problem that can keep every resource from starting. */
	private static Optional<Draft> nodes(PacemakerStatus status, Report report) {
		String controller = status.controllerLine();
		if (!status.monitor.hasController()) {
			// Until a DC is elected, the states of the nodes mean nothing.
			return Optional.of(report.add(Rank.ROOT, "no-controller", "Pacemaker has elected no DC.",
					"That is normal just after a start. If it lasts, run \"corosync-quorumtool -s\" on each node, "
							+ "and read Pacemaker's log.", List.of(controller)));
		}
		List<Draft> blocking = new ArrayList<>();
		boolean lacksQuorum = !status.monitor.hasQuorum();
		if (lacksQuorum) {
			blocking.add(report.noQuorum(status.absent(),
					Stream.concat(Stream.of(controller), status.nodeLines(status.absent()).stream()).toList()));
			if (!status.ids(one -> !one.running().isEmpty() && !one.isFenceDevice()).isEmpty()) {
				// The cluster may be set to ignore quorum.
				blocking.clear();
			}
		}
		Map<String, List<Fencing>> targets = status.monitor.fencings().stream()
				.filter(event -> !FenceEvent.of(event).isUnfencing())
				.collect(Collectors.groupingBy(Fencing::target, LinkedHashMap::new, Collectors.toList()));
		status.nodes(node -> node.isUnclean() && (!lacksQuorum || node.isOnline()))
				.forEach(node -> targets.putIfAbsent(node, List.of()));
		targets.forEach((node, events) -> fencing(status, node, events, report)
				.filter(draft -> draft.rank != Rank.OVER).ifPresent(blocking::add));
		List<String> offline = status.nodes(NodeCondition.STOPPED);
		report.offline(offline, status.nodeLines(offline));
		if (!status.monitor.hasFencing()) {
			live(Rank.DEGRADED, Concern.FENCING_OFF, "", List.of("stonith-enabled=false"), report);
		}
		if (status.monitor.isInMaintenance()) {
			live(Rank.DEGRADED, Concern.MAINTENANCE, "", List.of(), report);
		}
		List<String> joining = status.nodes(NodeCondition.JOINING);
		if (!joining.isEmpty()) {
			report.add(Rank.DEGRADED, "node-pending", subject(joining, "has", "have") + " not joined Pacemaker.",
					"If that lasts, check that Pacemaker runs there, and read its log.", status.nodeLines(joining))
					.about("", joining.getFirst());
		}
		return blocking.stream().findFirst();
	}

	private static Optional<Draft> fencing(PacemakerStatus status, String name, List<Fencing> events, Report report) {
		List<FenceEvent> history = events.stream().map(FenceEvent::of).toList();
		if (Line.time(status.updated).stream().anyMatch(time -> FenceLoop.isRunning(history, name,
				zone -> Instant.ofEpochMilli(time).minusSeconds(zone.getTotalSeconds())))) {
			live(Rank.ROOT, Concern.FENCE_LOOP, name, events.stream().map(status::line).toList(), report);
		}
		Optional<Fencing> failed = events.stream().filter(event -> event.status().equals("failed"))
				.max(Comparator.comparing(Fencing::completed));
		boolean isPending = events.stream().anyMatch(event -> event.status().equals("pending"));
		boolean isMadeUp = failed.filter(event -> status.line(event).contains("(a later attempt")
				|| !event.completed().isEmpty() && !FenceEvent.of(event).isOpenFailure(history)).isPresent();
		Node node = status.nodes.get(name);
		boolean isOpen = isPending
				|| (node == null ? failed.isPresent() && !isMadeUp : node.isUnclean());
		List<String> lines = Stream.concat(status.nodeLines(List.of(name)).stream(),
				events.stream().map(status::line)).toList();
		boolean hasFailed = failed.isPresent() && !isMadeUp;
		if (isOpen && status.monitor.onlineNodes().equals(List.of(name))) {
			return Optional.of(report.add(Rank.FENCING, hasFailed ? "fencing-failed" : "fencing-pending",
					name + " is to be fenced, and recovery waits for that.", SavedStatus.LAST_NODE
							+ " Repair what failed there, and run " + operate("cleanup") + ".", lines).about("", name)
					.cause(name + " is the last node, so no peer can fence it."));
		}
		String advice = "Check the fence devices with " + operate("check-fencing") + ", and read the fencer's log."
				+ (isOpen && (hasFailed || !isPending) ? " Once one works, run " + operate("fence", name) + "." : "")
				+ (!isOpen || !hasFailed ? "" : " Only if you have made sure that the node is off, run "
						+ operate("confirm-fenced", name) + ", or on a node \"stonith_admin --confirm "
						+ ShellWords.quote(name) + "\".");
		if (failed.isPresent() && !(isOpen && isMadeUp)) {
			Draft draft = report.add(isOpen ? Rank.FENCING : Rank.OVER, "fencing-failed", name + " could not be fenced"
					+ (isOpen ? ", and recovery waits for that." : " earlier; nothing waits for that now."), advice,
					lines).about("", name);
			draft.time = Line.time(status.line(failed.get()));
			String reason = failed.get().reason();
			return Optional.of(reason.isEmpty() ? draft : draft.cause("The fencer says: " + reason));
		}
		List<String> unstopped = status.failures.keySet().stream().filter(id -> status.failures.get(id).stream()
				.anyMatch(failure -> failure.task().equals("stop") && failure.node().equals(name))).toList();
		if (isOpen && !unstopped.isEmpty() && node != null && node.isOnline()) {
			return Optional.of(report.add(Rank.FENCING, "fencing-pending",
					name + " is to be fenced, and recovery waits for that.",
					"The node still runs, so do not confirm it "
							+ "as off. If this lasts, check the fence devices.", lines).about("", name)
					.cause(unstopped.getFirst() + " could not stop there."));
		}
		return !isOpen ? Optional.empty() : Optional.of(report.add(Rank.FENCING, "fencing-pending", name
				+ (isPending ? " is being fenced" : " is unclean: it has yet to be fenced")
				+ ", and recovery waits for that.", advice, lines).about("", name));
	}

	/** With the code and the words that a live status has for it. */
	static void live(Rank rank, Concern concern, String node, List<String> lines, Report report, String... words) {
		Judgement same = Judgement.ofCluster(concern, "",
				Stream.concat(Stream.of("node", node), Stream.of(words)).toArray(String[]::new));
		report.add(rank, concern.id(), same.says() + ".", same.look(), lines).about("", node).cause(same.means());
	}
}
