package org.clusterwright.apply.storage;

import static org.clusterwright.model.text.AdvisedCommand.command;

import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.state.NodeDrbd;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.core.runbook.Replacement;
import org.clusterwright.model.effective.BlockDevice;
import org.clusterwright.model.effective.DrbdSums;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicaVolume;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.values.Size;

/** Refuses to move a DRBD copy unless the copies that stay are good, and nothing else interrupts them meanwhile. */
record DrbdMoveCheck(StorageSite site, Draft draft, DrbdMove move) {
	/** Whether apply makes this kind of change at all. */
	boolean isPossible() {
		Optional<String> reason = reason();
		reason.ifPresent(site::refuse);
		return reason.isEmpty();
	}

	private String subject() {
		return "the DRBD resource " + move.name();
	}

	private Optional<String> reason() {
		List<String> gone = move.gone().stream().map(DrbdMove::shortName).toList();
		List<String> coming = DrbdMove.names(move.coming());
		if (gone.size() > 1 || coming.size() > 1) {
			return Optional.of("The design moves several copies of " + subject() + " at once, and one must stay to "
					+ "fill the others. " + (gone.isEmpty() || coming.isEmpty() ? "Change one node at a time."
							: "First apply a change in which only " + coming.getFirst() + " takes the place of "
									+ gone.getFirst() + " after \"between\". Then apply this design."));
		}
		String instead = "add a resource on the nodes you want, apply, copy the data to it, and then remove "
				+ move.name() + ".";
		if (!coming.isEmpty() && site.cluster().replication().isDualPrimary(move.resource())) {
			return Optional.of("Apply does not make a new copy of " + subject() + ", which is dual-primary. If a new "
					+ "machine replaces an old one, keep the node in the design and follow \"" + Replacement.NODE
					+ "\" in the runbook. Otherwise " + instead);
		}
		if (!coming.isEmpty() && !isBegun() && (gone.isEmpty() || !move.coming().getFirst().isDiskless()
				&& move.staying().stream().anyMatch(this::knowsGoneAsDiskless))) {
			return Optional.of("The design gives " + subject() + " one more copy, on " + coming.getFirst() + ", but "
					+ "its metadata has room for a fixed number of peers. Name only its present nodes after "
					+ "\"between\", or " + instead);
		}
		if (move.staying().stream().allMatch(ReplicaHost::isDiskless)) {
			return Optional.of("No node that stays has the data of " + subject() + ". Keep one, or " + instead);
		}
		if (site.cluster().replication().dialect().hasMesh() && !draft.design()
				.text(DrbdMove.names(move.staying()).getFirst(), move.resource().file()).contains("node-id")) {
			return Optional.of("The file of " + subject() + " has no node IDs, so DRBD derives them from the hosts' "
					+ "names, and they could change with the hosts. Instead, " + instead);
		}
		if (coming.stream().anyMatch(draft.newNodes()::contains)) {
			return Optional.of(coming.getFirst() + " is not in the cluster yet. First apply a change that adds it and "
					+ "keeps " + subject() + " on its present nodes with \"between\". Then apply this design.");
		}
		return Optional.empty();
	}

	private boolean isBegun() {
		CopyMarks marks = new CopyMarks(site, draft);
		return move.coming().stream().anyMatch(host -> marks.isMovingTo(move.resource(), host.node()));
	}

	private boolean knowsGoneAsDiskless(ReplicaHost host) {
		return move.gone().stream().map(site.on(host.node()).drbd().hosts(move.name())::get)
				.anyMatch(settings -> settings != null && settings.containsValue(ReplicaHost.NO_DISK));
	}

	/** Call it after the disks and the settings of all resources have been compared. */
	void checkCircumstances() {
		checkSource();
		move.coming().forEach(this::checkTarget);
		boolean restarts = !draft.fullStopReasons().isEmpty() || !site.changes().fullStop().isEmpty()
				|| !site.changes().nodeByNode().isEmpty() || !draft.newNodes().isEmpty() || !draft.files(
						file -> (file.kind() == FileKind.NETWORK || file.kind() == FileKind.BOOT) && !file.isCosmetic())
						.isEmpty();
		if (restarts) {
			site.refuse("The nodes of " + subject() + " cannot change while the cluster stops, or a node joins or "
					+ "restarts. First apply a change that keeps all nodes and their settings, and only names "
					+ StorageSite.names(DrbdLayer.nodes(move.resource())) + " after \"between\" and in the failover "
					+ "domains. Then apply this design.");
		}
		if (move.resource().volumes().stream().flatMap(volume -> volume.copies().stream()).anyMatch(
				copy -> copy.disk().filter(disk -> site.grows(copy.host().node(), disk.value())).isPresent())) {
			site.refuse("The disks of " + subject() + " cannot grow while its nodes change. First apply this design "
					+ "with the old sizes, and then with the new ones.");
		}
	}

	/** A disk that is up to date proves nothing on a secondary that has lost its primary. */
	private void checkSource() {
		String name = move.name();
		for (ReplicaHost host : move.staying()) {
			NodeDrbd drbd = site.on(host.node()).drbd();
			// An interrupted apply may have removed the only connection.
			String state = !drbd.isUp(name) ? "down" : drbd.isStandAlone(name) && !isBegun() ? "StandAlone"
					: !host.isDiskless() && !drbd.isUpToDate(name) ? "not up to date"
							: drbd.isPrimary(name) || drbd.seesPrimary(name) ? ""
									: "neither primary nor connected to a primary";
			if (!state.isEmpty()) {
				site.refuse("The nodes of " + subject() + " cannot change while it is " + state + " on "
						+ StorageSite.name(host.node()) + ", whose copy stays. Start the service that uses it, end "
						+ "any standby, and wait for any resync; see " + command("status") + ".");
			}
		}
		if (!site.managed().hasDrbd(name) || !site.wanted().hasDrbd(name)) {
			site.refuse("The nodes of " + subject() + " can only change while a service starts it. Add or remove "
					+ "that service in a change of its own.");
		}
	}

	private void checkTarget(ReplicaHost host) {
		EffectiveNode node = host.node();
		if (site.on(node).drbd().isUp(move.name()) && !isBegun()) {
			site.refuse(StorageSite.name(node) + " is to get a new copy of " + subject() + ", but already runs a "
					+ "resource of that name. If its \"uname\" in the design has changed, change it back.");
		}
		for (ReplicaVolume volume : move.resource().volumes()) {
			volume.on(node).filter(copy -> copy.disk().isPresent()).ifPresent(copy -> checkRoom(volume, copy));
		}
	}

	/** DRBD would only find out when it connects, after the old copy has gone. */
	void checkRoom(ReplicaVolume volume, ReplicaDisk copy) {
		EffectiveNode node = copy.host().node();
		String disk = copy.disk().orElseThrow().value();
		String place = disk + " on " + StorageSite.name(node);
		boolean isAsked = !draft.isOffline() && !draft.isSimulated();
		Optional<Long> bytes = site.isCreated(node, disk) || !isAsked
				? copy.device().flatMap(BlockDevice::bytes).map(Effective::value) : site.bytes(node, disk);
		if (bytes.isEmpty() && isAsked && !site.isCreated(node, disk)) {
			site.refuse(place + " does not exist, so it cannot take a copy of " + subject() + ".");
		}
		Optional<Long> room = bytes.map(size -> copy.metaDevice().isPresent() ? size
				: DrbdSums.internal(size, move.resource().maxPeers().value()).usableKib() * Size.KIB);
		long needed = move.staying().stream().flatMap(host -> site.on(host.node()).device(volume.device().value())
				.stream()).mapToLong(NodeStorage.Device::bytes).max().orElse(0);
		room.filter(size -> size < needed).ifPresent(size -> site.refuse(place + " has room for " + size
				+ " bytes, but " + subject() + " has " + needed + " on "
				+ WordList.of(DrbdMove.names(move.staying())) + ". Give the new copy a larger disk."));
	}
}
