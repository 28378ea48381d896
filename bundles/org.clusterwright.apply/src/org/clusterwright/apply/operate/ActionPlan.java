package org.clusterwright.apply.operate;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.apply.act.NodeOffConsent;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Lock;
import org.clusterwright.apply.step.ChangePlan;

/**
 * An action before it is run: its commands, and what they are expected to do.
 *
 * @param request   with the node that was chosen, if the user has left that open
 * @param facts     what the user needs to know to choose
 * @param changes   what Pacemaker's simulator predicts, in order
 * @param effects   the prediction in sentences
 * @param refusals  why it is refused, with the codes
 * @param isOutage  whether it stops a service that the request does not name, or fences a node
 * @param nodes     those that have answered
 * @param job       the steps of a job. {@code steps} then has their plain commands, and {@code effects} their outline.
 * @param offConsent     what the user has to agree to about nodes that are taken to be off
 */
public record ActionPlan(Request request, String cluster, List<String> facts, List<Step> steps,
		List<ResourceChange> changes, List<String> effects, List<String> warnings, Map<String, RefusalCode> refusals,
		boolean isOutage, boolean destroysData, List<String> nodes, Optional<ChangePlan> job, NodeOffConsent offConsent,
		Optional<Lock> lock) {
	/** Commands for one node. They stop at the first that fails. */
	public record Step(String node, List<String> commands) {
	}

	public List<String> obstacles() {
		return List.copyOf(refusals.keySet());
	}

	/** Whether it starts the cluster without some of its nodes, which needs its own consent. */
	public boolean startsAlone() {
		return offConsent.overridesQuorum();
	}

	/** Whether the user has to vouch that nodes have no power. */
	public boolean confirmsFencing() {
		return !offConsent.seenOff().isEmpty();
	}

	/** What the user has to type, where a plain yes is not enough. */
	public Optional<String> nameToType() {
		return confirmsFencing() ? Optional.of(String.join(",", offConsent.seenOff()))
				: Optional.of(cluster).filter(_ -> isOutage || destroysData() || startsAlone());
	}

	/** Whether consent to this holds for a later plan of the same request. */
	boolean covers(ActionPlan later) {
		if (later.isOutage != isOutage || later.startsAlone() && !startsAlone()
				|| !offConsent.seenOff().containsAll(later.offConsent.seenOff())) {
			return false;
		}
		// A cluster that is recovering never holds still, so it is enough that no more is interrupted.
		return request.kind() == Request.Kind.START || confirmsFencing()
				? later.nodes.equals(nodes) && ResourceChange.interruptedServices(changes)
						.containsAll(ResourceChange.interruptedServices(later.changes))
				: later.steps.equals(steps) && later.effects.equals(effects);
	}

	public boolean canRun() {
		return refusals.isEmpty() && job.map(plan -> !plan.steps().isEmpty()).orElse(!steps.isEmpty());
	}

	/** As they would be typed, after the prompt of their node. */
	public List<String> commandLines() {
		List<String> lines = new ArrayList<>();
		steps.forEach(step -> step.commands().forEach(command -> lines.add(step.node() + "# " + command)));
		return lines;
	}

	/** Each command once, after all the nodes that run it, in the order of their first use. */
	public List<String> distinctCommands() {
		Map<String, Set<String>> hosts = new LinkedHashMap<>();
		steps.forEach(step -> step.commands()
				.forEach(command -> hosts.computeIfAbsent(command, _ -> new LinkedHashSet<>()).add(step.node())));
		return hosts.keySet().stream().map(command -> String.join(", ", hosts.get(command)) + "# " + command).toList();
	}

	/** The effects after a job's summary, and without its checks, which are told as they are made. */
	public List<String> outline() {
		return Stream.concat(job.filter(_ -> canRun()).map(ChangePlan::summary).stream(),
				effects.stream().filter(line -> !line.strip().startsWith(JobAction.CHECKS))).toList();
	}
}
