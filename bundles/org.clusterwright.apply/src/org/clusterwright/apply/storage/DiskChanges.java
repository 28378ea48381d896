package org.clusterwright.apply.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibMount;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.storage.DiskComparison.Replacement;
import org.clusterwright.formats.guests.GuestStateFiles;
import org.clusterwright.model.data.DataPlace;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;

/**
 * Follows the disks of guests and LUNs. Where another device takes the place of one, its data is copied, or the user
 * has agreed to leave it. Anything else is refused.
 */
final class DiskChanges {

	private final PredictedCluster forecast;
	private final Draft draft;
	private final LeftFiles left;
	private final ServicePaths before;
	private final ServicePaths after;
	private final DiskComparison comparison;
	private final boolean plansStorage;
	private final DefinitionSwitch definitions;
	private final List<DiskTransfer> transfers = new ArrayList<>();

	DiskChanges(PredictedCluster forecast, boolean plansStorage, LeftFiles left, ServicePaths before,
			ServicePaths after) {
		this.forecast = forecast;
		this.plansStorage = plansStorage;
		this.left = left;
		this.before = before;
		this.after = after;
		draft = forecast.draft();
		comparison = new DiskComparison(before, after);
		definitions = new DefinitionSwitch(forecast);
	}

	void find() throws IOException {
		for (GuestDefinition definition : GuestDefinition.all(draft)) {
			followGuest(definition);
		}
		for (String id : before.agents().keySet()) {
			List<DataPlace> old = disks(before, id);
			if (!old.isEmpty() && !before.agents().get(id).type().equals(DiskUser.GUEST_AGENT)) {
				List<DataPlace> wanted = before.successorIn(after, id).map(next -> disks(after, next)).orElse(old);
				for (Replacement replacement : comparison.replacements(old, wanted)) {
					follow(new DiskUser(forecast, before.primitive(id), "The LUN " + id), replacement, false);
				}
			}
		}
	}

	private static List<DataPlace> disks(ServicePaths version, String id) {
		return version.dataOf(id).stream().filter(DataPlace::isDisk).toList();
	}

	/** The file on the nodes counts, since it may be older than the last design, or have been written by hand. */
	private void followGuest(GuestDefinition definition) throws IOException {
		Optional<String> id = before.agents().keySet().stream()
				.filter(one -> runs(before.agents().get(one), definition)).findFirst();
		if (id.isEmpty()) {
			return;
		}
		DiskUser guest = new DiskUser(forecast, before.primitive(id.get()), "The guest " + definition.name());
		String node = guest.node();
		String inUse = CibMount.plain(before.agents().get(id.get()).parameter("config").orElseThrow());
		boolean changes = definition.changeOn(node).filter(file -> file.path().equals(inUse)).isPresent();
		if (!changes && !inUse.equals(definition.path())) {
			draft.warn("Not checked: whether " + definition.name() + " keeps its disks, because no design has written "
					+ inUse + ".");
			return;
		}
		List<String> wanted = definition.wantedDisks(node);
		List<String> installed = draft.node(node).file(inUse).map(EffectiveGuest::diskPathsIn).orElse(wanted);
		// A new definition is installed only while its guest is held, and is in effect as soon as that has ended.
		List<String> old = !guest.isHeldByApply() ? installed
				: draft.node(node).activeFile(inUse).map(EffectiveGuest::diskPathsIn).orElse(installed);
		boolean switches = false;
		for (Replacement replacement : comparison.replacements(old.stream().map(before::disk).toList(),
				wanted.stream().map(after::disk).toList())) {
			switches |= follow(guest, replacement, installed.equals(wanted));
		}
		List<String> files = new ArrayList<>(List.of(inUse));
		String storeFile = definition.storeFile();
		Optional<String> wantedStore = GuestStateFiles.storeIn(draft.design().text(node, storeFile));
		Optional<String> installedStore = draft.node(node).file(storeFile).flatMap(GuestStateFiles::storeIn);
		Optional<String> oldStore = !guest.isHeldByApply() ? installedStore
				: draft.node(node).activeFile(storeFile).flatMap(GuestStateFiles::storeIn).or(() -> installedStore);
		if (oldStore.isPresent() && wantedStore.isPresent()) {
			files.add(storeFile);
			for (Replacement replacement : comparison.replacements(List.of(before.disk(oldStore.get())),
					List.of(after.disk(wantedStore.get())))) {
				switches |= follow(guest, replacement, installedStore.equals(wantedStore));
			}
		}
		if (switches && inUse.equals(definition.path())) {
			definitions.hold(guest, files);
		}
	}

	private static boolean runs(AgentNeeds resource, GuestDefinition definition) {
		return resource.type().equals(DiskUser.GUEST_AGENT)
				&& resource.parameter("config").filter(definition::isNamedLike).isPresent();
	}

	/**
	 * Returns false if the two are one device after all.
	 *
	 * @param isInstalled whether an interrupted apply has given a guest its new definition, and has held it since
	 */
	private boolean follow(DiskUser user, Replacement replacement, boolean isInstalled) throws IOException {
		String source = replacement.old().path().value();
		if (left.isAgreed(source)) {
			return true;
		}
		if (replacement.successor().isEmpty()) {
			left.refuseDisk(source, user.title() + " would find another disk in the place of " + source + ". Keep its "
					+ "disks in their order, and add, replace or remove them in separate changes.");
			return true;
		}
		DataPlace successor = replacement.successor().get();
		String target = successor.path().value();
		Optional<String> obstacle = obstacle(user, replacement.old(), successor);
		boolean areDevices = replacement.old().kind() == DataPlace.Kind.DEVICE
				&& successor.kind() == DataPlace.Kind.DEVICE && !comparison.hasSamePath(source, target);
		List<DiskView> views = new ArrayList<>();
		for (String node : areDevices ? user.nodeFirst() : List.<String>of()) {
			views.add(DiskView.ask(forecast, node, source, target));
		}
		if (areDevices && views.getFirst().isSameDevice()) {
			return false;
		}
		// The record alone may be that of an earlier move, which was rolled back.
		if (isInstalled && areDevices && views.stream().allMatch(view -> view.hasRecord(CopyRecord.State.IN_USE))) {
			return true;
		}
		if (obstacle.isPresent()) {
			left.refuseDisk(source, user.title() + " has its data " + (areDevices ? "on " : "in ") + source
					+ ", and would start on " + target + " instead. " + obstacle.get());
		} else {
			transfers.add(new DiskTransfer(user, source, target, views.getFirst(),
					views.stream().anyMatch(DiskView::goesBack)));
		}
		return true;
	}

	private Optional<String> obstacle(DiskUser user, DataPlace old, DataPlace successor) {
		String target = successor.path().value();
		if (old.kind() != DataPlace.Kind.DEVICE || successor.kind() != DataPlace.Kind.DEVICE) {
			return Optional.of("Clusterwright copies an image file only with its whole file system, when another "
					+ "device is mounted there.");
		} else if (comparison.hasSamePath(old.path().value(), target)) {
			return Optional.of("That is another DRBD resource with the same minor. Give it a minor of its own.");
		} else if (!plansStorage) {
			return Optional.of(left.whyNothingIsCopied());
		} else if (!isOnAllItsNodes(target)) {
			return Optional.of("Apply copies only to a DRBD resource, a volume or a shared disk of the design.");
		}
		for (String id : before.agents().keySet()) {
			AgentNeeds other = before.agents().get(id);
			List<DataPlace> used = new ArrayList<>(disks(before, id));
			other.paths("uses").forEach(path -> used.add(before.disk(path.value())));
			if (!id.equals(user.primitive().id())
					&& used.stream().anyMatch(disk -> comparison.isSame(disk, successor))) {
				return Optional.of(id + " uses that device.");
			}
		}
		return Optional.empty();
	}

	private boolean isOnAllItsNodes(String device) {
		EffectiveCluster cluster = draft.cluster();
		return cluster.replication().at(device).isPresent() || cluster.partitions().isShared(device)
				|| cluster.volumes().at(device).flatMap(cluster.volumes()::groupOf)
						.filter(group -> !group.local() || group.nodes().size() == 1).isPresent();
	}

	List<DiskTransfer> transfers() {
		return transfers;
	}

	/** Before any guest is stopped. */
	void addPreparation() {
		definitions.addActivation();
	}

	/** After all copies, and after their sources have been checked once more. */
	void addSwitch() throws IOException {
		definitions.addStep(left.installOptions());
	}

	/** Right after the step that loads the design. */
	void finishLoad(StepBuilder load) {
		definitions.finishLoad(load);
		Set<DiskUser> stopped = new LinkedHashSet<>(definitions.guests());
		transfers.forEach(transfer -> stopped.add(transfer.user()));
		for (DiskUser user : draft.isOffline() ? stopped : Set.<DiskUser>of()) {
			if (before.successorIn(after, user.primitive().id()).map(after::primitive).filter(CibPush::isDisabled)
					.isEmpty()) {
				user.stop().addStartByHand(load, Optional.empty());
			}
		}
	}

	/** The ID in the design of the group or other resource that a copy is for. */
	String topResourceOf(DiskTransfer transfer) {
		CibElement old = transfer.user().primitive();
		return before.successorIn(after, old.id()).map(after::primitive).orElse(old).topResource().id();
	}
}
