package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.RunTogether;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.storage.StorageChanges.Kind;
import org.clusterwright.formats.setup.CopyDiskStep;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;

/**
 * The data of a guest's disk or of a LUN, on its way to the device that takes its place.
 *
 * @param goesBack whether a node knows the source as a copy of the target
 */
record DiskTransfer(DiskUser user, String source, String target, DiskView view, boolean goesBack) {

	/** @param isLate whether Pacemaker has promoted the target's DRBD resource on the node by then */
	void plan(StorageSite site, Draft draft, boolean isLate) {
		EffectiveNode node = site.node(user.node());
		DeviceAccess access = access(site, node, isLate);
		boolean isNew = site.isCreated(node, target);
		// A procedure cannot ask where the data has come from. Its script does, and writes over nothing else.
		boolean overwrites = !isNew && (goesBack || draft.isOffline());
		if (!goesBack) {
			refuseSmallerTarget(site, draft, node, overwrites);
		}
		List<String> operands = new ArrayList<>(List.of(target, source));
		if (isNew || overwrites) {
			operands.add(isNew ? "--new" : "--overwrite");
		}
		Origin origin = site.cluster().replication().at(target).map(resource -> resource.name().origin())
				.orElse(site.cluster().name().origin());
		StorageChanges.Work work = site.changes().addOwnStep("Copy the disk " + source + " to " + target, Kind.PLAIN,
				origin, step -> addCopy(step, draft, operands.toArray(String[]::new), access, overwrites));
		if (isLate) {
			site.changes().postpone(work);
		}
	}

	private void refuseSmallerTarget(StorageSite site, Draft draft, EffectiveNode node, boolean mayGoBack) {
		Optional<Long> needed = view.bytes().or(() -> draft.previous().filter(_ -> !mayGoBack)
				.flatMap(old -> old.node(user.node())
						.flatMap(earlier -> DesignedStorage.bytes(old.cluster(), earlier, source))));
		Optional<Long> room = site.bytes(node, target).filter(bytes -> bytes > 0 && !draft.isOffline())
				.or(() -> DesignedStorage.bytes(site.cluster(), node, target));
		if (needed.isPresent() && room.isPresent() && room.get() < needed.get()) {
			site.refuse(source + " has " + needed.get() + " bytes, but " + target + ", which is to take its place, "
					+ "only " + room.get() + ". Make it larger.");
		}
	}

	private DeviceAccess access(StorageSite site, EffectiveNode node, boolean isLate) {
		DeviceAccess access = DeviceAccess.of(site, target, node, isLate, "A disk can only be copied to", target);
		// DRBD 9 lets a secondary be read, so the check would pass, and the copy fail only after the stop.
		site.cluster().replication().at(target).map(resource -> resource.name().value()).ifPresent(
				name -> access.take().add(ShellLines.require("drbdadm role " + quote(name) + " | grep -q ^Primary",
						"the DRBD resource " + name + " is not primary on this node. Move it here")));
		return access;
	}

	private void addCopy(StepBuilder step, Draft draft, String[] operands, DeviceAccess access, boolean overwrites)
			throws IOException {
		describe(step, draft, overwrites);
		draft.note(user.title() + " is stopped while " + source + " is copied to " + target + ".");
		List<String> checks = new ArrayList<>(access.take());
		checks.add(CopyDiskStep.call("check", operands));
		checks.add(CopyDiskStep.call("begin", target, source));
		user.addCopy(step, checks, CopyDiskStep.call("copy", operands), access.giveBack());
		if (!access.giveBack().isEmpty()) {
			String giveBack = String.join("\n", access.giveBack());
			step.add(new RunTogether(Risk.DATA, Map.of(user.node(), giveBack), Effect.NONE));
		}
		step.add(sharing());
	}

	private void describe(StepBuilder step, Draft draft, boolean overwrites) {
		step.note(view.bytes().map(bytes -> ShellLines.size(bytes) + " are").orElse("The disk is")
				+ " copied and verified on " + user.node() + " while the service is stopped. It stays stopped until "
				+ "the design is loaded.");
		step.note(source + " stays as it is.");
		if (overwrites) {
			step.overwrites(target);
			step.note((goesBack ? target + " has" : "If the service has come from " + target + ", that has")
					+ " the data as it was at the switch. A disk has no room to set that aside, so it is overwritten. "
					+ "To go back to that state instead, without what has been written since, "
					+ (draft.isOffline() ? "leave out each block with " + CopyDiskStep.NAME
							: "use " + AdvisedOption.LEAVE_FILES.with(quote(source))) + ".");
		}
		if (view.hasRecord(CopyRecord.State.BEGUN) || view.hasRecord(CopyRecord.State.VERIFIED)) {
			step.note("An earlier copy never went into use, and is made again.");
		}
	}

	/** From here on, a resumed apply may load the design without looking at the old disk again. */
	void addUse(StepBuilder step, Draft draft) {
		// The script that loads the CIB does this for a LUN, and reading a disk once more may take hours.
		if (draft.isOffline() && !user.isGuest()) {
			return;
		}
		step.add(new RunTogether(Risk.DATA, Map.of(user.node(), CopyDiskStep.call("use", target, source)), Effect.NONE))
				.add(sharing()).note("Checks that " + source + " is still as it was copied.");
	}

	private CopyRecord sharing() {
		List<String> nodes = user.nodeFirst();
		return new CopyRecord(user.node(), target, true, nodes.subList(1, nodes.size()));
	}
}
