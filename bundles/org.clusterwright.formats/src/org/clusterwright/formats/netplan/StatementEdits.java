package org.clusterwright.formats.netplan;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.NativeValues;
import org.clusterwright.formats.devices.DeviceEdits;
import org.clusterwright.formats.devices.DeviceImport;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveInterface.Kind;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.netplan.BondParameters;
import org.clusterwright.model.netplan.NetplanConfig;
import org.clusterwright.model.netplan.NetplanEntry;
import org.clusterwright.model.netplan.NetplanKeys;
import org.clusterwright.model.values.IpVersion;
import org.clusterwright.model.values.Mac;
import org.eclipse.emf.ecore.EObject;

/** The edits of a device's keys that the design has statements and parameters for. */
final class StatementEdits {
	private final NodeEntries generated;
	private final EffectiveInterface device;
	private final NetplanConfig edited;
	private final DeviceEdits edits;

	StatementEdits(NodeEntries generated, EffectiveInterface device, NetplanConfig edited) {
		this.generated = generated;
		this.device = device;
		this.edited = edited;
		edits = new DeviceEdits(generated.cluster(), generated.node(), device);
	}

	/**
	 * Empty if the entry needs an option or raw text. No ways if it is the design's own, but cannot have this value.
	 *
	 * @param source what generated {@code old}
	 */
	Optional<List<DesignChange>> ways(NetplanEntry entry, Optional<NetplanEntry> old, Optional<EObject> source) {
		String value = String.join(" ", edited.texts(entry.device(), entry.key()));
		String own = entry.value().text().orElse("");
		List<DesignChange> ways = switch (entry.key()) {
			case "addresses" -> old.isPresent() || isNewVersion(own) ? edits.address(own) : List.of();
			case "gateway4", "gateway6" -> old.isPresent() ? edits.gateway(value) : List.of();
			case "routes" -> FoundRoutes.simple(entry.value()).map(route -> route(route, source)).orElse(List.of());
			case "nameservers.addresses" -> edits.nameServers(value, Set.of(IpVersion.values()));
			case "mtu" -> edits.mtu(value);
			case "match.macaddress" -> mac(value);
			case "id" -> vlan(value);
			case "parameters.stp" -> bridge("stp", value.equals("true") ? "yes" : "no");
			case "parameters.forward-delay" -> bridge("delay", value.matches("[0-9]+") ? value + "s" : value);
			case String key when key.startsWith("parameters.") -> BondParameters.option(entry.path().getLast())
					.map(option -> bond(option, value)).orElse(List.of());
			default -> List.of();
		};
		boolean isOwn = entry.key().matches("mtu|set-name|id|link|interfaces|match\\.macaddress|parameters\\.primary");
		return Optional.of(ways).filter(found -> !found.isEmpty() || old.isPresent() && !isFlag(entry) || isOwn);
	}

	private static boolean isFlag(NetplanEntry entry) {
		return entry.key().equals("link-local")
				|| NetplanKeys.shape(entry.path()).equals(Optional.of(NetplanKeys.Shape.BOOLEAN));
	}

	private boolean isNewVersion(String address) {
		return device.network().filter(network -> network.subnet(IpVersion.of(address)).isEmpty()).isPresent();
	}

	private List<DesignChange> route(List<String> route, Optional<EObject> source) {
		String text = String.join(",", route);
		if (source.orElse(null) instanceof Route statement) {
			return DeviceImport.route(text).map(next -> new DesignChange(Reach.HERE,
					"route " + String.join(" via ", route), () -> {
						statement.setDestination(next.getDestination());
						statement.setGateway(next.getGateway());
					})).stream().toList();
		}
		return FoundRoutes.defaultSyntax(route).isPresent() ? edits.gateway(route.getLast())
				: source.isPresent() ? List.of() : edits.newRoute(text);
	}

	private List<DesignChange> mac(String text) {
		return NativeValues.parsed(text, Mac::parse).filter(_ -> device.design() instanceof Nic)
				.map(mac -> new DesignChange(Reach.HERE, DesignWords.title(device.design()) + ": mac " + mac,
						() -> ((Nic) device.design()).setMac(mac))).stream().toList();
	}

	private List<DesignChange> vlan(String text) {
		return device.design() instanceof Network network && text.matches("[0-9]{1,4}")
				? List.of(new DesignChange(Reach.HERE, DesignWords.title(network) + ": vlan " + text,
						() -> network.setVlan(Long.valueOf(text))))
				: List.of();
	}

	private List<DesignChange> bridge(String key, String value) {
		if (device.kind() != Kind.BRIDGE) {
			return List.of();
		}
		boolean here = device.parameters().flatMap(block -> Settings.find(block, key)).isPresent();
		return List.of(new DesignChange(here ? Reach.HERE : Reach.WIDER,
				DesignWords.title(device.design()) + ": " + key + " " + value + (here ? "" : " on every node"),
				() -> Parameters.set(DeviceImport.block(device), key, value)));
	}

	private List<DesignChange> bond(String option, String value) {
		return switch (option) {
			case "primary" -> generated.device(List.of(NetplanKeys.ETHERNETS, value))
					.map(nic -> edits.bondOption(option, nic.device().value())).orElse(List.of());
			case "miimon", "updelay", "downdelay", "arp_interval" -> FoundDevices.millis(value)
					.map(millis -> edits.bondOption(option, millis)).orElse(List.of());
			default -> edits.bondOption(option, value);
		};
	}
}
