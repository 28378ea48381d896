package org.clusterwright.apply.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.act.CopyFiles;
import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibMount;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.model.text.WordList;

/**
 * Follows the data. Where another device holds a path of a service after the change, its files are copied, or are seen
 * not to exist, or the user has agreed to leave them. Anything else is refused.
 */
final class MountChanges {

	enum Filling {
		COPY,
		/** There are no files. */
		FIRST_DATA,
		/** The user leaves them. */
		WITHOUT_FILES,
		/** An interrupted apply has made the copy. */
		NONE
	}

	/** A path of a service that the cluster has, which gets a new file system. */
	record LivePath(String node, Filling filling, Optional<FileTransfer> transfer) {
	}

	private final PredictedCluster forecast;
	private final Draft draft;
	private final LeftFiles left;
	private final List<CibMount> old;
	private final List<CibMount> wanted;
	private final Map<String, CibElement> staying;
	private final Map<String, LivePath> livePaths = new LinkedHashMap<>();
	private final List<FileTransfer> transfers = new ArrayList<>();
	private final Set<String> fillable;
	private final Optional<StorageSite> site;
	private final ServicePaths before;
	private final ServicePaths after;

	/** @param site empty where the storage is not planned */
	MountChanges(PredictedCluster forecast, Optional<StorageSite> site, LeftFiles left, ServicePaths before,
			ServicePaths after) {
		this.forecast = forecast;
		this.left = left;
		draft = forecast.draft();
		old = CibMount.all(forecast.cib());
		wanted = CibMount.all(forecast.live().design());
		staying = forecast.live().design().byId();
		this.site = site;
		fillable = site.stream().flatMap(FirstData::newDisks).map(FirstData::point).collect(Collectors.toSet());
		this.before = before;
		this.after = after;
	}

	void find() throws IOException {
		List<CibMount> going = new ArrayList<>(old.stream().filter(mount -> !isAmong(mount, wanted)).toList());
		for (CibMount mount : wanted.stream().filter(one -> !isAmong(one, old)).toList()) {
			Optional<CibMount> replaced = going.stream().filter(one -> one.point().equals(mount.point())).findFirst();
			if (replaced.isPresent()) {
				going.remove(replaced.get());
				replace(replaced.get(), mount);
			} else {
				add(mount);
			}
		}
		for (CibMount mount : going) {
			remove(mount);
		}
	}

	private boolean isAmong(CibMount mount, List<CibMount> mounts) {
		return mounts.stream().anyMatch(other -> other.point().equals(mount.point()) && isOnSameDevice(mount, other));
	}

	private boolean isOnSameDevice(CibMount one, CibMount other) {
		return one.device().equals(other.device()) || ManagedStorage.usualPath(draft.cluster(), one.device())
				.equals(ManagedStorage.usualPath(draft.cluster(), other.device()));
	}

	/** The innermost file system around a mount that the cluster has and keeps. */
	private Optional<CibMount> parent(CibMount mount) {
		return old.reversed().stream().filter(outer -> outer.contains(mount.point())
				&& wanted.stream().anyMatch(kept -> kept.point().equals(outer.point()))).findFirst();
	}

	/** What is ordered after a file system, and the guests that have an image there although they are not. */
	private List<String> usersOf(CibMount mount) {
		return Stream.concat(mount.users().stream(), before.keepersIn(mount.point()).stream()).distinct().toList();
	}

	private void add(CibMount mount) throws IOException {
		String point = mount.point();
		Optional<CibMount> parent = parent(mount);
		Set<String> live = forecast.cib().configuration().byId().keySet();
		List<String> users = Stream.concat(usersOf(mount).stream().filter(live::contains),
				parent.stream().flatMap(outer -> usersOf(outer).stream())).distinct().toList();
		if (hidesOtherDatabase(mount) || parent.isEmpty() && users.isEmpty()) {
			return;
		}
		List<String> active = parent.isPresent() ? nodesOf(parent.get()) : nodesOf(users);
		String node = active.isEmpty() ? nodeWithStorage(mount) : active.getFirst();
		livePaths.put(point, new LivePath(node, Filling.WITHOUT_FILES, Optional.empty()));
		if (left.isAgreed(point)) {
			return;
		}
		if (active.isEmpty() && (parent.isPresent() || !draft.absentNodes().isEmpty())) {
			left.refuse(point, "A new mount would hide any files at " + point + ", which cannot be seen while their "
					+ "service is stopped. Start it, and plan again.");
			return;
		}
		// Outside shared storage, each node has a directory of its own. The one that is in use counts first.
		Map<String, PathView> holding = holding(parent.isPresent() ? List.of(node) : active, point, parent.isPresent());
		if (holding.isEmpty() && parent.isEmpty()) {
			holding = holding(draft.members().stream().filter(other -> !active.contains(other)).toList(), point, false);
		}
		if (holding.isEmpty()) {
			livePaths.put(point, new LivePath(node, Filling.FIRST_DATA, Optional.empty()));
		} else if (!fillable.contains(point)) {
			left.refuse(point, "A new mount would hide the files at " + point + ". " + whyNoCopy(mount));
		} else if (holding.size() > 1 || !active.isEmpty() && Collections.disjoint(active, holding.keySet())) {
			left.refuse(point, "The new volume would hide the files at " + point + " on "
					+ WordList.of(holding.keySet()) + ". Have the service run on the one node whose files count.");
		} else {
			holding.forEach((holder, view) -> addTransfer(new FileTransfer(point, Optional.empty(), mount.device(),
					new CopyFiles(forecast, holder, parent, users), view)));
		}
	}

	/** Refuses a mount over a database that does not wait for it, and so would write to files that are then hidden. */
	private boolean hidesOtherDatabase(CibMount mount) throws IOException {
		String point = mount.point();
		List<String> others = new ArrayList<>(before.databasesAt(point));
		others.retainAll(after.databasesAt(point));
		others.removeAll(mount.users());
		if (others.isEmpty() || left.isAgreed(point)) {
			return false;
		}
		List<String> nodes = new ArrayList<>(draft.members());
		site.ifPresent(storage -> nodes.retainAll(storage.users(mount.device())));
		if (!draft.isOffline() && holding(nodes, point, false).isEmpty()) {
			return false;
		}
		List<String> harmed = others.stream().filter(id -> !staysStopped(id) && !before.mayLieElsewhere(id, point))
				.toList();
		if (harmed.isEmpty()) {
			draft.warn("The new mount at " + point + " may hide files of " + WordList.of(others) + ". If so, have that "
					+ "start after the mount, or never run it again.");
			return false;
		}
		left.refuse(point, "A new mount would hide the files of " + WordList.of(harmed) + " at " + point
				+ ". Choose another mount point, or have that start after the mount.");
		return !draft.isOffline();
	}

	private boolean staysStopped(String id) {
		boolean isStopped = draft.isOffline() ? CibPush.isDisabled(before.primitive(id))
				: nodesOf(List.of(id)).isEmpty();
		return isStopped && CibPush.isDisabled(after.primitive(id));
	}

	private Map<String, PathView> holding(List<String> nodes, String point, boolean countsDirectories)
			throws IOException {
		Map<String, PathView> holding = new LinkedHashMap<>();
		for (String node : nodes) {
			PathView view = PathView.ask(forecast, node, point, "");
			if (countsDirectories ? view.hasEntries() : view.hasFiles()) {
				holding.put(node, view);
			}
		}
		return holding;
	}

	private void replace(CibMount source, CibMount target) throws IOException {
		String point = source.point();
		String node = nodeWithStorage(source);
		livePaths.put(point, new LivePath(node, Filling.WITHOUT_FILES, Optional.empty()));
		if (left.isAgreed(point)) {
			return;
		}
		PathView view = PathView.ask(forecast, node, point, target.device());
		if (view.isSameDevice() || isCopied(source, target.device())) {
			livePaths.put(point, new LivePath(node, Filling.NONE, Optional.empty()));
		} else if (fillable.contains(point)) {
			addTransfer(new FileTransfer(point, Optional.of(source), target.device(), stop(source, node), view));
		} else if (!view.isVolumeEmpty()) {
			left.refuse(point, "The files at " + point + " are on " + source.device() + ", and the service would start "
					+ "on " + target.device() + " instead. " + whyNoCopy(target));
		}
	}

	private void remove(CibMount mount) throws IOException {
		String point = mount.point();
		Optional<CibMount> parent = parent(mount);
		boolean hasUsers = Stream.concat(Stream.of(mount), parent.stream()).flatMap(one -> one.users().stream())
				.map(staying::get).anyMatch(user -> user != null && ServicePaths.mayUseFiles(user));
		// Whoever takes a path out of the servers' settings too has meant it.
		boolean isNeeded = after.namesWithin(point) || hasUsers && !before.namesWithin(point);
		if (!isNeeded && parent.isEmpty() || left.isAgreed(point) || isCopied(mount, "")) {
			return;
		}
		String node = nodeWithStorage(mount);
		PathView view = PathView.ask(forecast, node, point, "");
		if (parent.isEmpty()) {
			removeOuter(mount, view);
		} else if (!nodesOf(parent.get()).contains(node)) {
			left.refuse(point, "The files at " + point + " cannot be copied off their volume while "
					+ parent.get().primitive().id() + " is stopped. Start its service, and plan again.");
		} else if (!view.hasEntries() && (!isNeeded || view.isVolumeEmpty() && site.isEmpty())) {
			draft.note("Any files of " + point + " stay on " + mount.device() + ".");
		} else if (site.isEmpty()) {
			left.refuse(point, "Without its volume, the service would find stale files or none at " + point + ". "
					+ whyNoCopy(mount));
		} else if (view.bytesAbove() > view.freeBytes()) {
			left.refuse(point, "The files at " + point + " have to be copied off their volume. They take "
					+ ShellLines.size(view.bytesAbove()) + ", but only " + ShellLines.size(view.freeBytes())
					+ " are free in " + parent.get().point() + ". Make room first.");
		} else {
			transfers.add(new FileTransfer(point, Optional.of(mount), "", stop(mount, node), view));
		}
	}

	/** Each node has a directory of its own there, so there is no one place to copy to. */
	private void removeOuter(CibMount mount, PathView view) throws IOException {
		String point = mount.point();
		// An inner mount that keeps its place in a moved outer one is judged with that.
		if (old.stream().anyMatch(outer -> outer.contains(point) && wanted.stream().anyMatch(moved -> isOnSameDevice(
				outer, moved) && isAmong(new CibMount(mount.primitive(),
						moved.point() + point.substring(outer.point().length()), mount.device()), wanted)))) {
			return;
		}
		Set<String> stale = draft.isOffline() ? Set.of() : holding(draft.members(), point, false).keySet();
		if (!stale.isEmpty()) {
			left.refuse(point, "Without its volume, the service would start on the stale files below the mount at "
					+ point + " on " + WordList.of(stale) + ". The current ones stay on " + mount.device() + ".");
		} else if (!view.isVolumeEmpty() || !draft.absentNodes().isEmpty()) {
			left.refuse(point, "The service would no longer find the files of " + mount.device() + " at " + point
					+ ". No shared storage is left there to copy them to.");
		}
	}

	private void addTransfer(FileTransfer transfer) {
		transfers.add(transfer);
		livePaths.put(transfer.point(), new LivePath(transfer.stop().node(), Filling.COPY, Optional.of(transfer)));
	}

	/** A file system that is not mounted is held stopped too, and read from its device. */
	private CopyFiles stop(CibMount source, String node) {
		List<String> users = new ArrayList<>(usersOf(source));
		if (!nodesOf(source).isEmpty()) {
			return new CopyFiles(forecast, node, Optional.of(source), users);
		}
		users.addFirst(source.primitive().id());
		return new CopyFiles(forecast, node, parent(source).filter(outer -> !nodesOf(outer).isEmpty()), users);
	}

	/** Whether an interrupted apply has finished the copy, and has held the old file system stopped since. */
	private boolean isCopied(CibMount source, String device) throws IOException {
		if (!CibEdits.isStoppedByApply(source.primitive()) || !nodesOf(source).isEmpty()) {
			return false;
		}
		for (String node : draft.members()) {
			if (!PathView.ask(forecast, node, source.point(), "").hasRecord(CopyRecord.State.IN_USE, device)) {
				return false;
			}
		}
		return true;
	}

	private String whyNoCopy(CibMount mount) {
		return site.isPresent() ? "Apply copies only to a disk that is free, and that one node mounts. "
				+ mount.device() + " is none." : left.whyNothingIsCopied();
	}

	private List<String> nodesOf(CibMount mount) {
		return nodesOf(List.of(mount.primitive().id()));
	}

	private List<String> nodesOf(List<String> ids) {
		return new ServiceNodes(forecast).running(ids);
	}

	private String nodeWithStorage(CibMount mount) {
		return new ServiceNodes(forecast).of(mount.primitive().topResource().id()).orElse(draft.members().getFirst());
	}

	Map<String, LivePath> livePaths() {
		return livePaths;
	}

	List<FileTransfer> transfers() {
		return transfers;
	}
}
