package org.clusterwright.formats.gfs2;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.HashComments;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.StorageListing;
import org.clusterwright.formats.lvm.CommandOptions;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.effective.BlockDevice;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.effective.Volumes;

/** Puts file systems and mount points on the partitions, arrays and volumes that a draft has. Where nodes disagree, the first one wins. */
final class FileSystemImport {
	private final DesignDraft draft;
	private final EffectiveCluster cluster;
	private final Map<LogicalVolume, Map<String, String>> settings = new LinkedHashMap<>();

	FileSystemImport(DesignDraft draft) {
		this.draft = draft;
		this.cluster = draft.effective();
	}

	void read(List<FoundFile> files) {
		Map<FoundFile, List<FoundFileSystem>> found = new LinkedHashMap<>();
		files.forEach(file -> found.put(file, FoundFileSystem.in(file.text()).stream().filter(FoundFileSystem::isOnDisk).toList()));
		if (StorageListing.tooMany(found.values().stream().mapToLong(List::size).max().orElse(0), "file systems", draft)) {
			return;
		}
		// The members of a mirror can show its UUID too, so arrays and volumes go first.
		Map<List<Object>, String> devices = new HashMap<>();
		found.forEach((file, all) -> all.forEach(f -> f.aliases()
				.forEach(alias -> devices.merge(List.of(file.node(), alias), f.device(), (a, b) -> b.matches("/dev/(?:md|mapper/|drbd).*") ? b : a))));
		found.forEach((file, all) -> all.forEach(f -> place(file, f, devices.getOrDefault(List.of(file.node(), f.device()), f.device()))));
		settings.keySet().stream().filter(v -> FoundFileSystem.GFS2.equals(v.getFileSystem())).forEach(this::gfs2);
		Volumes volumes = draft.effective().volumes();
		settings.forEach((volume, values) -> writeSettings(volumes.of(volume).orElseThrow(), values));
	}

	private void place(FoundFile file, FoundFileSystem found, String device) {
		Optional<LogicalVolume> volume = cluster.volumes().at(device).map(EffectiveVolume::design);
		if (volume.isPresent()) {
			volume(volume.get(), found, file);
		} else if (!found.point().isEmpty()) {
			StorageLayout layout = cluster.nodes().stream().filter(n -> file.node().equals(Optional.of(n.name().value()))).findFirst().map(cluster.partitions()::of)
					.orElse(cluster.partitions().common());
			layout.device(device).map(BlockDevice::design).filter(d -> d instanceof Partition || d instanceof RaidArray)
					.ifPresentOrElse(d -> mount((Statement) d, found, file), () -> unplaced(file, found, device));
		}
	}

	private void unplaced(FoundFile file, FoundFileSystem found, String device) {
		String why = device.startsWith("/") ? "the design has no partition or volume " + device : "only the output of blkid tells which device this is";
		draft.note(file, found.line().offset(), found.line().length(), ImportNote.Kind.LEFT_OUT, found.point() + " stays in fstab but is not in the design: " + why);
	}

	private void mount(Statement device, FoundFileSystem found, FoundFile file) {
		boolean swap = found.type().equals(FoundFileSystem.SWAP);
		if (device instanceof Partition partition && partition.getMountPoint() == null && !partition.isSwap()) {
			partition.setSwap(swap);
			partition.setMountPoint(swap ? null : found.point());
			partition.setFileSystem(type(found));
			comment(device, found, file);
		} else if (device instanceof RaidArray array && array.getMountPoint() == null && !array.isSwap()) {
			array.setSwap(swap);
			array.setMountPoint(swap ? null : found.point());
			array.setFileSystem(type(found));
			comment(device, found, file);
		}
	}

	private void volume(LogicalVolume volume, FoundFileSystem found, FoundFile file) {
		if (volume.getFileSystem() == null) {
			volume.setFileSystem(found.type().equals(FoundFileSystem.SWAP) ? FoundFileSystem.SWAP : type(found));
		}
		// With noauto, init does not mount it; the line only helps people who mount it by hand.
		boolean byHand = List.of(found.settings().getOrDefault(FoundFileSystem.OPTIONS, "").split(",")).contains("noauto");
		Map<String, String> values = settings.computeIfAbsent(volume, v -> new LinkedHashMap<>());
		if (found.point().isEmpty()) {
			found.settings().forEach(values::putIfAbsent);
		} else if (found.point().startsWith("/") && volume.getMountPoint() == null && !byHand) {
			volume.setMountPoint(found.point());
			values.putAll(found.settings());
			comment(volume, found, file);
		}
	}

	private static String type(FoundFileSystem found) {
		return found.type().matches("swap|auto") ? null : found.type();
	}

	/** The comment on the line above, unless that is an entry which was switched off or the end of the installer's banner. */
	private void comment(Statement statement, FoundFileSystem found, FoundFile file) {
		int above = file.text().lastIndexOf('\n', found.line().offset() - 2) + 1;
		draft.comment(statement, HashComments.beside(file.text(), above).stream().filter(c -> FoundFileSystem.in(c).isEmpty() && !c.startsWith("<")).toList());
	}

	/** A GFS2 file system has a name, and is mounted by a service unless fstab has it. */
	private void gfs2(LogicalVolume volume) {
		Optional<EffectiveResource> resource = cluster.services().defined().stream().filter(r -> r.type().equals("clusterfs"))
				.filter(r -> r.parameter("device").flatMap(d -> cluster.volumes().at(d.value().value())).filter(v -> v.design() == volume).isPresent()).findFirst();
		Optional<String> name = Optional.ofNullable(settings.get(volume).get(FoundFileSystem.LOCK_TABLE)).map(t -> t.substring(t.indexOf(':') + 1)).filter(n -> !n.isEmpty());
		if (name.isEmpty()) {
			draft.comment(volume, List.of("Check the name after gfs2: the imported files do not give the lock table. blkid shows it."));
		}
		volume.setFileSystem(null);
		volume.setGfs2(DesignFactory.eINSTANCE.createGfs2());
		volume.getGfs2().setName(name.or(() -> resource.map(r -> r.name().value())).orElse(volume.getName().replaceFirst("^lv_(?=.)", "")));
		if (volume.getMountPoint() != null) {
			settings.get(volume).put("mounted-by", "init");
		} else {
			resource.flatMap(r -> r.parameter("mountpoint")).ifPresent(p -> volume.setMountPoint(p.value().value()));
		}
	}

	private static void writeSettings(EffectiveVolume volume, Map<String, String> values) {
		volume.gfs2().ifPresent(derived -> {
			values.remove(FoundFileSystem.LOCK_TABLE, derived.lockTable().value());
			values.remove("lock-protocol", derived.lockProtocol().value());
			values.remove("journals", derived.journals().value().toString());
		});
		values.forEach((key, value) -> CommandOptions.set(volume.design(), key, value));
	}
}
