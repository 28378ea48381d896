package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.formats.san.IscsiFiles;
import org.clusterwright.formats.san.ReservationFiles;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.IscsiTargets;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.Settings;

/**
 * Puts the files for iSCSI and for reservations into effect. New targets, portals and LUNs come while the cluster
 * runs. A session keeps what it has logged in with, so another name, password or timeout takes a reboot.
 */
final class SharedDiskSteps {
	private static final String MULTIPATH = "/etc/multipath.conf";
	private static final String RECONFIGURE = "! systemctl --quiet is-active multipathd || multipathd reconfigure";
	private static final String RELOAD_UNITS = "systemctl daemon-reload";

	private final Draft draft;
	private final boolean hasTargets;
	/** Whether the targets can only be reached once the members have restarted. */
	private final boolean isLate;
	private final List<FileChange> files;
	private final List<FileChange> waits;
	private final List<FileChange> removed;
	private final List<String> changing;

	/** After new nodes have taken their files. */
	SharedDiskSteps(Draft draft) {
		this.draft = draft;
		hasTargets = hasTargets(draft);
		changing = FileChange.nodes(draft.files(file -> isOfIscsi(file) && !file.isCosmetic() && !file.isRemoved()));
		isLate = !draft.files(file -> FileSteps.isReadAtBoot(file)
				&& (file.kind() == FileKind.NETWORK || isOfIscsi(file))).isEmpty();
		boolean namesNewLuns = namesOnlyNewLuns();
		waits = draft.take(file -> file.path().equals(IscsiFiles.BEFORE_CLUSTER) && !file.isRemoved());
		removed = draft.take(file -> isOwn(file) && file.isRemoved());
		files = draft.take(file -> isOwn(file) && !FileSteps.isReadAtBoot(file)
				|| file.path().equals(MULTIPATH) && namesNewLuns);
	}

	private static boolean hasTargets(Draft draft) {
		return !draft.cluster().iscsi().all().isEmpty() && draft.design().manages(ManagedPart.STORAGE);
	}

	/** Nodes that were connected by hand are known to their target by the names that they have. */
	static void refuseLostNames(Draft draft) {
		Optional<EffectiveCluster> earlier = draft.previous().map(Design::cluster)
				.filter(old -> hasTargets(draft) && !draft.isBuild() && old.iscsi().all().isEmpty());
		if (earlier.stream().flatMap(old -> old.partitions().common().disks().stream())
				.noneMatch(disk -> draft.cluster().iscsi().under(disk.device()).isPresent())) {
			return;
		}
		for (EffectiveNode node : draft.cluster().nodes()) {
			if (Settings.find(node.design(), IscsiTargets.INITIATOR).isEmpty()) {
				draft.refuse(RefusalCode.UNSUPPORTED, node.name().value() + " would get a new iSCSI name, and lose the "
						+ "disks that it has. Add 'initiator' to the node, with the name in " + IscsiFiles.INITIATOR
						+ ".");
			}
		}
	}

	private boolean isOfIscsi(FileChange file) {
		return IscsiFiles.isOwn(file.path()) || hasTargets && file.path().equals(IscsiFiles.INITIATOR);
	}

	private boolean isOwn(FileChange file) {
		return isOfIscsi(file) || ReservationFiles.isOwn(file.path());
	}

	/** For a file of a kind that is otherwise read only at boot. */
	static boolean needsNoBoot(FileChange file) {
		if (file.path().equals(IscsiFiles.INITIATOR)) {
			return file.before().isEmpty();
		} else if (!file.path().startsWith(IscsiFiles.TARGETS)) {
			return IscsiFiles.isOwn(file.path()) || ReservationFiles.isOwn(file.path());
		} else if (file.before().isEmpty() || file.isRemoved()) {
			return true;
		}
		// If a rollback has written it, the node may have logged in with the version in between.
		return !file.hasNewSecret() && !(file.isWritten() && file.before().equals(file.after()))
				&& IscsiFiles.sessionSettings(file.before().get())
						.equals(IscsiFiles.sessionSettings(file.after().orElseThrow()));
	}

	/** A map that is in use must not be renamed. */
	private boolean namesOnlyNewLuns() {
		if (!hasTargets || draft.previous().isEmpty()) {
			return false;
		}
		Map<String, String> before = names(draft.previous().get().cluster());
		Map<String, String> added = names(draft.cluster());
		added.entrySet().removeAll(before.entrySet());
		return !added.isEmpty() && added.entrySet().stream().allMatch(disk -> !before.containsKey(disk.getKey())
				&& !before.containsValue(disk.getValue()) && draft.cluster().iscsi().under(disk.getKey()).isPresent());
	}

	/** The WWIDs by the disks' paths, or an empty text. */
	private static Map<String, String> names(EffectiveCluster cluster) {
		Map<String, String> names = new HashMap<>();
		cluster.partitions().layouts().flatMap(layout -> layout.disks().stream()).filter(PlannedDisk::isMultipath)
				.forEach(disk -> names.put(disk.device(), disk.wwid().map(Effective::value).orElse("")));
		return names;
	}

	/** Before the build steps, which look for the disks. */
	void addFirst() {
		warnOfNewNames();
		List<String> connecting = new ArrayList<>(hasTargets ? draft.newNodes() : List.of());
		connecting.addAll(isLate ? List.of() : changing);
		if (files.isEmpty() && connecting.isEmpty()) {
			addWaits();
			return;
		}
		StepBuilder step = draft.step(StepKind.FILES,
				connecting.isEmpty() ? "Install the files for the shared disks" : "Connect the iSCSI disks");
		step.install(files);
		List<FileChange> meant = files.stream().filter(file -> !file.isCosmetic()).toList();
		step.run(Risk.NONE, nodes(files, file -> file.kind() == FileKind.UNIT), RELOAD_UNITS);
		if (!draft.isSimulated()) {
			step.reload(Risk.DATA, nodes(meant, file -> file.path().startsWith("/etc/multipath")), RECONFIGURE);
			connect(step, connecting);
			boolean hasWatchdog = draft.cluster().reservations().hasWatchdog();
			step.reload(Risk.FENCING, nodes(meant, file -> hasWatchdog
					&& List.of(ReservationFiles.UNIT, ReservationFiles.PROGRAM).contains(file.path())),
					"! systemctl --quiet is-active corosync || systemctl restart " + ReservationFiles.WATCHDOG);
		}
		step.activated(files);
		addWaits();
	}

	private void warnOfNewNames() {
		for (FileChange file : draft.allFiles()) {
			if (hasTargets && file.path().equals(IscsiFiles.INITIATOR) && !file.isCosmetic()) {
				draft.note("The iSCSI targets must admit " + file.node() + " as "
						+ draft.cluster().iscsi().initiator(draft.design().node(file.node()).orElseThrow()).value()
						+ ".");
			}
		}
	}

	private void connect(StepBuilder step, List<String> nodes) {
		if (draft.cluster().bootServices().needsMultipath()) {
			step.run(Risk.NONE, nodes, "systemctl start multipathd");
		}
		step.run(Risk.NONE, nodes, IscsiFiles.PROGRAM + " connect");
	}

	private void addWaits() {
		if (!isLate) {
			installWaits();
		}
	}

	/** A node's cluster is made to wait for the disks only once they have been seen to come. */
	private void installWaits() {
		if (!waits.isEmpty()) {
			draft.step(StepKind.FILES, "Start the cluster only after the iSCSI login").install(waits)
					.run(Risk.NONE, FileChange.nodes(waits), RELOAD_UNITS).activated(waits);
		}
	}

	void addAfterRestarts() {
		if (!isLate) {
			return;
		}
		if (!changing.isEmpty() && !draft.isSimulated()) {
			connect(draft.step(StepKind.CHECK, "Check that the iSCSI disks are there"), changing);
		}
		installWaits();
	}

	/** After the resources have left the disks. The programs go last, since they do the leaving. */
	void addLast() {
		List<FileChange> targets = removed.stream().filter(file -> file.path().startsWith(IscsiFiles.TARGETS)).toList();
		List<String> tidying = FileChange.nodes(draft.allFiles().stream().filter(SharedDiskSteps::losesPortal)
				.filter(file -> !draft.newNodes().contains(file.node())).toList());
		if (removed.isEmpty() && tidying.isEmpty()) {
			return;
		}
		StepBuilder step = draft.step(StepKind.FILES, tidying.isEmpty() ? "Remove files for the shared disks"
				: "Log out of the iSCSI portals that have left the design");
		step.install(targets);
		if (!draft.isSimulated()) {
			step.run(Risk.FENCING, nodes(removed, file -> file.path().equals(ReservationFiles.UNIT)),
					"! systemctl --quiet is-active " + ReservationFiles.WATCHDOG + " || systemctl stop "
							+ ReservationFiles.WATCHDOG);
			step.run(Risk.DATA, tidying, ifInstalled("tidy"));
		}
		step.install(removed.stream().filter(file -> !targets.contains(file)).toList());
		step.run(Risk.NONE, nodes(removed, file -> file.kind() == FileKind.UNIT), RELOAD_UNITS);
		if (!draft.isSimulated()) {
			step.reload(Risk.DATA, nodes(removed, file -> file.path().startsWith("/etc/multipath")), RECONFIGURE);
		}
		step.activated(removed);
	}

	private static String ifInstalled(String verb) {
		return "[ ! -x " + IscsiFiles.PROGRAM + " ] || " + IscsiFiles.PROGRAM + " " + verb;
	}

	/**
	 * A login that the target refuses stops a rolling change at its first node, while the others still serve. A path
	 * that is down must not keep that node out of the cluster.
	 */
	static void connectBeforeReturn(Draft draft, StepBuilder step, String node) {
		if (hasTargets(draft) && !draft.isSimulated()) {
			step.run(Risk.NONE, List.of(node), ifInstalled("connect --disks"));
		}
	}

	private static boolean losesPortal(FileChange file) {
		return file.path().startsWith(IscsiFiles.TARGETS) && file.before().stream().flatMap(String::lines)
				.anyMatch(line -> line.startsWith("portal ") && !file.after().orElse("").contains(line + "\n"));
	}

	private static List<String> nodes(List<FileChange> files, Predicate<FileChange> wanted) {
		return FileChange.nodes(files.stream().filter(wanted).toList());
	}
}
