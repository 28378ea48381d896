package org.clusterwright.model.effective;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** How a stack's programs react to a failure, and how long they take. {@code model.failure} puts the pieces together. */
public interface Failover {
	/** What a partition without quorum does with its services. */
	enum NoQuorum {
		STOP, FREEZE, IGNORE
	}

	enum Action {
		OFF, ON, REBOOT,
		/** One that changes nothing, such as status. */
		OTHER;

		/** As the call is written. */
		public static Action of(EffectiveFenceCall call) {
			return switch (call.action()) {
				case "off", "disable", "poweroff" -> OFF;
				case "on", "enable" -> ON;
				case "reboot" -> REBOOT;
				default -> OTHER;
			};
		}
	}

	/** One run of a fence agent. */
	record Run(EffectiveFenceCall call, Action action) {
	}

	/** Whether a CIB decides where services run. Otherwise their failover domains do. */
	default boolean placesByCib() {
		return false;
	}

	/** Whether the cluster neither fences nor recovers anything, because it is in maintenance mode. */
	default boolean isInMaintenance() {
		return false;
	}

	/** The votes, if they differ from those of the design's own statements. */
	default Optional<Votes> votes() {
		return Optional.empty();
	}

	/** The ways to fence a node, in the order in which they are tried, if they differ from the node's own methods. */
	default Optional<List<EffectiveFenceMethod>> methods(EffectiveNode node) {
		return Optional.empty();
	}

	/** Whether the cluster lets a node use the device of a call. */
	default boolean mayCall(EffectiveNode node, EffectiveFenceCall call) {
		return true;
	}

	/** Whether the watchdog's timeout is too short for SBD to rely on a quorum device. */
	default boolean watchdogDistrustsQuorum() {
		return false;
	}

	/** Until a lost node counts as reset by its watchdog; absent if the cluster does not rely on that. */
	default Optional<Span> watchdog() {
		return Optional.empty();
	}

	/** Until a silent node is declared lost. */
	Span token();

	/** Until the rest agree on the new membership. */
	Span consensus();

	/** From the failure until the quorum device has taken sides. */
	Span quorumDevice();

	/** The partitions that get the quorum device's votes, of those that reach it. */
	List<List<EffectiveNode>> favoredByDevice(List<List<EffectiveNode>> partitions);

	/** Whether a partition with exactly half of the votes has quorum. */
	boolean winsTie(List<EffectiveNode> partition);

	NoQuorum noQuorum();

	/** Whether a lost node is fenced before its services are recovered. */
	boolean fences();

	/** The members of a partition that may run a fence agent. */
	List<EffectiveNode> fencers(List<EffectiveNode> partition);

	/** From the new membership to the first agent, given what runs on the victim and on the others. */
	Span beforeFencing(List<EffectiveService> onVictim, List<EffectiveService> elsewhere);

	/**
	 * Where the services run and where DRBD is Primary, before a failure. {@code running} and {@code promoted} give the
	 * nodes of a primitive by its ID.
	 */
	record Placement(Function<EffectiveNode, List<EffectiveService>> services,
			Function<ReplicatedResource, List<EffectiveNode>> primaries,
			Function<String, List<EffectiveNode>> running, Function<String, List<EffectiveNode>> promoted) {
	}

	/** The same for the partition that does the fencing, if that matters to the stack. */
	default Optional<Span> beforeFencing(EffectiveNode victim, List<EffectiveNode> partition, Placement placement) {
		return Optional.empty();
	}

	/** Whether that wait depends on resources that the cluster may have placed on any node. */
	default boolean isWaitUncertain(List<EffectiveNode> partition, Placement placement) {
		return false;
	}

	/** What is run for a method, in order. */
	List<Run> runs(EffectiveFenceMethod method);

	/** The fixed wait before a call. */
	Span delay(EffectiveFenceCall call);

	/** The longest random wait before a call. */
	Span randomDelay(EffectiveFenceCall call);

	/** How long an agent takes with a device that answers. */
	Span answered(Run run);

	/** How long an agent takes to give up on a device that does not answer. */
	Span unanswered(EffectiveFenceCall call);

	/** How much longer that takes at worst, if the cluster's periodic check of the device is hanging just then. */
	default Span checkInTheWay(EffectiveFenceCall call) {
		return Span.NONE;
	}

	/** How long the cluster waits for a call, its delay included; absent if it waits for ever. */
	Optional<Span> fenceTimeout(EffectiveFenceCall call);

	/** Whether the stack's fence-peer handler has DRBD's peer fenced. Otherwise it only forbids the peer to be Primary. */
	boolean fencesForDrbd();

	/** Until a service that cannot be stopped counts as failed. */
	Span stopTimeout(EffectiveService service);

	/** The same for a clustered volume group, where the cluster activates it by itself. */
	default Span volumeGroupStopTimeout() {
		return Span.NONE;
	}

	/** Until a service is started on another node. A guest has yet to boot then. */
	Span start(EffectiveService service);

	/** Until a node reports that it reaches none of a service's {@code ping} addresses. */
	default Span pingCheck() {
		return Span.NONE;
	}

	/** Until a dead link under a floating address is noticed; absent if it never is. */
	Optional<Span> linkCheck(EffectiveResource address);

	/** The same for a link that the cluster is known to watch. */
	default Span linkCheck() {
		return Span.NONE;
	}

	boolean migratesLive(EffectiveService service);

	/** Whether, after a full stop, there is no quorum until all nodes have been seen. */
	boolean waitsForAll();

	/** From the start of the cluster software until it can act. */
	Span forming();

	/** How much longer it waits for a missing node before fencing it; absent if it does not fence at start-up. */
	Optional<Span> startupFencing();

	/** How long DRBD waits for a missing peer at start-up; absent if for ever. */
	Optional<Span> peerWait(ReplicatedResource resource);

	boolean startsByItself(EffectiveService service);

	/** Whether the call may report success while its victim still runs. */
	default boolean confirmsTooEarly(EffectiveFenceCall call) {
		return false;
	}

	/** If not, the cluster may begin with any of the node's methods. */
	default boolean triesMethodsInOrder(EffectiveNode node) {
		return true;
	}
}
