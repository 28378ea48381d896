package org.clusterwright.formats.gfs2;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.formats.imports.StorageListing;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.StorageLayout;

/** File systems and where they are mounted: /etc/fstab, the output of blkid, which resolves its UUIDs, and the steps that create and mount file systems. */
public final class Fstab implements StorageListing {
	private static final String CREATED = "file-systems.txt";
	private static final Set<String> WANTED = Set.of("fstab", CREATED, Procedure.FILE_SYSTEMS, Procedure.MOUNT_POINTS);

	@Override
	public String id() {
		return "fstab";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		TracedWriter created = new TracedWriter();
		cluster.volumes().all().stream().filter(v -> v.fileSystem().isPresent()).forEach(v -> FileSystemSteps.make(created, v, v.name().origin()));
		return Stream.concat(StorageListing.perLayout(cluster, (layout, node) -> StorageListing.file("fstab", mounts(cluster, layout), node)).stream(),
				StorageListing.file(CREATED, created, Optional.empty())).toList();
	}

	private static TracedWriter mounts(EffectiveCluster cluster, StorageLayout layout) {
		TracedWriter out = new TracedWriter();
		layout.partitioned().flatMap(d -> d.partitions().stream()).filter(p -> p.design().getMountPoint() != null).forEach(p -> out
				.line(new Origin.Set(p.design(), Literals.PARTITION__MOUNT_POINT), line(p.device(), p.design().getMountPoint(), p.design().getFileSystem(), "defaults")));
		layout.arrays().stream().filter(a -> a.design().getMountPoint() != null).forEach(a -> out
				.line(new Origin.Set(a.design(), Literals.NAMED__NAME), line(a.device(), a.design().getMountPoint(), a.design().getFileSystem(), "defaults")));
		for (EffectiveVolume v : cluster.volumes().all()) {
			v.mount().filter(m -> m.owner().value() == EffectiveMount.Owner.BOOT).ifPresent(
					m -> out.line(m.point().origin(), line(v.device().value(), m.point().value(), v.fileSystem().map(Effective::value).orElse(null), m.options().value())));
		}
		return out;
	}

	private static String line(String device, String point, String type, String options) {
		return String.join("\t", device, point, Objects.toString(type, "auto"), options);
	}

	@Override
	public boolean wants(String path) {
		String name = path.substring(path.lastIndexOf('/') + 1);
		return WANTED.contains(name) || name.startsWith("blkid");
	}

	/** With its cache switched off, blkid writes nothing. */
	@Override
	public List<Probe> probes() {
		return List.of(Probe.files("/etc/fstab"), Probe.command("/sos_commands/filesys/blkid", "blkid -c /dev/null"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return FoundFileSystem.in(file.text()).stream().anyMatch(FoundFileSystem::isOnDisk);
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		new FileSystemImport(draft).read(files);
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return FoundFileSystem.in(text).stream().flatMap(f -> f.facts().stream()).toList();
	}

	/** The steps only ever add lines to fstab. A mount that the design should have but cannot place gets a note of its own. */
	@Override
	public boolean leftAlone(NativeFact fact) {
		return true;
	}
}
