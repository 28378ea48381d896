package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/**
 * A service or guest in a few words, as plain values for the UI thread. Each text may be empty.
 *
 * @param programs  its servers, or "guest"
 * @param addresses its floating addresses
 * @param nodes     where it runs while all nodes are up
 * @param volumes   its mount points, or else the storage that it uses
 * @param element   where the design describes it
 */
public record ServiceSummary(String name, String programs, String addresses, String nodes, String volumes,
		ElementPath element) {
	/** The other columns stand for these resources. */
	private static final Pattern SUPPORT = Pattern
			.compile("ip|fs|clusterfs|netfs|drbd|lvm|IPaddr2?|IPv6addr|Filesystem|LVM(-activate)?|portblock");
	private static final Set<String> KNOWN_BY_NAME = Set.of("systemd", "script");

	/** In the design's order; then the resources of a {@code configure} block, but for fence devices. */
	public static List<ServiceSummary> all(EffectiveCluster cluster) {
		List<FloatingAddress> floating = FloatingAddress.all(cluster);
		List<ServiceSummary> all = new ArrayList<>();
		Set<EObject> seen = new HashSet<>();
		for (EffectiveService service : cluster.services().all()) {
			// A per-node service has an instance for each node.
			if (seen.add(service.design())) {
				all.add(of(cluster, service));
			}
		}
		UnplacedStorage.nativeResources(cluster).stream().map(CibResource::top).distinct()
				.filter(top -> top.element().origin().element() instanceof ConfigEntry)
				.filter(top -> top.primitives().stream().noneMatch(CibResource::isFenceDevice))
				.forEach(top -> all.add(of(top, floating)));
		return List.copyOf(all);
	}

	private static ServiceSummary of(EffectiveCluster cluster, EffectiveService service) {
		List<EffectiveResource> resources = service.inStartOrder().stream().map(cluster.services()::definition)
				.toList();
		String programs = service.isVm() ? "guest" : joined(resources.stream().map(one -> program(cluster, one))
				.filter(program -> !SUPPORT.matcher(program).matches()));
		String volumes = service.guest().flatMap(cluster.guests()::of).map(ServiceSummary::disks)
				.orElseGet(() -> volumes(resources));
		String name = service.isPerNode() && service.design() instanceof Named named ? named.getName()
				: service.name().value();
		EObject element = service.guest().map(EObject.class::cast).orElse(service.design());
		return new ServiceSummary(name, programs, joined(service.addresses().stream().map(Effective::value)),
				nodes(cluster, service), volumes,
				ElementPath.of(EcoreUtil.isAncestor(cluster.design(), element) ? element : cluster.design()));
	}

	private static String program(EffectiveCluster cluster, EffectiveResource resource) {
		if (resource.type().equals("agent")) {
			return UnplacedStorage.nativeResources(cluster).stream()
					.filter(primitive -> primitive.element().origin().element() == resource.design()
							|| primitive.id().equals(resource.name().value()))
					.map(primitive -> withoutClass(primitive.agent())).findFirst().orElse(resource.name().value());
		}
		return KNOWN_BY_NAME.contains(resource.type()) ? resource.name().value() : withoutClass(resource.type());
	}

	private static String nodes(EffectiveCluster cluster, EffectiveService service) {
		if (service.isPerNode()) {
			List<EffectiveNode> nodes = cluster.services().instances(service.design()).stream()
					.flatMap(instance -> instance.nodes().stream()).distinct().toList();
			return nodes.size() == cluster.nodes().size() ? "all nodes" : names(nodes, " and ");
		}
		if (service.nodes().size() == 1) {
			return "only " + names(service.nodes(), "");
		}
		return service.preferred().map(node -> "prefers " + node.name().value()).orElseGet(
				() -> service.nodes().size() == cluster.nodes().size() ? "any node" : names(service.nodes(), " or "));
	}

	private static String names(List<EffectiveNode> nodes, String joint) {
		return nodes.stream().map(node -> node.name().value()).collect(Collectors.joining(joint));
	}

	private static String volumes(List<EffectiveResource> resources) {
		String mounts = joined(resources.stream().flatMap(resource -> resource.parameter("mountpoint").stream())
				.map(parameter -> parameter.value().value()));
		return !mounts.isEmpty() ? mounts : joined(resources.stream().filter(one -> one.type().equals("drbd"))
				.map(one -> "DRBD " + one.name().value()));
	}

	private static String disks(EffectiveGuest guest) {
		return joined(guest.hardDisks().stream().map(disk -> disk.replica().map(one -> "DRBD " + one.name().value())
				.orElse(disk.device().value().replaceFirst("^/dev/", ""))));
	}

	private static ServiceSummary of(CibResource top, List<FloatingAddress> floating) {
		List<String> ids = top.all().map(CibResource::id).toList();
		return new ServiceSummary(top.id(),
				joined(top.primitives().stream().map(primitive -> withoutClass(primitive.agent()))
						.filter(program -> !SUPPORT.matcher(program).matches())),
				joined(floating.stream().filter(one -> ids.contains(one.owner())).map(FloatingAddress::address)),
				"by its constraints",
				joined(top.primitives().stream().flatMap(primitive -> primitive.parameter("directory").stream())),
				ElementPath.of(top.element().origin().element()));
	}

	private static String withoutClass(String agent) {
		return agent.substring(agent.lastIndexOf(':') + 1);
	}

	private static String joined(Stream<String> texts) {
		return texts.distinct().collect(Collectors.joining(", "));
	}
}
