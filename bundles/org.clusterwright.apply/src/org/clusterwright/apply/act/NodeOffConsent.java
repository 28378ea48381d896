package org.clusterwright.apply.act;

import java.util.List;
import org.clusterwright.apply.guard.NodeIsSilent;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.core.document.DocumentBuilder;

/**
 * What the user agrees to where nodes are taken to be off. It stands in the step, so no planner can drop it.
 *
 * @param seenOff         the nodes of which the user must have seen that they have no power
 * @param overridesQuorum whether the cluster starts without them
 */
public record NodeOffConsent(List<String> seenOff, boolean overridesQuorum) implements Action {
	/** All that a plan asks for. */
	public static NodeOffConsent of(ChangePlan plan) {
		List<NodeOffConsent> all = plan.steps().stream().flatMap(step -> step.actions().stream())
				.filter(NodeOffConsent.class::isInstance).map(NodeOffConsent.class::cast).toList();
		return new NodeOffConsent(all.stream().flatMap(one -> one.seenOff.stream()).toList(),
				all.stream().anyMatch(NodeOffConsent::overridesQuorum));
	}

	/**
	 * Refuses now if the node answers, and has the step ask again.
	 *
	 * @param isFencedNext whether a device will make sure, so that silence is enough if anybody could have heard it
	 */
	static void requireOff(Draft draft, Shells shells, StepBuilder step, String name, boolean isFencedNext) {
		NodeIsSilent silent = NodeIsSilent.of(draft, shells, name);
		NodeIsSilent.Hearing hearing = silent.listen(draft.state());
		hearing.violation().ifPresent(sentences -> draft.refuse(silent.code(), sentences));
		if (hearing.isBlind()) {
			draft.warn(silent.blindness());
		}
		if (isFencedNext && !hearing.isBlind()) {
			step.requires(silent);
			return;
		}
		draft.warn("A machine that hangs or is cut off is silent too, and may write again at any moment. Go on "
				+ "only if you have seen that " + name + " has no power, and keep it off until this is done.");
		step.add(new NodeOffConsent(List.of(name), false)).requires(silent.vouchedFor());
	}

	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void perform(Site site) {
		seenOff.forEach(name -> site.log("You have vouched that " + name + " is off"));
	}

	@Override
	public void describe(DocumentBuilder out) {
		// No procedure has it.
	}
}
