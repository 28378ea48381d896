package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.Spelling;
import org.eclipse.xtext.validation.Check;

/** Looks up in the design the block devices that resources name, by "uses" in agent-needs.txt. */
@ForStack(family = StackFamily.PACEMAKER)
public class NamedDeviceChecks extends ResultChecks {
	/** The design would know a disk by such a name. It never knows a serial number or a UUID. */
	private static final Pattern DISK = Pattern
			.compile("/dev/(?:(?:sd|vd|xvd)[a-z]+[0-9]*|nvme[0-9]+n[0-9]+(?:p[0-9]+)?|disk/by-partlabel/.+)");
	private static final Pattern DRBD = Pattern.compile("/dev/drbd(?:[0-9]+|_.+)");

	@Check
	public void devicesAreInTheDesign(Cluster design) {
		EffectiveCluster cluster = effective(design);
		if (!cluster.manages(ManagedPart.STORAGE)) {
			return;
		}
		List<CibResource> primitives = graph(design).resources().stream().filter(CibResource::isPrimitive).toList();
		MadePaths made = new MadePaths(primitives);
		// MountChecks and DeviceChecks hold a mount against the volumes and partitions, and that is an error.
		Set<String> mounted = cluster.services().defined().stream()
				.filter(resource -> resource.type().equals("fs") || resource.type().equals("clusterfs"))
				.flatMap(resource -> resource.parameter("device").stream()).map(device -> device.value().value())
				.collect(Collectors.toSet());
		for (CibResource user : primitives) {
			for (Effective<String> device : user.needs().paths("uses")) {
				String path = device.value();
				Optional<String> missing = Optional.empty();
				if (!mounted.contains(path)) {
					missing = missingPart(cluster, path, primitives, user);
				}
				if (missing.isEmpty() && made.providersOf(path).isEmpty()) {
					missing = missingWhole(cluster, path, primitives).or(() -> missingReplica(cluster, path, user));
				}
				missing.ifPresent(what -> at(Code.DEVICE_NOT_IN_DESIGN, device.origin(), user.id(), path, what));
			}
		}
	}

	/** What a described disk, volume group or DRBD lacks. */
	private static Optional<String> missingPart(EffectiveCluster cluster, String path, List<CibResource> primitives,
			CibResource user) {
		if (DRBD.matcher(path).matches()) {
			// RawDeviceChecks reports an iSCSI LUN.
			boolean isMissing = cluster.replication().at(path).isEmpty() && describesDrbd(cluster, primitives)
					&& !user.needs().type().equals("iSCSILogicalUnit");
			return isMissing ? Optional.of("DRBD device") : Optional.empty();
		}
		if (cluster.volumes().isUndeclared(path)) {
			return groups(cluster).stream().filter(groupOf(path)::equals).findFirst()
					.map(group -> "volume in group " + group);
		}
		boolean isMissing = layouts(cluster).anyMatch(layout -> !layout.knowsNothingOf(path))
				&& layouts(cluster).allMatch(layout -> layout.device(path).isEmpty());
		return isMissing ? Optional.of("partition") : Optional.empty();
	}

	/** The nodes may have groups that the design does not know, but hardly one named almost like a known one. */
	private static Optional<String> missingWhole(EffectiveCluster cluster, String path, List<CibResource> primitives) {
		if (cluster.volumes().isUndeclared(path) && !groups(cluster).contains(groupOf(path))) {
			return Spelling.nearest(groupOf(path), groups(cluster), 1).stream().findFirst()
					.map(group -> "volume group, but it has " + group);
		}
		boolean isMissing = isUnknownDisk(cluster, path) && describesDisks(cluster)
				&& primitives.stream().noneMatch(other -> other.needs().has("disks", "yes"));
		return isMissing ? Optional.of("disk") : Optional.empty();
	}

	/** Beside DRBD, a LUN on storage that no resource brings up is most likely on each node's own disk. */
	private static Optional<String> missingReplica(EffectiveCluster cluster, String path, CibResource user) {
		if (!user.needs().has("is", "server") || cluster.replication().resources().isEmpty()) {
			return Optional.empty();
		}
		if (!path.startsWith("/dev/")) {
			// With a mount, ServiceDataChecks says where the file belongs.
			return Optional.of("file system").filter(_ -> DataPlaces.of(cluster).mounts().isEmpty());
		}
		return Optional.of("volume group").filter(_ -> cluster.volumes().isUndeclared(path));
	}

	private static boolean isUnknownDisk(EffectiveCluster cluster, String path) {
		return DISK.matcher(path).matches() && layouts(cluster).allMatch(layout -> layout.knowsNothingOf(path));
	}

	/** A design that builds its own storage on a disk without describing that one does not mean to list them all. */
	private static boolean describesDisks(EffectiveCluster cluster) {
		Stream<String> backing = cluster.replication().resources().stream().flatMap(one -> one.volumes().stream())
				.flatMap(volume -> volume.copies().stream()).flatMap(copy -> copy.disk().stream())
				.map(Effective::value);
		return layouts(cluster).noneMatch(layout -> layout.disks().isEmpty())
				&& Stream.concat(backing, cluster.partitions().physicalVolumes().stream())
						.noneMatch(path -> isUnknownDisk(cluster, path));
	}

	/** Any minor may belong to a resource that the cluster starts, but the design does not describe. */
	private static boolean describesDrbd(EffectiveCluster cluster, List<CibResource> primitives) {
		List<String> names = cluster.replication().resources().stream().map(one -> one.name().value()).toList();
		return !names.isEmpty() && primitives.stream().map(CibResource::needs).filter(agent -> agent.has("is", "drbd"))
				.allMatch(agent -> names.contains(agent.parameter("drbd_resource").orElse("")));
	}

	private static Stream<StorageLayout> layouts(EffectiveCluster cluster) {
		return cluster.nodes().stream().map(cluster.partitions()::of);
	}

	private static List<String> groups(EffectiveCluster cluster) {
		return cluster.volumes().groups().stream().map(group -> group.name().value()).toList();
	}

	private static String groupOf(String volume) {
		return volume.split("/")[2];
	}
}
