package org.clusterwright.model.effective;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Fencing by SCSI reservations. Each node registers a key on the shared disks, and cannot write without it.
 *
 * @param hasWatchdog whether a node resets itself once it has lost its key
 */
public record ReservationSetup(List<Registration> registrations, boolean hasWatchdog) {
	public static final String SECTION = "reservations";
	public static final String WATCHDOG = "watchdog";
	public static final ReservationSetup NONE = new ReservationSetup(List.of(), false);
	/** In seconds, from the loss of its key until a running node resets itself. */
	public static final long RESET_SECONDS = 2;

	/**
	 * What one fence device registers for one node.
	 *
	 * @param device the ID of the fence resource
	 * @param key    hexadecimal digits; absent if the design cannot tell what the agent takes
	 */
	public record Registration(EffectiveNode node, String device, AgentNeeds agent, List<String> disks,
			Optional<Effective<String>> key) {
	}

	/** The paths of all disks that are fenced. */
	public List<String> disks() {
		return registrations.stream().map(Registration::disks).distinct().flatMap(List::stream).distinct().toList();
	}

	public List<Registration> of(EffectiveNode node) {
		return registrations.stream().filter(registration -> registration.node() == node).toList();
	}

	/** Absent unless all fence devices give the node the same. */
	public Optional<Effective<String>> key(EffectiveNode node) {
		List<Registration> own = of(node);
		boolean isOne = own.stream().map(one -> one.key().map(Effective::value)).distinct().count() == 1;
		return isOne ? own.getFirst().key() : Optional.empty();
	}

	/**
	 * The seconds after which the watchdog also resets a node that has lost a member, and that cannot ask any disk
	 * whether it is fenced. Its I/O has failed by then. That is known only of iSCSI; elsewhere it waits forever.
	 */
	public OptionalLong silenceSeconds(IscsiTargets iscsi) {
		List<Optional<EffectiveTarget>> targets = disks().stream()
				.map(disk -> iscsi.under(disk).filter(EffectiveTarget::decidesWaiting)).toList();
		if (!hasWatchdog || targets.contains(Optional.empty())) {
			return OptionalLong.empty();
		}
		return targets.stream().flatMap(Optional::stream).mapToLong(EffectiveTarget::outageSeconds).max();
	}
}
