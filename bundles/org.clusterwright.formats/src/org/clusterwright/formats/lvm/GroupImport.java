package org.clusterwright.formats.lvm;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.NativeToken;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.StorageListing;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Volumes;

/** Adds the volume groups of all nodes to a draft that already has its DRBD resources and services. */
final class GroupImport {
	private static final DesignFactory MAKE = DesignFactory.eINSTANCE;

	private record Copy(FoundFile file, FoundGroup group) {
	}

	private final DesignDraft draft;
	private final EffectiveCluster cluster;

	GroupImport(DesignDraft draft) {
		this.draft = draft;
		this.cluster = draft.effective();
	}

	void read(List<FoundFile> files) {
		Map<String, List<Copy>> byName = files.stream().flatMap(this::copies).collect(Collectors.groupingBy(c -> c.group.name().text(), LinkedHashMap::new, Collectors.toList()));
		if (StorageListing.tooMany(byName.values().stream().mapToLong(c -> newest(c).group.volumes().size() + 1).sum(), "logical volumes", draft)) {
			return;
		}
		long machines = files.stream().map(FoundFile::node).distinct().count();
		Map<VolumeGroup, FoundGroup> added = new LinkedHashMap<>();
		for (List<Copy> copies : byName.values()) {
			FoundGroup group = newest(copies).group;
			if (!isShared(group) && cluster.nodes().size() > 1 && (copies.size() < machines || isNamedAfterNode(group))) {
				copies.forEach(c -> leaveOut(c, "only some nodes have volume group " + group.name().text() + ", so it is not part of the design and stays as it is"));
			} else {
				added.put(add(newest(copies)), group);
			}
		}
		Volumes volumes = draft.effective().volumes();
		added.forEach((design, found) -> found.settings().forEach((key, value) -> {
			if (!key.equals(FoundGroup.CLUSTERED) || value.equals("yes") != volumes.of(design).orElseThrow().clustered().value()) {
				CommandOptions.set(design, key, value);
			}
		}));
	}

	private Stream<Copy> copies(FoundFile file) {
		List<FoundGroup> groups = VolumeGroups.groups(file.text());
		if (groups.isEmpty()) {
			draft.note(file, 0, 0, ImportNote.Kind.LEFT_OUT, "the metadata is incomplete or damaged; vgcfgbackup writes a new copy");
		}
		return groups.stream().map(g -> new Copy(file, g));
	}

	/** A node that was down while a shared group changed keeps an old backup. */
	private static Copy newest(List<Copy> copies) {
		return Collections.max(copies, Comparator.comparingLong(c -> c.group.version()));
	}

	private boolean isShared(FoundGroup group) {
		String name = group.name().text();
		return "yes".equals(group.settings().get(FoundGroup.CLUSTERED)) || group.devices().stream().anyMatch(d -> d.startsWith("/dev/drbd"))
				|| cluster.services().defined().stream().flatMap(r -> Stream.of("vg-name", "device").flatMap(key -> r.parameter(key).stream())).map(p -> p.value().value())
						.anyMatch(v -> v.equals(name) || v.startsWith("/dev/" + name + "/") || v.startsWith("/dev/mapper/" + name.replace("-", "--") + "-"));
	}

	/** EL6's installer calls the system's group vg_HOST, without the hyphens. */
	private boolean isNamedAfterNode(FoundGroup group) {
		return cluster.nodes().stream().flatMap(n -> Stream.of(n.name(), n.uname(), n.systemName()))
				.anyMatch(n -> group.name().text().replace("-", "").equalsIgnoreCase("vg_" + n.value().replaceAll("\\..*|-", "")));
	}

	private VolumeGroup add(Copy copy) {
		VolumeGroup group = MAKE.createVolumeGroup();
		group.setName(copy.group.name().text());
		group.setLocal(!isShared(copy.group));
		for (String device : copy.group.devices().stream().filter(MetadataReader.DEVICE.asMatchPredicate()).toList()) {
			PhysicalVolume physical = MAKE.createPhysicalVolume();
			cluster.replication().at(device).ifPresentOrElse(r -> physical.setResource(r.design()), () -> physical.setDevice(device));
			group.getPhysicalVolumes().add(physical);
		}
		for (FoundGroup.Volume found : copy.group.volumes()) {
			if (found.hasOwnSpace()) {
				group.getStatements().add(volume(found));
			} else {
				leaveOut(copy.file, found.name(), "a design has no " + found.type().orElseThrow() + " volumes; " + found.name().text() + " stays as it is");
			}
		}
		return Insertions.put(draft.design(), group);
	}

	private static LogicalVolume volume(FoundGroup.Volume found) {
		LogicalVolume volume = MAKE.createLogicalVolume();
		volume.setName(found.name().text());
		volume.setAmount(found.amount());
		found.settings().forEach((key, value) -> CommandOptions.set(volume, key, value));
		found.type().ifPresent(type -> CommandOptions.set(volume, "--type", type));
		return volume;
	}

	private void leaveOut(Copy copy, String why) {
		leaveOut(copy.file, copy.group.name(), why);
		copy.group.facts().forEach(fact -> draft.leaveAlone(copy.file, fact.offset(), why));
	}

	private void leaveOut(FoundFile file, NativeToken name, String why) {
		draft.note(file, name.offset(), name.text().length(), ImportNote.Kind.LEFT_OUT, why);
	}
}
