package org.clusterwright.formats.netplan;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.formats.NativeValues;
import org.clusterwright.model.netplan.NetplanConfig;
import org.clusterwright.model.netplan.NetplanEntry;
import org.clusterwright.model.netplan.Yaml;
import org.clusterwright.model.stack.pacemaker.Netplan;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.IpVersion;

/**
 * The routes of an imported device that statements can express. They end at the first other one, which keeps the order.
 *
 * @param syntax  how the gateways are written, as a value of {@link Netplan#GATEWAY_SYNTAX}
 * @param leading each route as {@code DESTINATION,GATEWAY}, and {@link #GATEWAY} where a default route is among them
 */
record FoundRoutes(Map<IpVersion, String> gateways, String syntax, List<String> leading) {
	static final String GATEWAY = "gateway";

	/** @param takesGateway false if another network has the design's default route already */
	static FoundRoutes of(NetplanConfig config, List<String> device, List<Cidr> subnets, boolean takesGateway) {
		Map<IpVersion, String> gateways = new EnumMap<>(IpVersion.class);
		for (IpVersion version : IpVersion.values()) {
			config.text(device, DeviceEntries.gatewayKey(version)).filter(via -> takesGateway && isNear(via, subnets))
					.ifPresent(via -> gateways.put(version, via));
		}
		String syntax = gateways.isEmpty() ? "" : Netplan.GATEWAY_KEY;
		List<String> leading = new ArrayList<>();
		for (NetplanEntry entry : config.at(device, "routes")) {
			Optional<List<String>> route = simple(entry.value()).filter(ends -> isNear(ends.getLast(), subnets));
			if (route.isEmpty()) {
				break;
			}
			String via = route.get().getLast();
			Optional<String> spelling = defaultSyntax(route.get());
			if (spelling.isEmpty() && isSubnet(route.get().getFirst(), IpVersion.of(via))) {
				leading.add(String.join(",", route.get()));
			} else if (spelling.isPresent() && takesGateway && !gateways.containsKey(IpVersion.of(via))
					&& (syntax.isEmpty() || syntax.equals(spelling.get()) && leading.getLast().equals(GATEWAY))) {
				syntax = spelling.get();
				gateways.put(IpVersion.of(via), via);
				leading.add(GATEWAY);
			} else {
				break;
			}
		}
		return new FoundRoutes(gateways, syntax.isEmpty() ? Netplan.TO_DEFAULT : syntax, leading);
	}

	/** The destination and the gateway of a route that has nothing else. */
	static Optional<List<String>> simple(Yaml route) {
		return route instanceof Yaml.Fields mapping && mapping.fields().size() == 2
				? mapping.text("to").flatMap(to -> mapping.text("via").map(via -> List.of(to, via))) : Optional.empty();
	}

	/** How a simple route is written, if it is a default route. */
	static Optional<String> defaultSyntax(List<String> route) {
		return route.getFirst().equals("default") ? Optional.of(Netplan.TO_DEFAULT) : Optional.of(Netplan.TO_PREFIX)
				.filter(_ -> route.getFirst().equals(DeviceEntries.everywhere(IpVersion.of(route.getLast()))));
	}

	private static boolean isSubnet(String text, IpVersion version) {
		return NativeValues.parsed(text, Cidr::parseAny)
				.filter(subnet -> subnet.toString().equals(text) && subnet.version() == version).isPresent();
	}

	private static boolean isNear(String text, List<Cidr> subnets) {
		return NativeValues.parsed(text, Address::parseAny).filter(address -> address.toString().equals(text)
				&& subnets.stream().anyMatch(subnet -> subnet.contains(address) && subnet.isHost(address))).isPresent();
	}
}
