package org.clusterwright.formats.drbd;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.Operands;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Replication;

/** The steps that initialize DRBD 8.4 or 9 and bring it up by hand, before Pacemaker takes over. */
public final class DrbdUpSteps implements NativeFormat {
	/** DRBD 9 prints a line of cstate for each peer, and a line of dstate for each volume with the states of all hosts. */
	private static final String FUNCTIONS = """
			await() { # resource, drbdadm command, the states that every host must be in (a pattern)
				chosen "${1%/*}" || return 0
				tries=600
				until now=$(drbdadm "$2" "$1") && ! say "$now" | tr / '\\n' | grep -Evqx "$3"; do
					tries=$((tries - 1))
					[ "$tries" -gt 0 ] || die "$1: $2 is still '$now' after 10 minutes. Is this step running on the other hosts? Check drbdadm status, the network and the firewall"
					sleep 1
				done
				say "$1: $2 is $now"
			}
			# A resource that is already up is left alone: after a split brain, reconnecting could discard one side's data.
			up() { # resource
				chosen "${1%/*}" || return 0
				case $(drbdadm cstate "$1" 2>/dev/null || true) in
				'' | Unconfigured) drbdadm up "$1" ;;
				*StandAlone*) die "$1 is StandAlone. After a split brain, decide whose data to keep; otherwise run: drbdadm adjust $1" ;;
				esac
			}
			skip_first_sync() { # resource/volume; only if no host has data
				chosen "${1%/*}" || return 0
				await "$1" dstate 'Inconsistent|UpToDate|Diskless'
				case $now in
				*UpToDate*) ;;
				*) drbdadm new-current-uuid --clear-bitmap "$1" ;;
				esac
			}
			promote() { # resource; DRBD refuses while the peer is changing its role
				chosen "${1%/*}" || return 0
				drbdadm primary "$1" || { sleep $(($$ % 5 + 1)) && drbdadm primary "$1"; }
			}
			modprobe drbd
			loaded=$(drbdadm --version | sed -n 's/^DRBD_KERNEL_VERSION_CODE=//p')
			""";

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		Replication replication = cluster.replication();
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			List<ReplicatedResource> here = replication.resources().stream().filter(r -> r.isOn(node)).toList();
			if (!here.isEmpty()) {
				Origin fixed = new Origin.Default(replication.design().orElseThrow(), "drbdadm(8)");
				files.add(MetadataStep.write(cluster, fixed, node, here));
				files.add(start(cluster, node, here, fixed));
			}
		}
		return files;
	}

	private static NativeFile start(EffectiveCluster cluster, EffectiveNode node, List<ReplicatedResource> resources, Origin fixed) {
		StepScript script = new StepScript(node, fixed, List.of("Brings up DRBD for the first time. Start it on all nodes at about the same time,",
				"after " + Procedure.DRBD_METADATA + " has run on all of them. New, empty devices skip the initial sync.",
				Operands.usage("resources")), "");
		Operands.define(script, "resources", resources.stream().map(ReplicatedResource::name).toList(), fixed);
		String version = cluster.replication().dialect().version();
		script.out().put(fixed, FUNCTIONS);
		script.line("[ $((loaded >> 16)) = " + version.charAt(0) + " ] || die \"the design is for DRBD " + version + ", but another module is loaded: see /proc/drbd\"");
		resources.forEach(r -> call(script, "up", r, ""));
		resources.forEach(r -> call(script, "await", r, " cstate Connected"));
		for (ReplicatedResource resource : resources) {
			resource.volumes().stream().filter(v -> v.copies().stream().limit(1).anyMatch(d -> d.host().node() == node))
					.forEach(v -> call(script, "skip_first_sync", resource, "/" + v.number()));
		}
		resources.forEach(r -> call(script, "await", r, r.hosts().stream().anyMatch(ReplicaHost::isDiskless) ? " dstate 'UpToDate|Diskless'" : " dstate UpToDate"));
		resources.stream().filter(r -> leavesPrimary(cluster, r)).forEach(r -> call(script, "promote", r, ""));
		return script.finish(Procedure.DRBD_FIRST_START);
	}

	/** Whether the first start promotes the resource on its hosts. Whoever writes to another has to do that. */
	public static boolean leavesPrimary(EffectiveCluster cluster, ReplicatedResource resource) {
		return cluster.replication().isDualPrimary(resource) && resource.hosts().size() == 2
				&& cluster.guests().on(resource).isEmpty();
	}

	private static void call(StepScript script, String function, ReplicatedResource resource, String rest) {
		script.line(resource.name().origin(), function + " " + ShellWords.quote(resource.name().value()) + rest);
	}
}
