package org.clusterwright.formats.ifcfg;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.clusterwright.formats.NativeValues;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.Mac;

/** Turns ifcfg files into NICs, bonds and networks. {@link IfcfgDifferences} later adds whatever those do not reproduce. */
final class IfcfgImport {
	private final DesignDraft draft;
	private final Cluster design;
	private final Map<Node, Map<String, FoundDevice>> nodes = new LinkedHashMap<>();
	/** For each network, the device that holds its address on each node. */
	private final Map<Network, Map<Node, FoundDevice>> holders = new LinkedHashMap<>();

	IfcfgImport(DesignDraft draft) {
		this.draft = draft;
		this.design = draft.design();
	}

	void read(Map<Node, List<FoundDevice>> found) {
		found.forEach((node, devices) -> devices.stream().filter(FoundDevice::hasStatement)
				.forEach(d -> nodes.computeIfAbsent(node, k -> new TreeMap<>()).putIfAbsent(d.name(), d)));
		nodes.forEach(this::links);
		nodes.forEach(this::networks);
		EffectiveCluster cluster = draft.effective();
		holders.forEach((network, devices) -> new NetworkImport(draft, cluster, network, devices).complete());
	}

	private void links(Node node, Map<String, FoundDevice> devices) {
		Set<String> masters = devices.values().stream().flatMap(d -> d.device("MASTER").stream()).collect(Collectors.toSet());
		List<FoundDevice> links = devices.values().stream().filter(d -> !d.isBridge() && !d.isVlan()).toList();
		List<FoundDevice> bonds = links.stream().filter(d -> d.isBond() || masters.contains(d.name())).toList();
		List<FoundDevice> fresh = bonds.stream().filter(b -> NetworkStatements.findBond(design, b.name()).isEmpty()).toList();
		fresh.forEach(b -> NetworkStatements.bond(design, b.name()));
		links.stream().filter(d -> !bonds.contains(d)).forEach(d -> nic(node, d));
		fresh.forEach(b -> new BondImport(NetworkStatements.bond(design, b.name()), node).read(b.get("BONDING_OPTS").orElse("")));
	}

	private void nic(Node node, FoundDevice device) {
		Nic nic = NetworkStatements.nic(node, device.name());
		device.get("HWADDR").flatMap(m -> NativeValues.parsed(m, Mac::parse)).ifPresent(mac -> {
			nic.setMac(mac);
			if (!mac.text().equals(mac.upperCase())) {
				Parameters.set(nic, "as-written", "yes");
			}
		});
		device.device("MASTER").ifPresent(master -> NetworkStatements.enslave(nic, NetworkStatements.bond(design, master), device.link().orElse(1L)));
		device.get("ETHTOOL_OPTS").ifPresent(options -> Parameters.set(nic, "ethtool", options));
	}

	private void networks(Node node, Map<String, FoundDevice> devices) {
		Set<String> bridged = new HashSet<>();
		for (FoundDevice link : devices.values().stream().filter(d -> !d.isBridge() && d.device("MASTER").isEmpty()).toList()) {
			// A network has one link. Further ports of its bridge keep BRIDGE as an option.
			Optional<String> bridge = link.device("BRIDGE").filter(b -> devices.containsKey(b) ? devices.get(b).isBridge() : link.file().alone()).filter(bridged::add);
			Optional<FoundDevice> top = bridge.isPresent() ? bridge.map(devices::get) : Optional.of(link);
			if (bridge.isPresent() || link.isVlan() || link.subnet().isPresent() || link.ipv6().isPresent()) {
				network(node, Optional.of(link), bridge, top);
			}
		}
		devices.values().stream().filter(d -> d.isBridge() && d.file().alone() && !bridged.contains(d.name()))
				.forEach(d -> network(node, Optional.empty(), Optional.of(d.name()), Optional.of(d)));
	}

	private void network(Node node, Optional<FoundDevice> link, Optional<String> bridge, Optional<FoundDevice> top) {
		Optional<Cidr> subnet = top.flatMap(FoundDevice::subnet);
		String carrier = link.map(FoundDevice::name).orElse("");
		String device = bridge.orElse(carrier);
		Optional<Network> known = holders.keySet().stream().filter(n -> device(n).equals(device) || link.isPresent() && carrier(n).equals(carrier)).findFirst()
				.or(() -> holders.keySet().stream().filter(n -> subnet.filter(s -> s.equals(n.getSubnet())).isPresent()).findFirst());
		Network network = known.orElseGet(() -> NetworkStatements.network(design, link.map(FoundDevice::name), bridge));
		if (known.isEmpty()) {
			subnet.ifPresent(network::setSubnet);
			top.flatMap(FoundDevice::label).or(() -> link.flatMap(FoundDevice::label)).ifPresent(network::setLabel);
			top.flatMap(t -> t.get("MTU")).filter(m -> link.isEmpty() || link.get().get("MTU").equals(Optional.of(m)))
					.ifPresent(m -> NetworkStatements.setIfValid(network, "mtu", m));
			holders.put(network, new LinkedHashMap<>());
		}
		if (device(network).equals(device)) {
			top.ifPresent(t -> holders.get(network).put(node, t));
		} else {
			top.ifPresent(t -> draft.note(t.file(), 0, 0, ImportNote.Kind.CONTRADICTED, "this network is on " + device + " here but on " + device(network)
					+ " in a file that was read earlier; a network uses the same device on every node"));
		}
	}

	private static String carrier(Network network) {
		String link = network.getBond() != null ? network.getBond().getName() : Objects.toString(network.getNic(), "");
		return network.getVlan() == null ? link : link + "." + network.getVlan();
	}

	private static String device(Network network) {
		return network.getBridge() == null ? carrier(network) : network.getBridge().getName();
	}
}
