package org.clusterwright.core.editing.start;

import static org.clusterwright.core.editing.start.Elements.MAKE;
import static org.clusterwright.core.editing.start.Elements.named;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.NewNetwork;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Bonding;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.Counts;

/** Networks, bonds and NICs. */
final class NetworkQuestions {
	static final String LAN = "lan";
	static final String CLUSTER = "cluster";
	static final String STORAGE = "storage";
	/** For the second path to an iSCSI target. */
	static final String STORAGE2 = "storage2";
	static final String MANAGEMENT = "mgmt";
	static final String BOND = "bond";
	static final String NIC = "nic";
	private static final String NONE = "none";
	private static final String BOTH = "both";
	private static final int FIRST_NODE = 11;
	private static final int FIRST_IPV6_NODE = 0x101;
	private static final int IPV6_PREFIX = 64;

	private final Interview ask;
	private final Cluster cluster;
	private final List<Node> nodes;
	private final Map<String, Network> networks = new LinkedHashMap<>();
	/** The networks with NICs of their own, and for each those that share them. */
	private final Map<Network, List<Network>> links = new LinkedHashMap<>();
	private final Map<Network, Address> firstNodes = new HashMap<>();
	private final Set<Address> taken = new HashSet<>();
	private final Bonds bonds = MAKE.createBonds();
	private Network management;
	private boolean isOnIscsi;

	NetworkQuestions(Interview ask, Cluster cluster) {
		this.ask = ask;
		this.cluster = cluster;
		this.nodes = Statements.all(cluster, Node.class);
	}

	void build(StorageQuestions.Kind kind) {
		boolean replicated = kind == StorageQuestions.Kind.DRBD;
		ask.topic(Question.Topic.NETWORKS);
		boolean virtual = ask.isVirtual();
		isOnIscsi = kind == StorageQuestions.Kind.ISCSI;
		int count = isOnIscsi ? ask.count("networks", 4, 1, 4)
				: ask.count("networks", !virtual && (replicated || kind == StorageQuestions.Kind.NFS) ? 3 : Math.min(nodes.size(), 2), 1, 3);
		String cables = virtual || nodes.size() != 2 || count == 1 ? NONE : ask.choice("direct", NONE, count == 2 || isOnIscsi ? List.of(NONE, CLUSTER) : List.of(NONE, CLUSTER, STORAGE, BOTH));
		List<String> direct = cables.equals(BOTH) ? List.of(CLUSTER, STORAGE) : List.of(cables);
		String bmcs = virtual ? LAN : ask.choice("management", CLUSTER, direct.contains(CLUSTER) ? List.of(LAN, MANAGEMENT) : List.of(CLUSTER, LAN, MANAGEMENT));
		Network lan = network(LAN, "192.168.10.0/24");
		Network inner = count > 1 ? network(CLUSTER, "10.20.0.0/24") : lan;
		Network storage = count > 2 ? network(STORAGE, "10.10.0.0/24") : inner;
		if (count > 3) {
			network(STORAGE2, "10.11.0.0/24");
		}
		management = bmcs.equals(MANAGEMENT) ? network(MANAGEMENT, "10.30.0.0/24") : networks.getOrDefault(bmcs, lan);
		direct.stream().filter(networks::containsKey).forEach(name -> ask.set(networks.get(name), "direct", "yes", "direct"));
		if (replicated) {
			storage.getRoles().add(NetworkRole.REPLICATION);
		}
		routing(lan);
		bonding();
		corosyncLinks();
		nics();
	}

	/** Gives the LAN a bridge for guests. */
	void bridge() {
		ask.topic(Question.Topic.WORKLOAD);
		lan().setBridge(named(MAKE.createBridge(), ask.required("bridge", "vbr0")));
		ask.sources.put(lan().getBridge(), List.of("bridge"));
		boolean corosync = lan().getRoles().contains(NetworkRole.CLUSTER) || lan().getRoles().contains(NetworkRole.RING1);
		if (corosync && Stacks.effective(cluster).quorum().multicast().isPresent()) {
			// Without a querier, the bridge stops forwarding corosync's multicast after a few minutes.
			Parameters.set(Parameters.section(lan(), "bridge"), "multicast-snooping", "no");
		}
	}

	void migration() {
		if (nodes.size() > 1 && networks.size() > 1) {
			Network usual = networks.values().stream().filter(n -> n.getRoles().contains(NetworkRole.CLUSTER)).findFirst().orElseThrow();
			Optional.of(networks.get(ask.choice("migration", usual.getName(), List.copyOf(networks.keySet())))).filter(n -> n != usual)
					.ifPresent(n -> n.getRoles().add(NetworkRole.MIGRATION));
		}
	}

	private void bonding() {
		if (!bonds.getBonds().isEmpty()) {
			ask.put(cluster, bonds, "bond-mode");
			String mode = ask.choice("bond-mode", "active-backup", Stream.concat(Stream.of("active-backup", "802.3ad"), Bonding.MODES.stream()).distinct().toList());
			ask.set(bonds, "mode", mode, "bond-mode");
			// LACP itself waits until the switch forwards.
			Parameters.set(bonds, "updelay", mode.equals("802.3ad") ? "200ms" : "120s");
			if (!mode.equals("active-backup") && lan().getBond() != null && bonds.getBonds().size() > 1 && ask.choice("bond-scope", "all", List.of("all", LAN)).equals(LAN)) {
				Bonds others = ask.put(cluster, MAKE.createBonds(), "bond-scope");
				others.getBonds().addAll(List.copyOf(bonds.getBonds().subList(1, bonds.getBonds().size())));
				Parameters.set(others, "mode", "active-backup");
				Parameters.set(others, "updelay", "120s");
			}
			if (!mode.equals("active-backup") && Stacks.catalog(cluster).spec("cluster", "release").map(SettingSpec::type).orElse(null) instanceof ValueType.Word releases) {
				ask.set(cluster, "release", ask.choice("release", releases.words().getLast(), releases.words()), "release");
			}
		}
	}

	private void corosyncLinks() {
		Network firstLink = networks.containsKey(CLUSTER) ? networks.get(ask.choice("first-link", CLUSTER, List.of(CLUSTER, LAN))) : lan();
		firstLink.getRoles().addFirst(NetworkRole.CLUSTER);
		secondLink(NONE);
	}

	private void secondLink(String proposal) {
		Network secondLink = networks.get(ask.choice("second-link", proposal, Stream.concat(Stream.of(NONE),
				networks.keySet().stream().filter(n -> networks.size() > 1)).toList()));
		if (secondLink != null && secondLink.getRoles().contains(NetworkRole.CLUSTER)) {
			ask.reject("second-link", "The first link already uses this network; choose another one");
		} else if (secondLink != null) {
			secondLink.getRoles().add(NetworkRole.RING1);
		}
	}

	/** Once the storage is known: the lock manager wants one link, and so may two primaries on a single cable. */
	void proposeSecondLink() {
		EffectiveCluster built = Stacks.effective(cluster);
		if (nodes.size() < 2 || !ask.peek("second-link").isEmpty()
				|| built.volumes().groups().stream().anyMatch(group -> group.clustered().value())) {
			return;
		}
		String first = built.networks().clusterNetwork().orElseThrow().link().value();
		boolean wouldFreeze = built.replication().resources().stream().anyMatch(built.replication()::isDualPrimary)
				&& built.networks().replicationNetwork()
						.filter(n -> n.design().getBond() == null && n.link().value().equals(first)).isPresent();
		ask.topic(Question.Topic.NETWORKS);
		built.networks().usualSecondLink().filter(any -> !wouldFreeze).ifPresent(n -> secondLink(n.name().value()));
	}

	Network lan() {
		return networks.get(LAN);
	}

	/** Where a file server would be. */
	Network storage() {
		return networks.getOrDefault(STORAGE, lan());
	}

	/** Where the portals of an iSCSI target would be. */
	List<Network> storagePaths() {
		return Stream.of(storage(), networks.get(STORAGE2)).filter(Objects::nonNull).toList();
	}

	/** A free address about {@code distance} above the first node's. */
	Address free(Network network, int distance) {
		Address wanted = firstNodes.get(network).plus(distance);
		Address address = NextFree.address(network.getSubnet(), wanted, taken).orElse(wanted);
		taken.add(address);
		return address;
	}

	/** Where BMCs and PDUs are. */
	Network management() {
		return management;
	}

	/** Asks for an address, proposing a free one about {@code distance} above the first node's. */
	Address address(String id, Network network, int distance) {
		return address(id, network, firstNodes.get(network).plus(distance));
	}

	Address address(String id, Network network, Address wanted) {
		Address address = ask.address(id, NextFree.address(network.getSubnet(), wanted, taken).orElse(wanted));
		taken.add(address);
		return address;
	}

	/** Asks for a LAN address of either version, and adds its prefix. For IPv6, the LAN gets a second subnet. */
	String floatingAddress(String id, int distance) {
		if (!ask.peek(id).contains(":")) {
			return address(id, lan(), distance) + "/" + lan().getSubnet().prefix();
		}
		Address address = ask.value(id, "", Address::parseAny, Address.parseAny("2001:db8::50"));
		Cidr usual = Cidr.around(address, IPV6_PREFIX);
		Cidr subnet = ask.value("ipv6-subnet", usual.toString(), Cidr::parseAny, usual);
		if (subnet.version() != address.version() || !subnet.contains(address)) {
			ask.reject("ipv6-subnet", "Enter the subnet that contains " + address);
			subnet = usual;
		}
		lan().setSecondSubnet(subnet);
		ipv6NodeAddresses();
		if (!NetworkOwner.isExternal(lan())) {
			ask.optional("ipv6-gateway", "", NetworkQuestions::ipv6).ifPresent(this::addGateway);
		}
		if (!taken.add(address)) {
			ask.reject(id, "A node has this address; choose a free one");
		}
		return address + "/" + subnet.prefix();
	}

	private void ipv6NodeAddresses() {
		String id = "ipv6-first";
		Address usual = lan().getSecondSubnet().network().plus(FIRST_IPV6_NODE);
		List<Address> addresses = ask.value(id, usual.toString(), text -> nodeAddresses(text, NetworkQuestions::ipv6),
				consecutive(usual));
		if (!addresses.stream().allMatch(taken::add)) {
			ask.reject(id, "Each node needs an address of its own");
		}
		for (Node node : nodes) {
			NodeAddress address = ask.put(node, MAKE.createNodeAddress(), id);
			address.setNetwork(lan());
			address.setAddress(addresses.get(nodes.indexOf(node)));
		}
	}

	private void addGateway(Address gateway) {
		Settings.find(lan(), "gateway").ifPresentOrElse(setting -> {
			setting.getValues().add(Parameters.text(gateway.toString()));
			ask.sources.put(setting, List.of("gateway", "ipv6-gateway"));
		}, () -> ask.set(lan(), "gateway", gateway.toString(), "ipv6-gateway"));
	}

	private static Address ipv6(String text) {
		Address address = Address.parseAny(text);
		if (!address.isIpv6()) {
			throw new IllegalArgumentException("Enter an IPv6 address");
		}
		return address;
	}

	private Network network(String name, String proposal) {
		String id = "net." + name;
		ask.row(QuestionTexts.text("choice." + name));
		Network network = ask.put(cluster, named(MAKE.createNetwork(), name), id + ".subnet", id + ".vlan");
		Cidr subnet = ask.value(id + ".subnet", proposal, Cidr::parse, Cidr.parse(proposal));
		network.setSubnet(subnet);
		boolean roomy = subnet.isHost(subnet.network().plus(FIRST_NODE + nodes.size()));
		Address usual = subnet.network().plus(roomy ? FIRST_NODE : name.equals(LAN) ? 2 : 1);
		number(network, ask.value(id + ".first", usual.toString(), text -> nodeAddresses(text, Address::parse), consecutive(usual)), id + ".first");
		if (ask.isVirtual()) {
			attachVirtual(network, id);
		} else {
			attach(network, id);
		}
		ask.set(network, "mtu", ask.text(id + ".mtu", ""), id + ".mtu");
		networks.put(name, network);
		return network;
	}

	/** The hypervisor has the bonds and VLANs. A network that the design does not configure needs no NIC. */
	private void attachVirtual(Network network, String id) {
		String usual = networks.isEmpty() ? NetworkOwner.DESIGN.word() : NetworkOwner.of(lan()).word();
		String owner = ask.choice(id + ".by", usual, Stream.of(NetworkOwner.values()).map(NetworkOwner::word).toList());
		if (owner.equals(NetworkOwner.DESIGN.word())) {
			links.put(network, List.of(network));
		} else {
			ask.set(network, NetworkOwner.KEY, owner, id + ".by");
		}
	}

	private void attach(Network network, String id) {
		String name = network.getName();
		List<String> ways = Stream.concat(Stream.of(BOND, NIC), links.keySet().stream().map(Named::getName)).toList();
		String way = ask.choice(id + ".on", name.equals(MANAGEMENT) || isOnIscsi && name.startsWith(STORAGE) || !networks.isEmpty() && lan().getBond() == null ? NIC : BOND, ways);
		Network owner = networks.getOrDefault(way, network);
		if (way.equals(BOND)) {
			network.setBond(named(MAKE.createBond(), "bond" + bonds.getBonds().size()));
			bonds.getBonds().add(network.getBond());
		}
		network.setBond(owner.getBond());
		links.computeIfAbsent(owner, k -> new ArrayList<>()).add(network);
		ask.optional(id + ".vlan", "", Counts::parse).ifPresent(network::setVlan);
		if (owner != network && Objects.equals(owner.getVlan(), network.getVlan())) {
			ask.reject(id + ".vlan", "A network that shares NICs needs a VLAN ID of its own");
		}
	}

	private List<Address> consecutive(Address first) {
		return IntStream.range(0, nodes.size()).mapToObj(first::plus).toList();
	}

	/** Reads the first node's address, or one for each node. */
	private List<Address> nodeAddresses(String text, Function<String, Address> parser) {
		List<Address> given = Interview.words(text).stream().map(parser).toList();
		if (given.size() != 1 && given.size() != nodes.size()) {
			throw new IllegalArgumentException("Enter the first node's address, or one address for each node");
		}
		return given.size() == 1 ? consecutive(given.getFirst()) : given;
	}

	/** Gives the nodes their addresses in the shortest way that the language has. */
	private void number(Network network, List<Address> addresses, String id) {
		Address first = addresses.getFirst();
		firstNodes.put(network, first);
		taken.addAll(addresses);
		addresses.stream().filter(a -> !network.getSubnet().isHost(a)).findFirst().ifPresent(a -> ask.reject(id, a + " is not a host address in " + network.getSubnet()));
		// Where others may assign them, even the usual addresses are stated.
		if (!ask.isVirtual() && addresses.equals(consecutive(network.getSubnet().network().plus(1)))) {
			return;
		}
		Optional<String> rule = NewNetwork.addressRule(nodes.stream().map(Node::getNodeId).toList(), addresses);
		if (rule.isPresent()) {
			ask.set(network, "addresses", rule.get(), id);
			return;
		}
		for (Node node : nodes) {
			NodeAddress address = ask.put(node, MAKE.createNodeAddress(), id);
			address.setNetwork(network);
			address.setAddress(addresses.get(nodes.indexOf(node)));
		}
	}

	private void routing(Network lan) {
		Address lowest = lan.getSubnet().network().plus(1);
		ask.optional("gateway", (taken.contains(lowest) ? lan.getSubnet().usualGateway() : lowest).toString(), Address::parse).ifPresent(gateway -> {
			if (!taken.add(gateway)) {
				ask.reject("gateway", "A node has this address; change the gateway or the first node's address");
			}
			ask.set(lan, "gateway", gateway.toString(), "gateway");
		});
		if (!NetworkOwner.isExternal(lan)) {
			ask.setAll(lan, "dns", Interview.words(ask.text("dns", "")), "dns");
		}
		ask.setAll(cluster, "ntp", Interview.words(ask.text("ntp", "")), "ntp");
	}

	private void nics() {
		ask.topic(Question.Topic.NICS);
		int number = 0;
		for (Network network : links.keySet()) {
			boolean bonded = network.getBond() != null;
			for (int link = 1; link <= (bonded ? 2 : 1); link++) {
				String id = "nic." + network.getName() + link;
				ask.row(QuestionTexts.text("choice." + network.getName()) + (bonded ? " " + link : ""));
				String name = ask.required(id + ".name", "eth" + number++);
				if (!bonded) {
					links.get(network).forEach(n -> n.setNic(name));
				}
				for (Node node : nodes) {
					String mac = id + "." + node.getNodeId() + ".mac";
					Nic nic = ask.put(node, named(MAKE.createNic(), name), mac, id + ".name");
					nic.setBond(network.getBond());
					ask.optional(mac, "", MacTable::parse).ifPresent(nic::setMac);
					ask.relabel(mac, "MAC on " + node.getName());
				}
			}
		}
	}
}
