package org.clusterwright.model.effective;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A file system that a service mounts directly from a DRBD resource ({@code replica}) or a shared disk, without LVM in between. {@code nodes} are those that
 * reach the device; the first one creates the file system.
 */
public record ServiceFileSystem(EffectiveResource resource, Effective<String> device, Effective<String> type, Effective<String> mountPoint,
		Optional<ReplicatedResource> replica, List<EffectiveNode> nodes) {

	/** One for each device, in the order of the services. */
	public static List<ServiceFileSystem> all(EffectiveCluster cluster) {
		Set<String> devices = new HashSet<>();
		return cluster.services().all().stream().flatMap(s -> s.inStartOrder().stream()).filter(r -> r.type().equals("fs") || r.type().equals("clusterfs"))
				.flatMap(r -> of(cluster, cluster.services().definition(r)).stream()).filter(f -> !f.nodes.isEmpty() && devices.add(f.device.value())).toList();
	}

	private static Optional<ServiceFileSystem> of(EffectiveCluster cluster, EffectiveResource resource) {
		Optional<Effective<String>> device = resource.parameter("device").map(Parameter::value);
		Optional<ReplicatedResource> replica = device.flatMap(d -> cluster.replication().at(d.value()));
		Effective<String> type = resource.parameter("fstype").map(Parameter::value)
				.orElseGet(() -> Effective.byDefault(resource.type().equals("fs") ? "ext4" : "gfs2", resource.design(), "the usual file system for this resource type"));
		List<EffectiveNode> nodes = cluster.nodes().stream().filter(n -> replica.map(r -> r.isOn(n)).orElse(true)).toList();
		return device.filter(d -> replica.isPresent() || d.value().startsWith("/") && cluster.partitions().isShared(d.value()))
				.flatMap(d -> resource.parameter("mountpoint").map(p -> new ServiceFileSystem(resource, d, type, p.value(), replica, nodes)));
	}

	public boolean isGfs2() {
		return type.value().equals("gfs2");
	}
}
