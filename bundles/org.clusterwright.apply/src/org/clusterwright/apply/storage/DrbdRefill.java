package org.clusterwright.apply.storage;

import static org.clusterwright.model.text.AdvisedCommand.command;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.apply.act.AttachCopy;
import org.clusterwright.apply.act.DiscardCopy;
import org.clusterwright.apply.guard.AwaitSync;
import org.clusterwright.apply.guard.CopyDisk;
import org.clusterwright.apply.guard.StorageCondition;
import org.clusterwright.apply.state.NodeDrbd;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.step.Check;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicaVolume;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.text.WordList;

/**
 * Gives a node a new copy of a DRBD resource, after its disk or the whole machine was replaced. The data can only flow
 * to it: new metadata is Inconsistent, and DRBD never makes a primary the target of a resync.
 *
 * @param lost all nodes whose copy does not count
 */
record DrbdRefill(StorageSite site, Draft draft, ReplicatedResource resource, EffectiveNode node,
		List<EffectiveNode> lost) {
	private String name() {
		return resource.name().value();
	}

	private String host() {
		return StorageSite.name(node);
	}

	/** @param blank the node's disks that have no metadata that counts */
	void plan(List<CopyDisk> blank) {
		List<String> survivors = DrbdMove.names(resource.hosts().stream()
				.filter(host -> !host.isDiskless() && !lost.contains(host.node())).toList());
		if (survivors.isEmpty()) {
			site.refuse("Pacemaker manages the DRBD resource " + name() + ", but its disk on " + host() + " has no "
					+ "metadata that counts, and no other node has a copy to fill it from. " + resizeAdvice());
			return;
		}
		site.refills().add(this);
		draft.bringBack(host());
		boolean bringsData = blank.size() < resource.volumes().size() && draft.newNodes().contains(host())
				&& !new CopyMarks(site, draft).isRefilling(resource, node);
		Precondition source = new StorageCondition("the DRBD resource " + name() + " is current on "
				+ WordList.of(survivors), survivors, (state, storage) -> fault(state.name(), storage, bringsData));
		DrbdLayer.nodes(resource).stream().filter(other -> survivors.contains(StorageSite.name(other)))
				.forEach(other -> fault(StorageSite.name(other), site.on(other), bringsData).ifPresent(site::refuse));
		if (bringsData) {
			site.changes().add("Check that " + name() + " is primary on a node that stays", resource.name().origin(),
					new Check(List.of(source)));
		}
		blank.forEach(disk -> checkDisks(disk.volume()));
		if (!blank.isEmpty()) {
			String title = "Create the metadata of " + name() + " on " + host();
			StorageChanges.Kind kind = site.blank().kindOf(title, BlankSpace.disksOf(blank));
			site.changes().addAct(title, kind, resource.name().origin(),
					new DiscardCopy(blank, kind.effect())::createMetadata).requires(source)
					.first(Marks.set(List.of(host()), CopyMarks.refill(resource)));
		}
		site.note("The data of " + name() + " is copied from " + WordList.of(survivors) + " to " + host()
				+ ", and never the other way. Until that is done, it cannot fail over there.");
	}

	private Optional<String> fault(String survivor, NodeStorage storage, boolean needsPrimary) {
		NodeDrbd drbd = storage.drbd();
		String state = !drbd.isUp(name()) ? "down" : !drbd.isUpToDate(name()) ? "not up to date"
				: drbd.isStandAlone(name()) ? "StandAlone"
						: needsPrimary && !drbd.isPrimary(name()) && !drbd.seesPrimary(name()) ? "not primary" : "";
		return Optional.of(host() + " needs a new copy of the DRBD resource " + name() + ", but that is " + state
				+ " on " + survivor + ", which has to fill it. Get its service running there first; see "
				+ command("status") + ".").filter(_ -> !state.isEmpty());
	}

	private void checkDisks(ReplicaVolume volume) {
		ReplicaDisk copy = volume.on(node).orElseThrow();
		for (String disk : Stream.concat(copy.disk().map(Effective::value).stream(), copy.metaDevice().stream())
				.toList()) {
			site.on(node).device(disk).filter(device -> !device.isBlank()).ifPresent(_ -> site.refuse(disk + " on "
					+ host() + " has no metadata of " + name() + ", but holds data."
					+ (copy.metaDevice().isPresent() ? "" : " " + resizeAdvice())));
			site.requireBlank(node, disk, "", "the new copy of " + name());
		}
		new DrbdMoveCheck(site, draft, new DrbdMove(resource, List.of(), List.of(copy.host()),
				resource.hosts().stream().filter(host -> !lost.contains(host.node())).toList()))
				.checkRoom(volume, copy);
	}

	private String resizeAdvice() {
		return "If it has grown while DRBD was down, run there: drbdadm check-resize " + name();
	}

	void addSync(Predicate<String> isInStandby) {
		List<String> here = List.of(host());
		StepBuilder step = draft.step(StepKind.DRBD_COPIES, "Copy the data of " + name() + " to " + host())
				.about(here).aboutReplicas(List.of(name()));
		if (site.on(node).drbd().isUp(name())) {
			// It has run on without its disk.
			AttachCopy.toBeFilled(step, resource, node);
		}
		AttachCopy.byPacemaker(step, resource, node, draft.state().cib().stream()
				.flatMap(cib -> cib.configuration().all("primitive"))
				.filter(primitive -> primitive.pair("instance_attributes", "drbd_resource")
						.filter(pair -> pair.get("value").equals(name())).isPresent())
				.map(primitive -> primitive.id()).toList());
		if (isInStandby.test(host())) {
			step.note(host() + " is in standby, so the copying begins when you end that.");
		} else {
			step.add(AwaitSync.of(here, resource));
		}
		step.add(Marks.clear(here, CopyMarks.refill(resource)));
	}
}
