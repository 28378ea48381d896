package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.cib.OperationHistory;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.state.NodeState;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Check;
import org.clusterwright.apply.step.Commands;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.Replication;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.apply.storage.StorageSteps;
import org.clusterwright.model.stack.pacemaker.QuorumDevice;
import org.clusterwright.model.text.WordList;

/** The steps for which the cluster stops: on one node at a time, or on all. */
public final class NodeOutages {
	public static final String SETTLE = CibPush.SETTLE;
	private static final Duration JOIN = Duration.ofMinutes(5);

	private final Draft draft;
	private final LiveCib cib;
	private final Forecast forecast;
	private final Replication storage;
	private final Set<String> back = new HashSet<>();
	/** Until then, the cluster is still as the survey saw it. */
	private boolean hasTouchedNode;

	public NodeOutages(Draft draft, LiveCib cib, Forecast forecast, Replication storage) {
		this.draft = draft;
		this.cib = cib;
		this.forecast = forecast;
		this.storage = storage;
	}

	/** Pacemaker starts only when corosync has all nodes, so that it fences none for being late. */
	static void start(Draft draft, StepBuilder step, List<String> nodes, int members) {
		startCorosync(draft, step, nodes, members);
		startPacemaker(step, nodes);
	}

	public static void startCorosync(Draft draft, StepBuilder step, List<String> nodes, int members) {
		String device = QuorumDevice.of(draft.cluster()).isPresent() ? " corosync-qdevice" : "";
		step.run(nodes, "systemctl start corosync" + device)
				.await(nodes, "[ \"$(corosync-cmapctl runtime. | grep -c 'members.*status.* = joined')\" -ge "
						+ members + " ]",
						"corosync has " + members + (members == 1 ? " node" : " nodes"), JOIN);
	}

	public static void startPacemaker(StepBuilder step, List<String> nodes) {
		step.run(nodes, "systemctl start pacemaker")
				.await(nodes, ClusterMonitor.COMMAND
				+ " | grep \"<node name=.$(crm_node -n). .*online=.true.*pending=.false\"",
						"Pacemaker has the node online", JOIN);
	}

	void addStart() {
		List<String> nodes = draft.design().nodeNames();
		start(draft, draft.step(StepKind.ADD_NODE, "Start the cluster"), nodes, nodes.size());
	}

	void addFullStop(List<FileChange> files) throws IOException {
		List<String> nodes = draft.design().nodeNames();
		StepBuilder step = draft.step(StepKind.RESTART_CLUSTER, "Stop the cluster, change it, and start it again");
		draft.fullStopReasons().forEach(reason -> step.note("The cluster must stop because " + reason + "."));
		refuseIfFrozen("stop the cluster");
		interruptAll(step);
		if (!draft.state().hasMark(Marks.STOPPED) && !cib.operatorHas(Hold.Kind.DISABLED, "cluster")) {
			// Services would otherwise move to the node that stops last, and start again with the old CIB.
			String speaker = draft.state().speaker().map(NodeState::name).orElse(draft.members().getFirst());
			step.add(Marks.set(draft.members(), Marks.HELD)).run(List.of(speaker),
					"crm_attribute --name stop-all-resources --update true", CibPush.SETTLE);
			forecast.setOwnProperty(LiveCib.STOP_ALL, Marks.HELD);
		}
		forecast.stopCluster();
		ClusterStop.everywhere(step, nodes);
		change(step, files);
		start(draft, step, nodes, nodes.size());
		for (String node : nodes.stream().filter(name -> draft.node(name).hasMark(Marks.STANDBY)).toList()) {
			endStandby(step, node);
		}
		Stream.of(Marks.NEW, Marks.OUT, Marks.STOPPED).forEach(mark -> step.add(Marks.clear(nodes, mark)));
	}

	/** Names the services that run now. */
	public void interruptAll(StepBuilder step) {
		Map<String, CibElement> resources = forecast.cib().byId();
		draft.state().speaker().flatMap(NodeState::monitor).map(monitor -> monitor.running().keySet())
				.orElse(resources.keySet()).stream().map(resources::get)
				.filter(r -> r != null && r.tag().equals("primitive") && !r.isFenceDevice() && !isClone(r))
				.map(r -> cib.serviceName(r.topResource().id())).sorted()
				.forEach(name -> step.interrupts(List.of(name)));
	}

	/** A node that an interrupted apply has left out comes first. */
	void addRolling(List<FileChange> files) throws IOException {
		Predicate<String> isOut = name -> draft.isOut(name) || draft.node(name).hasMark(Marks.STANDBY);
		for (String node : draft.members().stream().sorted(Comparator.comparing(isOut.negate()::test)).toList()) {
			List<FileChange> own = files.stream().filter(file -> file.node().equals(node)).toList();
			if (!own.isEmpty() || isOut.test(node)) {
				refuseIfFrozen("take a node out");
				addRolling(node, own);
			}
		}
	}

	private void addRolling(String name, List<FileChange> files) throws IOException {
		StepBuilder step = draft.step(StepKind.RESTART_NODE, files.isEmpty() ? "Bring " + name + " back"
				: "Take " + name + " out, change it, and bring it back");
		if (!files.isEmpty()) {
			stop(step, name, draft.uname(name), draft.node(name).runs("pacemakerd"));
			change(step, files);
		}
		if (bringBack(step, name)) {
			step.add(Marks.clear(List.of(name), Marks.STANDBY));
		}
	}

	/** False if it stays in an operator's standby. Otherwise the caller clears the mark of the standby. */
	public boolean bringBack(StepBuilder step, String name) throws IOException {
		List<String> node = List.of(name);
		String uname = draft.uname(name);
		hasTouchedNode = true;
		back.add(name);
		start(draft, step, node,
				(int) draft.members().stream().filter(other -> back.contains(other) || !draft.isOut(other)).count());
		step.add(Marks.clear(node, Marks.OUT));
		if (cib.operatorHas(Hold.Kind.STANDBY, uname)) {
			return false;
		}
		step.run(node, standby(uname, "--delete"), CibPush.SETTLE);
		storage.awaitSync(step, name);
		step.run(node, CibPush.SETTLE);
		forecast.note(c -> CibEdits.withStandby(c, uname, false));
		forecastReturn(step, name);
		return true;
	}

	/** Adds what Pacemaker does once a node has joined and is in sync. */
	public void forecastReturn(StepBuilder step, String name) throws IOException {
		String uname = draft.uname(name);
		if (draft.node(name).hasMark(Marks.STANDBY) || draft.state().quorateMonitor()
				.filter(monitor -> !monitor.online().contains(uname)).isPresent()) {
			forecast.note(c -> CibEdits.withNodeInSync(c, uname));
		}
		// An instance starts without a promotion score, and earns at most that of the one which has taken over.
		Map<String, String> scores = new HashMap<>(CibEdits.promotionScores(forecast.cib(), uname::equals));
		CibEdits.promotionScores(forecast.cib(), other -> !other.equals(uname)).forEach((score, best) -> scores
				.computeIfPresent(score, (key, own) -> Integer.parseInt(own) < Integer.parseInt(best) ? own : best));
		step.causes(withoutClones(forecast.after(c -> CibEdits.withPromotionScores(c, uname, Map.of()), "--node-up",
				uname)));
		if (!scores.isEmpty()) {
			step.causes(withoutClones(forecast.after(c -> CibEdits.withPromotionScores(c, uname, scores))));
		}
	}

	public void endStandby(StepBuilder step, String name) {
		String uname = draft.uname(draft.node(name));
		step.run(List.of(name), standby(uname, "--delete")).add(Marks.clear(List.of(name), Marks.STANDBY));
		forecast.note(c -> CibEdits.withStandby(c, uname, false));
	}

	/** Empties a node, and stops the cluster there once the others have its services and its data. */
	public void stop(StepBuilder step, String name, String uname, boolean isRunning) throws IOException {
		List<Precondition> conditions = new ArrayList<>(storage.otherCopiesAreCurrent(uname, isRunning));
		boolean hasCopies = !conditions.isEmpty();
		if (!hasTouchedNode && draft.hasNodeOut()) {
			conditions.forEach(draft::check);
		}
		hasTouchedNode = true;
		List<String> moving = List.of();
		List<Action> retreat = List.of();
		if (isRunning) {
			List<String> others = draft.unames(draft.members()).stream().filter(other -> !other.equals(uname)).toList();
			if (!others.isEmpty()) {
				conditions.add(new NodesAreOnline(others,
						others.stream().filter(other -> !cib.operatorHas(Hold.Kind.STANDBY, other)).toList()));
			}
			refuseIfFrozen("take a node out");
			if (!others.isEmpty()) {
				QuorumRemains quorum = new QuorumRemains(uname);
				conditions.add(quorum);
				// A node that is out has its vote again by the time of this step.
				if (!draft.state().hasMark(Marks.OUT) && draft.members().stream().noneMatch(draft::isOut)) {
					draft.check(quorum);
				}
			}
			if (!cib.operatorHas(Hold.Kind.STANDBY, uname)) {
				conditions.forEach(step::requires);
				if (hasCopies && !draft.node(name).hasMark(Marks.STANDBY)) {
					step.requires(new NoCopyIsLockedOut());
				}
				moving = empty(step, name, uname);
				// Services that have not arrived elsewhere can still go back to a node that is unchanged.
				retreat = draft.isOut(name) || !cib.isAsFound() ? List.of()
						: List.of(new Commands.Run(List.of(name), standby(uname, "--delete") + "\n" + SETTLE),
								Marks.clear(List.of(name), Marks.STANDBY));
			}
		}
		if (isRunning || draft.state().quorateMonitor().isPresent()) {
			conditions.add(new NodeIsEmpty(uname, moving, !retreat.isEmpty()));
		}
		ClusterStop.onOneNode(step, name, new Check(conditions, retreat));
	}

	/** Moves everything off a node, and returns the primitives that are then to be in service on the others. */
	private List<String> empty(StepBuilder step, String name, String uname) throws IOException {
		step.add(Marks.set(List.of(name), Marks.STANDBY)).run(List.of(name), standby(uname, "--update on"),
				CibPush.SETTLE);
		CibElement before = forecast.cib();
		List<ResourceChange> changes = withoutClones(forecast.after(c -> CibEdits.withStandby(c, uname, true))).stream()
				.flatMap(change -> asClientsSeeIt(change, before, uname).stream()).toList();
		step.causes(changes);
		if (!forecast.isPossible()) {
			if (forecast.cib().configuration().all("primitive").anyMatch(r -> !r.isFenceDevice() && !isClone(r))) {
				step.mayRestart();
			}
			return List.of();
		}
		Set<String> stranded = new LinkedHashSet<>(ResourceChange.interruptedServices(changes.stream()
				.filter(change -> change.kind() == ResourceChange.Kind.STOP).toList()));
		Optional<ClusterMonitor> now = draft.state().quorateMonitor();
		if (draft.node(name).hasMark(Marks.STANDBY) && now.isPresent()) {
			// The interrupted apply has emptied the node, so the simulator shows no stop for what has not arrived.
			new IdleServices(cib, now.get()).find(forecast).stream()
					.filter(idle -> !idle.isExplained()).forEach(idle -> stranded.add(idle.service()));
			step.interrupts(stranded);
		}
		if (!stranded.isEmpty()) {
			step.outage().note("No other node can run " + WordList.of(stranded) + " meanwhile.");
		}
		Map<String, CibElement> resources = forecast.cib().byId();
		return now.stream().flatMap(monitor -> monitor.inService().stream()).filter(forecast::runs).map(resources::get)
				.filter(resource -> resource != null && !resource.isFenceDevice() && !isClone(resource))
				.filter(resource -> !stranded.contains(cib.serviceName(resource.topResource().id())))
				.map(CibElement::id).toList();
	}

	/** A clone that loses one instance goes on. Its clients only notice if that was the promoted one. */
	private Optional<ResourceChange> asClientsSeeIt(ResourceChange change, CibElement before, String uname) {
		if (change.kind() != ResourceChange.Kind.STOP || !forecast.runs(change.resource())) {
			return Optional.of(change);
		}
		return Optional.of(new ResourceChange(ResourceChange.Kind.DEMOTE, change.resource(), change.service(), false,
				change.from(), List.of(), change.promoted()))
				.filter(demotion -> OperationHistory.isPromoted(change.resource(), uname, before));
	}

	public static String standby(String uname, String option) {
		return "crm_attribute --node " + quote(uname) + " --name standby " + option;
	}

	/** The instances of clones on a node stop and start with it, and the others go on. */
	public List<ResourceChange> withoutClones(List<ResourceChange> changes) {
		Map<String, CibElement> resources = forecast.cib().byId();
		return changes.stream().filter(change -> !change.isFenceDevice() && resources.containsKey(change.resource()))
				.filter(change -> !isClone(resources.get(change.resource()))).toList();
	}

	/** A replicated database is a clone too, but one that the design knows as a service. */
	private boolean isClone(CibElement resource) {
		CibElement top = resource.topResource();
		return top.tag().matches("clone|master") && !cib.isService(top.id());
	}

	private void change(StepBuilder step, List<FileChange> files) {
		List<String> rebooting = FileChange.nodes(files.stream().filter(FileSteps::isReadAtBoot).toList());
		List<String> guarded = FileChange.nodes(files.stream().filter(f -> f.kind() == FileKind.NETWORK).toList());
		NetworkGuard guard = new NetworkGuard(draft, guarded, files);
		guard.arm(step);
		step.install(files, StorageSteps.WHILE_STOPPED.toArray(String[]::new));
		Reboot.add(draft, step, rebooting);
		guard.confirm(step);
		step.activated(files);
	}

	public void refuseIfFrozen(String what) {
		cib.holdsInForce().stream().filter(Hold::freezes).findFirst()
				.ifPresent(hold -> draft.refuse("This change has to " + what
				+ ", which is not safe while " + hold.sentence() + ". End that first."));
	}
}
