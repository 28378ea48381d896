package org.clusterwright.dsl.validation.pacemaker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.agents.Endpoint;
import org.clusterwright.model.agents.HostedResource;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.Contents;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.failure.Companions;
import org.clusterwright.model.values.Address;

/** Says why a resource's node may lack an address. */
final class LocalAddresses {
	private final EffectiveCluster cluster;
	private final ResourceGraph graph;
	private final Map<Address, CibResource> holders = new HashMap<>();
	private final boolean bindsAnywhere;

	LocalAddresses(EffectiveCluster cluster, ResourceGraph graph) {
		this.cluster = cluster;
		this.graph = graph;
		for (CibResource resource : graph.resources()) {
			HostedResource.heldAddress(resource).ifPresent(address -> holders.put(address, resource));
		}
		// Somebody else's nodes may have that setting too.
		bindsAnywhere = !cluster.manages(ManagedPart.PACKAGES) || Contents.all(cluster, Raw.class).stream()
				.anyMatch(raw -> String.valueOf(raw.getText()).contains("ip_nonlocal_bind"));
	}

	/** For an address that must be there at the start, on each of these nodes. */
	Optional<String> whyNotBound(HostedResource resource, Address address, List<EffectiveNode> nodes) {
		CibResource holder = holders.get(address);
		CibResource top = resource.primitive().top();
		// ProxyChecks reports an address that nobody has, with a quick fix.
		if (bindsAnywhere || holder == null && resource.needs().type().equals("haproxy") && owner(address).isEmpty()
				&& !resource.service().addresses().isEmpty()) {
			return Optional.empty();
		} else if (holder != null && top.isClone() && !holder.top().isClone() && nodes.size() > 1) {
			return Optional.of("it runs on several nodes, and only one has that address; listen on all addresses, or "
					+ "set ip_nonlocal_bind in a file in /etc/sysctl.d");
		} else if (holder != null
				&& top.primitives().indexOf(holder) > top.primitives().indexOf(resource.primitive())) {
			return Optional.of("that address starts after it; start the address first");
		}
		return whyNotLocal(resource, address, nodes);
	}

	Optional<String> whyNotLocal(HostedResource resource, Address address, List<EffectiveNode> nodes) {
		CibResource holder = holders.get(address);
		Optional<EffectiveNode> owner = owner(address);
		if (Endpoint.isWildcard(address) || Endpoint.isLoopback(address)) {
			return Optional.empty();
		} else if (holder != null) {
			return isTied(resource.primitive(), holder) || cluster.nodes().size() < 2 ? Optional.empty()
					: Optional.of("'" + holder.id() + "' may have that address on another node; keep them together");
		} else if (owner.isPresent()) {
			return nodes.stream().filter(node -> node.design() != owner.get().design()).findFirst()
					.map(node -> "that is the own address of " + owner.get().name().value() + ", so it fails on "
							+ node.name().value() + "; use a floating address");
		}
		// Outside the design's networks, it may be on an interface that the design does not describe.
		boolean isDescribed = cluster.networks().all().stream()
				.anyMatch(network -> cluster.subnets().containing(network, address).isPresent());
		return isDescribed ? Optional.of("no resource or node has that address") : Optional.empty();
	}

	/** Whether a resource or a node has it. */
	boolean isKnown(Address address) {
		return holders.containsKey(address) || owner(address).isPresent();
	}

	/** Of either IP version. */
	Optional<EffectiveNode> owner(Address address) {
		for (EffectiveNode node : cluster.nodes()) {
			for (EffectiveNetwork network : cluster.networks().all()) {
				if (cluster.networks().addresses(node, network).stream().anyMatch(own -> own.value().equals(address))) {
					return Optional.of(node);
				}
			}
		}
		return Optional.empty();
	}

	private boolean isTied(CibResource resource, CibResource holder) {
		return holder.top().isClone() || resource.top().isClone() && !resource.isPromotable()
				|| Companions.in(cluster).of(resource).contains(holder)
				|| graph.colocations().stream().anyMatch(tie -> tie.score() > 0
						&& List.of(tie.dependent().top(), tie.primary().top())
								.containsAll(List.of(resource.top(), holder.top())));
	}
}
