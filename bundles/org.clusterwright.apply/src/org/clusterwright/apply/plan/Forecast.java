package org.clusterwright.apply.plan;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;

/** Follows the cluster through the steps of a plan, in Pacemaker's simulator. */
public final class Forecast {
	private final LiveCib live;
	private final Optional<Simulation> simulation;
	/** The properties that apply has set, and that loading the design's CIB ends; with their marks. */
	private final Map<String, String> ownProperties = new TreeMap<>();
	private CibElement cib;
	private Map<String, List<String>> running = Map.of();
	private List<ResourceChange> pending;
	private boolean isStopped;

	public Forecast(Draft draft, LiveCib live, Optional<Shells> shells) {
		this.live = live;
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

	/** The CIB after the steps so far. */
	public CibElement cib() {
		return cib;
	}

	/** Whether the effects of a change can be predicted: not without nodes to ask, nor once all is stopped. */
	boolean isPossible() {
		return simulation.isPresent() && !isStopped;
	}

	boolean isStopped() {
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
		running = outcome.running();
		return outcome.changes();
	}

	/** What Pacemaker would do about an edit that the plan does not make. */
	List<ResourceChange> supposing(UnaryOperator<CibElement> edit) throws IOException {
		return isPossible() ? simulation.get().of(edit.apply(cib)).changes() : List.of();
	}

	/** What Pacemaker would do now, before any step, if these holds ended. */
	List<ResourceChange> without(List<Hold> holds) throws IOException {
		return simulation.isEmpty() || holds.isEmpty() ? List.of()
				: simulation.get().of(CibEdits.without(live.live(), holds)).changes();
	}

	/** An edit about which Pacemaker does nothing. */
	public void note(UnaryOperator<CibElement> edit) {
		cib = edit.apply(cib);
	}

	/** Whether a resource is active after the last simulated edit. */
	boolean runs(String resource) {
		return running.containsKey(resource);
	}

	void setOwnProperty(String name, String mark) {
		ownProperties.put(name, mark);
		note(c -> CibEdits.withProperty(c, name, true));
	}

	Map<String, String> ownProperties() {
		return Map.copyOf(ownProperties);
	}

	void stopCluster() throws IOException {
		pending();
		isStopped = true;
	}
}
