package org.clusterwright.core.editing.facts;

import java.util.Optional;

import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveResource;

/** What a list calls a resource. A mount names its volume, however the design spells it. */
public final class ResourceTitles {
	private ResourceTitles() {
	}

	public static String of(EffectiveCluster cluster, Named resource) {
		String kind = resource instanceof ServiceResource started ? started.getType() + " " : "";
		return mount(cluster, resource).flatMap(found -> found.parameter("device"))
				.map(device -> resource.getName() + " on " + volume(cluster, device.value().value())).orElse(kind
				+ resource.getName());
	}

	private static Optional<EffectiveResource> mount(EffectiveCluster cluster, Named resource) {
		return cluster.services().all().stream().flatMap(service -> service.inStartOrder().stream())
				.filter(one -> one.design() == resource && one.type().matches("fs|clusterfs")).findFirst()
				.map(cluster.services()::definition);
	}

	private static String volume(EffectiveCluster cluster, String device) {
		return cluster.replication().resources().stream().filter(one -> one.volume().device().value().equals(device))
				.map(one -> one.name().value()).findFirst()
				.orElse((device.startsWith("/dev/") ? cluster.partitions().common().plainPath(device) : device)
						.replaceFirst("^/dev/", ""));
	}
}
