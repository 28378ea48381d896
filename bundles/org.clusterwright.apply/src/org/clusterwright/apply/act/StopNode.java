package org.clusterwright.apply.act;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.apply.guard.DrbdCopies;
import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.guard.NodeIsBlank;
import org.clusterwright.apply.guard.NodesAreOnline;
import org.clusterwright.apply.guard.QuorumRemains;
import org.clusterwright.apply.guard.QuorumReturns;
import org.clusterwright.apply.guard.VersionCanJoin;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepTransition;
import org.clusterwright.status.readers.CrmMon;

/** Stops Pacemaker and corosync on one node, once the others have its services, its data and enough votes. */
public record StopNode(PredictedCluster forecast, String name, String uname) {
	static final String PACEMAKER = "systemctl stop pacemaker";
	/** This also stops corosync-qdevice and sbd, whose units require it. */
	static final String COROSYNC = "systemctl stop corosync";

	/** What comes after the stop, which decides what the node needs in order to come back. */
	public enum Sequel {
		/** Somebody starts it later. */
		STAYS_STOPPED,
		RESTART,
		/** A restart with a version of Pacemaker that is not known yet. */
		UPDATE,
		/** A restart with the next release of the system. */
		UPGRADE,
		REMOVAL
	}

	/** Begins the set-up of new nodes, which may run Debian's sample cluster, or an unfinished build. */
	public static void addOnBlankNodes(Draft draft, StepBuilder step, List<String> nodes) {
		nodes.forEach(node -> step.requires(new NodeIsBlank(node, draft.isBuild())));
		step.add(Marks.set(nodes, Marks.NEW)).run(Risk.MEMBERSHIP, nodes, PACEMAKER, COROSYNC);
	}

	public void add(StepBuilder step, Sequel sequel) throws IOException {
		Draft draft = forecast.draft();
		List<String> node = List.of(name);
		boolean isMember = draft.node(name).runs("pacemakerd");
		List<Precondition> conditions = new ArrayList<>(mayLeave(isMember));
		conditions.forEach(condition -> forecast.require(step, condition));
		// A Pacemaker that stops in maintenance mode leaves its resources running.
		if (isMember || sequel == Sequel.STAYS_STOPPED) {
			StopCluster.refuseIfFrozen(forecast, "take a node out");
		}
		if (isMember) {
			requireReturn(step, sequel);
		}
		Standby standby = new Standby(forecast, name, uname);
		Precondition isEmpty = Guards.nodesAreEmpty(List.of(uname));
		if (isMember && !standby.isOperators()) {
			conditions.add(isEmpty);
			standby.addBeforeStop(step, sequel == Sequel.STAYS_STOPPED ? Standby.Term.UNTIL_RESTART
					: Standby.Term.LASTING, conditions);
		} else if (draft.state().speaker().isPresent()) {
			step.requires(isEmpty);
		}
		if (sequel == Sequel.STAYS_STOPPED) {
			standby.addDropLasting(step, draft.state().speaker().orElseThrow().name());
		}
		step.add(Marks.set(node, Marks.OUT))
				.add(new ShellActions.Run(Risk.MEMBERSHIP, node, PACEMAKER + "\n" + COROSYNC,
				Effect.ONE_NODE_AT_A_TIME))
				.leadsTo(new StepTransition.Left(node));
	}

	private List<Precondition> mayLeave(boolean isMember) {
		Draft draft = forecast.draft();
		List<Precondition> conditions = new ArrayList<>();
		// A node that has stopped its copies already takes nothing away.
		if (isMember ? new DrbdCopies(draft).isUsed() : !DrbdCopies.on(draft.node(name)).isEmpty()) {
			conditions.add(Guards.copiesRemain(draft, name));
		}
		List<String> others = draft.members().stream().filter(other -> !other.equals(name)
				&& (draft.node(other).runs("pacemakerd") || forecast.hasReturned(other))).toList();
		if (isMember) {
			conditions.add(new NodesAreOnline(Stream.concat(Stream.of(uname), draft.unames(others).stream()).toList(),
					draft.unames(others).stream().filter(this::takesServices).toList()));
		}
		// sbd counts corosync's members, with or without Pacemaker.
		if (draft.state().node(name).filter(node -> node.runs("corosync")).isPresent() && draft.state().nodes().stream()
				.anyMatch(node -> node.answer("sbd").isUnknown() || node.sbd().isPresent())) {
			conditions.add(Guards.sbdOutlives(name));
		}
		conditions.add(new QuorumRemains(name, uname));
		return conditions;
	}

	private boolean takesServices(String other) {
		return forecast.monitor().flatMap(monitor -> monitor.report().node(other)).filter(CrmMon.Node::isInStandby)
				.isEmpty();
	}

	private void requireReturn(StepBuilder step, Sequel sequel) {
		if (forecast.draft().isOffline()) {
			return;
		}
		if (sequel == Sequel.RESTART || sequel == Sequel.UPDATE || sequel == Sequel.UPGRADE) {
			forecast.require(step, new QuorumReturns(name));
		}
		if (sequel == Sequel.RESTART || sequel == Sequel.STAYS_STOPPED) {
			forecast.require(step, new VersionCanJoin(forecast.draft(), name));
		}
	}
}
