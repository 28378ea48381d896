package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.ServiceProgram;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.NodeSenders.Sender;
import org.clusterwright.model.lines.LineAnchor;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.IpVersion;
import org.clusterwright.model.values.PortRange;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** The ports that each node opens to the cluster's networks, and to anybody. */
public final class Firewall {
	public enum Protocol {
		TCP, UDP, SCTP, IGMP, MULTICAST
	}

	/**
	 * What is let in. {@code ports} is there for TCP, UDP and SCTP; {@code source} is a subnet or an address, absent for anybody; {@code destination} is the one address of
	 * the node that it is for, absent for all of them.
	 */
	public record Opening(String purpose, Protocol protocol, Optional<Effective<PortRange>> ports, Optional<Effective<String>> source, Optional<Effective<String>> destination,
			Origin origin) {
		public Opening(String purpose, Protocol protocol, Optional<Effective<PortRange>> ports, Optional<Effective<String>> source, Origin origin) {
			this(purpose, protocol, ports, source, Optional.empty(), origin);
		}

		/** Whether its source is an IPv6 address or subnet. */
		public boolean isFromIpv6() {
			return source.filter(s -> IpVersion.of(s.value()) == IpVersion.V6).isPresent();
		}
	}

	/** The parameters that pin the ports of NFS 3's helper daemons. */
	public static final List<String> NFS_PORTS = List.of("mountd-port", "statd-port", "lockd-tcpport", "lockd-udpport");

	/** The parameter that narrows the rules for SSH. */
	public static final String SSH_CLIENTS = "ssh-clients";

	/** The parameter that lists other hosts for the ports between the nodes. */
	public static final String PEERS = "peers";

	/** The purpose of the ports for replication. */
	public static final String DRBD = "DRBD";
	/** The purpose of the ports that the firewall section lists. */
	public static final String LISTED = "custom";

	private final EffectiveCluster cluster;
	private final ReplicationOpenings replication;
	private final NodeSenders senders;
	private final Map<IpVersion, List<Opening>> forClients = new EnumMap<>(IpVersion.class);
	private final Optional<Section> section;
	private List<Opening> ofEveryNode;
	private List<Opening> ofAgents;

	Firewall(EffectiveCluster cluster) {
		this.cluster = cluster;
		section = Statements.section(cluster.design(), "firewall");
		replication = new ReplicationOpenings(cluster);
		senders = new NodeSenders(cluster);
	}

	public NodeSenders senders() {
		return senders;
	}

	/** The addresses and subnets that count as nodes for the ports between the nodes. */
	public List<Effective<String>> peers() {
		return section.filter(s -> cluster.catalog().spec(s, PEERS).isPresent()).map(s -> Settings.list(s, PEERS)).orElse(List.of()).stream()
				.filter(peer -> ValueType.SUBNET.accepts(peer.value())).toList();
	}

	/** Whether the design's rules are those that the nodes get. */
	public boolean isInForce() {
		return managed().value() && cluster.manages(ManagedPart.FIREWALL) && cluster.stack().name().hasSystem()
				&& cluster.networks().clusterNetwork().flatMap(EffectiveNetwork::subnet).isPresent();
	}

	/** Whether the design configures the firewall. */
	public Effective<Boolean> managed() {
		return section.flatMap(s -> Settings.flag(s, "manage")).orElseGet(() -> Effective.byDefault(Boolean.TRUE, cluster.design(), "the cluster daemons need their ports open"));
	}

	/**
	 * The program of a service that nobody can reach: nothing is known of its ports, neither the design nor the rest of the service opens any. Absent where all is well, or
	 * the firewall is not ours. A script of one's own that no address goes with is a job that no client asks for.
	 */
	public Optional<ServicePrograms.Used> closed(EffectiveService service) {
		if (isLeftToUser()) {
			return Optional.empty();
		}
		return !listeners(service).isEmpty() ? Optional.empty()
				: cluster.servicePrograms().of(service).stream().filter(u -> u.program().listens() && (!u.program().packages().isEmpty() || !u.addresses().isEmpty() || hasFront(service))).findFirst();
	}

	/** Whether a service that has nothing but addresses runs with this one. */
	private boolean hasFront(EffectiveService service) {
		return cluster.stack().followers(cluster, service).stream().anyMatch(front -> !front.addresses().isEmpty() && listeners(front).isEmpty()
				&& cluster.services().agents(front).stream().allMatch(agent -> agent.has("is", "address", "support")));
	}

	/** Whether the firewall is not ours, or the design lists ports for programs that it does not name. */
	public boolean isLeftToUser() {
		return !managed().value() || !cluster.manages(ManagedPart.FIREWALL) && cluster.networks().all().isEmpty() || section.filter(s -> Settings.find(s, "allow-tcp").isPresent()
				|| Settings.find(s, "allow-udp").isPresent()).isPresent();
	}

	/** The programs of a service whose ports are known. Each port that the service lists itself counts as one. */
	public List<ServicePrograms.Used> listeners(EffectiveService service) {
		List<ServicePrograms.Used> found = new ArrayList<>(cluster.servicePrograms().of(service));
		found.removeIf(u -> u.program().tcp().isEmpty() && u.program().udp().isEmpty());
		for (String protocol : List.of("tcp", "udp")) {
			service.setup(protocol + "-ports").stream().filter(p -> ValueType.PORTS.accepts(p.value())).forEach(p -> found.add(
					new ServicePrograms.Used(ServiceProgram.read(programName(service) + " " + protocol + "=" + p.value()), false, p.origin(), service.addresses(), service.clients())));
		}
		// Without 'clients', nobody has said that such a server is for other hosts.
		if (!service.clients().isEmpty() && !listsPorts(service)) {
			cluster.services().agents(service).stream().filter(agent -> cluster.catalog().resourceAgents().programOf(agent.type()).isEmpty())
					.filter(agent -> !agent.clientPorts().isEmpty() && isMeantForClients(service, agent))
					.forEach(agent -> agent.clientPorts().forEach(port -> found.add(new ServicePrograms.Used(
							ServiceProgram.read(agent.type() + " " + port.protocol().name().toLowerCase(Locale.ROOT) + "=" + port.range().value()),
							false, agent.origin(), service.addresses(), service.clients()))));
		}
		return found;
	}

	/** Beside another server it may be a back end, so the service's clients are its own only if they stand at it. */
	private boolean isMeantForClients(EffectiveService service, AgentNeeds agent) {
		if (service.isStated() && service.clients().stream().allMatch(c -> EcoreUtil.isAncestor(agent.origin().element(), c.origin().element()))) {
			return true;
		}
		return cluster.servicePrograms().of(service).stream().noneMatch(used -> used.program().listens())
				&& cluster.services().agents(service).stream().filter(other -> !other.agent().startsWith("systemd:") && !other.has("clients", "none"))
						.filter(other -> other.has("is", "server") || other.values("is").isEmpty()).count() == 1;
	}

	/** Whether any clients may reach a TCP port. */
	public boolean isOpen(int port, IpVersion version) {
		return forClients(version).stream().filter(o -> o.protocol() == Protocol.TCP).flatMap(o -> o.ports().stream())
				.anyMatch(ports -> ports.value().first() <= port && port <= ports.value().last());
	}

	/** Whether a service has 'tcp-ports' or 'udp-ports'. */
	public static boolean listsPorts(EffectiveService service) {
		return !service.setup("tcp-ports").isEmpty() || !service.setup("udp-ports").isEmpty();
	}

	private static String programName(EffectiveService service) {
		return service.design() instanceof Named named ? String.valueOf(named.getName()).replaceAll("[^\\w.-]", "_") : "";
	}

	/** What a node lets in, in a stable order, but for clients that use IPv6. */
	public List<Opening> openings(EffectiveNode node) {
		List<Opening> found = new ArrayList<>(ofEveryNode());
		found.addAll(replication.of(node));
		cluster.networks().clusterNetwork().ifPresent(n -> tcp("ssh", 22, 22, n, found));
		if (!sshClients().isEmpty()) {
			List<Opening> ssh = found.stream().filter(o -> o.purpose().equals("ssh")).toList();
			found.removeAll(ssh);
			ssh.forEach(o -> sshClientsIn(o.source().orElseThrow()).forEach(s -> found.add(new Opening(o.purpose(), o.protocol(), o.ports(), Optional.of(s), o.origin()))));
		}
		dhcp(found);
		found.addAll(ofAgents());
		found.addAll(forClients(IpVersion.V4));
		return List.copyOf(found);
	}

	/** Empty if the design does not limit them. */
	public List<Effective<String>> sshClients() {
		return section.map(s -> Settings.list(s, SSH_CLIENTS)).orElse(List.of()).stream().filter(c -> ValueType.SUBNET.accepts(c.value())).toList();
	}

	/** The parts of a subnet or address that may use SSH. */
	public List<Effective<String>> sshClientsIn(Effective<String> source) {
		return sshClients().isEmpty() ? List.of(source) : within(sshClients(), source);
	}

	private static List<Effective<String>> within(List<Effective<String>> clients, Effective<String> source) {
		Cidr whole = subnet(source.value());
		return clients.stream().filter(c -> subnet(c.value()).overlaps(whole))
				.map(c -> subnet(c.value()).prefix() > whole.prefix() ? c : source).distinct().toList();
	}

	private static Cidr subnet(String text) {
		return Cidr.around(text.contains("/") ? text : text + (text.contains(":") ? "/128" : "/32"));
	}

	/** What any node lets in over IPv6. */
	public List<Opening> ipv6Openings() {
		Map<List<Object>, Opening> ofPeers = new LinkedHashMap<>();
		cluster.nodes().stream().flatMap(node -> openings(node).stream()).filter(Opening::isFromIpv6)
				.forEach(o -> ofPeers.putIfAbsent(List.of(o.protocol(), o.ports().map(Effective::value), o.source().map(Effective::value)), o));
		return Stream.concat(ofPeers.values().stream(), forIpv6Clients().stream()).toList();
	}

	private List<Opening> forIpv6Clients() {
		return cluster.networks().usesIpv6() ? forClients(IpVersion.V6) : List.of();
	}

	/** For a firewall that has one set of rules for both IP versions. */
	public List<Opening> dualStackOpenings(EffectiveNode node) {
		return Stream.concat(openings(node).stream(), forIpv6Clients().stream().filter(o -> o.destination().isPresent() || o.source().isPresent())).toList();
	}

	/** The ports of services, and those that the design lists. */
	public List<Opening> forClients(IpVersion version) {
		return forClients.computeIfAbsent(version, this::collectForClients);
	}

	private List<Opening> collectForClients(IpVersion version) {
		List<Opening> found = new ArrayList<>();
		services(found);
		found.removeIf(o -> Stream.of(o.source(), o.destination()).flatMap(Optional::stream).anyMatch(a -> IpVersion.of(a.value()) != version));
		section.ifPresent(s -> {
			written(s, "allow-tcp", Protocol.TCP, found);
			written(s, "allow-udp", Protocol.UDP, found);
		});
		return List.copyOf(found);
	}

	private List<Opening> ofEveryNode() {
		if (ofEveryNode == null) {
			ofEveryNode = cluster.stack().openings(cluster);
		}
		return ofEveryNode;
	}

	/** A renewal that is broadcast gets its reply from an address that connection tracking does not expect. */
	private void dhcp(List<Opening> found) {
		cluster.networks().all().stream().filter(n -> NetworkOwner.of(n.design()).mayLease() && n.subnet().isPresent())
				.findFirst().ifPresent(network -> {
					Effective<PortRange> port = Effective.byDefault(new PortRange(68, 68), network.design(), "RFC 2131");
					found.add(new Opening("DHCP", Protocol.UDP, Optional.of(port), Optional.empty(), port.origin()));
				});
	}

	private List<Opening> ofAgents() {
		if (ofAgents == null) {
			Set<List<Object>> seen = new HashSet<>();
			forClients(IpVersion.V4).stream().filter(o -> o.destination().isEmpty() && o.source().isPresent()).forEach(o -> seen.add(rule(o)));
			List<Opening> found = new ArrayList<>();
			cluster.stack().agentNeeds(cluster).forEach(agent -> agent.ports().forEach(port -> found.addAll(ofAgent(agent, port))));
			cluster.services().all().forEach(service -> addSharedPorts(service, found));
			ofAgents = found.stream().filter(o -> seen.add(rule(o))).toList();
		}
		return ofAgents;
	}

	private static List<Object> rule(Opening opening) {
		return List.of(opening.protocol(), opening.ports().map(Effective::value), opening.source().map(Effective::value));
	}

	private List<Opening> ofAgent(AgentNeeds agent, AgentNeeds.Port port) {
		if (port.isForNodes()) {
			return cluster.hostNames().hostNetworks().stream()
					.flatMap(network -> betweenNodes(agent.type(), port.protocol(), port.range().value(), network, Sender.RESOURCE).stream()).toList();
		}
		return List.of(new Opening(agent.type(), port.protocol(), Optional.of(port.range()), Optional.empty(), agent.origin()));
	}

	/** Where a server replicates on the port of its clients, those beside the nodes reach it on every node, whatever else the service opens. */
	private void addSharedPorts(EffectiveService service, List<Opening> found) {
		for (AgentNeeds agent : service.clients().isEmpty() ? List.<AgentNeeds>of() : cluster.services().agents(service)) {
			for (AgentNeeds.Port port : agent.sharedPorts()) {
				cluster.hostNames().hostNetworks().stream().flatMap(network -> cluster.subnets().all(network, IpVersion.V4).stream())
						.flatMap(subnet -> within(service.clients(), subnet.map(String::valueOf)).stream())
						.forEach(client -> found.add(new Opening(agent.type(), port.protocol(), Optional.of(port.range()), Optional.of(client), agent.origin())));
			}
		}
	}

	/** What services offer to their clients, but only on their floating addresses; on all addresses of the node where a service has none. */
	private void services(List<Opening> found) {
		Set<List<Object>> open = new HashSet<>();
		Map<String, Effective<String>> overridden = cluster.stack().overriddenAddresses(cluster);
		for (ServicePrograms.Used used : cluster.services().all().stream().flatMap(s -> listeners(s).stream().map(u -> withIpv6Standbys(s, u))).toList()) {
			for (Optional<Effective<String>> address : orAny(used.addresses().stream().map(a -> Objects.requireNonNullElse(overridden.get(a.value()), a)).toList())) {
				for (Optional<Effective<String>> client : orAny(sources(used))) {
					if (open.add(List.of(used.program(), address.map(Effective::value), client.map(Effective::value)))) {
						used.program().tcp().forEach(p -> found.add(offered(used, Protocol.TCP, p, client, address)));
						used.program().udp().forEach(p -> found.add(offered(used, Protocol.UDP, p, client, address)));
					}
				}
			}
		}
	}

	/** A standby that streams from an IPv6 floating address connects from its node's IPv6 address. */
	private ServicePrograms.Used withIpv6Standbys(EffectiveService service, ServicePrograms.Used used) {
		if (!cluster.networks().usesIpv6() || used.clients().isEmpty() || !used.addresses().isEmpty()
				|| cluster.services().agents(service).stream().noneMatch(agent -> agent.has("streams", "yes"))
				|| cluster.stack().addressesOfPrimary(cluster, service).stream().noneMatch(Address::isIpv6)) {
			return used;
		}
		List<Effective<String>> sources = new ArrayList<>(used.clients());
		for (EffectiveNetwork network : cluster.networks().all()) {
			cluster.nodes().stream().flatMap(node -> cluster.networks().addresses(node, network).stream())
					.filter(own -> own.value().isIpv6() && used.clients().stream().noneMatch(c -> subnet(c.value()).contains(own.value())))
					.forEach(own -> sources.add(own.map(String::valueOf)));
		}
		return new ServicePrograms.Used(used.program(), used.mustRun(), used.origin(), used.addresses(), sources);
	}

	private static List<Optional<Effective<String>>> orAny(List<Effective<String>> addresses) {
		return addresses.isEmpty() ? List.of(Optional.empty()) : addresses.stream().map(Optional::of).toList();
	}

	/** The instances of a server without a floating address may replicate to each other. */
	private List<Effective<String>> sources(ServicePrograms.Used used) {
		return used.clients().isEmpty() || !used.addresses().isEmpty() ? used.clients()
				: Stream.concat(used.clients().stream(), cluster.networks().all().stream().flatMap(n -> nodeAddresses(cluster, n).stream())).toList();
	}

	/** The nodes' IPv4 addresses on a network. */
	public static List<Effective<String>> nodeAddresses(EffectiveCluster cluster, EffectiveNetwork network) {
		return cluster.nodes().stream().flatMap(n -> cluster.networks().address(n, network).stream()).map(a -> a.<String>map(String::valueOf)).toList();
	}

	/** The bridges that only carry guests' traffic. An option or raw text could give the node an address there, by DHCP for example. */
	public List<Effective<String>> guestBridges() {
		return cluster.networks().bridged().stream().filter(n -> n.subnets().isEmpty() && !NetworkOwner.isExternal(n.design()))
				.filter(n -> Stream.concat(Stream.of(n.design()), Statements.section(n.design(), "bridge").stream()).flatMap(b -> b.getStatements().stream())
						.noneMatch(s -> s instanceof Option || s instanceof Raw))
				.filter(n -> Stream.concat(Stream.of(cluster.design()), cluster.nodes().stream().map(EffectiveNode::design)).flatMap(b -> Statements.all(b, Raw.class).stream())
						.noneMatch(r -> String.valueOf(r.getPath()).startsWith("/etc/network/")
								&& (!LineAnchor.isOn(r) || (r.getAnchor() + r.getText()).contains(n.device().value()))))
				.map(EffectiveNetwork::device).toList();
	}

	/** One of {@link #NFS_PORTS}, if the design sets it. */
	public Optional<Effective<PortRange>> nfsPort(String key) {
		return section.flatMap(s -> Settings.parsed(s, key, PortRange::parse));
	}

	private Effective<PortRange> configured(ServicePrograms.Used used, PortRange usual) {
		return NFS_PORTS.stream().filter(k -> used.program().script().startsWith("nfs") && cluster.catalog().defaultNumber("firewall", k) == usual.first())
				.findFirst().flatMap(this::nfsPort).orElseGet(() -> new Effective<>(usual, used.origin()));
	}

	private Opening offered(ServicePrograms.Used used, Protocol protocol, PortRange ports, Optional<Effective<String>> client, Optional<Effective<String>> address) {
		return new Opening(used.program().script(), protocol, Optional.of(configured(used, ports)), client, address, used.origin());
	}

	private void tcp(String purpose, int first, int last, EffectiveNetwork network, List<Opening> found) {
		found.addAll(openings(cluster, purpose, Protocol.TCP, new PortRange(first, last), network));
	}

	/** Ports of a program of the stack, for the nodes of a network; absent while its subnet is not written, since it is never for anybody. */
	public static Optional<Opening> opening(EffectiveCluster cluster, String purpose, Protocol protocol, PortRange range, EffectiveNetwork network) {
		Effective<PortRange> ports = Effective.byDefault(range, cluster.design(), "the ports of the " + cluster.stack().programs().system() + " cluster daemons");
		return network.subnet().map(s -> new Opening(purpose, protocol, Optional.of(ports), Optional.of(s.map(String::valueOf)), ports.origin()));
	}

	/** The same for each IPv4 subnet of a network. */
	public static List<Opening> openings(EffectiveCluster cluster, String purpose, Protocol protocol, PortRange range,
			EffectiveNetwork network) {
		return opening(cluster, purpose, protocol, range, network).stream()
				.flatMap(first -> cluster.subnets().all(network, IpVersion.V4).stream().map(subnet -> new Opening(purpose,
						protocol, first.ports(), Optional.of(subnet.map(String::valueOf)), first.origin()))).toList();
	}

	/** The same for the nodes and their peers alone. */
	public List<Opening> betweenNodes(String purpose, Protocol protocol, PortRange range, EffectiveNetwork network, Sender sender) {
		return opening(cluster, purpose, protocol, range, network).stream().flatMap(first -> senders.on(network, sender).stream()
				.map(source -> new Opening(purpose, protocol, first.ports(), Optional.of(source), first.origin()))).toList();
	}

	private static void written(Section section, String key, Protocol protocol, List<Opening> found) {
		for (Effective<String> text : Settings.list(section, key)) {
			try {
				found.add(new Opening(LISTED, protocol, Optional.of(text.map(PortRange::parse)), Optional.empty(), text.origin()));
			} catch (IllegalArgumentException e) {
				continue; // the rules report it
			}
		}
	}
}
