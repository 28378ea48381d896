package org.clusterwright.formats.partitions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.formats.AwkWords;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.DeviceNames;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.PlannedDisk;

/** Names multipath disks by their WWIDs in /etc/multipath.conf. It is a patch, because the rest of the file has the settings of the storage vendor. */
public final class MultipathAliases implements NativeFormat {
	private static final NativePath TARGET = new NativePath("/etc/multipath.conf");

	private static final String PROGRAM = """
			# The administrator's own entries win: a device that is in use must not be renamed.
			function alias(wwid, name) {
				if (!(("wwid " wwid) in known) && !(("alias " name) in known))
					printf "\\tmultipath {\\n\\t\\twwid %s\\n\\t\\talias %s\\n\\t}\\n", wwid, name
			}

			{
				line[NR] = $0
				gsub(/["\\r]/, "")
				sub(/[#!].*/, "")
				if (!depth && $1 ~ /^multipaths/) inside = 1
				if (inside) for (i = 1; i < NF; i++) known[$i " " $(i + 1)] = 1
				depth += gsub(/[{]/, "")
				closed = gsub(/[}]/, "")
				depth -= closed
				if (inside && depth && !place) place = NR
				if (closed && !depth) inside = 0
			}

			END {
				if (!NR) print "defaults {\\n\\tuser_friendly_names yes\\n\\tfind_multipaths yes\\n}"
				for (i = 1; i <= NR; i++) {
					print line[i]
					if (i == place) aliases()
				}
				if (!place) {
					print "multipaths {"
					aliases()
					print "}"
				}
			}
			""";

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			List<PlannedDisk> disks = cluster.partitions().of(node).disks().stream().filter(d -> d.isMultipath() && d.wwid().isPresent()).toList();
			if (!disks.isEmpty()) {
				files.add(new NativeFile.Patch(TARGET, patch(disks), Optional.of(node)));
			}
		}
		return files;
	}

	private static TracedText patch(List<PlannedDisk> disks) {
		Origin fixed = new Origin.Default(disks.get(0).design(), "multipath.conf(5)");
		TracedWriter out = new TracedWriter();
		out.line(fixed, "# Adds the names of the multipath disks to /etc/multipath.conf. A second run changes nothing: awk -f THIS < FILE > NEW");
		out.line(fixed, "function aliases() {");
		for (PlannedDisk disk : disks) {
			Effective<String> wwid = disk.wwid().orElseThrow();
			out.line(wwid.origin(), "\talias(" + AwkWords.quote(wwid.value()) + ", " + AwkWords.quote(DeviceNames.mapName(disk.name()).orElseThrow()) + ")");
		}
		return out.put(fixed, "}\n\n" + PROGRAM).finish();
	}
}
