package org.clusterwright.formats.drbd;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Operands;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.formats.TargetChecks;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.effective.DrbdDialect;
import org.clusterwright.model.effective.DrbdSums;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicaVolume;
import org.clusterwright.model.effective.ReplicatedResource;

/** The step that writes DRBD's metadata on one node. */
final class MetadataStep {
	private static final String OPTION = """
			option=
			case ${1:-} in
			--wipe) option=$1 && shift ;;
			-*) die "usage: sh $0 [--wipe] [RESOURCE...]" ;;
			esac
			""";
	private static final String CREATE = """
			todo=
			wipe=
			unused() { # device; refuses one that is in use, or that contains data unless --wipe was given
				must_be_unused "$1"
				if [ -n "$option" ] && ! (must_be_blank "$1") 2>/dev/null; then
					say "To be wiped: $1, which holds $(blkid -p -o value -s TYPE -s PTTYPE -s LABEL "$1" | xargs)"
					wipe="$wipe $1"
				else
					must_be_blank "$1"
				fi
			}
			""";
	/** Only for a node with external metadata. drbdadm has a role only for a resource that is up. */
	private static final String EXTERNAL = """
			void=
			external=
			is_attached() { # resource
				case $(drbdadm role "${1%/*}" 2>/dev/null || true):$(drbdadm dstate "$1" 2>/dev/null || true) in
				:* | Unconfigured* | *:Diskless*) return 1 ;;
				esac
			}
			# External metadata outlives its backing disk, and would make DRBD take a blank one for up to date.
			is_void() { # resource, backing disk
				! is_attached "$1" && (must_be_blank "$2") 2>/dev/null || return 1
				say "$1: $2 looks blank, so its old metadata will be discarded."
				say "Stop here if that disk has the only current copy of data without a signature."
				void="$void $1"
			}
			is_shared() { # a device for metadata; whether DRBD uses another index of it
				[ "$(drbdadm sh-md-dev all | grep -Fxc -e "$1")" -gt 1 ] &&
					ls -d "/sys/class/block/$(basename "$(readlink -m "$1")")"/holders/drbd* >/dev/null 2>&1
			}
			""";
	private static final String KEEP = """
					say "$1: ${4:-$2} already has DRBD metadata; left alone"
					return 0
			""";
	private static final String DISCARD = """
			for resource in $void; do
				drbdadm -- --force wipe-md "$resource"
			done
			""";
	private static final String FORCE = """
				# wipe-md leaves the activity log, which create-md takes for data. The device has been checked above.
				case "$external " in *" $resource "*) force=yes ;; *) force= ;; esac
			""";
	/** What drbdmeta says where there is none, and where the kernel uses the device. */
	private static final String WANT = """
			want() { # resource, backing disk, planned bytes or -, external metadata device (optional)
				chosen "${1%/*}" || return 0
				for device in "$2" ${4:+"$4"}; do
					[ -b "$device" ] || die "$device does not exist. Has the disk been partitioned, and has the kernel read its table? Nothing was changed"
				done
				[ "$3" = - ] || [ "$(blockdev --getsize64 "$2")" = "$3" ] || die "$2 has $(blockdev --getsize64 "$2") bytes, the plan says $3; nothing was changed"
				found=$(drbdadm dump-md "$1" 2>&1) && found=meta-data
				case $found in
				*"No valid meta data found"*) ;;
				meta-data | *"unclean"* | *"is configured"*)
			@KEEP@
					;;
				*) die "drbdadm dump-md $1 says: $found; nothing was changed" ;;
				esac
				for device in "$2" ${4:+"$4"}; do
					@UNUSED@
				done
				todo="$todo $1"
			}
			drbdadm dump >/dev/null || die "the configuration in /etc/drbd.d has errors; nothing was changed"
			""";
	private static final String WRITE = """
			if [ -z "$todo" ]; then
				say "nothing to do"
				exit 0
			fi
			confirm "This creates new metadata for:$todo. Any data on their disks will be lost."
			for device in $wipe; do
				dd if=/dev/zero of="$device" bs=1M count=10 conv=fsync
			done
			""";

	private MetadataStep() {
	}

	static NativeFile write(EffectiveCluster cluster, Origin fixed, EffectiveNode node,
			List<ReplicatedResource> resources) {
		DrbdDialect dialect = cluster.replication().dialect();
		String disks = resources.stream().flatMap(r -> r.volumes().stream()).flatMap(v -> disk(v, node).stream())
				.flatMap(d -> Stream.concat(Stream.of(d.disk().get().value()), d.metaDevice().stream())).distinct().collect(Collectors.joining(" "));
		boolean hasExternal = resources.stream().flatMap(r -> r.volumes().stream())
				.anyMatch(v -> disk(v, node).flatMap(ReplicaDisk::metaDevice).isPresent());
		StepScript script = new StepScript(node, fixed, List.of("Creates the DRBD metadata on the backing disks. Run it on all hosts of each resource.",
				"Disks that already have metadata are skipped" + (hasExternal ? ", unless they are blank" : "")
						+ ". Other data is refused, or with --wipe, wiped.",
				Operands.usage("resources")),
				disks.isEmpty() ? "" : "all data on " + disks + ", which DRBD treats as new and empty.");
		if (disks.isEmpty()) {
			return script.line("say 'This node is diskless; nothing to do'").finish(Procedure.DRBD_METADATA);
		}
		TracedWriter out = script.out();
		out.put(fixed, OPTION);
		Operands.define(script, "resources", resources.stream().map(ReplicatedResource::name).toList(), fixed);
		out.put(fixed, TargetChecks.UNUSED + CREATE + want(hasExternal));
		TargetChecks.notOnSystemDisk(out, cluster, node, resources.stream().flatMap(r -> r.volumes().stream())
				.flatMap(v -> disk(v, node).stream()).flatMap(d -> Stream.concat(d.disk().stream(),
						d.metaDevice().map(m -> d.metaDisk().map(written -> m)).stream())).toList(), fixed);
		for (ReplicatedResource resource : resources) {
			resource.volumes().forEach(volume -> disk(volume, node).ifPresent(d -> {
				String name = resource.name().value() + (dialect.volumes() ? "/" + volume.number() : "");
				d.sums().ifPresent(s -> out.line(d.device().flatMap(b -> b.bytes()).get().origin(), "# Expected drbdadm output: " + sums(s)));
				out.put(resource.name().origin(), "want " + ShellWords.quote(name)).put(d.disk().get().origin(), " " + ShellWords.quote(d.disk().get().value()));
				out.put(planned(d).map(Effective::origin).orElse(fixed), " " + planned(d).map(b -> String.valueOf(b.value())).orElse("-"));
				d.metaDevice().ifPresent(m -> out.put(d.metaDisk().origin(), " " + ShellWords.quote(m)));
				out.line(fixed, "");
			}));
		}
		out.put(fixed, WRITE + (hasExternal ? DISCARD : "") + "for resource in $todo; do\n");
		for (ReplicatedResource resource : resources.stream().filter(r -> dialect.hasMesh()).toList()) {
			out.put(resource.name().origin(), "\t[ \"${resource%/*}\" != " + ShellWords.quote(resource.name().value()) + " ] || peers=").put(resource.maxPeers()).line(fixed, "");
		}
		String create = !hasExternal ? "create-md "
				: dialect.volumes() ? "create-md ${force:+--force} " : "${force:+-- --force} create-md ";
		out.line(fixed, (hasExternal ? FORCE : "") + "\tdrbdadm " + create
				+ (dialect.hasMesh() ? "--max-peers=\"$peers\" " : "") + "\"$resource\"").line(fixed, "done");
		return script.finish(Procedure.DRBD_METADATA);
	}

	private static String want(boolean hasExternal) {
		if (!hasExternal) {
			return WANT.replace("@KEEP@\n", KEEP).replace("@UNUSED@", "unused \"$device\"");
		}
		return EXTERNAL + WANT.replace("@UNUSED@", "is_shared \"$device\" || unused \"$device\"").replace("@KEEP@",
				"\t\tif [ -z \"${4:-}\" ] || ! is_void \"$1\" \"$2\"; then\n" + KEEP.replace("\t\t", "\t\t\t")
						+ "\t\tfi").replace("\ttodo=", "\texternal=\"$external ${4:+$1}\"\n\ttodo=");
	}

	/** The size that the disk must have; absent where it is not known or, for a whole array or a logical volume, only predicted. */
	private static Optional<Effective<Long>> planned(ReplicaDisk disk) {
		return disk.device().flatMap(d -> d.bytes().filter(b -> b.isSet() || !(d.design() instanceof RaidArray || d.design() instanceof LogicalVolume)));
	}

	private static String sums(DrbdSums sums) {
		return "md_offset " + sums.mdOffset() + ", al_offset " + sums.alOffset() + ", bm_offset " + sums.bmOffset() + "; oos of the new device: " + sums.usableKib();
	}

	private static Optional<ReplicaDisk> disk(ReplicaVolume volume, EffectiveNode node) {
		return volume.on(node).filter(d -> d.disk().isPresent());
	}
}
