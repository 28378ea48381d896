package org.clusterwright.apply.plan;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.guard.NodeIsGone;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.text.WordList;

/** What it means for a plan that it goes without some nodes or fence devices. */
public record AbsentParts(Draft draft) {
	/** These leave the membership alone, and a node can catch up on them later. */
	private static final Set<StepKind> SAFE = Set.of(StepKind.CHECK, StepKind.PACKAGES, StepKind.SYSTEM,
			StepKind.FILES, StepKind.FIREWALL, StepKind.RESOURCES);

	/** Before any step is planned. */
	public void check() {
		if (draft.state().without().isEmpty()) {
			return;
		}
		if (!draft.design().software().hasCib()) {
			draft.refuse(RefusalCode.UNSUPPORTED,
					"--without needs Pacemaker. Follow \"Change the configuration\" in the runbook.");
			return;
		}
		List<String> devices = Stream.concat(draft.state().cib().stream(), CibElement.parse(draft.design()
				.text(draft.design().nodeNames().getFirst(), LiveCib.PATH)).stream())
				.flatMap(cib -> cib.configuration().all("primitive")).filter(CibElement::isFenceDevice)
				.map(CibElement::id).distinct().toList();
		for (String name : draft.state().without()) {
			if (devices.contains(name)) {
				draft.warn("The fence device " + name + " is not checked. If a node needs it and fails, or cannot "
						+ "stop a service, recovery waits for you.");
			} else if (!draft.absentNodes().contains(name)) {
				draft.refuse(RefusalCode.UNKNOWN_NAME,
						"--without takes nodes and fence devices, and " + name + " is neither. There are "
						+ WordList.of(Stream.concat(draft.design().nodeNames().stream(), devices.stream()).toList())
						+ ".");
			}
		}
		conditions().forEach(draft::check);
		if (!draft.absentNodes().isEmpty() && !draft.newNodes().isEmpty()) {
			refuse("Setting up " + WordList.of(draft.newNodes()));
		}
	}

	private List<Precondition> conditions() {
		return draft.absentNodes().stream().<Precondition>map(name -> new NodeIsGone(name, draft.uname(name))).toList();
	}

	/** Once it is known whether the cluster has to stop. */
	void refuseFullStop() {
		if (!draft.state().without().isEmpty()) {
			draft.fullStopReasons().forEach(reason -> refuse("A full stop, because " + reason + ","));
		}
	}

	/** Once all steps are there. */
	void finish() {
		List<String> absent = draft.absentNodes();
		if (!draft.state().without().isEmpty()) {
			draft.steps().stream().filter(step -> !isSafe(step))
					.forEach(step -> refuse("The step \"" + step.title() + "\""));
		}
		if (!absent.isEmpty()) {
			draft.warn("This goes without " + WordList.of(absent) + ". When the machine is back, apply again before "
					+ "the cluster starts there: that brings it up to date, and lets it join.");
			if (draft.stepCount() > 0) {
				conditions().forEach(draft.insert(0, StepKind.CHECK, "Check that the cluster runs without "
						+ WordList.of(absent))::requires);
			}
		}
	}

	/** Without only a fence device, all is safe that cannot make a node drop out. */
	private boolean isSafe(Step step) {
		return SAFE.contains(step.kind()) || step.kind() == StepKind.COROSYNC && step.effect() == Effect.NONE
				|| draft.absentNodes().isEmpty() && (step.kind() == StepKind.STORAGE
						|| step.kind() == StepKind.RESTART_NODE && step.effect() != Effect.ONE_NODE_AT_A_TIME);
	}

	private void refuse(String what) {
		draft.refuse(RefusalCode.UNSUPPORTED, what + " is not safe without " + WordList.of(draft.state().without())
				+ ". Leave that out of this change until all is repaired.");
	}
}
