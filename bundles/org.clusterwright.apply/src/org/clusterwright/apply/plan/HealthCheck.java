package org.clusterwright.apply.plan;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.guard.DrbdCopies;
import org.clusterwright.apply.guard.FirstCauses;
import org.clusterwright.apply.guard.IdleServices;
import org.clusterwright.apply.guard.NodesAreOnline;
import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.storage.StorageSteps;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.readers.CrmMon;

/**
 * Refuses to change a cluster that is not whole and at rest, and to call one "as designed" whose services do not run.
 * What an interrupted apply has stopped is no obstacle.
 */
final class HealthCheck {
	private static final Pattern FENCED = Pattern.compile("drbd-fence-by-handler-?(.*)");

	private final Draft draft;
	private final LiveCib cib;
	private final MembershipSteps membership;
	private final PredictedCluster forecast;
	private final StorageSteps storage;

	HealthCheck(Draft draft, LiveCib cib, MembershipSteps membership, PredictedCluster forecast, StorageSteps storage) {
		this.draft = draft;
		this.cib = cib;
		this.membership = membership;
		this.forecast = forecast;
		this.storage = storage;
	}

	void run() throws IOException {
		ClusterState state = draft.state();
		if (draft.isBuild() || state.hasMark(Marks.STOPPED) || waitsForNodeThatIsOut(state)) {
			return;
		}
		List<String> expected = draft.members().stream().filter(name -> !draft.isOut(name)).toList();
		List<String> stopped = expected.stream().filter(name -> !draft.node(name).runs("pacemakerd")).toList();
		if (!stopped.isEmpty()) {
			draft.refuse(RefusalCode.NOT_RUNNING, "The cluster is not running on " + WordList.of(stopped)
					+ ". Find out why, and start it with " + operate("start")
					+ (stopped.equals(expected) ? "." : ", or use " + AdvisedOption.WITHOUT.with(String.join(",",
					stopped))
							+ "."));
			return;
		}
		Optional<ClusterMonitor> monitor = state.quorateMonitor();
		List<String> absent = expected.stream().filter(name -> monitor.isEmpty()
				|| !monitor.get().online().contains(membership.uname(name))).toList();
		if (expected.isEmpty()) {
			return;
		} else if (monitor.isEmpty()) {
			wait(NodesAreOnline.NO_ANSWER);
		} else if (!absent.isEmpty()) {
			wait(WordList.of(absent) + " has not joined the cluster.");
		} else if (!monitor.get().troubled().isEmpty() && !state.hasMark(Marks.MAINTENANCE)) {
			wait(WordList.of(monitor.get().troubled()) + " is joining, leaving, or waiting to be fenced.");
		} else {
			checkResources(monitor.get());
		}
	}

	private void checkResources(ClusterMonitor monitor) throws IOException {
		List<IdleServices.Idle> idle = new IdleServices(cib, monitor).find(forecast);
		boolean hasSteps = draft.stepCount() > 0;
		// Where everything runs and nothing is to change, the simulator has nothing to add.
		if ((hasSteps || !idle.isEmpty()) && !forecast.pending().isEmpty()) {
			wait("The cluster has not settled. Even without this change, it is about to "
					+ WordList.of(forecast.pending().stream().map(ResourceChange::text).toList()) + ".");
			return;
		}
		if (!draft.state().hasMark(Marks.HELD)) {
			report(idle, hasSteps);
		}
		if (!hasSteps) {
			reportFenceDevices(monitor.report());
		}
		monitor.report().failCounts().stream().filter(count -> count.isAtThreshold() && idle.isEmpty())
				.forEach(count -> draft.warn(count.resource() + " has failed on " + count.node()
						+ ", and does not start there until it is cleaned up."));
		if (!hasSteps) {
			cib.holdsInForce().stream().filter(hold -> hold.kind() == Hold.Kind.MAINTENANCE
					|| hold.kind() == Hold.Kind.UNMONITORED)
					.forEach(hold -> draft.warn("Pacemaker would not notice a failure: " + hold.sentence() + "."));
			storage.reportFaults();
		} else if (!draft.hasNodeOut() && draft.absentNodes().isEmpty() && membership.replaced().isEmpty()
				&& !storage.refills()) {
			// With a node out, DRBD cannot be in sync. Each stop of a node has its own preconditions.
			checkReplication();
		}
	}

	private void report(List<IdleServices.Idle> idle, boolean hasSteps) {
		idle.stream().filter(IdleServices.Idle::isExplained).forEach(service -> draft.warn(service.sentence()));
		FirstCauses causes = new FirstCauses(idle.stream().filter(service -> !service.isExplained()).toList());
		if (hasSteps) {
			// The steps may be the cure. If they are not, the plan after them is refused.
			causes.lines().forEach(draft::warn);
			return;
		}
		causes.lines().forEach(line -> draft.refuse(RefusalCode.NOT_IN_SERVICE, line));
		if (causes.mayPass()) {
			draft.expectSettling();
		}
	}

	/** Pacemaker no longer watches a device that has failed on every node, and it can hardly fence. */
	private void reportFenceDevices(CrmMon report) {
		for (CrmMon.Instance device : report.instances()) {
			String id = device.id();
			if (!device.isFenceDevice() || device.isDisabled() || draft.state().without().contains(id)) {
				continue;
			}
			boolean runs = report.instances().stream().anyMatch(one -> one.id().equals(id) && one.isActive());
			boolean hasFailed = report.failures().stream()
					.anyMatch(failure -> failure.resource().equals(id) && failure.task().equals("start"));
			if (hasFailed && !runs) {
				draft.refuse(RefusalCode.NOT_IN_SERVICE, "The fence device " + id + " has failed, and runs on no node. "
						+ "Check its address and password, and then run " + operate("cleanup", id) + ", or use "
						+ AdvisedOption.WITHOUT.with(id) + ".");
			}
		}
	}

	/**
	 * Whether an interrupted apply has left a node stopped, and the others have lost quorum since, as one of two does
	 * when it reboots. Waiting does not end that.
	 */
	static boolean waitsForNodeThatIsOut(ClusterState state) {
		List<SurveyedNode> running = state.nodes().stream().filter(node -> node.runs("corosync")).toList();
		return state.nodes().stream().anyMatch(node -> node.hasMark(Marks.OUT) && !running.contains(node))
				&& state.speaker().isPresent() && !running.isEmpty() && running.stream()
						.allMatch(node -> node.quorum("Quorate").equals(Optional.of("No")));
	}

	private void checkReplication() {
		List<String> bans = cib.live().configuration().all("rsc_location")
				.map(constraint -> FENCED.matcher(constraint.id())).filter(Matcher::matches)
				.filter(constraint -> !storage.isFenceOfMove(constraint.group(1))).map(Matcher::group).toList();
		if (draft.state().hasMark(Marks.HELD) || bans.isEmpty()) {
			storage.checkHealth();
		} else if (storage.isAllInSync(DrbdCopies.agents(cib.live()).values())) {
			bans.forEach(ban -> draft.refuse(RefusalCode.NOT_IN_SYNC, "DRBD has fenced a peer, and has left its ban "
					+ "although all copies are in sync again. If it stays, run \"pcs constraint remove " + ban
					+ "\" or \"crm configure delete " + ban + "\"."));
		} else {
			draft.refuse(RefusalCode.NOT_IN_SYNC,
					"DRBD has fenced a peer whose data is outdated. Wait until the resync has finished.");
		}
	}

	private void wait(String sentence) {
		draft.expectSettling();
		draft.refuse(RefusalCode.NOT_SETTLED, sentence + NodesAreOnline.SEE_STATUS);
	}
}
