package org.clusterwright.formats.lvm;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.formats.imports.StorageListing;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.Origin;

/** Volume groups and their volumes, imported from LVM's metadata backups or from the step that creates them. */
public final class VolumeGroups implements StorageListing {
	private static final String LISTING = "volume-groups.txt";
	private static final Pattern SEQNO = Pattern.compile("seqno = ([0-9]{1,10})");

	@Override
	public String id() {
		return "volume-groups";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		TracedWriter out = new TracedWriter();
		Origin fixed = new Origin.Default(cluster.design(), "lvm(8)");
		for (EffectiveVolumeGroup group : cluster.volumes().groups()) {
			LvmSteps.vgcreate(out, group, cluster.lvmConfiguration().createOptions(group), false, fixed);
			group.volumes().forEach(v -> LvmSteps.lvcreate(out, v, "", fixed));
		}
		return StorageListing.file(LISTING, out, Optional.empty()).toList();
	}

	@Override
	public boolean wants(String path) {
		return path.contains("/lvm/backup/") || path.endsWith("/" + Procedure.LVM_CREATE) || path.endsWith("/" + LISTING);
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files("/etc/lvm/backup/*"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return isMetadata(file.text()) || file.text().contains("vgcreate") && !groups(file.text()).isEmpty();
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		new GroupImport(draft).read(files);
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return groups(text).stream().flatMap(g -> g.facts().stream()).toList();
	}

	@Override
	public String precedence(FoundFile used, FoundFile other) {
		return version(used) > version(other) ? "its metadata is newer" : StorageListing.super.precedence(used, other);
	}

	private static long version(FoundFile file) {
		return SEQNO.matcher(file.text()).results().mapToLong(m -> Long.parseLong(m.group(1))).findFirst().orElse(0);
	}

	static List<FoundGroup> groups(String text) {
		return isMetadata(text) ? MetadataReader.read(text) : LvmCommand.groups(text);
	}

	private static boolean isMetadata(String text) {
		return text.contains("\"Text Format Volume Group\"");
	}
}
