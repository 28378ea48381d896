package org.clusterwright.apply.storage;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.runbook.SharedDisks;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.text.WordList;

/** Keeps a new node out of the cluster until it has the shared disks that Pacemaker would use there at once. */
record SharedDiskCheck(StorageSite site, Draft draft) {
	void add() {
		for (String name : draft.newNodes()) {
			List<String> devices = neededBy(name).filter(this::isOnAMember).distinct().toList();
			if (!devices.isEmpty()) {
				draft.step(StepKind.CHECK, "Check that " + name + " has the shared disks").require(List.of(name),
						devices.stream().map(device -> "test -b " + ShellWords.quote(device))
								.collect(Collectors.joining(" && ")),
						"Attach " + WordList.of(devices) + " to " + name + ", as \"" + SharedDisks.TITLE
								+ "\" in the runbook says.");
			}
		}
	}

	private Stream<String> neededBy(String name) {
		EffectiveNode node = draft.design().node(name).orElseThrow();
		Stream<String> inGroups = site.cluster().volumes().groups().stream()
				.filter(group -> !group.local() && group.nodes().contains(node))
				.flatMap(group -> group.physicalVolumes().stream()).filter(volume -> volume.resource().isEmpty())
				.map(volume -> volume.device().value());
		return Stream.concat(inGroups, Mount.all(site.cluster()).stream().filter(mount -> mount.nodes().contains(node))
				.map(Mount::device).filter(site.cluster().partitions()::isShared));
	}

	/** The others are still to be made by this change. */
	private boolean isOnAMember(String device) {
		return draft.members().stream().map(member -> site.on(draft.design().node(member).orElseThrow()))
				.anyMatch(storage -> storage.device(device).isPresent() || storage.physicalVolume(device).isPresent());
	}
}
