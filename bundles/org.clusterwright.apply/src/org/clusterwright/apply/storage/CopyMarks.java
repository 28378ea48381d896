package org.clusterwright.apply.storage;

import java.util.List;

import org.clusterwright.apply.guard.CopyDisk;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicatedResource;

/** The marks of DRBD copies that an apply has begun. A resync ends without apply, so each is held against the disks. */
record CopyMarks(StorageSite site, Draft draft) {
	/** It is on the node from before its metadata is created until the copy is current. */
	static String refill(ReplicatedResource resource) {
		return "drbd-refill-" + resource.name().value();
	}

	/** It is on the node that gets the copy, until Pacemaker runs the resource there. */
	static String move(ReplicatedResource resource) {
		return "drbd-copy-" + resource.name().value();
	}

	boolean isRefilling(ReplicatedResource resource, EffectiveNode node) {
		return has(node, refill(resource)) && !isFilled(resource, node);
	}

	/** Whether an apply has found the node's disk blank, so that the metadata on it is that of the new copy. */
	boolean isMovingTo(ReplicatedResource resource, EffectiveNode node) {
		String name = resource.name().value();
		boolean isPeer = resource.hosts().stream()
				.allMatch(host -> site.on(host.node()).drbd().hosts(name).containsKey(node.systemName().value()));
		// Data from before the others knew the node is an old copy.
		return has(node, move(resource))
				&& !(isPeer ? site.on(node).drbd().isUpToDate(name) : isFilled(resource, node));
	}

	/** Adds a step for the marks of copies that have been filled since. */
	void clearFinished() {
		for (ReplicatedResource resource : site.runbook().replicated()) {
			String name = resource.name().value();
			for (EffectiveNode node : DrbdLayer.nodes(resource)) {
				List<String> here = List.of(StorageSite.name(node));
				if ((has(node, refill(resource)) || has(node, move(resource))) && !site.isMoving(resource)
						&& site.on(node).drbd().isUpToDate(name)) {
					draft.step(StepKind.CHECK, "Note that " + here.getFirst() + " has its copy of " + name)
							.add(Marks.clear(here, refill(resource))).add(Marks.clear(here, move(resource)));
				}
			}
		}
	}

	private boolean isFilled(ReplicatedResource resource, EffectiveNode node) {
		List<CopyDisk> disks = CopyDisk.on(resource, node);
		return !disks.isEmpty() && disks.stream()
				.allMatch(disk -> disk.isFilled(site.on(node)) && disk.hasMetadata(site::named, false));
	}

	private boolean has(EffectiveNode node, String mark) {
		return draft.state().node(StorageSite.name(node)).filter(state -> state.hasMark(mark)).isPresent();
	}
}
