package org.clusterwright.formats.lvm;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.StepScript;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReplicatedResource;

/** Stops the storage that earlier steps started by hand, so that Pacemaker finds it stopped everywhere. */
public final class ReleaseStep implements NativeFormat {
	private static final String FUNCTIONS = """
			if ! resources=$(cibadmin --query --scope resources 2>/dev/null) &&
				grep -qsx pacemakerd /proc/[0-9]*/comm; then
				die "Pacemaker runs, but does not say whether it manages the storage; nothing was changed"
			fi
			if say "$resources" | grep -Eq 'type="(drbd|LVM-activate|Filesystem)"'; then
				die "Pacemaker already manages the storage; nothing was changed"
			fi
			unmount() { # mount point
				! mountpoint -q "$1" || umount "$1"
			}
			deactivate() { # volume group, 'shared' if it has a lockspace
				if ! said=$(vgs "$1" 2>&1); then
					# A group with another node's system ID is that node's to release.
					case $said in *"Volume group"*"not found"* | *"Cannot access VG"*"system ID"*) return 0 ;; esac
					die "LVM does not say whether $1 is active, so it was not released: $said"
				fi
				vgchange -an "$1"
				[ "$#" = 1 ] || vgchange --lockstop "$1"
			}
			""";

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return cluster.nodes().stream().flatMap(n -> step(cluster, n).stream()).toList();
	}

	private static Optional<NativeFile> step(EffectiveCluster cluster, EffectiveNode node) {
		List<EffectiveVolumeGroup> groups = cluster.volumes().groups().stream().filter(g -> !g.local() && g.nodes().size() > 1 && g.nodes().contains(node)).toList();
		List<ReplicatedResource> resources = cluster.replication().resources().stream().filter(r -> r.isOn(node)).toList();
		if (groups.isEmpty() && resources.isEmpty()) {
			return Optional.empty();
		}
		Origin fixed = new Origin.Default(cluster.design(), "Pacemaker starts the storage");
		StepScript script = new StepScript(node, fixed, List.of("Stops the storage that the earlier steps started, so that Pacemaker can take over.",
				"Run it on one node at a time, just before loading the whole CIB. Anything in use is refused, not forced."), "");
		script.out().put(fixed, FUNCTIONS);
		groups.stream().flatMap(g -> g.volumes().stream()).flatMap(v -> v.mount().stream()).map(EffectiveMount::point)
				.sorted(Comparator.comparing(Effective::value, Comparator.reverseOrder())).forEach(p -> script.line(p.origin(), "unmount " + LvmSteps.word(p)));
		groups.forEach(g -> script.line(g.name().origin(), "deactivate " + LvmSteps.word(g.name()) + (g.clustered().value() ? " shared" : "")));
		resources.forEach(r -> script.line(r.name().origin(), "drbdadm down " + LvmSteps.word(r.name())));
		return Optional.of(script.finish(Procedure.STORAGE_RELEASE));
	}
}
