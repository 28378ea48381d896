package org.clusterwright.apply.storage;

import java.util.List;
import java.util.Map;

import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.RunTogether;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.effective.EffectiveVolume;

/** A node cannot mount GFS2 without a journal of its own. */
record Gfs2Journals(StorageSite site, Draft draft) {
	/** gfs2_jadd refuses less, although mkfs.gfs2 gives a small file system journals of 8 MiB. */
	private static final int LEAST_MIB = 32;

	void add() {
		for (EffectiveVolume volume : site.cluster().volumes().all()) {
			if (volume.gfs2().isPresent() && site.managed().hasFileSystem(volume.device().value())) {
				volume.mount().filter(mount -> mayLackOne(volume, mount)).ifPresent(mount -> add(volume, mount));
			}
		}
	}

	private boolean mayLackOne(EffectiveVolume volume, EffectiveMount mount) {
		long wanted = volume.gfs2().orElseThrow().journals().value();
		return mount.nodes().stream().map(StorageSite::name).anyMatch(draft.newNodes()::contains)
				|| draft.isNewWork(design -> design.cluster().volumes().at(volume.device().value())
						.flatMap(EffectiveVolume::gfs2).filter(old -> old.journals().value() < wanted).isPresent());
	}

	private void add(EffectiveVolume volume, EffectiveMount mount) {
		String point = mount.point().value();
		long wanted = volume.gfs2().orElseThrow().journals().value();
		List<String> node = mount.nodes().stream().filter(one -> site.on(one).isMounted(point)).map(StorageSite::name)
				.limit(1).toList();
		if (node.isEmpty()) {
			draft.note("Not checked: whether " + point + " has " + wanted + " journals, because it is not mounted. "
					+ "A node without one cannot mount it; see gfs2_jadd.");
			return;
		}
		// Only GFS2's hidden file system lists the journals. In a namespace, its mount cannot be left behind.
		String sizes = "sizes=$(unshare --mount sh -c 'mount -t gfs2meta \"$0\" /mnt && stat -c %s /mnt/jindex/*' "
				+ ShellWords.quote(point) + ")";
		draft.step(StepKind.STORAGE, "Give " + point + " " + wanted + " journals")
				.add(new RunTogether(Risk.DATA, Map.of(node.getFirst(), String.join("\n", sizes, "set -- $sizes",
						"mib=$(($1 / 1048576))",
						ShellLines.require("[ $# -ge " + wanted + " ] || gfs2_jadd -j $((" + wanted
								+ " - $#)) -J $((mib < " + LEAST_MIB + " ? " + LEAST_MIB + " : mib)) "
								+ ShellWords.quote(point),
								"If " + point + " has no room for a journal, grow it in a change of its own"))),
						Effect.NONE))
				.irreversible("adding journals to " + point);
	}
}
