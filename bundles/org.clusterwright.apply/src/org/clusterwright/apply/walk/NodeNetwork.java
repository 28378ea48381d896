package org.clusterwright.apply.walk;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.IpVersion;

/**
 * The addresses and routes that a node's files for ifupdown, NetworkManager or netplan give it. The files are read
 * because a node that an interrupted change has left may have those of neither design.
 */
final class NodeNetwork {
	private static final Pattern WITH_PREFIX = Pattern.compile("(?<![\\w.:])([0-9a-fA-F.:]++)/(\\d{1,3})\\b");
	private static final Pattern WITHOUT_PREFIX = Pattern.compile("(?:address\\s+|IPADDR\\d*=)\"?([0-9a-fA-F.:]+)\"?");
	private static final Pattern ROUTE = Pattern.compile("^route\\d*=|\\broute (?:add|replace)\\b|\\bto:");
	private static final Pattern GATEWAY = Pattern
			.compile("^(?:gateway[46]?[ =:]+|address\\d+=.*,|via: )\"?([^\\s\"]+)");

	private final Map<Address, Cidr> addresses = new LinkedHashMap<>();
	private final List<Cidr> routes = new ArrayList<>();
	private final Set<IpVersion> gateways = EnumSet.noneOf(IpVersion.class);
	private final NetworkDevices devices = new NetworkDevices();
	/** The device that has each address. */
	private final Map<Address, String> holders = new LinkedHashMap<>();
	private final List<Cidr> external;

	/** @param external the subnets that others configure, and on which no step changes anything */
	NodeNetwork(Collection<String> files, List<Cidr> external) {
		this.external = external;
		for (String file : files) {
			boolean isOfRoute = false;
			for (String indented : file.lines().filter(one -> !one.strip().matches("(#.*)?")).toList()) {
				String line = indented.strip();
				// In netplan, the gateway of a route is on the line after its destination.
				Matcher gateway = GATEWAY.matcher(line);
				if (gateway.find() && !(isOfRoute && line.startsWith("via:"))) {
					AddressOwners.address(gateway.group(1)).ifPresent(found -> gateways.add(found.version()));
				}
				isOfRoute = read(line, devices.read(indented));
			}
		}
	}

	/** Returns whether the line has a route's destination. */
	private boolean read(String line, String device) {
		Matcher bare = WITHOUT_PREFIX.matcher(line);
		if (bare.matches()) {
			AddressOwners.address(bare.group(1)).ifPresent(address -> holders.put(address, device));
		}
		Matcher found = WITH_PREFIX.matcher(line);
		boolean isRoute = false;
		while (found.find()) {
			Optional<Address> address = AddressOwners.address(found.group(1));
			int prefix = Integer.parseInt(found.group(2));
			if (address.isEmpty() || prefix > address.get().version().width()) {
				continue;
			}
			isRoute = ROUTE.matcher(line).find();
			if (!isRoute) {
				addresses.put(address.get(), Cidr.around(address.get(), prefix));
				holders.put(address.get(), device);
			} else if (prefix == 0) {
				gateways.add(address.get().version());
			} else {
				routes.add(Cidr.around(address.get(), prefix));
			}
		}
		return isRoute;
	}

	/** Nothing is known there, so nothing is held against a plan. */
	private boolean isUnknown(Address address) {
		return addresses.isEmpty() || external.stream().anyMatch(subnet -> subnet.contains(address));
	}

	Set<Address> addresses() {
		return holders.keySet();
	}

	/** The device that has one of the node's addresses. */
	String device(Address own) {
		return holders.get(own);
	}

	boolean holds(Address address) {
		return addresses.containsKey(address) || isUnknown(address);
	}

	/** Whether the address lies on one of the node's networks. */
	boolean isNear(Address address) {
		return source(address).isPresent() || isUnknown(address);
	}

	/** The node's address in the subnet of another. */
	Optional<Address> source(Address target) {
		for (Map.Entry<Address, Cidr> own : addresses.entrySet()) {
			if (own.getValue().contains(target)) {
				return Optional.of(own.getKey());
			}
		}
		return Optional.empty();
	}

	boolean hasRouteTo(Address target) {
		return routes.stream().anyMatch(route -> route.contains(target));
	}

	boolean hasGateway(IpVersion version) {
		return gateways.contains(version);
	}

	/** Whether both nodes have the subnet of the other's address on the same VLAN, or on none. True if not known. */
	boolean sharesVlan(NodeNetwork other, Address address) {
		Optional<Address> own = source(address);
		return own.isEmpty() || !other.holders.containsKey(address) || vlan(own.get()).equals(other.vlan(address));
	}

	private String vlan(Address own) {
		return devices.vlan(holders.get(own));
	}
}
