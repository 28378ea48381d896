package org.clusterwright.apply.guard;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.NodeState;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.readers.CrmMon;

/** The preconditions that take only a look at crm_mon's report, at the processes or at {@link DrbdCopies}. */
public final class Guards {
	private static final int FEW_LOOKS = 4;

	private record Guard(String text, RefusalCode code, int looks, Function<ClusterState, Optional<String>> judge)
			implements Precondition {
		@Override
		public Optional<String> violation(ClusterState state) {
			return judge.apply(state);
		}
	}

	private Guards() {
	}

	/** @param judge gives the violation */
	public static Precondition of(String text, RefusalCode code, Function<ClusterState, Optional<String>> judge) {
		return new Guard(text, code, FEW_LOOKS, judge);
	}

	private static Precondition onMonitor(String text, RefusalCode code, int looks,
			Function<ClusterMonitor, Optional<String>> judge) {
		return new Guard(text, code, looks, state -> state.quorateMonitor().map(judge)
				.orElse(Optional.of(NodesAreOnline.NO_ANSWER + NodesAreOnline.SEE_STATUS)));
	}

	private static Optional<String> any(Stream<String> names) {
		return Optional.of(names.toList()).filter(list -> !list.isEmpty()).map(WordList::of);
	}

	public static Precondition copiesRemain(Draft draft, String name) {
		return new Guard("other nodes have current copies of the DRBD resources on " + name, RefusalCode.LAST_COPY,
				FEW_LOOKS, state -> new DrbdCopies(draft, state).whyNeeded(name));
	}

	public static Precondition copyIsCurrent(Draft draft, String resource, String uname) {
		return new Guard("the DRBD resource " + resource + " is current on " + uname, RefusalCode.STALE_COPY,
				FEW_LOOKS, state -> new DrbdCopies(draft, state).whyStale(resource, uname));
	}

	/** @param excused what the plan has said will not */
	public static Precondition servicesHaveArrived(ClusterMonitor before, Set<String> excused) {
		return new ServicesHaveArrived(before, excused);
	}

	public static Precondition nodesAreEmpty(List<String> unames) {
		return onMonitor("nothing runs on " + WordList.of(unames), RefusalCode.STILL_ACTIVE, FEW_LOOKS,
				now -> unames.stream().flatMap(uname -> any(now.activeOn(List.of(uname)).stream())
						.map(ids -> uname + " still runs " + ids + "." + NodesAreOnline.SEE_STATUS).stream())
						.findFirst());
	}

	/** An attribute that lasts until a restart reaches the CIB only after its command has returned. */
	public static Precondition standbyHasBegun(List<String> unames) {
		return onMonitor("the standby has begun", RefusalCode.NOT_SETTLED, 20, now -> any(now.report().nodes().stream()
				.filter(node -> unames.contains(node.name()) && !node.isInStandby()).map(CrmMon.Node::name))
				.map(names -> names + " is not in standby."));
	}

	public static Precondition isNoMember(String uname) {
		return onMonitor(uname + " is not a member", RefusalCode.NODE_NOT_OFF, FEW_LOOKS,
				now -> now.report().node(uname).filter(node -> node.isOnline() || node.isJoining())
						.map(_ -> uname + " is not off: it is a member of the cluster."));
	}

	/** Leaves time for fence devices to fail, and for the user to confirm. */
	public static Precondition isFenced(String name, String uname) {
		NodeIsGone gone = new NodeIsGone(name, uname);
		return new Guard(gone.text(), gone.code(), 50, state -> state.quorateMonitor()
				.filter(now -> now.online().contains(uname)).isPresent() ? Optional.empty() : gone.violation(state));
	}

	/** With two_node, sbd distrusts the quorum of the node that is left, and lives on its disks alone. */
	public static Precondition sbdOutlives(String name) {
		return new Guard("sbd has its disks on the node that stays", RefusalCode.FENCING, FEW_LOOKS,
				state -> any(state.nodes().stream().filter(node -> !node.name().equals(name)
						&& "1".equals(node.cmap().get("quorum.two_node")) && (node.answer("sbd").isUnknown()
								|| node.sbd().filter(sbd -> sbd.isRunning() && !sbd.livesOnDisks()).isPresent()))
						.map(NodeState::name))
						.map(other -> "sbd on " + other + " is not seen to have its disks, so that node would reset "
								+ "itself when " + name + " leaves." + NodesAreOnline.SEE_STATUS));
	}

	/** Otherwise a node resets itself as soon as a header changes. */
	public static Precondition sbdLivesOnQuorum(List<String> names) {
		return new Guard("sbd watches Pacemaker on " + WordList.of(names), RefusalCode.FENCING, FEW_LOOKS,
				state -> any(names.stream().filter(name -> state.node(name).flatMap(NodeState::sbd)
						.filter(sbd -> !sbd.isRunning() || sbd.watchesPacemaker()).isEmpty()))
						.map(blind -> "sbd does not watch Pacemaker on " + blind + ". Plan again."));
	}

	public static Precondition clusterIsStopped(List<String> names) {
		return new Guard("the cluster is stopped on " + WordList.of(names), RefusalCode.STILL_ACTIVE, FEW_LOOKS,
				state -> any(names.stream().filter(name -> state.node(name)
						.filter(node -> !node.runs("corosync") && !node.runs("pacemakerd")).isEmpty()))
						.map(running -> "Something has started the cluster on " + running + " again."));
	}
}
