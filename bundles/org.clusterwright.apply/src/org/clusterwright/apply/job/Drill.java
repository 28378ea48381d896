package org.clusterwright.apply.job;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.act.ReadyToStart;
import org.clusterwright.apply.act.StartNodes;
import org.clusterwright.apply.act.TrialMove;
import org.clusterwright.apply.act.TrialRestart;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.drill.DrillRecord;
import org.clusterwright.apply.drill.DrillScope;
import org.clusterwright.apply.drill.DrillSubjects;
import org.clusterwright.apply.guard.LoginsRemain;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.plan.FenceSteps;
import org.clusterwright.apply.plan.NodeOutages;
import org.clusterwright.apply.run.PlanRun;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.HandOver;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.OwnMachine;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.PlannedCluster;

/** Plans a drill: each node is emptied and fenced in turn, and each service is tried on every node that may run it. */
final class Drill {
	private final JobDraft job;
	private final Draft draft;
	private final PredictedCluster forecast;
	private final DrillScope scope;
	private final PlannedCluster planned;
	private List<ClientService> services;
	/** By their IDs, the databases whose former primary would need a person. */
	private Map<String, String> pinned;
	private DrillRecord record;
	private DrillProgress progress;
	/** The nodes whose restart is still to be planned. An answer there does not count yet. */
	private final List<String> unrestarted = new ArrayList<>();
	/** The names of a service and a node, for each arrival that the steps so far bring about. */
	private final Set<List<String>> arrivals = new HashSet<>();
	/** The nodes to which a service cannot be moved. */
	private final Map<ClientService, List<String>> untried = new LinkedHashMap<>();
	private ClusterMonitor last;
	/** Empty if the nodes were not asked. */
	private Optional<List<String>> readinessWarnings = Optional.empty();

	Drill(JobDraft job) {
		this.job = job;
		draft = job.draft;
		forecast = job.forecast;
		scope = job.job.drill();
		planned = PlannedCluster.of(draft.cluster());
	}

	void plan() throws IOException {
		check();
		if (draft.isRefused()) {
			return;
		}
		last = forecast.monitor().orElseThrow();
		services = ClientService.all(forecast.cib(), last, job.cib::serviceName);
		pinned = TrialMove.primariesNeedingPeople(forecast);
		Optional<ClientService> switched = switched();
		begin();
		FenceSteps fencing = new FenceSteps(draft, job.cib);
		addLeftovers(fencing);
		Optional<String> own = new OwnMachine(draft).among(unrestarted);
		for (String node : List.copyOf(unrestarted)) {
			if (!own.equals(Optional.of(node))) {
				addRestart(node, fencing);
			}
		}
		if (own.isPresent()) {
			addHandOver(own.get());
			return;
		}
		for (ClientService service : movable()) {
			addMoves(service);
		}
		addWayHome();
		if (switched.isPresent()) {
			addSwitch(switched.get());
		}
		job.addFinalCheck();
	}

	/** Nobody could watch the fencing of the node that this program runs on, so another node has the second half. */
	private void addHandOver(String own) throws IOException {
		String next = draft.nodes().stream().filter(node -> !node.equals(own)).findFirst().orElseThrow();
		draft.note("Clusterwright runs on " + own + ", so this is the first half of the drill. You then run it on "
				+ next + ", which fences " + own + " and does the rest.");
		job.addFinalCheck();
		draft.step(StepKind.CHECK, "Hand over to " + next).add(new HandOver("The first half of the drill is done. Now "
				+ "run the same command on " + next + "."));
	}

	private void check() throws IOException {
		List<String> stopped = draft.members().stream().filter(node -> !job.runs(node) && !isOut(node)).toList();
		if (!job.absent().isEmpty() || !job.job.without().isEmpty()) {
			draft.refuse(RefusalCode.UNREACHABLE, job.absent().stream().findFirst()
					.map(node -> JobPlanner.silence(draft.state(), node) + " ").orElse("")
					+ "A drill needs all nodes and fence devices. If a node is booting, wait for it.");
		} else if (draft.nodes().size() < 2) {
			draft.refuse(RefusalCode.NO_TAKEOVER, "A drill needs a second node.");
		} else if (!stopped.isEmpty() || draft.state().quorateMonitor().isEmpty()
				|| draft.state().hasMark(Marks.STOPPED) || draft.state().hasMark(Marks.HELD)) {
			draft.refuse(RefusalCode.NOT_RUNNING, "The cluster is not running" + (stopped.isEmpty() ? " with quorum"
					: " on " + WordList.of(stopped)) + ". First use " + operate("start") + ".");
		} else if (draft.state().skips(Skip.CLIENTS)) {
			draft.refuse(RefusalCode.UNSUPPORTED, "A drill goes by the client check, so it cannot skip that.");
		} else {
			checkHealth();
		}
	}

	private void checkHealth() throws IOException {
		// With such a ban, the drill would pass by leaving out the very node on which it has failed.
		forecast.cib().configuration().all("rsc_location").filter(ban -> CibOwnership.isBanAfterFailure(ban.id(),
				ban.get("resource-discovery"), ban.get("role"))).forEach(ban -> draft.refuse(RefusalCode.HELD,
						job.cib.serviceName(ban.get("rsc")) + " is banned from " + planned.called(ban.get("node"))
								+ ", since it has failed there. Repair that node, and then use "
								+ operate("cleanup", planned.called(ban.get("node"))) + "."));
		if (!draft.isSimulated()) {
			draft.check(LoginsRemain.whileServicesMove());
		}
		if (!draft.hasNodeOut()) {
			TrialMove.conditions(draft).forEach(draft::check);
			if (!draft.isRefused()) {
				readinessWarnings = Optional.of(
						ReadyToStart.requireForDrill(forecast, scope.isMovesOnly() ? List.of() : draft.members()));
			}
		}
	}

	private boolean isOut(String node) {
		return draft.isOut(node) || draft.node(node).hasMark(Marks.STANDBY);
	}

	private boolean isPinned(ClientService service) {
		return !Collections.disjoint(service.ids(), pinned.keySet());
	}

	private List<ClientService> movable() {
		return services.stream().filter(service -> !isPinned(service)).toList();
	}

	private Optional<ClientService> switched() throws Refusal {
		if (scope.switched().isEmpty()) {
			return Optional.empty();
		}
		return Optional.of(services.stream().filter(service -> isPinned(service) && service.isCalled(scope.switched()))
				.findFirst().orElseThrow(() -> new Refusal(RefusalCode.UNKNOWN_NAME, DrillScope.SWITCH + " is for a "
						+ "database that the drill leaves out, and " + scope.switched() + " is none.")));
	}

	private Optional<String> host(ClientService service, ClusterMonitor monitor) {
		return service.host(monitor).map(planned::called);
	}

	private void begin() {
		Optional<DrillRecord> earlier = DrillProgress.onNodes(draft.state());
		Map<String, String> homes = new LinkedHashMap<>();
		services.forEach(service -> host(service, last).ifPresent(node -> homes.put(service.name(), node)));
		earlier.filter(open -> open.isResumableAs(job.job.words(), JobDraft.RESUMABLE)).ifPresent(open -> {
			record = open;
			record.resume();
			draft.note("This finishes the drill that " + open.who() + " began at " + open.started() + ".");
		});
		boolean isResumed = record != null;
		record = isResumed ? record : DrillRecord.begin(job.job.words(), PlanRun.who(), homes, earlier);
		noteReadiness(isResumed);
		noteSubjects();
		progress = new DrillProgress(record, draft.nodes());
		draft.step(StepKind.CHECK, "Note where the services run").add(progress.note());
		List<String> primaries = pinned.keySet().stream().flatMap(id -> last.promoted(id).stream())
				.map(planned::called).toList();
		for (ClientService service : services.stream().filter(this::isPinned).toList()) {
			if (!service.isCalled(scope.switched())) {
				leaveOut(service.name() + " is not moved, because its former primary would need a person. To switch it "
						+ "over once, at the end, add " + DrillScope.SWITCH + " " + service.name() + ".");
			}
		}
		for (String node : scope.isMovesOnly() ? List.<String>of() : NodeOutages.leastBusyFirst(draft)) {
			if (primaries.contains(node)) {
				leaveOut(node + " is not fenced, because it has the primary of such a database.");
				record.spare(node, "it has the primary of a database that the drill leaves out");
			} else if (!record.hasRestarted(node)) {
				record.expectRestart(node);
				unrestarted.add(node);
			}
		}
	}

	private void noteReadiness(boolean isResumed) {
		if (draft.state().skips(Skip.READINESS)) {
			record.noteReadiness(List.of("The readiness check was skipped."));
		} else if (readinessWarnings.isPresent()) {
			record.noteReadiness(readinessWarnings.get());
		} else if (!isResumed) {
			record.noteReadiness(List.of("Readiness was not checked, because a node was out when the drill began."));
		}
	}

	private void noteSubjects() {
		for (ClientService service : services) {
			if (DrillSubjects.isSupport(service)) {
				record.noteSupport(service.name());
			} else {
				record.expectTest(service.name(), isPinned(service)
						? "it was not moved, because its former primary would need a person"
						: "it was not moved to another node");
			}
		}
		for (String name : new DrillSubjects(forecast.cib().graph(), services).others(last.inService(),
				job.cib::serviceName)) {
			if (services.stream().noneMatch(service -> service.name().equals(name))) {
				record.expectTest(name, "it runs on several nodes, and has no floating address");
			}
		}
	}

	private void leaveOut(String sentence) {
		record.leaveOut(sentence);
		draft.warn(sentence);
	}

	/** Follows the services to a later state of the cluster. */
	private void pass(ClusterMonitor next) {
		for (ClientService service : services) {
			Optional<String> node = host(service, next);
			if (node.isPresent() && !node.equals(host(service, last)) && !unrestarted.contains(node.get())
					&& draft.nodes().contains(node.get())) {
				arrivals.add(List.of(service.name(), node.get()));
				record.expect(service.name(), node.get());
			}
		}
		last = next;
	}

	/** An interrupted drill or another job may have left a node out of service. */
	private void addLeftovers(FenceSteps fencing) throws IOException {
		for (String node : draft.members().stream().filter(this::isOut).toList()) {
			addReturn(node, fencing);
		}
		if (TrialMove.addCleanup(forecast)) {
			draft.lastStep().add(progress.note());
			pass(forecast.monitor().orElseThrow());
		}
		// The last run may have been killed between a node's return and its note of that.
		draft.lastStep().add(progress.note(open -> draft.nodes().forEach(open::noteRejoin)));
	}

	private void addRestart(String node, FenceSteps fencing) throws IOException {
		TrialRestart restart = new TrialRestart(forecast, node);
		String reason = restart.whyNotFenced().orElse("");
		restart.add(progress.note(open -> open.noteEmptied(node)))
				.add(progress.note(open -> open.noteRestart(node, reason)));
		pass(forecast.monitor().orElseThrow());
		unrestarted.remove(node);
		addReturn(node, fencing);
	}

	private void addReturn(String node, FenceSteps fencing) throws IOException {
		StepBuilder step = draft.step(StepKind.RESTART_NODE, "Bring " + node + " back").about(List.of(node));
		new StartNodes(forecast).addReturn(step, node, false, () -> {
			if (!scope.isMovesOnly()) {
				fencing.addCheck(step, node);
			}
		});
		step.add(progress.note(open -> open.noteRejoin(node)));
		pass(forecast.monitor().orElseThrow());
	}

	private boolean isTried(ClientService service, String node) {
		return arrivals.contains(List.of(service.name(), node)) || record.hasTried(service.name(), node);
	}

	private void addMoves(ClientService service) throws IOException {
		String home = record.homes().getOrDefault(service.name(), "");
		List<String> barred = new ArrayList<>();
		// Its present node comes after another, since only an arrival is a test. Its home saves a move if it is last.
		List<String> nodes = draft.nodes().stream().sorted(Comparator.comparing((String node) -> node.equals(home))
				.thenComparing(node -> host(service, last).equals(Optional.of(node)))).toList();
		for (String node : nodes) {
			if (isTried(service, node)) {
				continue;
			}
			for (String detour : nodes) {
				if (host(service, last).equals(Optional.of(node)) && !detour.equals(node) && !barred.contains(detour)
						&& !isTried(service, node)) {
					move("Move " + service.name() + " to " + detour, service, detour);
				}
			}
			if (!isTried(service, node) && !host(service, last).equals(Optional.of(node))
					&& !move("Try " + service.name() + " on " + node, service, node)) {
				barred.add(node);
			}
		}
		barred.removeIf(node -> isTried(service, node));
		if (!barred.isEmpty()) {
			untried.put(service, barred);
		}
	}

	private boolean move(String title, ClientService service, String node) throws IOException {
		List<ClusterMonitor> states = TrialMove.add(forecast, title, service, draft.uname(node), pinned.keySet());
		states.forEach(this::pass);
		if (!states.isEmpty()) {
			draft.lastStep().add(progress.note());
		}
		return !states.isEmpty();
	}

	private void addWayHome() throws IOException {
		Map<ClientService, String> homes = new LinkedHashMap<>();
		movable().stream().filter(service -> draft.nodes().contains(record.homes().getOrDefault(service.name(), "")))
				.forEach(service -> homes.put(service, record.homes().get(service.name())));
		for (Map.Entry<ClientService, String> home : homes.entrySet()) {
			if (!host(home.getKey(), last).equals(Optional.of(home.getValue()))) {
				move("Move " + home.getKey().name() + " back to " + home.getValue(), home.getKey(), home.getValue());
			}
		}
		// One that cannot be moved by itself may have gone along with another since.
		untried.forEach((service, nodes) -> nodes.stream().filter(node -> !isTried(service, node))
				.forEach(node -> leaveOut(service.name() + " is not tried on " + node + ", because Pacemaker would not "
						+ "run it there, or would stop something else for it.")));
		homes.forEach((service, node) -> {
			if (!host(service, last).equals(Optional.of(node))) {
				draft.warn(service.name() + " will not end on " + node + ", because Pacemaker does not keep it there.");
			}
		});
		homes.entrySet().removeIf(home -> !host(home.getKey(), last).equals(Optional.of(home.getValue())));
		if (!homes.isEmpty()) {
			StepBuilder step = draft.step(StepKind.RESOURCES, "Move back any service that is not where it began");
			homes.replaceAll((_, node) -> draft.uname(node));
			TrialMove.addInCase(forecast, step, homes);
			step.add(progress.note());
		}
	}

	private void addSwitch(ClientService service) throws IOException {
		String home = record.homes().getOrDefault(service.name(), "");
		if (!host(service, last).equals(Optional.of(home))) {
			return;
		}
		service.ids().stream().filter(pinned::containsKey).map(pinned::remove).forEach(draft::warn);
		for (String node : draft.nodes()) {
			if (!node.equals(home) && move("Switch " + service.name() + " over to " + node, service, node)) {
				draft.lastStep().outage();
				return;
			}
		}
		draft.refuse(RefusalCode.NO_TAKEOVER, "Pacemaker would promote no other copy of " + service.name() + ".");
	}
}
