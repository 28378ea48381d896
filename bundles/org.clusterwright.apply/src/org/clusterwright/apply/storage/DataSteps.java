package org.clusterwright.apply.storage;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibMount;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.text.WordList;

/** Takes the services' files and disks along when their storage changes. */
final class DataSteps {

	private final PredictedCluster forecast;
	private final Draft draft;
	private final LeftFiles left;
	private final FirstFiles firstFiles;
	private final DrbdHandover handover;
	private Map<String, MountChanges.LivePath> livePaths = Map.of();
	private List<FileTransfer> transfers = List.of();
	private Optional<DiskChanges> disks = Optional.empty();

	/**
	 * Asks the nodes about the paths that change. A practice cluster mounts nothing.
	 *
	 * @param site empty where the storage is not planned
	 */
	DataSteps(PredictedCluster forecast, Optional<StorageSite> site) throws IOException {
		this.forecast = forecast;
		draft = forecast.draft();
		left = new LeftFiles(draft);
		if (!draft.isBuild() && !draft.isSimulated()) {
			ServicePaths before = new ServicePaths(forecast.cib(), draft.previous().orElse(draft.design()));
			ServicePaths after = new ServicePaths(forecast.live().design(), draft.design());
			MountChanges changes = new MountChanges(forecast, site, left, before, after);
			changes.find();
			livePaths = changes.livePaths();
			transfers = changes.transfers();
			new DirectoryChanges(forecast, left, before, after).check();
			disks = Optional.of(new DiskChanges(forecast, site.isPresent(), left, before, after));
			disks.get().find();
		}
		firstFiles = new FirstFiles(forecast, left);
		if (site.isPresent()) {
			firstFiles.find(site.get(), livePaths.keySet());
		}
		Map<String, String> copyNodes = new HashMap<>();
		for (CibMount mount : CibMount.all(forecast.live().design())) {
			livePath(mount.point()).ifPresent(path -> copyNodes.put(mount.primitive().topResource().id(), path.node()));
		}
		diskTransfers().forEach(disk -> copyNodes.put(disks.orElseThrow().topResourceOf(disk), disk.user().node()));
		handover = new DrbdHandover(forecast, copyNodes);
	}

	private List<DiskTransfer> diskTransfers() {
		return disks.map(DiskChanges::transfers).orElse(List.of());
	}

	/** While the plan still has new storage started by hand. */
	void planDiskCopies(StorageSite site) {
		for (DiskTransfer disk : diskTransfers()) {
			disk.plan(site, draft, site.cluster().replication().at(disk.target()).flatMap(this::promotedOn)
					.filter(disk.user().node()::equals).isPresent());
		}
	}

	/** Empty for a path of a new service. */
	Optional<MountChanges.LivePath> livePath(String point) {
		return Optional.ofNullable(livePaths.get(point));
	}

	FirstFiles firstFiles() {
		return firstFiles;
	}

	/** The node on which Pacemaker has a DRBD resource promoted by the time of the late work. */
	Optional<String> promotedOn(ReplicatedResource resource) {
		return handover.nodeOf(resource.name().value());
	}

	/** The nodes were chosen as the cluster is now. */
	private boolean isDisturbed() {
		return forecast.isStopped() || !forecast.ownProperties().isEmpty()
				|| draft.steps().stream().anyMatch(step -> step.effect() == Effect.ONE_NODE_AT_A_TIME);
	}

	/** @param hasLateWork whether a file system is made or filled after the handover of its DRBD resource */
	void refuseOtherWork(boolean hasLateWork) {
		Set<String> points = new LinkedHashSet<>(livePaths.keySet());
		transfers.forEach(transfer -> points.add(transfer.point()));
		boolean areNested = transfers.stream().anyMatch(outer -> outer.source().isPresent()
				&& points.stream().anyMatch(inner -> inner.startsWith(outer.point() + "/")));
		if (!diskTransfers().isEmpty() && isDisturbed()) {
			draft.refuse(RefusalCode.UNSUPPORTED, "The data on " + WordList.of(diskTransfers().stream()
					.map(DiskTransfer::source).toList()) + " has to be copied. Move each disk in a change of its own, "
					+ "which restarts no node.");
		} else if (areNested || (hasLateWork || !transfers.isEmpty()) && isDisturbed()) {
			draft.refuse(RefusalCode.UNSUPPORTED, "The files at " + WordList.of(points) + " have to be copied. Add, "
					+ "move or remove each of these mounts in a change of its own, which restarts no node.");
		}
	}

	/** Before new file systems are filled, which may take these files along. */
	void addCopiesBack() throws IOException {
		disks.ifPresent(DiskChanges::addPreparation);
		for (FileTransfer transfer : transfers) {
			if (transfer.device().isEmpty()) {
				transfer.addCopy(draft.step(StepKind.STORAGE, "Copy the files of " + transfer.point()
						+ " off their volume"), "", List.of(), List.of());
			}
		}
	}

	void addHandover() throws IOException {
		if (!isDisturbed()) {
			handover.addSteps();
		}
	}

	/** Once all copies are verified. An old file system stops while its constraints still exist. */
	void addSwitch() throws IOException {
		diskTransfers().forEach(disk -> disk.addUse(draft.lastStep(), draft));
		transfers.forEach(transfer -> transfer.addUse(draft.lastStep()));
		List<String> replaced = transfers.stream().filter(transfer -> !transfer.device().isEmpty())
				.flatMap(transfer -> transfer.source().stream()).map(source -> source.primitive().id()).toList();
		if (!replaced.isEmpty() && forecast.isPossible()) {
			draft.lastStep().causes(CibPush.add(forecast, draft.lastStep(), transfers.getLast().stop().node(),
					cib -> CibEdits.withStopped(cib, replaced), "", replaced));
		}
		if (disks.isPresent()) {
			disks.get().addSwitch();
		}
	}

	/** Right after the step that loads the design. */
	void finishLoad() {
		if (draft.stepCount() > 0) {
			draft.lastStep().risks(left.risk());
			firstFiles.clearMarks(draft.lastStep());
			disks.ifPresent(changes -> changes.finishLoad(draft.lastStep()));
		}
		if (draft.isOffline()) {
			transfers.forEach(transfer -> transfer.addStartByHand(draft.lastStep()));
		}
	}
}
