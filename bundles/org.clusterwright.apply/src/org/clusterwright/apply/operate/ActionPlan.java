package org.clusterwright.apply.operate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.state.Lock;
import org.clusterwright.apply.step.ChangePlan;

/**
 * An action before it is run: its commands, and what they are expected to do.
 *
 * @param request   with the node that was chosen, if the user has left that open
 * @param facts     what the user needs to know to choose
 * @param changes   what Pacemaker's simulator predicts, in order
 * @param effects   the prediction in sentences
 * @param obstacles why it is refused
 * @param isOutage  whether it stops a service that the request does not name, or fences a node
 * @param nodes     those that have answered
 * @param job       the steps of a job. {@code steps} then has their plain commands, and {@code effects} their outline.
 * @param startsAlone whether it starts the cluster without some of its nodes, which needs its own consent
 */
public record ActionPlan(Request request, String cluster, List<String> facts, List<Step> steps,
		List<ResourceChange> changes, List<String> effects, List<String> warnings, List<String> obstacles,
		boolean isOutage, List<String> nodes, Optional<ChangePlan> job, boolean startsAlone, Optional<Lock> lock) {
	/**
	 * Commands for one node. They stop at the first that fails.
	 *
	 * @param constraint the ID of one that they create, and that the node deletes however they end
	 */
	public record Step(String node, List<String> commands, Optional<String> constraint) {
		public List<String> allCommands() {
			return Stream.concat(commands.stream(), constraint.map(PacemakerCommands::deleteConstraint).stream())
					.toList();
		}
	}

	public boolean destroysData() {
		return request.kind() == Request.Kind.SPLIT_BRAIN;
	}

	/** Whether the user has to vouch that the request's node has no power. */
	public boolean confirmsFencing() {
		return request.kind() == Request.Kind.CONFIRM_FENCED;
	}

	/** What the user has to type, where a plain yes is not enough. */
	public Optional<String> nameToType() {
		return confirmsFencing() ? Optional.of(request.node())
				: Optional.of(cluster).filter(name -> isOutage || destroysData() || startsAlone);
	}

	/** Whether consent to this holds for a later plan of the same request. */
	boolean covers(ActionPlan later) {
		if (later.isOutage != isOutage || later.startsAlone && !startsAlone) {
			return false;
		}
		// A cluster that is recovering never holds still, so it is enough that no more is interrupted.
		return request.kind() == Request.Kind.START || confirmsFencing()
				? later.nodes.equals(nodes) && ResourceChange.interruptedServices(changes)
						.containsAll(ResourceChange.interruptedServices(later.changes))
				: later.steps.equals(steps) && later.effects.equals(effects);
	}

	public boolean canRun() {
		return obstacles.isEmpty() && job.map(plan -> !plan.steps().isEmpty()).orElse(!steps.isEmpty());
	}

	/** As they would be typed, after the prompt of their node. */
	public List<String> commandLines() {
		List<String> lines = new ArrayList<>();
		steps.forEach(step -> step.allCommands().forEach(command -> lines.add(step.node() + "# " + command)));
		return lines;
	}
}
