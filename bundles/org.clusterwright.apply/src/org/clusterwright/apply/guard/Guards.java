package org.clusterwright.apply.guard;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.model.sbd.SbdState;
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
		return onMonitor("nothing runs on " + WordList.of(unames), RefusalCode.STILL_ACTIVE, FEW_LOOKS, now -> {
			for (String uname : unames) {
				List<String> active = List.copyOf(now.activeOn(List.of(uname)));
				if (!active.isEmpty()) {
					return Optional.of(uname + " still runs " + WordList.of(active) + "." + NodesAreOnline.SEE_STATUS);
				}
			}
			return Optional.empty();
		});
	}

	/** An attribute that lasts until a restart reaches the CIB only after its command has returned. */
	public static Precondition standbyHasBegun(List<String> unames) {
		return onMonitor("the standby has begun", RefusalCode.NOT_SETTLED, 20, now -> {
			List<String> active = new ArrayList<>();
			for (CrmMon.Node node : now.report().nodes()) {
				if (unames.contains(node.name()) && !node.isInStandby()) {
					active.add(node.name());
				}
			}
			return active.isEmpty() ? Optional.empty() : Optional.of(WordList.of(active) + " is not in standby.");
		});
	}

	public static Precondition isNoMember(String uname) {
		return onMonitor(uname + " is not a member", RefusalCode.NODE_NOT_OFF, FEW_LOOKS, now -> {
			Optional<CrmMon.Node> node = now.report().node(uname);
			if (node.isPresent() && (node.get().isOnline() || node.get().isJoining())) {
				return Optional.of(uname + " is not off: it is a member of the cluster.");
			}
			return Optional.empty();
		});
	}

	/** Leaves time for fence devices to fail, and for the user to confirm. */
	public static Precondition isFenced(String name, String uname) {
		NodeIsGone gone = new NodeIsGone(name, uname);
		return new Guard(gone.text(), gone.code(), 50, state -> {
			Optional<ClusterMonitor> now = state.quorateMonitor();
			boolean isBack = now.isPresent() && now.get().online().contains(uname);
			return isBack ? Optional.empty() : gone.violation(state);
		});
	}

	/** With two_node, sbd distrusts the quorum of the node that is left, and lives on its disks alone. */
	public static Precondition sbdOutlives(String name) {
		return of("sbd has its disks on the node that stays", RefusalCode.FENCING, state -> {
			List<String> doomed = new ArrayList<>();
			for (SurveyedNode node : state.nodes()) {
				boolean isTwoNode = "1".equals(node.cmap().get("quorum.two_node"));
				if (!node.name().equals(name) && isTwoNode && mayLackSbdDisks(node)) {
					doomed.add(node.name());
				}
			}
			if (doomed.isEmpty()) {
				return Optional.empty();
			}
			return Optional.of("sbd on " + WordList.of(doomed) + " is not seen to have its disks, so that node would "
					+ "reset itself when " + name + " leaves." + NodesAreOnline.SEE_STATUS);
		});
	}

	private static boolean mayLackSbdDisks(SurveyedNode node) {
		if (node.answer("sbd").isUnknown()) {
			return true;
		}
		Optional<SbdState> sbd = node.sbd();
		return sbd.isPresent() && sbd.get().isRunning() && !sbd.get().livesOnDisks();
	}

	/** Otherwise a node resets itself as soon as a header changes. */
	public static Precondition sbdLivesOnQuorum(List<String> names) {
		return of("sbd watches Pacemaker on " + WordList.of(names), RefusalCode.FENCING, state -> {
			List<String> blind = new ArrayList<>();
			for (String name : names) {
				if (!isSeenToWatchPacemaker(state, name)) {
					blind.add(name);
				}
			}
			if (blind.isEmpty()) {
				return Optional.empty();
			}
			return Optional.of("sbd does not watch Pacemaker on " + WordList.of(blind) + ". Plan again.");
		});
	}

	/** An sbd that does not run resets nothing. */
	private static boolean isSeenToWatchPacemaker(ClusterState state, String name) {
		Optional<SbdState> sbd = state.node(name).flatMap(SurveyedNode::sbd);
		return sbd.isPresent() && (!sbd.get().isRunning() || sbd.get().watchesPacemaker());
	}

	public static Precondition clusterIsStopped(List<String> names) {
		return of("the cluster is stopped on " + WordList.of(names), RefusalCode.STILL_ACTIVE, state -> {
			List<String> running = new ArrayList<>();
			for (String name : names) {
				if (!isSeenStopped(state, name)) {
					running.add(name);
				}
			}
			if (running.isEmpty()) {
				return Optional.empty();
			}
			return Optional.of("Something has started the cluster on " + WordList.of(running) + " again.");
		});
	}

	private static boolean isSeenStopped(ClusterState state, String name) {
		Optional<SurveyedNode> node = state.node(name);
		return node.isPresent() && !node.get().runs("corosync") && !node.get().runs("pacemakerd");
	}
}
