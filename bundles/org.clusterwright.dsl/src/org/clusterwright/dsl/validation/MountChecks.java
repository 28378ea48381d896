package org.clusterwright.dsl.validation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.failure.Companions;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.values.Spelling;
import org.eclipse.xtext.validation.Check;

/** What services mount, against what the design says of the devices and mount points. {@link DeviceChecks} has who else uses a device. */
public class MountChecks extends DslChecks {
	private static final List<String> MOUNTS = List.of("fs", "clusterfs", "netfs");

	/** What a service mounts, and where. */
	private record Mount(EffectiveService service, EffectiveResource resource, Parameter point) {
		String path() {
			return point.value().value();
		}
	}

	@Check
	public void servicesMountWhatIsTheirs(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		for (EffectiveResource resource : effective.services().defined()) {
			if (resource.type().equals("drbd") && !effective.manages(ManagedPart.STORAGE) && effective.replication().resources().isEmpty()) {
				resource.parameter("resource").ifPresent(r -> reportValue(Code.NOT_CHECKED, Severity.INFO, r.value(), cluster, "DRBD resource " + r.value().value(), "the design does not describe DRBD"));
			} else if (resource.type().equals("drbd")) {
				resource.parameter("resource").filter(r -> effective.replication().resources().stream().noneMatch(x -> x.name().value().equals(r.value().value())))
						.ifPresent(r -> at(r, resource, Code.RESOURCE_DEVICE, Arg.of("device", r.value().value()), "DRBD resource"));
			}
			if (resource.type().equals("lvm")) {
				group(effective, resource);
			}
			if (resource.type().equals("fs") || resource.type().equals("clusterfs")) {
				resource.parameter("device").ifPresent(d -> device(effective, resource, d));
			}
		}
	}

	/** The nodes may have groups that the design does not know, but hardly one that is called almost like a known one. */
	private void group(EffectiveCluster cluster, EffectiveResource resource) {
		resource.parameter("vg-name").ifPresent(name -> {
			String written = name.value().value();
			List<String> groups = cluster.volumes().groups().stream().map(g -> g.name().value()).toList();
			if (!groups.contains(written)) {
				Spelling.nearest(written, groups, 1).stream().findFirst().ifPresent(n -> at(name, resource, Code.RESOURCE_DEVICE, Arg.of("device", written), "volume group; did you mean " + n + "?"));
			} else {
				resource.parameter("lv-name").filter(v -> cluster.volumes().at("/dev/" + written + "/" + v.value().value()).isEmpty())
						.ifPresent(v -> at(v, resource, Code.RESOURCE_DEVICE, Arg.of("device", v.value().value()), "volume in group " + written));
			}
		});
	}

	private void device(EffectiveCluster cluster, EffectiveResource resource, Parameter parameter) {
		String device = parameter.value().value();
		Optional<EffectiveVolume> volume = cluster.volumes().at(device);
		Optional<ReplicatedResource> replica = cluster.replication().at(device);
		String type = resource.parameter("fstype").map(t -> t.value().value()).orElse(resource.type().equals("fs") ? "ext3" : "gfs2");
		if (replica.filter(cluster.replication()::isDualPrimary).isPresent() && !type.startsWith("gfs")) {
			at(parameter, resource, Code.DUAL_PRIMARY_MOUNT, resource.text(), type, replica.get().name().value());
		}
		volume.flatMap(EffectiveVolume::fileSystem).filter(f -> resource.parameter("fstype").isPresent() && !f.value().equals(type))
				.ifPresent(f -> at(resource.parameter("fstype").get(), resource, Code.RESOURCE_FILE_SYSTEM, resource.text(), type, volume.get().name().value(), Arg.of("type", f.value())));
		if (volume.isEmpty() && replica.isEmpty()) {
			missing(cluster, device).ifPresent(what -> at(parameter, resource, Code.RESOURCE_DEVICE, Arg.of("device", device), what));
		}
	}

	private void at(Parameter parameter, EffectiveResource resource, Code code, Object... args) {
		reportValue(code, code.severity(), parameter.value(), resource.design(), args);
	}

	/** What the design would have to have for the device to be there. */
	private static Optional<String> missing(EffectiveCluster cluster, String device) {
		if (device.matches("/dev/drbd[0-9]+") && !cluster.replication().resources().isEmpty()) {
			return Optional.of("DRBD resource");
		}
		return cluster.volumes().groups().stream().filter(g -> device.startsWith("/dev/" + g.name().value() + "/")).findFirst().map(g -> "volume in group " + g.name().value());
	}

	/** Services come and go independently. Within one service the order of its resources counts, which {@link ResourceOrderChecks} looks at. */
	@Check
	public void mountsLieInNoOtherService(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		List<Mount> mounts = effective.services().all().stream().flatMap(s -> s.all().stream().filter(r -> MOUNTS.contains(r.type())).map(effective.services()::definition)
				.flatMap(r -> r.parameter("mountpoint").map(p -> new Mount(s, r, p)).stream())).toList();
		Map<String, List<Mount>> byPath = mounts.stream().collect(Collectors.groupingBy(Mount::path));
		Set<EffectiveResource> reported = new HashSet<>();
		for (Mount mount : mounts) {
			outer(byPath, mount.path(), mount.service().nodes()).filter(o -> o.service() != mount.service())
					// The order of services that are colocated is checked on the finished CIB.
					.filter(o -> !Companions.in(effective).areTied(o.service(), mount.service()))
					.filter(o -> reported.add(mount.resource()))
					.ifPresent(o -> at(mount.point(), mount.resource(), Code.MOUNT_INSIDE_OTHER, mount.path(), o.path(), o.service().name().value()));
		}
		for (EffectiveVolume volume : effective.volumes().all()) {
			volume.mount().filter(m -> m.owner().value() == EffectiveMount.Owner.BOOT).ifPresent(m -> outer(byPath, m.point().value(), volume.nodes())
					.ifPresent(o -> reportValue(Code.MOUNT_INSIDE_OTHER, Code.MOUNT_INSIDE_OTHER.severity(), m.point(), volume.design(), m.point().value(), o.path(), o.service().name().value())));
		}
	}

	/** The nearest file system around a path that a service mounts on one of the nodes. */
	private static Optional<Mount> outer(Map<String, List<Mount>> byPath, String path, List<EffectiveNode> nodes) {
		for (int end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
			Optional<Mount> outer = byPath.getOrDefault(path.substring(0, end), List.of()).stream().filter(m -> m.service().nodes().stream().anyMatch(nodes::contains)).findFirst();
			if (outer.isPresent()) {
				return outer;
			}
		}
		return Optional.empty();
	}

	/** Within one type of resource rgmanager itself sees to it. */
	@Check
	public void mountPointsAreFree(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Map<String, String> devices = new HashMap<>();
		Map<String, String> types = new HashMap<>();
		effective.nodes().forEach(n -> devices.putAll(effective.partitions().of(n).mounts()));
		effective.volumes().all().forEach(v -> v.mount().ifPresent(m -> devices.put(m.point().value(), v.device().value())));
		for (EffectiveResource resource : effective.services().defined()) {
			if (!MOUNTS.contains(resource.type())) {
				continue;
			}
			resource.parameter("mountpoint").ifPresent(m -> {
				String point = m.value().value();
				if (effective.volumes().all().stream().noneMatch(v -> v.mount().filter(x -> x.point().origin().equals(m.value().origin())).isPresent())) {
					MountPoints.complaint(point.replaceFirst("(?<=.)/$", ""), false).ifPresent(c -> at(m, resource, Code.MOUNT_POINT, MountPoints.shown(point), c));
				}
				String device = resource.parameter("device").map(d -> effective.volumes().at(d.value().value()).map(v -> v.device().value()).orElse(d.value().value())).orElse(resource.text());
				String other = devices.putIfAbsent(point, device);
				if (other != null && !other.equals(device) && !resource.type().equals(types.get(point))) {
					at(m, resource, Code.MOUNT_POINT_TWICE, point);
				}
				types.putIfAbsent(point, resource.type());
			});
		}
	}
}
