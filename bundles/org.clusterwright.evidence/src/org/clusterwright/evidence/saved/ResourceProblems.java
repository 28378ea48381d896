package org.clusterwright.evidence.saved;

import static org.clusterwright.evidence.saved.Report.names;
import static org.clusterwright.evidence.saved.Report.part;
import static org.clusterwright.evidence.saved.Report.parts;
import static org.clusterwright.evidence.saved.Report.subject;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.evidence.saved.PacemakerText.Resource;
import org.clusterwright.evidence.saved.Report.Draft;
import org.clusterwright.evidence.saved.Report.Rank;

/** Finds the resources in Pacemaker's status that failed or run nowhere, and folds them into their causes. */
final class ResourceProblems {
	private static final String SCORES = "\"crm_simulate -sL\" shows the scores, and \"crm_mon -1rfAL\" the fail "
			+ "counts, node attributes and bans.";
	private static final String LOG = "Search Pacemaker's log on the DC for the resource's name.";
	/** A failure of one matters more than of those before it. */
	private static final List<String> TASKS = List.of("monitor", "migrate", "demote", "promote", "start", "stop");

	private final PacemakerText status;
	private final Report report;
	private final List<String> standby;
	/** The problems that may keep other resources from starting. */
	private final List<Draft> outages = new ArrayList<>();
	private final Map<String, Draft> byResource = new HashMap<>();
	private final Set<Resource> unpromoted = new HashSet<>();

	ResourceProblems(PacemakerText status, Report report) {
		this.status = status;
		this.report = report;
		standby = status.nodesIn("standby");
	}

	/** @param blocking the problem that can keep every resource from starting */
	void find(Optional<Draft> blocking) {
		blocking.ifPresent(outages::add);
		status.failures.forEach(this::failed);
		List<String> failed = status.ids(one -> one.is("FAILED") && !byResource.containsKey(one.id));
		if (!failed.isEmpty()) {
			Draft draft = report.add(Rank.FAILED, "resource-failed", subject(failed, "has", "have") + " failed.", LOG,
					Line.quote(status.lines, ".* FAILED\\b.*")).about(failed.getFirst(), "");
			failed.forEach(id -> byResource.put(id, draft));
			outages.add(draft);
		}
		Map<Resource, Draft> groups = new HashMap<>();
		Map<Resource, String> disabled = new HashMap<>();
		Map<Draft, List<String>> behind = new LinkedHashMap<>();
		List<String> stopped = new ArrayList<>();
		for (Resource one : status.resources.values()) {
			troubled(one, blocking.isPresent());
			if (!one.nodes.isEmpty() || one.is("ORPHANED")) {
				continue;
			}
			if (byResource.containsKey(one.id)) {
				groups.putIfAbsent(one.top, byResource.get(one.id));
			} else if (one.is("disabled")) {
				disabled.putIfAbsent(one.top, one.id);
			} else if (groups.containsKey(one.top)) {
				behind.computeIfAbsent(groups.get(one.top), key -> new ArrayList<>()).add(one.id);
			} else if (disabled.containsKey(one.top)) {
				String first = disabled.get(one.top);
				groups.put(one.top, report.add(Rank.STOPPED, "stopped", one.id + " runs nowhere.",
						"Enable " + first + ".", one.lines).about(one.id, "")
						.cause(first + " is disabled, and comes before it in its group."));
			} else {
				stopped.add(one.id);
			}
		}
		behind.forEach((draft, ids) -> draft.what += " " + subject(ids, "waits", "wait") + " behind it in its group.");
		behind.forEach((draft, ids) -> draft.stopped.addAll(ids));
		// The fencer also uses a device that is stopped because its node is in standby.
		stopped.removeIf(id -> !standby.isEmpty() && status.resources.get(id).is("stonith")
				&& !status.failures.containsKey(id));
		if (!stopped.isEmpty()) {
			stopped.sort(Comparator.comparing(id -> status.resources.get(id).is("stonith")));
			stopped(stopped);
		}
	}

	private void failed(String id, List<FailedAction> all) {
		String task = all.stream().map(FailedAction::task).max(Comparator.comparing(TASKS::indexOf)).orElseThrow();
		List<FailedAction> worst = all.stream().filter(failure -> failure.task().equals(task)).toList();
		List<String> nodes = worst.stream().map(FailedAction::node).distinct().toList();
		String deed = (task.equals("monitor") ? "failed its monitor" : task.endsWith("mote")
				? "could not be " + task + "d" : "could not " + task) + " on " + names(nodes);
		Resource one = status.resources.get(id);
		Draft draft = report.add(Rank.FAILED, task + "-failed", id + " " + deed + ".", "",
				Stream.concat(worst.stream(), all.stream()).map(FailedAction::line).toList())
				.about(id, nodes.getFirst());
		draft.time = worst.stream().flatMapToLong(failure -> Line.time(failure.line()).stream()).min();
		explain(draft, worst);
		draft.advice = draft.isCauseShown ? "Fix that."
				: "Read the agent's lines in the system log of " + names(nodes) + ", and fix what they name.";
		draft.afterRepair = "Then clear the failure with \"crm_resource --cleanup -r " + id + "\".";
		if (one == null) {
			draft.what += " This output does not list it as running; \"crm_mon -1r\" also lists what is stopped.";
		} else if (one.is("FAILED")) {
			draft.what += one.is("blocked") || one.is("unmanaged") ? " Pacemaker does not recover it."
					: " It has not been recovered yet.";
			// A failed stop is the reason for fencing its node.
			draft.rank = task.equals("stop") ? Rank.ROOT : Rank.FAILED;
		} else if (one.nodes.isEmpty() && (one.is("disabled") || task.equals("monitor")
				&& worst.stream().noneMatch(failure -> failure.result().matches("(?i)not (ins|conf).*|inv.*")))) {
			// Pacemaker restarts a resource after such a failure, so something else may keep it stopped.
			draft.rank = Rank.DEGRADED;
			return;
		} else if (one.nodes.isEmpty()) {
			draft.what = id + " runs nowhere: it " + deed + "."
					+ (standby.isEmpty() ? "" : " " + subject(standby, "is", "are") + " in standby.");
		} else if (one.lacksPromotion() && task.equals("promote")) {
			draft.what = id + " is promoted nowhere: it " + deed + ".";
		} else {
			draft.what += one.nodes.contains("") ? " It runs now." : " It runs on " + names(one.nodes) + " now.";
			List<String> barred = status.barred(one);
			draft.what += barred.isEmpty() ? "" : " It cannot run on " + names(barred) + " until it is cleaned up.";
			draft.rank = !barred.isEmpty() || one.is("clone") && !one.nodes.containsAll(nodes) ? Rank.DEGRADED
					: Rank.OVER;
			return;
		}
		byResource.put(id, draft);
		if (one != null && !one.is("stonith")) {
			outages.add(draft);
		}
	}

	private static void explain(Draft draft, List<FailedAction> failures) {
		String told = failures.stream().map(FailedAction::told).distinct().count() == 1 ? failures.getFirst().told()
				: failures.stream().sorted(Comparator.comparing(failure -> !failure.showsCause())).limit(3)
						.map(failure -> "On " + failure.node() + ", " + sentence(failure.told())
								.replaceFirst("^The", "the")).collect(Collectors.joining(" "));
		if (failures.stream().anyMatch(FailedAction::showsCause)) {
			draft.cause(told);
		} else {
			draft.hint(sentence(told));
		}
	}

	private static String sentence(String text) {
		return text.endsWith(".") ? text : text + ".";
	}

	/** What the resource's own lines show, where no failed action explains it. */
	private void troubled(Resource one, boolean isClusterBlocked) {
		if (byResource.containsKey(one.id)) {
			return;
		}
		Draft draft;
		if (one.is("twice") && one.nodes.size() > 1) {
			draft = report.add(Rank.DATA, "active-twice", one.id + " is active on " + names(one.nodes) + " at once.",
					"Unless it is migrating, check whether it is also started outside the cluster.", one.lines);
		} else if (one.is("blocked") && !one.nodes.isEmpty() && outages.isEmpty()) {
			draft = report.add(Rank.FAILED, "resource-failed", one.id + " is blocked.", LOG, one.lines);
		} else if (one.lacksPromotion() && !one.nodes.isEmpty() && !isClusterBlocked && unpromoted.add(one.top)) {
			draft = report.add(Rank.STOPPED, "not-promoted", one.id + " runs, but is promoted nowhere.",
					"Check whether its data is up to date. " + SCORES, one.lines);
		} else {
			return;
		}
		byResource.put(one.id, draft.about(one.id, ""));
		if (!one.is("stonith")) {
			outages.add(draft);
		}
	}

	private void stopped(List<String> ids) {
		boolean isAllStandby = !standby.isEmpty() && status.nodesIn("online|maintenance|.*on-fail").isEmpty();
		boolean stopsAll = status.says(PacemakerText.ALL_STOPPED);
		if (!outages.isEmpty() && !isAllStandby && !stopsAll) {
			// The output has no constraints, so it does not prove that they depend on it.
			outages.getFirst().what += " Not running, possibly as a result: " + names(ids) + ".";
			outages.getFirst().stopped.addAll(ids);
			return;
		}
		List<Resource> resources = ids.stream().map(status.resources::get).toList();
		Draft draft = report.add(Rank.STOPPED, "stopped", subject(ids, "runs", "run") + " nowhere.",
				SCORES + " \"crm_verify -LV\" shows errors in the configuration.",
				resources.stream().map(one -> one.lines.getFirst()).toList()).about(ids.getFirst(), "");
		draft.stopped.addAll(ids);
		if (stopsAll) {
			draft.cause("The cluster property stop-all-resources is set.").advice = "Set it to false.";
		} else if (isAllStandby) {
			draft.cause(subject(standby, "is", "are") + " in standby, and no other node is online.")
					.advice = "Take a node out of standby.";
		} else if (status.says(PacemakerText.MAINTENANCE)
				|| resources.stream().allMatch(one -> one.is("unmanaged") || one.is("maintenance"))) {
			draft.cause("Pacemaker starts nothing that is unmanaged or in maintenance.")
					.advice = "When the work is done, end the maintenance or manage the resources again.";
		} else {
			Set<String> affected = resources.stream().flatMap(one -> Stream.of(one.id, one.top.id))
					.collect(Collectors.toSet());
			String facts = parts(part(ids.stream().filter(status.failures::containsKey).toList(), "failed earlier"),
					part(standby, "in standby"), part(status.nodesIn("OFFLINE"), "offline"),
					part(status.ids(one -> one.is("disabled")), "disabled"),
					names(Line.all(status.lines, "\\S+ prevents (\\S+) from running on .*")
							.filter(ban -> affected.contains(ban.group(1))).map(MatchResult::group).toList()),
					Line.value(status.lines, "(?i)(?:WARNING: )?(no stonith devices and stonith-enabled.*)"));
			draft.cause += facts.isEmpty() ? "" : " It may matter: " + facts + ".";
		}
	}
}
