package org.clusterwright.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveBond;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.GuestEndpoint;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.stack.ManagedService;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Mac;

/**
 * What a design says about the running cluster, as plain words: any thread can hold it while the design is edited. Nodes are named as in the design.
 *
 * @param manager the program that should run the services
 * @param token how long the other nodes may take to notice that one is dead: token and consensus
 * @param pins the IDs of the location rules that read only node attributes which the design sets
 * @param clones the outermost resource of each service that runs on every node, by its name in the design
 * @param ports the single TCP ports that services name, as the readiness check takes them
 */
public record PlannedCluster(String name, String stack, String manager, long version, Duration token, List<Node> nodes, List<Replica> replicas, List<Service> services,
		Set<String> pins, Map<String, String> clones, boolean managesStorage, Map<String, List<Integer>> ports) {
	public PlannedCluster(String name, String stack, String manager, long version, Duration token, List<Node> nodes,
			List<Replica> replicas, List<Service> services) {
		this(name, stack, manager, version, token, nodes, replicas, services, Set.of(), Map.of(), true, Map.of());
	}

	public record Node(String name, String hostName, long id, List<Bond> bonds, List<Network> networks, Set<String> mounts) {
	}

	/**
	 * A network that a node is in.
	 *
	 * @param link    the bond or NIC
	 * @param devices from the link to the interface that has the address
	 */
	public record Network(String label, String link, List<String> devices, Set<NetworkRole> roles) {
	}

	/** @param primary the link that the design prefers, where it says so */
	public record Bond(String name, boolean activeBackup, List<Link> links, Optional<String> primary) {
	}

	/** @param via the switch that it hangs on, where the design says so */
	public record Link(String name, Optional<String> via, Optional<Mac> mac) {
	}

	/**
	 * @param primitives the IDs of those that run it
	 * @param quorum DRBD's option: {@code off}, {@code majority}, {@code all} or a number of nodes
	 */
	public record Replica(String name, List<Long> minors, List<String> nodes, String quorum, List<String> primitives) {
	}

	/**
	 * @param resources the names under which the manager should run it
	 * @param nodes     where it may run
	 * @param preferred where it runs while all nodes are up; absent where that is open
	 * @param cloned    the primitives of a clone; empty for anything else
	 */
	public record Service(String name, List<String> resources, boolean guest, List<String> nodes, Optional<String> preferred, boolean autostart, ServiceNeeds needs,
			List<String> cloned) {
	}

	public PlannedCluster {
		nodes = List.copyOf(nodes);
		replicas = List.copyOf(replicas);
		services = List.copyOf(services);
	}

	public static PlannedCluster of(EffectiveCluster cluster) {
		Map<String, Service> services = new HashMap<>();
		List<Service> ordered = new ArrayList<>();
		List<EffectiveService> pinned = cluster.services().all().stream().filter(s -> s.nodes().size() == 1).toList();
		for (ManagedService managed : ManagedService.all(cluster)) {
			EffectiveService service = managed.service();
			Service planned = new Service(managed.name(), managed.ids(), service.isVm(), names(managed.nodes()),
					managed.preferred().map(n -> n.name().value()), service.autostarts(), ServiceNeeds.of(cluster, service, pinned), managed.cloned());
			services.put(planned.name(), planned);
			ordered.add(planned);
		}
		for (EffectiveGuest guest : cluster.guests().all()) {
			if (!services.containsKey(guest.name().value())) {
				ordered.add(new Service(guest.name().value(), List.of(), true, names(guest.nodes()), guest.preferred().map(n -> n.value().name().value()), false, ServiceNeeds.NONE, List.of()));
			}
		}
		return new PlannedCluster(cluster.name().value(), cluster.stackName().value(), cluster.stack().programs().services(), cluster.version().value(), token(cluster),
				cluster.nodes().stream().map(n -> node(cluster, n)).toList(), cluster.replication().resources().stream().map(r -> replica(cluster, r)).toList(), ordered,
				Stacks.resources(cluster).map(graph -> CibOwnership.of(cluster.design(), graph.cib())
						.rulesOnDesignedAttributes(graph.cib())).orElse(Set.of()), clones(cluster),
				cluster.manages(ManagedPart.STORAGE), portsOf(cluster));
	}

	private static Map<String, String> clones(EffectiveCluster cluster) {
		Map<String, String> clones = new HashMap<>();
		for (EffectiveService service : cluster.services().all()) {
			if (service.isPerNode() && !service.isStated() && Stacks.resources(cluster).isPresent()) {
				cluster.stack().resourceIds(cluster, service).forEach(id -> clones.putIfAbsent(((Named) service.design()).getName(), id));
			}
		}
		return clones;
	}

	/** Only {@link #ports}, which takes far less time. A range is mostly opened on demand, as for FTP. */
	public static Map<String, List<Integer>> portsOf(EffectiveCluster cluster) {
		Map<String, List<Integer>> ports = new HashMap<>();
		for (EffectiveService service : cluster.services().all()) {
			List<Integer> named = service.setup("tcp-ports").stream().map(Effective::value)
					.filter(port -> port.matches("[1-9]\\d{0,4}")).map(Integer::valueOf).toList();
			service.addresses().forEach(address -> ports.put(address.value(), named));
			GuestEndpoint.of(service).ifPresent(guest -> cluster.stack().resourceIds(cluster, service)
					.forEach(id -> ports.put(id + " " + guest.address(), guest.ports())));
		}
		return ports;
	}

	private static Duration token(EffectiveCluster cluster) {
		return Duration.ofMillis(cluster.daemons().millis("totem", "token") + cluster.daemons().millis("totem", "consensus"));
	}

	private static List<String> names(List<EffectiveNode> nodes) {
		return nodes.stream().map(n -> n.name().value()).toList();
	}

	private static Node node(EffectiveCluster cluster, EffectiveNode node) {
		List<Bond> bonds = new ArrayList<>();
		for (EffectiveBond bond : cluster.bonding().all()) {
			List<EffectiveNic> members = cluster.hardware().members(node, bond);
			if (!members.isEmpty()) {
				Optional<String> primary = cluster.bonding().options(bond, node).stream().filter(o -> o.name().equals("primary")).map(o -> o.value().value()).findFirst();
				bonds.add(new Bond(bond.name().value(), bond.isActiveBackup(), members.stream().map(PlannedCluster::link).toList(), primary));
			}
		}
		Set<String> mounts = cluster.volumes().groups().stream().flatMap(g -> g.volumes().stream()).filter(v -> v.gfs2().isPresent()).flatMap(v -> v.mount().stream()).filter(m -> m.nodes().contains(node))
				.map(EffectiveMount::point).map(Effective::value).collect(Collectors.toSet());
		return new Node(node.name().value(), node.hostName().value(), node.id().value(), List.copyOf(bonds), networks(cluster, node), mounts);
	}

	/** A network that others configure is judged only if the design names its interface. */
	private static List<Network> networks(EffectiveCluster cluster, EffectiveNode node) {
		return Stream.concat(cluster.interfaces().of(node).stream().flatMap(i -> i.network().stream()),
				cluster.networks().all().stream().filter(n -> NetworkOwner.isExternal(n.design()) && !n.link().value().isEmpty()))
				.map(n -> network(cluster, n)).toList();
	}

	private static Network network(EffectiveCluster cluster, EffectiveNetwork network) {
		return new Network(network.label().value(), network.link().value(), Stream.of(network.link(), network.carrier(), network.device()).map(Effective::value).distinct().toList(),
				Set.copyOf(new ReplicationNetworks(cluster).roles(network)));
	}

	private static Link link(EffectiveNic nic) {
		return new Link(nic.name().value(), Optional.ofNullable(nic.design().getSwitch()).map(s -> s.getName()), nic.mac().map(Effective::value));
	}

	private static Replica replica(EffectiveCluster cluster, ReplicatedResource resource) {
		return new Replica(resource.name().value(), resource.volumes().stream().map(v -> v.minor().value()).toList(), resource.hosts().stream().map(h -> h.node().name().value()).toList(),
				cluster.replication().option(resource, "options", "quorum").map(Effective::value).orElse("off"),
				Stacks.resources(cluster).stream().flatMap(graph -> graph.resources().stream())
						.filter(r -> r.parameter("drbd_resource").filter(resource.name().value()::equals).isPresent()).map(CibResource::id).toList());
	}

	/** The node that a program of the cluster names so: by its host name, its name, or either without a domain. */
	public Optional<Node> node(String called) {
		return nodes.stream().filter(n -> n.hostName().equals(called) || n.name().equals(called)).findFirst()
				.or(() -> nodes.stream().filter(n -> host(n.hostName()).equals(host(called)) && (called.indexOf('.') < 0 || n.hostName().indexOf('.') < 0)).findFirst());
	}

	private static String host(String name) {
		return name.indexOf('.') < 0 ? name : name.substring(0, name.indexOf('.'));
	}

	/** As people call it: the design's name where it has one. */
	public String called(String name) {
		return node(name).map(Node::name).orElse(name);
	}
}
