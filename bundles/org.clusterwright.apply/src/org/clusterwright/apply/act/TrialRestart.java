package org.clusterwright.apply.act;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.guard.BootFencesNobody;
import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.guard.LoginsRemain;
import org.clusterwright.apply.guard.NodeCanBeFenced;
import org.clusterwright.apply.guard.NodesAreOnline;
import org.clusterwright.apply.guard.QuorumRemains;
import org.clusterwright.apply.guard.SbdTrustsQuorum;
import org.clusterwright.apply.guard.VersionCanJoin;
import org.clusterwright.apply.state.Survey;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.runbook.FenceCommand;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.fencing.StonithDevice;
import org.clusterwright.model.placement.FenceUsers;
import org.clusterwright.model.sbd.SbdState;

/** Empties a node, and has the cluster fence it, as a drill's test. Like {@link Crash}, it refuses what is in doubt. */
public record TrialRestart(PredictedCluster forecast, String name) {
	/** What a survey has to ask for the guards. */
	public static final String QUESTIONS = Survey.onRealNodes(LoginsRemain.QUESTION) + BootFencesNobody.QUESTION;

	/** Why its fencing would not start it again, as a clause. The drill then reboots it. */
	public Optional<String> whyNotFenced() {
		List<StonithDevice> devices = new FenceUsers(forecast.cib().graph()).ways(forecast.draft().uname(name)).stream()
				.findFirst().orElse(List.of());
		for (StonithDevice device : devices) {
			// The watchdog stops with the cluster.
			boolean isReset = AgentNeeds.fencesThrough(device.agent(), "keys")
					&& forecast.draft().cluster().reservations().hasWatchdog() && !leavesFirst();
			if (AgentNeeds.facts(device.agent(), "effect").contains("storage") && !isReset) {
				return Optional.of(device.id() + " only cuts it off from its disks");
			} else if (!device.parameters().getOrDefault("pcmk_reboot_action", "reboot").equals("reboot")) {
				return Optional.of(device.id() + " would not switch it on again");
			}
		}
		return Optional.empty();
	}

	/**
	 * Returns the step that restarts the node, which stays in standby until {@link StartNodes#addReturn}.
	 *
	 * @param whenEmpty bookkeeping
	 */
	public StepBuilder add(Action whenEmpty) throws IOException {
		Draft draft = forecast.draft();
		String uname = draft.uname(name);
		List<String> node = List.of(name);
		StepBuilder emptying = draft.step(StepKind.RESTART_NODE, "Empty " + name).about(node);
		TrialMove.conditions(draft).forEach(emptying::requires);
		for (Precondition condition : lasting()) {
			emptying.requires(condition);
			if (!draft.hasNodeOut()) {
				draft.check(condition);
			}
		}
		emptying.add(new NewLogin(draft.nodes()));
		if (whyNotFenced().isPresent()) {
			new StopNode(forecast, name, uname).add(emptying, StopNode.Sequel.RESTART);
			emptying.add(whenEmpty);
			StepBuilder reboot = draft.step(StepKind.REBOOT, "Reboot " + name)
					.note("It is not fenced, because " + whyNotFenced().get() + ".");
			Reboot.add(draft, reboot, node, Optional.empty());
			return reboot;
		}
		Precondition isEmpty = Guards.nodesAreEmpty(List.of(uname));
		new Standby(forecast, name, uname).addBeforeStop(emptying, Standby.Term.LASTING, List.of(isEmpty));
		emptying.add(whenEmpty);
		List<String> others = draft.nodes().stream().filter(other -> !other.equals(name)).toList();
		StepBuilder fencing = draft.step(StepKind.FENCE, "Have the cluster fence " + name).about(node).outage()
				.reboots(node);
		Reboot.addKernelCheck(draft, fencing, node);
		fencing.requires(new NodesAreOnline(draft.unames(draft.nodes()), draft.unames(others))).requires(isEmpty);
		survivorsGoOn(others).forEach(fencing::requires);
		draft.warn("If the fence devices of two nodes are swapped, this takes all services down. Have access to the "
				+ "consoles.");
		fencing.add(Marks.set(node, Marks.OUT));
		if (leavesFirst()) {
			fencing.note("It starts the cluster at boot, so it leaves the cluster just before it is fenced.")
					.run(Risk.MEMBERSHIP, node, StopNode.PACEMAKER, StopNode.COROSYNC);
		}
		return fencing.add(new RequestedFencing(name, FenceCommand.reboot(forecast.cib().graph(), uname), others,
				draft.uname(others.getFirst())));
	}

	/**
	 * A node that is back before corosync has missed it hears of its own fencing. Its Pacemaker then ends, and it is
	 * fenced again. sbd would stop with corosync, though, and is needed for the fencing.
	 */
	private boolean leavesFirst() {
		SurveyedNode node = forecast.draft().node(name);
		return BootFencesNobody.startsPacemaker(node) && !node.answer("sbd").isUnknown()
				&& node.sbd().filter(SbdState::isRunning).isEmpty();
	}

	/** What no step of the drill changes, and so can refuse it before it begins. */
	private List<Precondition> lasting() {
		Draft draft = forecast.draft();
		List<Precondition> conditions = new ArrayList<>(
				survivorsGoOn(draft.nodes().stream().filter(other -> !other.equals(name)).toList()));
		conditions.add(new VersionCanJoin(draft, name));
		if (whyNotFenced().isEmpty()) {
			conditions.add(new NodeCanBeFenced(draft, forecast.shells(), name));
		}
		// A practice node has its own way in, and nothing is lost if it fences another at boot.
		if (!draft.isSimulated()) {
			conditions.addAll(List.of(new LoginsRemain(name, false), new BootFencesNobody(name)));
		}
		return conditions;
	}

	private List<Precondition> survivorsGoOn(List<String> survivors) {
		Draft draft = forecast.draft();
		List<Precondition> conditions = new ArrayList<>(List.of(new QuorumRemains(name, draft.uname(name)),
				Guards.sbdOutlives(name)));
		Crash.syncSeconds(draft.node(name))
				.ifPresent(seconds -> conditions.add(new SbdTrustsQuorum(survivors, seconds)));
		return conditions;
	}
}
