package org.clusterwright.apply.act;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.guard.DrbdCopies;
import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.guard.NodeIsGone;
import org.clusterwright.apply.guard.NodesAreOnline;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.apply.step.StepTransition;

/**
 * Stops the cluster on all nodes that run it. The services stop first, so none moves to the node that stops last, and
 * all DRBD copies end up the same.
 */
public record StopCluster(PredictedCluster forecast, List<String> nodes) {
	/** Pacemaker would leave such resources running, and go. */
	public static void refuseIfFrozen(PredictedCluster forecast, String what) {
		forecast.live().holdsInForce().stream().filter(Hold::freezes).findFirst().ifPresent(hold -> forecast.draft()
				.refuse(RefusalCode.HELD, "This change has to " + what + ", which is not safe while " + hold.sentence()
						+ ". End that first, with "
						+ operate("maintenance", "off", hold.subject().equals("cluster") ? "" : hold.subject()) + "."));
	}

	private List<String> running() {
		Draft draft = forecast.draft();
		return nodes.stream().filter(node -> draft.members().contains(node) && draft.node(node).runs("pacemakerd"))
				.toList();
	}

	/** For an apply, which starts the cluster again, and lets the services run once it has loaded the new CIB. */
	public void addForChange(StepBuilder step) throws IOException {
		nameServices(step);
		if (!forecast.isStopped() && !isHeldByOperator()) {
			stopServices(step);
			forecast.setOwnProperty(LiveCib.STOP_ALL, Marks.HELD);
		}
		forecast.stopCluster();
		step.leadsTo(new StepTransition.Loaded(forecast.cib()));
		stopDaemons(step);
	}

	/** For an operator. It leaves nothing set, so that any way of starting the cluster works. */
	public void addSteps() {
		Draft draft = forecast.draft();
		boolean stopsServices = draft.state().quorateMonitor().isPresent() && !isHeldByOperator();
		if (stopsServices) {
			StepBuilder step = draft.step(StepKind.RESTART_CLUSTER, "Stop the services");
			nameServices(step);
			nameClones(step);
			draft.absentNodes().forEach(node -> forecast.require(step, new NodeIsGone(node, draft.uname(node))));
			forecast.require(step, new NodesAreOnline(draft.unames(running()), List.of()));
			stopServices(step);
			step.add(Marks.set(nodes, Marks.STOPPED));
			for (String node : running()) {
				Standby standby = new Standby(forecast, node, draft.uname(node));
				if (!standby.isOperators()) {
					standby.begin(Standby.Term.UNTIL_RESTART).forEach(step::add);
					standby.addDropLasting(step, node);
				}
			}
			addRelease(step, speaker());
		}
		StepBuilder step = draft.step(StepKind.RESTART_CLUSTER, "Stop Pacemaker and corosync");
		stopDaemons(step);
		// An interrupted stop may have ended Pacemaker already, and with it the standby.
		step.add(Marks.clear(nodes.stream().filter(node -> stopsServices && running().contains(node)
				|| draft.node(node).hasMark(Marks.STOPPED) && !draft.isOut(node)).toList(), Marks.STANDBY))
				.add(Marks.clear(nodes, Marks.STOPPED))
				.note("The machines stay on. You can switch them off afterward.");
	}

	private boolean isHeldByOperator() {
		return forecast.live().operatorHas(Hold.Kind.DISABLED, "cluster");
	}

	private String speaker() {
		return forecast.draft().state().speaker().map(SurveyedNode::name).orElse(forecast.draft().members().getFirst());
	}

	private void stopServices(StepBuilder step) {
		Draft draft = forecast.draft();
		step.add(Marks.set(draft.members(), Marks.HELD)).add(new ShellActions.Run(Risk.SERVICES, List.of(speaker()),
				"crm_attribute --name " + LiveCib.STOP_ALL + " --update true\n" + CibPush.SETTLE, Effect.FULL_STOP));
		if (draft.state().quorateMonitor().isPresent()) {
			step.requires(Guards.nodesAreEmpty(draft.unames(running())));
			ClusterMonitor now = draft.state().quorateMonitor().get();
			forecast.cib().configuration().all("primitive").forEach(primitive -> now.promoted(primitive.id())
					.forEach(uname -> FormerPrimary.afterStop(primitive, uname, now).ifPresent(draft::warn)));
		}
	}

	private void stopDaemons(StepBuilder step) {
		if (!running().isEmpty()) {
			refuseIfFrozen(forecast, "stop the cluster");
		}
		step.add(Marks.set(nodes, Marks.STOPPED)).add(new ShellActions.Run(Risk.MEMBERSHIP, nodes, StopNode.PACEMAKER,
				Effect.FULL_STOP))
				.add(new ShellActions.Run(Risk.MEMBERSHIP, nodes, StopNode.COROSYNC, Effect.FULL_STOP))
				.leadsTo(new StepTransition.Left(nodes));
	}

	private void nameServices(StepBuilder step) {
		Map<String, CibElement> resources = forecast.cib().byId();
		step.interrupts(forecast.draft().state().speaker().flatMap(SurveyedNode::monitor)
				.map(monitor -> monitor.running().keySet()).orElse(resources.keySet()).stream().map(resources::get)
				.filter(r -> r != null && r.tag().equals("primitive") && !Impact.isSupport(forecast.live(), r))
				.map(r -> forecast.live().serviceName(r.topResource().id())).sorted().toList());
	}

	/** A clone that the design does not call a service may still be a database. DRBD is missed through its service. */
	private void nameClones(StepBuilder step) {
		Set<String> running = forecast.draft().state().quorateMonitor().orElseThrow().running().keySet();
		Set<String> drbd = DrbdCopies.agents(forecast.cib()).keySet();
		forecast.cib().configuration().all("primitive")
				.filter(one -> running.contains(one.id()) && !drbd.contains(one.id()) && !one.isFenceDevice()
						&& Impact.isSupport(forecast.live(), one))
				.map(one -> one.topResource().id()).distinct().forEach(clone -> step.note(clone + " stops."));
	}

	/** Ends stop-all-resources. Deleting it would be drift if the design has it. */
	public void addRelease(StepBuilder step, String speaker) {
		Draft draft = forecast.draft();
		boolean isDesigned = draft.design().text(speaker, LiveCib.PATH).contains('"' + LiveCib.STOP_ALL + '"');
		step.run(Risk.SERVICES, List.of(speaker), "crm_attribute --name " + LiveCib.STOP_ALL
				+ (isDesigned ? " --update false" : " --delete")).add(Marks.clear(draft.members(), Marks.HELD));
	}
}
