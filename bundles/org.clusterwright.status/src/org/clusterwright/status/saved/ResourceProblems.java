package org.clusterwright.status.saved;

import static org.clusterwright.status.saved.Report.names;
import static org.clusterwright.status.saved.Report.part;
import static org.clusterwright.status.saved.Report.parts;
import static org.clusterwright.status.saved.Report.subject;
import static org.clusterwright.model.text.AdvisedCommand.command;
import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.saved.Report.Draft;
import org.clusterwright.status.saved.Report.Rank;
import org.clusterwright.status.state.NodeCondition;
import org.clusterwright.status.state.ResourceState;
import org.clusterwright.status.state.ResourceState.Trait;

/** Finds the resources in Pacemaker's status that failed or run nowhere, and folds them into their causes. */
final class ResourceProblems {
	private static final String SCORES = "\"crm_simulate -sL\" shows the scores, and \"crm_mon -1rfAL\" the fail "
			+ "counts, node attributes and bans.";
	private static final String LOG = "Search Pacemaker's log on the DC for the resource's name.";
	/** A failure of one matters more than of those before it. */
	private static final List<String> TASKS = List.of("monitor", "migrate", "demote", "promote", "start", "stop");

	private final PacemakerStatus status;
	private final Report report;
	private final List<String> standby;
	/** The problems that may keep other resources from starting. */
	private final List<Draft> outages = new ArrayList<>();
	private final Map<String, Draft> byResource = new HashMap<>();
	private final Set<String> unpromoted = new HashSet<>();

	ResourceProblems(PacemakerStatus status, Report report) {
		this.status = status;
		this.report = report;
		standby = status.members(CrmMon.Node::isInStandby);
	}

	/**
	 * @param blocking    the problem that can keep every resource from starting
	 * @param unreachable that of a network which no node reaches
	 */
	void find(Optional<Draft> blocking, Optional<Draft> unreachable) {
		blocking.ifPresent(outages::add);
		unreachable.ifPresent(outages::add);
		status.failures.forEach(this::failed);
		List<String> failed = status.ids(one -> one.is(Trait.FAILED) && !byResource.containsKey(one.id()));
		if (!failed.isEmpty()) {
			Draft draft = report.add(Rank.FAILED, "resource-failed", subject(failed, "has", "have") + " failed.", LOG,
					firstLines(failed)).about(failed.getFirst(), "");
			failed.forEach(id -> byResource.put(id, draft));
			outages.add(draft);
		}
		Map<String, Draft> groups = new HashMap<>();
		Map<String, String> disabled = new HashMap<>();
		Map<Draft, List<String>> behind = new LinkedHashMap<>();
		List<String> stopped = new ArrayList<>();
		for (ResourceState one : status.state.resources().values()) {
			troubled(one, blocking.isPresent());
			if (!one.running().isEmpty() || one.is(Trait.DELETED)) {
				continue;
			}
			if (byResource.containsKey(one.id())) {
				groups.putIfAbsent(one.top(), byResource.get(one.id()));
			} else if (one.is(Trait.DISABLED)) {
				disabled.putIfAbsent(one.top(), one.id());
			} else if (groups.containsKey(one.top())) {
				behind.computeIfAbsent(groups.get(one.top()), _ -> new ArrayList<>()).add(one.id());
			} else if (disabled.containsKey(one.top())) {
				String first = disabled.get(one.top());
				groups.put(one.top(), report.add(Rank.STOPPED, "stopped", one.id() + " runs nowhere.",
						"Run " + operate("enable", first) + ".", status.lines(one.id())).about(one.id(), "")
						.cause(first + " is disabled, and comes before it in its group."));
			} else if (one.isMissing()) {
				Optional<Draft> own = blocking.isPresent() || unreachable.isPresent() ? Optional.empty()
						: new PlacementProblems(status, report).bannedEverywhere(one).or(() -> notInstalled(one));
				own.ifPresentOrElse(draft -> groups.put(one.top(), draft), () -> stopped.add(one.id()));
			}
		}
		behind.forEach((draft, ids) -> draft.what += " " + subject(ids, "waits", "wait") + " behind it in its group.");
		behind.forEach((draft, ids) -> draft.stopped.addAll(ids));
		if (!stopped.isEmpty()) {
			stopped.sort(Comparator.comparing(id -> status.state.resources().get(id).isFenceDevice()));
			stopped(stopped);
		}
	}

	private void failed(String id, List<FailedAction> all) {
		String task = all.stream().map(FailedAction::task).max(Comparator.comparing(TASKS::indexOf)).orElseThrow();
		List<FailedAction> worst = all.stream().filter(failure -> failure.task().equals(task)).toList();
		List<String> nodes = worst.stream().map(FailedAction::node).distinct().toList();
		String deed = (worst.stream().allMatch(FailedAction::isProbe) ? "failed its probe"
				: task.equals("monitor") ? "failed its monitor" : task.endsWith("mote")
				? "could not be " + task + "d" : "could not " + task) + " on " + names(nodes);
		ResourceState one = status.state.resources().get(id);
		Draft draft = report.add(Rank.FAILED, task + "-failed", id + " " + deed + ".", "",
				Stream.concat(worst.stream(), all.stream()).map(FailedAction::line).toList())
				.about(id, nodes.getFirst());
		draft.time = worst.stream().flatMapToLong(failure -> Line.time(failure.line()).stream()).min();
		explain(draft, worst);
		draft.advice = one != null && one.isFenceDevice() ? SavedStatus.checkDevice(id)
				: worst.stream().allMatch(FailedAction::isNotInstalled) ? SavedStatus.install(names(nodes))
				: draft.isCauseShown ? "Find the reason for that on " + names(nodes) + "."
				: "Read the agent's lines in the system log of " + names(nodes) + ", and fix what they name.";
		draft.afterRepair = SavedStatus.cleanup(id);
		if (one == null) {
			draft.what += " This output does not list it as running; \"crm_mon -1r\" also lists what is stopped.";
		} else if (one.is(Trait.FAILED)) {
			draft.what += one.is(Trait.BLOCKED) || one.is(Trait.UNMANAGED) ? " Pacemaker does not recover it."
					: " It has not been recovered yet.";
			// A failed stop is the reason for fencing its node.
			draft.rank = task.equals("stop") ? Rank.ROOT : Rank.FAILED;
		} else if (one.running().isEmpty() && (one.is(Trait.DISABLED) || task.equals("monitor")
				&& worst.stream().noneMatch(failure -> failure.result().matches("(?i)not (ins|conf).*|inv.*")))) {
			// Pacemaker restarts a resource after such a failure, so something else may keep it stopped.
			draft.rank = Rank.DEGRADED;
			return;
		} else if (one.running().isEmpty()) {
			draft.what = id + " runs nowhere: it " + deed + "."
					+ (one.is(Trait.STARTING) ? " It is still starting on " + names(one.active()) + "." : "")
					+ (standby.isEmpty() ? "" : " " + subject(standby, "is", "are") + " in standby.");
		} else if (one.lacksPrimary() && task.equals("promote")) {
			draft.what = id + " is promoted nowhere: it " + deed + ".";
		} else {
			draft.what += one.running().contains("") ? " It runs now." : " It runs on " + names(one.running())
					+ " now.";
			Set<String> barred = barred(one, all);
			draft.what += barred.isEmpty() ? "" : " It cannot run on " + names(barred) + " until it is cleaned up.";
			draft.rank = !barred.isEmpty() || one.is(Trait.CLONED) && !one.running().containsAll(nodes) ? Rank.DEGRADED
					: Rank.OVER;
			return;
		}
		if (worst.stream().anyMatch(FailedAction::barsAllNodes) && !task.equals("stop")) {
			fatal(draft, all, task.equals("start") && (one == null || !one.isFenceDevice()));
		}
		byResource.put(id, draft);
		if (one != null && !one.isFenceDevice()) {
			outages.add(draft);
		}
	}

	/** An agent may rightly be missing where a constraint keeps its resource away. */
	private Set<String> barred(ResourceState one, List<FailedAction> failures) {
		Set<String> barred = new LinkedHashSet<>(one.barred());
		List<String> banned = status.bans(one).stream().map(CrmMon.Ban::node).toList();
		for (FailedAction failure : failures) {
			if (failure.barsNode() && !one.running().contains(failure.node()) && !banned.contains(failure.node())) {
				barred.add(failure.node());
			}
		}
		return barred;
	}

	/** @param mayBan a ban does not help against a probe, which also runs on a banned node */
	private void fatal(Draft draft, List<FailedAction> failures, boolean mayBan) {
		draft.what += " " + SavedStatus.FATAL;
		List<String> unfit = failures.stream().filter(one -> one.task().equals("start") || one.barsNode()
				|| one.barsAllNodes()).map(FailedAction::node).distinct().toList();
		if (mayBan && unfit.size() == 1 && !unfit.containsAll(status.members(node -> !node.isInStandby()))) {
			draft.wayBack = SavedStatus.wayBack(draft.resource, draft.node);
			draft.afterRepair = SavedStatus.liftBan(draft.resource);
		}
	}

	/** Newer versions note such a probe beside the resource, and not among the failed actions. */
	private Optional<Draft> notInstalled(ResourceState one) {
		return status.lines(one.id()).stream().filter(line -> line.matches("(?i).*\\(not installed\\).*")).findFirst()
				.map(line -> report.add(Rank.STOPPED, "stopped", one.id() + " runs nowhere.",
						SavedStatus.install("each node") + " " + SavedStatus.cleanup(one.id()), List.of(line))
						.about(one.id(), "").cause("A probe has found its agent, or what that needs, not installed."));
	}

	private static void explain(Draft draft, List<FailedAction> failures) {
		String told = failures.stream().map(FailedAction::told).distinct().count() == 1 ? failures.getFirst().told()
				: failures.stream().sorted(Comparator.comparing(failure -> !failure.showsCause())).limit(3)
						.map(failure -> "On " + failure.node() + ", " + sentence(failure.told())
								.replaceFirst("^The", "the")).collect(Collectors.joining(" "));
		if (failures.stream().anyMatch(one -> one.showsCause() || one.isNotInstalled() && one.isProbe())) {
			draft.cause(told);
		} else {
			draft.hint(sentence(told));
		}
	}

	private static String sentence(String text) {
		return text.endsWith(".") ? text : text + ".";
	}

	/** What the resource's own lines show, where no failed action explains it. */
	private void troubled(ResourceState one, boolean isClusterBlocked) {
		if (byResource.containsKey(one.id())) {
			return;
		}
		Draft draft;
		if (one.is(Trait.ACTIVE_TWICE)) {
			draft = report.add(Rank.DATA, "active-twice", one.id() + " is active on " + names(one.active())
					+ " at once.",
					"Unless it is migrating, check whether it is also started outside the cluster.",
					status.lines(one.id()));
		} else if (one.is(Trait.BLOCKED) && !one.running().isEmpty() && outages.isEmpty()) {
			draft = report.add(Rank.FAILED, "resource-failed", one.id() + " is blocked.", LOG, status.lines(one.id()));
		} else if (one.lacksPrimary() && !isClusterBlocked && unpromoted.add(one.top())) {
			draft = report.add(Rank.STOPPED, "not-promoted", one.id() + " runs, but is promoted nowhere.",
					"Check whether its data is up to date. " + SCORES, status.lines(one.id()));
		} else {
			if (!one.barred().isEmpty() && one.isMeantToRun() && !status.failures.containsKey(one.id())) {
				report.add(Rank.DEGRADED, "resource-failed", one.id() + " has failed too often to run on "
						+ names(one.barred()) + ".", LOG, status.lines(one.id())).about(one.id(), "")
						.afterRepair = SavedStatus
								.cleanup(one.id());
			}
			return;
		}
		byResource.put(one.id(), draft.about(one.id(), ""));
		if (!one.isFenceDevice()) {
			outages.add(draft);
		}
	}

	private void stopped(List<String> ids) {
		boolean isAllStandby = !standby.isEmpty() && status
				.members(node -> !node.isInStandby() || node.flags().contains("standby_onfail")).isEmpty();
		boolean stopsAll = status.monitor.stopsAllResources();
		if (!outages.isEmpty() && !isAllStandby && !stopsAll) {
			// The output has no constraints, so it does not prove that they depend on it.
			outages.getFirst().what += " Not running, possibly as a result: " + names(ids) + ".";
			outages.getFirst().stopped.addAll(ids);
			return;
		}
		List<ResourceState> resources = ids.stream().map(status.state.resources()::get).toList();
		Draft draft = report.add(Rank.STOPPED, "stopped", subject(ids, "runs", "run") + " nowhere.",
				command("why", ids.getFirst()) + " names the cause. On a node, " + SCORES
						+ " \"crm_verify -LV\" shows errors in the configuration.",
				firstLines(ids)).about(ids.getFirst(), "");
		draft.stopped.addAll(ids);
		if (stopsAll) {
			draft.cause("The cluster property stop-all-resources is set.").advice = "Set it to false.";
		} else if (isAllStandby) {
			draft.cause(subject(standby, "is", "are") + " in standby, and no other node is online.")
					.advice = "Take a node out of standby: " + operate("unstandby", standby.getFirst()) + ".";
		} else if (status.monitor.isInMaintenance()
				|| resources.stream().allMatch(one -> one.is(Trait.UNMANAGED))) {
			draft.cause("Pacemaker starts nothing that is unmanaged or in maintenance.")
					.advice = "When the work is done, end the maintenance or manage the resources again.";
		} else if (resources.getFirst().is(Trait.STARTING)) {
			draft.cause(ids.getFirst() + " is still starting on " + names(resources.getFirst().active()) + ".")
					.advice = "Look again in a moment. If that lasts, read its log there.";
		} else {
			String facts = parts(part(ids.stream().filter(status.failures::containsKey).toList(), "failed earlier"),
					part(standby, "in standby"), part(status.nodes(NodeCondition.STOPPED), "offline"),
					part(status.ids(one -> one.is(Trait.DISABLED)), "disabled"),
					names(resources.stream().flatMap(one -> status.bans(one).stream()).map(PacemakerStatus::line)
							.distinct().toList()),
					Line.value(status.lines, "(?i)(?:WARNING: )?(no stonith devices and stonith-enabled.*)"));
			draft.cause += facts.isEmpty() ? "" : " It may matter: " + facts + ".";
		}
	}

	private List<String> firstLines(List<String> ids) {
		return ids.stream().flatMap(id -> status.lines(id).stream().limit(1)).toList();
	}
}
