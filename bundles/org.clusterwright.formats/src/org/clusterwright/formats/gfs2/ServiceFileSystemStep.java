package org.clusterwright.formats.gfs2;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.Operands;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ServiceFileSystem;
import org.clusterwright.model.effective.StorageTools;

/** Creates the file systems that services mount directly from DRBD resources and shared disks. */
public final class ServiceFileSystemStep implements NativeFormat {
	/** mkfs.gfs2(8): the longest file system name in a lock table. */
	private static final int LOCK_NAME = 16;

	private static final String FUNCTIONS = """
			create() { # device, type, options for mkfs
				chosen "$1" || return 0
				device=$1
				type=$2
				shift 2
				if [ "$(blkid -p -o value -s TYPE "$device" 2>/dev/null)" = "$type" ]; then
					say "$device already has a file system of type $type; nothing to do"
					return 0
				fi
				must_be_blank "$device"
				confirm "This creates a file system of type $type on $device; any data on it will be lost."
				"mkfs.$type" "$@" "$device"
			}

			# Runs a command as Primary and restores the role even if it fails, so that the service can start on any node.
			as_primary() { # DRBD resource, command, its device, more arguments
				chosen "$3" || return 0
				resource=$1
				shift
				role=$(drbdadm role "$resource") || die "DRBD resource $resource is not up. On each of its nodes run: @START_DRBD@"
				drbdadm primary "$resource" || die "DRBD resource $resource cannot become Primary here. If a service uses it, stop that first: @STOP_SERVICE@"
				set +e
				(set -e; "$@")
				status=$?
				set -e
				if [ "${role%/*}" != Primary ]; then
					udevadm settle || true # udev opens the device after every write
					drbdadm secondary "$resource"
				fi
				return "$status"
			}

			""";

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		Map<EffectiveNode, List<ServiceFileSystem>> byNode = ServiceFileSystem.all(cluster).stream()
				.collect(Collectors.groupingBy(f -> f.nodes().get(0), LinkedHashMap::new, Collectors.toList()));
		return Stream.concat(byNode.entrySet().stream().map(e -> script(cluster, e.getKey(), e.getValue())),
				OtherFileSystemStep.write(cluster).stream()).toList();
	}

	private static NativeFile script(EffectiveCluster cluster, EffectiveNode node, List<ServiceFileSystem> fileSystems) {
		Origin fixed = new Origin.Default(cluster.design(), "mkfs(8)");
		StepScript script = new StepScript(node, fixed, List.of("Creates the file systems that services mount. Existing ones are left alone.", "Run it once, before " + cluster.stack().programs().services() + " starts the services.",
				Operands.usage("devices")),
				fileSystems.stream().map(f -> f.device().value()).collect(Collectors.joining(" ", "all data on ", ".")));
		Operands.define(script, "devices", fileSystems.stream().map(ServiceFileSystem::device).toList(), fixed);
		StorageTools tools = cluster.stack().storageTools();
		TracedWriter out = script.out().put(fixed, FUNCTIONS.replace("@START_DRBD@", tools.startDrbd()).replace("@STOP_SERVICE@", tools.stopService()));
		for (ServiceFileSystem fs : fileSystems) {
			fs.replica().ifPresent(r -> out.put(r.name().origin(), "as_primary " + ShellWords.quote(r.name().value()) + " "));
			out.put(fixed, "create ").put(fs.device().map(ShellWords::quote)).put(fixed, " ").put(fs.type().map(ShellWords::quote));
			out.line(fs.resource().name().origin(), fs.isGfs2() ? " -O -p lock_dlm -j " + fs.nodes().size() + " -t " + ShellWords.quote(lockTable(cluster, fs)) : "");
		}
		return script.finish(Procedure.SERVICE_FILE_SYSTEMS);
	}

	/** A resource name that GFS2 would refuse is shortened, with a hash that keeps it apart from similar ones. */
	private static String lockTable(EffectiveCluster cluster, ServiceFileSystem fs) {
		String name = fs.resource().name().value();
		String safe = name.replaceAll("[^A-Za-z0-9_-]", "_");
		boolean fits = safe.equals(name) && name.length() <= LOCK_NAME;
		return cluster.name().value() + ":" + (fits ? name : safe.substring(0, Math.min(safe.length(), LOCK_NAME / 2)) + Integer.toHexString(name.hashCode()));
	}
}
