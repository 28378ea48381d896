package org.clusterwright.model.effective;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.IpVersion;
import org.eclipse.emf.ecore.EObject;

/** Whose an address is, by the address or by any of its names in /etc/hosts. */
public final class AddressOwners {
	public enum Kind {
		NODE, BMC, PDU, SWITCH, HOST, GATEWAY
	}

	/** {@code element} is the BMC, PDU, switch, host, network (of a gateway) or node; {@code node} is there for nodes and their BMCs. */
	public record Owner(Kind kind, EObject element, Optional<EffectiveNode> node, String name, Address address) {
		/** In words: "the BMC of n2". */
		@Override
		public String toString() {
			return switch (kind) {
				case NODE -> "the node " + name;
				case BMC -> "the BMC of " + name;
				case PDU -> "the PDU " + name;
				case SWITCH -> "the switch " + name;
				case HOST -> "the host " + name;
				case GATEWAY -> "the gateway of " + name;
			};
		}
	}

	private final Map<Address, Owner> owners = new LinkedHashMap<>();
	private final Map<String, Address> names = new LinkedHashMap<>();

	AddressOwners(EffectiveCluster cluster) {
		for (HostNames.Group group : cluster.hostNames().groups()) {
			for (HostNames.Line line : group.lines()) {
				Address address = line.address().value();
				Owner owner = owner(line.address().origin().element(), group.node(), line.label(), address);
				// A host is a further name where something better known has the address.
				owners.merge(address, owner, (one, other) -> one.kind() == Kind.HOST ? other : one);
				line.names().forEach(n -> names.putIfAbsent(key(n.value()), address));
			}
		}
		for (EffectiveNetwork network : cluster.networks().all()) {
			cluster.networks().gateways(network)
					.forEach(g -> owners.putIfAbsent(g.value(), new Owner(Kind.GATEWAY, network.design(), Optional.empty(), network.name().value(), g.value())));
		}
	}

	private static Owner owner(EObject element, Optional<EffectiveNode> node, String name, Address address) {
		String nodeName = node.map(n -> n.name().value()).orElse(name);
		return switch (element) {
			case Bmc b -> new Owner(Kind.BMC, b, node, nodeName, address);
			case Pdu p -> new Owner(Kind.PDU, p, node, name, address);
			case Switch s -> new Owner(Kind.SWITCH, s, node, name, address);
			case Host h -> new Owner(Kind.HOST, h, node, name, address);
			case Block ip when ServiceAddresses.address(ip).isPresent() -> new Owner(Kind.HOST, ip, node, name, address);
			default -> new Owner(Kind.NODE, node.<EObject>map(EffectiveNode::design).orElse(element), node, nodeName, address);
		};
	}

	public Optional<Owner> of(Address address) {
		return Optional.ofNullable(owners.get(address));
	}

	/** By an address or a name as it is written; names are the same in capitals and with a dot at their end. */
	public Optional<Owner> of(String text) {
		return address(text).or(() -> Optional.ofNullable(names.get(key(text)))).flatMap(this::of);
	}

	/** All that have an address, in the order of /etc/hosts. */
	public List<Owner> all() {
		return List.copyOf(owners.values());
	}

	/** The text as an address; absent where it is a name. */
	public static Optional<Address> address(String text) {
		if (IpVersion.of(text) == IpVersion.V4) {
			// Most are host names, and an exception for each is slow.
			return Address.read(text.strip());
		}
		try {
			return Optional.of(Address.parseAny(text.strip()));
		} catch (IllegalArgumentException e) {
			return Optional.empty();
		}
	}

	private static String key(String name) {
		String key = name.strip().toLowerCase(Locale.ROOT);
		return key.endsWith(".") ? key.substring(0, key.length() - 1) : key;
	}
}
