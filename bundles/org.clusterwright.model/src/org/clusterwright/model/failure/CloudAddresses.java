package org.clusterwright.model.failure;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Cloud;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;

/** A cloud ignores ARP. Traffic follows a floating address only if an agent that moves with it tells the cloud. */
public final class CloudAddresses {
	private final Optional<Cloud> cloud;
	private final List<CibResource> primitives;
	private final Companions companions;
	private final List<CibResource> unannounced;

	private CloudAddresses(EffectiveCluster cluster) {
		cloud = Cloud.of(cluster);
		Optional<ResourceGraph> graph = Stacks.resources(cluster);
		primitives = graph.stream().flatMap(cib -> cib.resources().stream()).filter(CibResource::isPrimitive).toList();
		companions = Companions.in(cluster);
		unannounced = primitives.stream().filter(primitive -> cloud.isPresent() && floating(primitive).isPresent()
				&& companions(primitive).stream().noneMatch(other -> announces(other, primitive))).toList();
	}

	public static CloudAddresses of(EffectiveCluster cluster) {
		return cluster.theme(CloudAddresses.class, () -> new CloudAddresses(cluster));
	}

	/** The address that a primitive puts on a NIC. */
	public static Optional<Address> floating(CibResource primitive) {
		return primitive.agent().matches(".*:IPaddr2?") ? primitive.parameter("ip").flatMap(AddressOwners::address)
				: Optional.empty();
	}

	/** The address that a primitive has the cloud send to its node. */
	public static Optional<Address> moved(CibResource primitive) {
		return AgentNeeds.facts(primitive.agent(), "moves").stream().flatMap(name -> primitive.parameter(name).stream())
				.flatMap(text -> AddressOwners.address(text.replaceFirst("/.*", "")).stream()).findFirst();
	}

	public static boolean routes(CibResource primitive) {
		return !AgentNeeds.facts(primitive.agent(), "routes").isEmpty();
	}

	/** Google's guides start one haproxy@INSTANCE for each address. */
	public boolean answersProbes(CibResource primitive) {
		List<String> clouds = AgentNeeds.facts(primitive.agent().replaceFirst("@.*", ""), "answers");
		return cloud.filter(known -> clouds.contains(known.name().toLowerCase(Locale.ROOT))).isPresent()
				|| !clouds.isEmpty() && !AgentNeeds.facts(primitive.agent(), "cloud").isEmpty();
	}

	public boolean announces(CibResource agent, CibResource address) {
		return answersProbes(agent) || moved(agent).equals(floating(address));
	}

	/** The floating addresses that the cloud is told nothing of. */
	public List<CibResource> unannounced() {
		return unannounced;
	}

	/** Whether routers or a load balancer bring the address to a node in any subnet. */
	public boolean isRouted(Address address) {
		return primitives.stream().filter(primitive -> primitive.parameter("ip").flatMap(AddressOwners::address)
				.filter(address::equals).isPresent()).flatMap(primitive -> companions(primitive).stream())
				.anyMatch(other -> routes(other) || answersProbes(other));
	}

	public List<CibResource> companions(CibResource primitive) {
		return companions.of(primitive);
	}
}
