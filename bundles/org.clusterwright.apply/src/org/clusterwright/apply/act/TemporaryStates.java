package org.clusterwright.apply.act;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Step;

/** What steps set for a while and end later. Each such state but a stop for a copy is preceded by its mark. */
public record TemporaryStates(List<Step> steps) {
	public boolean hasMaintenance() {
		return !marked(Marks.MAINTENANCE).isEmpty();
	}

	/** Whether they set stop-all-resources. */
	public boolean holdsResources() {
		return !marked(Marks.HELD).isEmpty();
	}

	public boolean stopsCluster() {
		return !marked(Marks.STOPPED).isEmpty();
	}

	public List<String> standbyNodes() {
		return marked(Marks.STANDBY);
	}

	/** The nodes on which they stop the cluster while it runs on the others. */
	public List<String> stoppedNodes() {
		return marked(Marks.OUT);
	}

	/**
	 * Those that are in the CIB, each as HOLDER:NAME.
	 *
	 * @param design the one that has Pacemaker's names of the nodes that count
	 */
	public List<String> holds(Design design) {
		List<String> holds = new ArrayList<>();
		if (hasMaintenance()) {
			holds.add("cluster:" + LiveCib.MAINTENANCE_MODE);
		}
		if (holdsResources()) {
			holds.add("cluster:" + LiveCib.STOP_ALL);
		}
		standbyNodes().forEach(name -> design.node(name)
				.ifPresent(node -> holds.add(node.uname().value() + ":standby")));
		for (Action action : actions()) {
			if (action instanceof RestartAfterCopy restart) {
				restart.users().forEach(id -> holds.add(id + ":target-role"));
			}
		}
		return holds.stream().distinct().toList();
	}

	private List<String> marked(String mark) {
		return actions().stream().filter(action -> action.equals(Marks.set(action.nodes(), mark)))
				.flatMap(action -> action.nodes().stream()).distinct().toList();
	}

	private List<Action> actions() {
		return steps.stream().flatMap(step -> step.actions().stream()).flatMap(TemporaryStates::withParts).toList();
	}

	private static Stream<Action> withParts(Action action) {
		return Stream.concat(Stream.of(action), action.parts().stream().filter(part -> part != action)
				.flatMap(TemporaryStates::withParts));
	}
}
