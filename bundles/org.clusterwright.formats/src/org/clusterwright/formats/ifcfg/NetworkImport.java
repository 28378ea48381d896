package org.clusterwright.formats.ifcfg;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeValues;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NetworkValues;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.effective.Subnets;
import org.clusterwright.model.guesses.ImportGuess;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.IpVersion;

/** Gives an imported network its name, role, parameters and node addresses. */
final class NetworkImport {
	private final DesignDraft draft;
	private final EffectiveCluster cluster;
	private final Network network;
	private final Map<Node, FoundDevice> devices;
	private final List<Cidr> routed = new ArrayList<>();

	/** {@code devices} hold the network's address on the nodes whose files are known. */
	NetworkImport(DesignDraft draft, EffectiveCluster cluster, Network network, Map<Node, FoundDevice> devices) {
		this.draft = draft;
		this.cluster = cluster;
		this.network = network;
		this.devices = devices;
	}

	void complete() {
		name();
		if (network.getSubnet() != null) {
			addRouted(network.getSubnet(), FoundDevice::subnet);
			cluster.nodes().forEach(this::address);
			routing();
		}
		List<String> servers = Stream.of("DNS1", "DNS2", "DNS3").map(v -> shared(d -> d.get(v).filter(ValueType.ANY_IP::accepts))).takeWhile(Optional::isPresent)
				.map(Optional::get).toList();
		set("dns", servers);
		if (network.getBridge() != null) {
			bridge();
		}
	}

	/** The first node's value, provided that every node has one. */
	private <T> Optional<T> shared(Function<FoundDevice, Optional<T>> value) {
		return devices.values().stream().allMatch(d -> value.apply(d).isPresent()) ? devices.values().stream().findFirst().flatMap(value) : Optional.empty();
	}

	private void set(String key, List<String> values) {
		if (!values.isEmpty()) {
			Parameters.set(network, key, values.stream().map(Parameters::text).toList());
		}
	}

	/** Nodes in subnets that are apart are behind routers. Subnets that overlap differ only in a mask. */
	private void addRouted(Cidr first, Function<FoundDevice, Optional<Cidr>> subnetOf) {
		if (cluster.catalog().spec(network, Subnets.ROUTED).isEmpty()) {
			return;
		}
		List<Cidr> known = new ArrayList<>(List.of(first));
		for (FoundDevice device : devices.values()) {
			subnetOf.apply(device).filter(subnet -> known.stream().noneMatch(subnet::overlaps)).ifPresent(subnet -> {
				known.add(subnet);
				routed.add(subnet);
				NetworkValues.replace(network, Subnets.ROUTED, Optional.empty(), subnet);
			});
		}
	}

	private boolean isInside(Address address) {
		return network.getSubnet() != null && network.getSubnet().contains(address)
				|| routed.stream().anyMatch(subnet -> subnet.contains(address));
	}

	/** The first node's gateway in each subnet, provided that every node has one. */
	private void gateways(Function<FoundDevice, Optional<Address>> gatewayOf) {
		shared(gatewayOf).ifPresent(first -> {
			NetworkValues.setGateway(network, first);
			routed.forEach(subnet -> devices.values().stream().flatMap(d -> gatewayOf.apply(d).stream())
					.filter(subnet::contains).findFirst()
					.ifPresent(gateway -> NetworkValues.replace(network, "gateway", Optional.empty(), gateway)));
		});
	}

	private void routing() {
		gateways(d -> d.address(FoundDevice.GATEWAYS));
		shared(d -> d.get("DEFROUTE")).filter("no"::equals).ifPresent(no -> Parameters.set(network, "default-route", no));
		set("address-variables", Stream.of(FoundDevice.ADDRESSES, FoundDevice.MASKS, FoundDevice.GATEWAYS).flatMap(v -> shared(d -> d.variable(v)).stream())
				.filter(v -> v.endsWith("0") || v.equals("PREFIX")).toList());
	}

	private void bridge() {
		BiConsumer<String, String> set = (key, value) -> Parameters.set(Parameters.section(network, "bridge"), key, value);
		shared(d -> d.get("STP")).filter("yes"::equals).ifPresent(yes -> set.accept("stp", yes));
		shared(d -> d.get("DELAY")).filter(d -> d.matches("[1-9]|[12][0-9]|30")).ifPresent(d -> set.accept("delay", d + "s"));
		shared(d -> d.get("BRIDGING_OPTS")).filter(o -> o.matches("multicast_snooping=[01]"))
				.ifPresent(o -> set.accept("multicast-snooping", o.endsWith("1") ? "yes" : "no"));
	}

	/** Prefers what /etc/hosts appends to the node's name, then the initials of the label. */
	private void name() {
		Stream<String> suffixes = cluster.nodes().stream().filter(n -> devices.containsKey(n.design())).flatMap(node -> {
			String base = cluster.hostNames().baseName(node).value();
			return devices.get(node.design()).address().map(this::names).orElse(List.of()).stream()
					.filter(n -> (n.startsWith(base + ".") || n.startsWith(base + "-")) && !n.equals(node.hostName().value())).map(n -> n.substring(base.length() + 1));
		});
		Stream<String> initials = Stream.ofNullable(network.getLabel()).map(l -> l.replaceAll("(\\w)\\w*\\W*", "$1").toLowerCase(Locale.ROOT));
		Stream.concat(suffixes, initials).filter(n -> n.matches("[a-z][a-z0-9-]+") && networks().noneMatch(other -> n.equals(other.getName()))).findFirst()
				.ifPresent(network::setName);
		if (network.getName().equals(network.getLabel())) {
			network.setLabel(null);
		}
	}

	private Stream<Network> networks() {
		return Statements.all(draft.design(), Network.class).stream();
	}

	private List<String> names(Address address) {
		return draft.hostNames().getOrDefault(address.toString(), List.of());
	}

	private void address(EffectiveNode node) {
		Optional<Address> found = devices.containsKey(node.design()) ? devices.get(node.design()).address() : fromHosts(node).or(() -> fromLinks(node));
		if (found.isEmpty()) {
			if (!devices.isEmpty()) {
				ImportGuess.ADDRESSES.addTo(draft.design());
			}
			devices.values().stream().findFirst().ifPresent(d -> draft.note(d.file(), 0, 0, ImportNote.Kind.MISSING, "no interface file or /etc/hosts gives the address of "
					+ node.name().value() + " on " + network.getSubnet() + "; check the one in the design"));
			return;
		}
		setAddress(cluster, node.design(), found.get());
		takeRole(found.get(), draft.links().isEmpty() ? Map.of(node.hostName().value(), NetworkRole.CLUSTER) : draft.links());
	}

	private void takeRole(Address found, Map<String, NetworkRole> links) {
		Stream.concat(Stream.of(found.toString()), names(found).stream()).map(links::get).filter(Objects::nonNull).findFirst()
				.filter(role -> networks().noneMatch(n -> n.getRoles().contains(role))).ifPresent(network.getRoles()::add);
	}

	/** For a node without files: its cluster link in this subnet. */
	private Optional<Address> fromLinks(EffectiveNode node) {
		return draft.linkAddresses(node.design()).stream().flatMap(text -> NativeValues.parsed(text, Address::parseAny).stream())
				.filter(this::isInside).findFirst();
	}

	/** For a node without files: the address in this subnet that has its host name, or is named like that of a known node. */
	private Optional<Address> fromHosts(EffectiveNode node) {
		Set<String> wanted = new HashSet<>(Set.of(node.hostName().value()));
		devices.forEach((other, device) -> {
			String base = cluster.hostNames().baseName(cluster.node(other).orElseThrow()).value();
			device.address().map(this::names).orElse(List.of()).stream().filter(n -> n.contains(base))
					.forEach(n -> wanted.add(n.replace(base, cluster.hostNames().baseName(node).value())));
		});
		Stream<String> named = draft.hostNames().entrySet().stream().filter(e -> !Collections.disjoint(wanted, e.getValue())).map(Map.Entry::getKey);
		return Stream.concat(Stream.of(node.hostName().value()), named).flatMap(a -> NativeValues.parsed(a, Address::parse).stream())
				.filter(this::isInside).findFirst();
	}

	private void setAddress(EffectiveCluster now, Node node, Address found) {
		EffectiveNetwork effective = now.networks().of(network).orElseThrow();
		if (now.networks().address(now.node(node).orElseThrow(), effective, found.version()).filter(a -> a.value().equals(found)).isEmpty()) {
			NodeAddress address = Insertions.put(node, DesignFactory.eINSTANCE.createNodeAddress());
			address.setNetwork(network);
			address.setAddress(found);
		}
	}

	/** On EL6, the cluster's own networks cannot have an IPv6 subnet, so this waits until the roles are known. Their IPv6 variables are passed through. */
	static void addIpv6(DesignDraft draft, Map<Node, List<FoundDevice>> found) {
		EffectiveCluster cluster = draft.effective();
		for (EffectiveNetwork network : cluster.networks().all()) {
			Map<Node, FoundDevice> devices = new LinkedHashMap<>();
			found.forEach((node, own) -> own.stream().filter(d -> d.name().equals(network.device().value()) && d.hasStatement()).findFirst()
					.ifPresent(d -> devices.put(node, d)));
			if (devices.size() == cluster.nodes().size() && (cluster.stack().name().family() == StackFamily.PACEMAKER
					|| network.design().getRoles().isEmpty() && (devices.size() == 1 || !cluster.networks().isRing(network)))) {
				new NetworkImport(draft, cluster, network.design(), devices).ipv6();
			}
		}
	}

	private void ipv6() {
		shared(FoundDevice::ipv6).map(Cidr::around).ifPresent(subnet -> {
			NetworkValues.setSubnet(network, subnet);
			addRouted(subnet, d -> d.ipv6().map(Cidr::around));
			EffectiveCluster now = draft.effective();
			devices.forEach((node, device) -> setAddress(now, node, FoundDevice.ipv6Address(device.ipv6().orElseThrow())));
			devices.values().forEach(device -> takeRole(FoundDevice.ipv6Address(device.ipv6().orElseThrow()), draft.links()));
			gateways(d -> d.get("IPV6_DEFAULTGW").flatMap(g -> NativeValues.parsed(g, IpVersion.V6::parse)));
		});
	}
}
