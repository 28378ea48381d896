package org.clusterwright.apply.step;

import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.model.text.WordList;
import org.clusterwright.remote.local.LocalMachine;

/** The node that this program runs on, if there is one. */
public record OwnMachine(Draft draft) {
	public Optional<String> among(List<String> nodes) {
		return nodes.stream().filter(this::isOwn).findFirst();
	}

	/** Refuses to reboot or fence it without a {@link HandOver}, since the run would end in the middle of its step. */
	void check(List<Step> steps) {
		List<String> ended = steps.stream().flatMap(step -> endedBy(step).stream()).distinct().toList();
		for (String node : ended) {
			if (isOwn(node)) {
				List<String> others = draft.members().stream().filter(other -> !ended.contains(other)).toList();
				draft.refuse(RefusalCode.WRONG_MACHINE, "This would take down " + node + ", on which you are running "
						+ "Clusterwright. Run it on a machine outside the cluster"
						+ (others.isEmpty() ? "." : ", or on " + WordList.of(others.subList(0, 1)) + "."));
			}
		}
	}

	private static List<String> endedBy(Step step) {
		if (step.actions().stream().anyMatch(HandOver.class::isInstance)) {
			return List.of();
		}
		return step.kind() == StepKind.FENCE ? step.nodes() : step.consequences().rebooted();
	}

	/** A node that is to be fenced is not asked, since it may hang. It is known only by its host name. */
	public boolean isOwn(String node) {
		if (draft.isOffline()) {
			return false;
		}
		LocalMachine machine = LocalMachine.current();
		Optional<SurveyedNode> state = draft.state().node(node);
		if (state.isPresent()) {
			return machine.runsOn(state.get().fact("boot-id"), state.get().fact("pid-namespace"));
		}
		String host = draft.design().node(node).map(known -> known.systemName().value()).orElse(node);
		return machine.name().filter(own -> own.equals(host) || own.equals(node)).isPresent();
	}
}
