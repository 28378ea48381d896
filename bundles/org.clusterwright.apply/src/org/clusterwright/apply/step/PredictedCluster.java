package org.clusterwright.apply.step;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.SurveyedNode;

/** Follows the cluster through the steps of a plan, in Pacemaker's simulator. */
public final class PredictedCluster {
	private final Draft draft;
	private final LiveCib live;
	private final Optional<Shells> shells;
	private final Set<String> returned = new HashSet<>();
	private final Optional<Simulation> simulation;
	/** The properties that apply has set, and that loading the design's CIB ends; with their marks. */
	private final Map<String, String> ownProperties = new TreeMap<>();
	private final List<Action> beforeRestart = new ArrayList<>();
	private CibElement cib;
	private Optional<ClusterMonitor> monitor;
	private List<ResourceChange> pending;
	private boolean isStopped;

	public PredictedCluster(Draft draft, LiveCib live, Optional<Shells> shells) {
		this.draft = draft;
		this.live = live;
		this.shells = shells;
		monitor = draft.state().speaker().flatMap(SurveyedNode::monitor);
		cib = live.live();
		isStopped = draft.isBuild() || draft.state().hasMark(Marks.STOPPED);
		simulation = shells.flatMap(s -> draft.state().speaker()
				.map(n -> new Simulation(s, n.name(), live::serviceName)));
		if (draft.state().hasMark(Marks.MAINTENANCE)) {
			ownProperties.put(LiveCib.MAINTENANCE_MODE, Marks.MAINTENANCE);
		}
		if (draft.state().hasMark(Marks.HELD)) {
			ownProperties.put(LiveCib.STOP_ALL, Marks.HELD);
		}
	}

	/** For work that applies nothing of the design. */
	public static PredictedCluster asFound(Draft draft, Shells shells) {
		return new PredictedCluster(draft, LiveCib.asFound(draft), Optional.of(shells));
	}

	public Draft draft() {
		return draft;
	}

	public LiveCib live() {
		return live;
	}

	/** Only for a plan that is not offline. */
	public Shells shells() {
		return shells.orElseThrow();
	}

	/** What crm_mon says after the steps so far. Empty if Pacemaker does not answer. */
	public Optional<ClusterMonitor> monitor() {
		return monitor;
	}

	/** Notes that the steps so far start the cluster on a node, and wait for its copies. */
	public void noteReturn(String node) {
		returned.add(node);
	}

	public boolean hasReturned(String node) {
		return returned.contains(node);
	}

	/** Has a step check a precondition, and refuses already now unless a node's return may yet bring it about. */
	public void require(StepBuilder step, Precondition precondition) {
		step.requires(precondition);
		if (returned.isEmpty()) {
			draft.check(precondition);
		}
	}

	/** What Pacemaker would do now, before any step, if these nodes joined. */
	public List<ResourceChange> withNodes(List<String> unames) throws IOException {
		return simulation.isEmpty() || unames.isEmpty() ? List.of() : simulation.get().of(live.live(),
				unames.stream().flatMap(uname -> Stream.of("--node-up", uname)).toArray(String[]::new)).changes();
	}

	/** The CIB after the steps so far. */
	public CibElement cib() {
		return cib;
	}

	/** Whether the effects of a change can be predicted: not without nodes to ask, nor once all is stopped. */
	public boolean isPossible() {
		return simulation.isPresent() && !isStopped;
	}

	public boolean isStopped() {
		return isStopped;
	}

	/** What the cluster is about to do without any change. */
	public List<ResourceChange> pending() throws IOException {
		if (pending == null) {
			pending = isPossible() ? simulation.get().of(live.live()).changes() : List.of();
		}
		return pending;
	}

	/** Edits the CIB, and returns what Pacemaker does about it. */
	public List<ResourceChange> after(UnaryOperator<CibElement> edit, String... events) throws IOException {
		cib = edit.apply(cib);
		if (!isPossible()) {
			return List.of();
		}
		Simulation.Outcome outcome = simulation.get().of(cib, events);
		cib = outcome.after();
		monitor = Optional.of(outcome.monitor());
		return outcome.changes();
	}

	/** What Pacemaker would do about an edit that the plan does not make. */
	public List<ResourceChange> supposing(UnaryOperator<CibElement> edit) throws IOException {
		return isPossible() ? simulation.get().of(edit.apply(cib)).changes() : List.of();
	}

	/** What Pacemaker would do now, before any step, if these holds ended. */
	public List<ResourceChange> without(List<Hold> holds) throws IOException {
		return simulation.isEmpty() || holds.isEmpty() ? List.of()
				: simulation.get().of(CibEdits.without(live.live(), holds)).changes();
	}

	/** An edit about which Pacemaker does nothing. */
	public void note(UnaryOperator<CibElement> edit) {
		cib = edit.apply(cib);
	}

	/** Whether a resource is active after the last simulated edit. */
	public boolean runs(String resource) {
		return monitor.filter(after -> after.running().containsKey(resource)).isPresent();
	}

	public void setOwnProperty(String name, String mark) {
		ownProperties.put(name, mark);
		note(c -> CibEdits.withProperty(c, name, true));
	}

	public Map<String, String> ownProperties() {
		return Map.copyOf(ownProperties);
	}

	/** What has to be undone before the services that were stopped for a copy may start on their old storage. */
	public List<Action> beforeRestart() {
		return beforeRestart;
	}

	public void stopCluster() throws IOException {
		pending();
		isStopped = true;
	}
}
