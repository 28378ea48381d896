package org.clusterwright.formats.drbd;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Replication;

/** The steps that make DRBD's meta-data and bring the resources up for the first time, for each node those that it holds. */
public final class DrbdSteps implements NativeFormat {
	private static final String START = """
			await() { # resource, command of drbdadm, wanted answers (a pattern), seconds
				tries=0
				until now=$(drbdadm "$2" "$1") && printf '%s\\n' "$now" | grep -Eqx "$3"; do
					tries=$((tries + 1))
					[ "$tries" -le "$4" ] || die "$1: $2 is '$now' and did not become $3 within $4 s. Is this step running on the other host too? Check /proc/drbd, the replication network and the firewall, then run it again"
					sleep 1
				done
				say "$1: $2 is $now"
			}
			attach() { # resource; skipped if already attached
				case $(drbdadm dstate "$1" 2>/dev/null || true) in
				Diskless/*) drbdadm attach "$1" ;;
				*/*) ;;
				*) drbdadm attach "$1" ;;
				esac
			}
			# Skips a resource that is connected or connecting. After a split brain, connecting could discard one side's data.
			connect() { # resource
				case $(drbdadm cstate "$1" 2>/dev/null || true) in
				'' | Unconfigured | StandAlone) ;;
				*) return 0 ;;
				esac
				case $(drbdadm dstate "$1") in
				Inconsistent/*) drbdadm connect "$1" ;;
				*) die "$1 has data, so this is not its first start. To start it: /etc/init.d/drbd start. If it is StandAlone after a split brain, first decide whose data to keep" ;;
				esac
			}
			modprobe drbd
			""";
	private static final String DECLARE = """
			declare_equal() { # resource; only where both sides are new
				await "$1" dstate '(Inconsistent|UpToDate)/(Inconsistent|UpToDate)' 60
				[ "$now" != Inconsistent/Inconsistent ] || drbdadm -- --clear-bitmap new-current-uuid "$1"
			}
			""";

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		Replication replication = cluster.replication();
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			List<ReplicatedResource> here = replication.resources().stream().filter(r -> r.isOn(node)).toList();
			if (!here.isEmpty()) {
				files.add(MetadataStep.write(cluster, fixed(replication), node, here));
				files.add(start(replication, node, here));
				files.add(stop(replication, node));
			}
		}
		return files;
	}

	private static NativeFile start(Replication replication, EffectiveNode node, List<ReplicatedResource> resources) {
		Origin fixed = fixed(replication);
		StepScript script = new StepScript(node, fixed, List.of("Brings up the DRBD resources for the first time. Start it on all nodes at about the same time,",
				"after " + Procedure.DRBD_METADATA + " has run on all of them. Monitor it with: watch cat /proc/drbd",
				"The first host of each resource marks the new, empty device as up to date on both sides (--clear-bitmap).",
				"This happens only once, and never if either side has data."), "");
		TracedWriter out = script.out();
		out.put(fixed, START);
		each(out, resources, "attach ", "");
		each(out, resources, "connect ", "");
		each(out, resources, "await ", " cstate Connected 600");
		List<ReplicatedResource> first = resources.stream().filter(r -> r.hosts().get(0).node() == node).toList();
		if (!first.isEmpty()) {
			out.put(fixed, DECLARE);
			first.forEach(r -> out.put(r.hosts().get(0).node().name().origin(), "declare_equal ").line(r.name().origin(), ShellWords.quote(r.name().value())));
		}
		each(out, resources, "await ", " dstate UpToDate/UpToDate 600");
		return script.finish(Procedure.DRBD_FIRST_START);
	}

	/** A step of its own: a host that went on at once would be gone before its peer has seen the connection. */
	private static NativeFile stop(Replication replication, EffectiveNode node) {
		StepScript script = new StepScript(node, fixed(replication), List.of("Stops DRBD. From now on, the cluster starts and stops it.",
				"Run it after " + Procedure.DRBD_FIRST_START + " has finished on all nodes. DRBD refuses to stop while a device is in use."), "");
		script.line("! service rgmanager status >/dev/null 2>&1 || die \"rgmanager is running here, and its services use DRBD; nothing was changed\"");
		script.line("/etc/init.d/drbd stop");
		return script.finish(Procedure.DRBD_STOP);
	}

	private static Origin fixed(Replication replication) {
		return new Origin.Default(replication.design().orElseThrow(), "drbdadm(8)");
	}

	private static void each(TracedWriter out, List<ReplicatedResource> resources, String before, String after) {
		resources.forEach(r -> out.line(r.name().origin(), before + ShellWords.quote(r.name().value()) + after));
	}
}
