package org.clusterwright.model.effective;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;

/** A file system that is started directly inside {@code start drbd NAME} is on that resource's device, unless it names another. */
final class EnclosingDevices {
	private final EffectiveCluster cluster;
	private final Map<String, Effective<String>> devices = new HashMap<>();

	EnclosingDevices(EffectiveCluster cluster) {
		this.cluster = cluster;
		Statements.all(cluster.design(), Service.class).forEach(this::collect);
	}

	/** The device for the {@code fs} resource of this name. */
	Optional<Effective<String>> of(String fileSystem) {
		return Optional.ofNullable(devices.get(fileSystem));
	}

	private void collect(Block parent) {
		for (ServiceResource child : Statements.all(parent, ServiceResource.class)) {
			if ("fs".equals(child.getType()) && parent instanceof ServiceResource drbd && "drbd".equals(drbd.getType())) {
				promotedBy(drbd).map(r -> r.volume().device()).ifPresent(
						d -> devices.putIfAbsent(child.getName(), Effective.derived(d.value(), child, "the device of the enclosing DRBD resource", d.origin())));
			}
			collect(child);
		}
	}

	private Optional<ReplicatedResource> promotedBy(ServiceResource drbd) {
		Stream<ResourceDefinition> definitions = Statements.all(cluster.design(), ResourceDefinition.class).stream()
				.filter(d -> "drbd".equals(d.getType()) && Objects.equals(d.getName(), drbd.getName()));
		String name = Stream.<Block>concat(Stream.of(drbd), definitions).flatMap(b -> Settings.text(b, "resource").stream()).map(Effective::value).findFirst()
				.orElse(drbd.getName());
		return cluster.replication().resources().stream().filter(r -> r.name().value().equals(name)).findFirst();
	}
}
