package org.clusterwright.formats.partitions;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.PlannedArray;
import org.clusterwright.model.effective.StorageTools;

/** The script that makes a software RAID array, unless it is there. */
final class ArrayStep {
	private static final String MAKE = """
			if mdadm --detail "$array" >/dev/null 2>&1; then
				say "$array already exists; nothing to do"
				remember
				exit 0
			fi
			for member in $members; do
				must_be_blank "$member"
				[ -z "$(ls "/sys/class/block/${member##*/}/holders")" ] || die "$member is in use; nothing was changed"
				if grep "^$member " /proc/mounts /proc/swaps; then die "$member is in use; nothing was changed"; fi
			done
			confirm "This creates $array from $members; any data on them will be lost."
			""";
	private static final String REMEMBER = """
			remember() {
				grep -qs "^ARRAY $array " %1$s || mdadm --detail --brief "$array" >>%1$s
			}
			""";

	private ArrayStep() {
	}

	static NativeFile write(StorageTools tools, PlannedArray array, Optional<EffectiveNode> node, List<EffectiveNode> nodes) {
		Origin fixed = new Origin.Default(array.design(), "mdadm(8)");
		String members = array.members().stream().map(Effective::value).collect(Collectors.joining(" "));
		Origin membersOrigin = array.members().isEmpty() ? fixed : array.members().get(0).origin();
		StepScript script = StepScript.forNodes(node, nodes, fixed,
				List.of("Creates the software RAID array " + array.device() + ". Run it on every node that has these disks, after partitioning them identically."), "all data on " + members + ".");
		TracedWriter out = script.out();
		array.bytes().ifPresent(b -> out.line(b.origin(), "# Estimated size: " + b.value() / 512 + " sectors of 512 bytes. If mdadm reports a different size, set measured-sectors N on the array."));
		out.line(fixed, "array=" + ShellWords.quote(array.device()));
		out.line(membersOrigin, "members=" + ShellWords.quote(members));
		out.put(fixed, REMEMBER.formatted(tools.mdadmConf())).put(fixed, members.matches(".*/dev/\\S*/.*") ? MAKE.replace("${member##*/}", PartitionStep.kernelName("member")) : MAKE);
		out.line(fixed, "# shellcheck disable=SC2086  # a list of paths without spaces");
		out.put(fixed, "mdadm --create \"$array\" --run --metadata=").put(array.metadata()).put(fixed, " --level=").put(array.level());
		out.put(membersOrigin, " --raid-devices=" + array.active());
		if (array.spares().value() > 0) {
			out.put(array.spares().origin(), " --spare-devices=" + array.spares().value());
		}
		if (!array.level().value().matches("1|linear")) {
			out.put(array.chunkBytes().origin(), " --chunk=" + array.chunkBytes().value() / 1024);
		}
		if (!array.bitmap().value().equals("none") || array.bitmap().isSet() && tools.raid().addsBitmap()) {
			out.put(array.bitmap().origin(), " --bitmap=" + array.bitmap().value());
		}
		out.line(fixed, " $members");
		out.line(fixed, "remember");
		if (tools.raid().bootsFromAnyArray()) {
			out.line(fixed, "# An initramfs with an older mdadm.conf would assemble the array as /dev/md127.");
			out.line(fixed, "! command -v update-initramfs >/dev/null || update-initramfs -u");
		}
		array.bytes().ifPresent(b -> out.line(b.origin(), "say \"$array has $(cat \"/sys/class/block/${array##*/}/size\") sectors, the plan says " + b.value() / 512 + "\""));
		out.line(fixed, "say \"$array is syncing and can already be used. Monitor it with: cat /proc/mdstat\"");
		return script.finish(Procedure.createArray(array.name()));
	}
}
