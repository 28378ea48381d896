package org.clusterwright.formats.partitions;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.formats.imports.StorageListing;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.DeviceNames;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;

/** Imports multipath disks: their aliases from multipath.conf, their paths from {@code multipath -l}. The vendor's settings stay on the nodes. */
public final class MultipathDisks implements StorageListing {
	private static final Pattern SECTION = Pattern.compile("(?m)^(?:multipaths|blacklist)[ \\t]*+\\{|^[ \\t]*+user_friendly_names\\s|^# Multipath bindings");

	@Override
	public String id() {
		return "multipath";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return StorageListing.perLayout(cluster, (layout, node) -> {
			TracedWriter out = new TracedWriter();
			layout.disks().forEach(disk -> DeviceNames.mapName(disk.name())
					.ifPresent(name -> disk.wwid().ifPresent(w -> out.line(w.origin(), "multipath {\n\twwid " + w.value() + "\n\talias " + name + "\n}"))));
			return StorageListing.file("multipath.txt", out, node);
		});
	}

	@Override
	public boolean wants(String path) {
		return path.equals("/etc/multipath/bindings") || path.matches(".*[/_-]multipath(?:\\.conf(?:\\.awk)?|\\.txt|_[^/]*-ll?)");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files("/etc/multipath.conf"), Probe.command("/sos_commands/multipath/multipath_-l", "multipath -l"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return SECTION.matcher(file.text()).find() || !facts(file.path(), file.text()).isEmpty();
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		files.forEach(file -> FoundMap.listed(file.text()).forEach(map -> map.paths().forEach(path -> draft.multipathDisks(file).put(path, map.disk()))));
	}

	/** Runs once the partitions and volume groups are known. */
	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		Map<String, Set<String>> wwids = new LinkedHashMap<>();
		files.forEach(file -> FoundMap.configured(file.text()).forEach(map -> wwids.computeIfAbsent(map.disk(), d -> new TreeSet<>()).add(map.wwid())));
		if (StorageListing.tooMany(wwids.size(), "multipath disks", draft)) {
			return;
		}
		Cluster design = draft.design();
		Set<String> local = disksOfGroups(design, true);
		Statements.all(design, Node.class).forEach(n -> Statements.all(n, Disk.class).forEach(d -> local.add(d.getName())));
		draft.effective().partitions().common().disks().stream().filter(d -> !d.shared().value()).forEach(d -> local.add(d.name()));
		Statements.all(design, Disk.class).stream().filter(d -> d.getName().startsWith("mapper/") && local.contains(d.getName())).forEach(d -> Parameters.set(d, "shared", "no"));
		disksOfGroups(design, false).stream().filter(d -> d.startsWith("mapper/mpath") && !local.contains(d)).forEach(d -> disk(design, d));
		// An alias with a different WWID on each node names a LUN of that node, such as its boot disk.
		wwids.forEach((name, values) -> {
			if (values.size() == 1 && !local.contains(name)) {
				Parameters.set(disk(design, name), "wwid", values.iterator().next());
			}
		});
	}

	private static Set<String> disksOfGroups(Cluster design, boolean local) {
		return Statements.all(design, VolumeGroup.class).stream().filter(g -> g.isLocal() == local).flatMap(g -> g.getPhysicalVolumes().stream())
				.map(PhysicalVolume::getDevice).filter(Objects::nonNull).map(d -> d.replaceAll("^/dev/|p[0-9]+$", "")).collect(Collectors.toCollection(TreeSet::new));
	}

	private static Disk disk(Cluster design, String name) {
		return Statements.all(design, Disk.class).stream().filter(d -> d.getName().equals(name)).findFirst().orElseGet(() -> {
			Disk disk = DesignFactory.eINSTANCE.createDisk();
			disk.setName(name);
			return Insertions.put(design, disk);
		});
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return Stream.concat(FoundMap.configured(text).stream(), FoundMap.listed(text).stream()).map(FoundMap::fact).toList();
	}

	@Override
	public boolean leftAlone(NativeFact fact) {
		return true;
	}
}
