package org.clusterwright.evidence.saved;

import static org.clusterwright.evidence.saved.Report.part;
import static org.clusterwright.evidence.saved.Report.parts;
import static org.clusterwright.evidence.saved.Report.subject;
import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.evidence.saved.PacemakerText.Fencing;
import org.clusterwright.evidence.saved.Report.Draft;
import org.clusterwright.evidence.saved.Report.Rank;
import org.clusterwright.formats.ShellWords;

/** Finds what is wrong with quorum, nodes and fencing in Pacemaker's status. */
final class PacemakerProblems {
	private static final String ABSENT = "OFFLINE|UNCLEAN \\(offline";

	private PacemakerProblems() {
	}

	static void find(List<List<Line>> outputs, Report report) {
		PacemakerText before = null;
		int open = report.drafts.size();
		long newest = Long.MIN_VALUE;
		for (List<Line> output : outputs) {
			PacemakerText status = new PacemakerText(output);
			int first = report.drafts.size();
			String updated = Line.value(output, "Last updated: (.{0,25}).*");
			String controller = Line.value(status.lines, "(Current DC: .*)");
			report.madeAt(updated);
			report.summaries.merge("cluster", summary(status, controller),
					(old, last) -> status.resources.isEmpty() ? old : last);
			new ResourceProblems(status, report).find(nodes(status, controller, report));
			long time = Line.time(updated).orElse(Long.MIN_VALUE);
			if (time >= newest && !status.resources.isEmpty()) {
				report.resources.clear();
				status.resources.values().forEach(one -> report.resources.put(one.id, status.condition(one)));
				status.ids(one -> one.is("stonith") && status.condition(one) == Condition.DOWN)
						.forEach(id -> report.resources.put(id, Condition.BARRED));
				report.listsStopped = status.listsStopped();
				// The line of a clone or bundle may stand for members that it does not name.
				report.listsAll = status.listsStopped() && status.ids(one -> one.flags.contains("clone")
						|| one.is("bundle")).isEmpty();
				if (controller.contains("WITHOUT") || controller.endsWith(" NONE")) {
					// Nodes that this one does not see may run them.
					report.listsAll &= !report.resources.values().removeIf(Condition.DOWN::equals);
				}
			}
			if (time > newest && !status.resources.isEmpty() && report.drafts.subList(first, report.drafts.size())
					.stream().allMatch(draft -> draft.rank == Rank.OVER)) {
				for (; newest != Long.MIN_VALUE && open < first; open++) {
					report.drafts.get(open).rank = Rank.OVER;
					report.drafts.get(open).what = "In an earlier output: " + report.drafts.get(open).what;
				}
			} else if (before != null && misses(status, before) && misses(before, status)) {
				report.add(Rank.ROOT, "network", "The nodes do not see each other: each output lists the other's "
						+ "nodes as offline.", "If both were made at the same time, check the addresses in "
						+ "\"corosync-cfgtool -s\", the firewall and corosync's key on each node.", Stream
						.of(before, status).flatMap(one -> one.nodeLines(one.nodesIn(ABSENT)).stream()).toList());
			}
			newest = Math.max(newest, time);
			before = status;
		}
	}

	private static boolean misses(PacemakerText one, PacemakerText other) {
		List<String> online = other.nodesIn("online");
		return !online.isEmpty() && new HashSet<>(one.nodesIn(ABSENT)).containsAll(online);
	}

	private static String summary(PacemakerText status, String controller) {
		String nodes = parts(part(status.nodesIn("online"), "online"), part(status.nodesIn("standby"), "in standby"),
				part(status.nodesIn("maintenance"), "in maintenance"), part(status.nodesIn("pending"), "joining"),
				part(status.nodesIn("OFFLINE"), "offline"), part(status.nodesIn("UNCLEAN"), "unclean"),
				controller.contains("with quorum") ? "with quorum" : controller.contains("WITHOUT") ? "without quorum"
						: controller.endsWith(" NONE") ? "no DC" : "quorum not shown");
		int all = status.resources.size();
		int running = status.ids(one -> !one.nodes.isEmpty()).size();
		return nodes + "; " + parts(all == 0 ? "no resources listed"
				: running + " of " + all + (all == 1 ? " resource" : " resources") + " running"
						+ (status.listsStopped() || running < all ? "" : " (stopped ones may not be listed)"),
				part(status.ids(one -> one.is("disabled")), "disabled"), status.says(PacemakerText.MAINTENANCE)
						? "maintenance mode"
						: part(status.ids(one -> one.is("unmanaged") || one.is("maintenance")), "unmanaged"));
	}

	/** Returns the problem that can keep every resource from starting. */
	private static Optional<Draft> nodes(PacemakerText status, String controller, Report report) {
		if (controller.endsWith(" NONE")) {
			// Until a DC is elected, the states of the nodes mean nothing.
			return Optional.of(report.add(Rank.ROOT, "no-controller", "Pacemaker has elected no DC.",
					"That is normal just after a start. If it lasts, run \"corosync-quorumtool -s\" on each node, "
							+ "and read Pacemaker's log.", List.of(controller)));
		}
		List<Draft> blocking = new ArrayList<>();
		boolean lacksQuorum = controller.contains("WITHOUT");
		if (lacksQuorum) {
			blocking.add(report.noQuorum(status.nodesIn(ABSENT),
					Stream.concat(Stream.of(controller), status.nodeLines(status.nodesIn(ABSENT)).stream()).toList()));
			if (!status.ids(one -> !one.nodes.isEmpty() && !one.is("stonith")).isEmpty()) {
				// The cluster may be set to ignore quorum.
				blocking.clear();
			}
		}
		Set<String> targets = new LinkedHashSet<>(status.fencings.keySet());
		targets.addAll(status.nodesIn(lacksQuorum ? "UNCLEAN \\(online" : "UNCLEAN"));
		targets.forEach(node -> fencing(status, node, report).filter(draft -> draft.rank != Rank.OVER)
				.ifPresent(blocking::add));
		List<String> offline = status.nodesIn("OFFLINE$");
		report.offline(offline, status.nodeLines(offline));
		if (status.says(PacemakerText.FENCING_OFF)) {
			report.add(Rank.DEGRADED, "fencing-off", "Fencing is disabled.", "Add a fence device for every node, and "
					+ "enable it.", List.of(PacemakerText.FENCING_OFF))
					.cause("A lost node is taken to be off, so its resources may run twice.");
		}
		List<String> joining = status.nodesIn("pending");
		if (!joining.isEmpty()) {
			report.add(Rank.DEGRADED, "node-pending", subject(joining, "has", "have") + " not joined Pacemaker.",
					"If that lasts, check that Pacemaker runs there, and read its log.", status.nodeLines(joining))
					.about("", joining.getFirst());
		}
		return blocking.stream().findFirst();
	}

	private static Optional<Draft> fencing(PacemakerText status, String name, Report report) {
		List<Fencing> events = status.fencings.getOrDefault(name, List.of());
		Optional<Fencing> failed = events.stream().filter(event -> event.status().equals("failed")).findFirst();
		boolean isPending = events.stream().anyMatch(event -> event.status().equals("pending"));
		boolean isMadeUp = failed.filter(event -> event.line().contains("(a later attempt")).isPresent();
		PacemakerText.Node node = status.nodes.get(name);
		boolean isOpen = isPending
				|| (node == null ? failed.isPresent() && !isMadeUp : node.state().startsWith("UNCLEAN"));
		List<String> lines = Stream.concat(Stream.ofNullable(node).map(PacemakerText.Node::line),
				events.stream().map(Fencing::line)).toList();
		String advice = "Check the fence devices, and the fencer's lines in Pacemaker's log."
				+ (!isOpen || isPending && failed.isEmpty() ? ""
				: " Only if you have made sure that the node is off, run " + operate("confirm-fenced", name)
						+ ", or on a node \"stonith_admin --confirm " + ShellWords.quote(name) + "\".");
		if (failed.isPresent() && !(isOpen && isMadeUp)) {
			Draft draft = report.add(isOpen ? Rank.FENCING : Rank.OVER, "fencing-failed", name + " could not be fenced"
					+ (isOpen ? ", and recovery waits for that." : " earlier; nothing waits for that now."), advice,
					lines).about("", name);
			draft.time = Line.time(failed.get().line());
			String reason = failed.get().reason();
			return Optional.of(reason.isEmpty() ? draft : draft.cause("The fencer says: " + reason));
		}
		List<String> unstopped = status.failures.keySet().stream().filter(id -> status.failures.get(id).stream()
				.anyMatch(failure -> failure.task().equals("stop") && failure.node().equals(name))).toList();
		if (isOpen && !unstopped.isEmpty() && node != null && !node.state().contains("offline")) {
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
}
