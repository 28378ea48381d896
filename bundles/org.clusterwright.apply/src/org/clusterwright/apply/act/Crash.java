package org.clusterwright.apply.act;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.guard.ClusterIsWhole;
import org.clusterwright.apply.guard.DrbdOutlivesCrash;
import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.guard.LoginsRemain;
import org.clusterwright.apply.guard.NodeCanBeFenced;
import org.clusterwright.apply.guard.QuorumRemains;
import org.clusterwright.apply.guard.ReplicasOutliveCrash;
import org.clusterwright.apply.guard.SbdTrustsQuorum;
import org.clusterwright.apply.guard.ServicesRemain;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;

/**
 * Crashes the kernel of a healthy node, as a test. Nothing forces anybody to do that, so unlike {@link FenceNode} it
 * refuses whatever is in doubt.
 */
public record Crash(PredictedCluster forecast, String name) {
	/** What a survey has to ask for the guards. */
	public static final String QUESTIONS = LoginsRemain.QUESTION + DrbdOutlivesCrash.QUESTION;
	/** corosync's default for quorum.device.sync_timeout. */
	private static final String SYNC_MILLIS = "30000";

	public void add() throws IOException {
		Draft draft = forecast.draft();
		String uname = draft.uname(name);
		List<String> survivors = survivors(draft, name);
		StepBuilder step = begin(draft, name, conditions(survivors));
		if (draft.isRefused()) {
			return;
		}
		ServicesRemain servicesRemain = ServicesRemain.asForecast(forecast, uname);
		forecast.require(step, servicesRemain);
		Impact impact = Impact.of(forecast, cib -> cib, "--node-fail", uname).orElseThrow();
		// The simulator tells only of the starts elsewhere, since a failed node stops nothing.
		step.causes(impact.noticed()).interrupts(impact.noticed().stream().filter(change -> impact.before().running()
				.getOrDefault(change.resource(), List.of()).contains(uname)).map(ResourceChange::service).toList());
		EditCib.warnOfLoss(draft, impact.askConsent(step, _ -> false));
		impact.guardPromotions(step);
		step.add(KernelPanic.of(draft, name));
		draft.step(StepKind.CHECK, "Wait until " + name + " is fenced, and its services run elsewhere")
				.add(new AwaitRecovery(name, uname, survivors, impact.before(), impact.lost().keySet()));
	}

	private List<Precondition> conditions(List<String> survivors) {
		Draft draft = forecast.draft();
		String uname = draft.uname(name);
		List<Precondition> conditions = new ArrayList<>(List.of(new ClusterIsWhole(draft.nodes()),
				new QuorumRemains(name, uname), Guards.sbdOutlives(name)));
		syncSeconds(draft.node(name)).ifPresent(seconds -> conditions.add(new SbdTrustsQuorum(survivors, seconds)));
		conditions.addAll(List.of(new ReplicasOutliveCrash(uname),
				new NodeCanBeFenced(draft, forecast.shells(), name)));
		return conditions;
	}

	/** The survivors have no quorum while they wait for the quorum device. Empty if there is none. */
	static Optional<Long> syncSeconds(SurveyedNode node) {
		return Optional.ofNullable(node.cmap().get("quorum.device.model"))
				.map(_ -> node.cmap().getOrDefault("quorum.device.sync_timeout", SYNC_MILLIS))
				.map(millis -> Math.ceilDiv(Long.parseLong(millis.matches("\\d{1,9}") ? millis : SYNC_MILLIS), 1000));
	}

	/** @throws Refusal unless all nodes of the design take part, and there is more than this one */
	static List<String> survivors(Draft draft, String name) throws Refusal {
		if (draft.isSimulated()) {
			throw new Refusal(RefusalCode.UNSUPPORTED, "A practice node shares this machine's kernel. Crash it with "
					+ "Break/Heal in the Status view.");
		}
		if (!draft.state().without().isEmpty()) {
			throw new Refusal(RefusalCode.UNREACHABLE, "A crash needs the whole cluster, so it cannot go without "
					+ String.join(", ", draft.state().without()) + ". Bring that back first.");
		}
		List<String> survivors = draft.nodes().stream().filter(node -> !node.equals(name)).toList();
		if (survivors.isEmpty()) {
			throw new Refusal(RefusalCode.NO_TAKEOVER, "No other node could fence " + name + ". Add one first.");
		}
		return survivors;
	}

	/** Begins the step with the guards of its stack, and with those of all stacks. */
	static StepBuilder begin(Draft draft, String name, List<Precondition> ofStack) {
		StepBuilder step = draft.step(StepKind.FENCE, "Crash the kernel of " + name).about(List.of(name)).outage();
		List<Precondition> conditions = new ArrayList<>(ofStack);
		conditions.addAll(List.of(new DrbdOutlivesCrash(draft, name), new LoginsRemain(name)));
		for (Precondition condition : conditions) {
			step.requires(condition);
			// In a cluster that is not whole, the other guards would only repeat that.
			if (condition == conditions.getFirst() || conditions.getFirst().violation(draft.state()).isEmpty()) {
				draft.check(condition);
			}
		}
		draft.warn("All that runs on " + name + " stops at once, and loses what it has not written to disk.");
		draft.warn("Not checked: that the fence devices switch " + name + " and no other machine. Have access to the "
				+ "consoles. Afterward, you may have to switch " + name + " on, and start the cluster there.");
		return step;
	}
}
