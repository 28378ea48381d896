package org.clusterwright.formats.keyfiles;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.devices.DeviceSettings;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveInterface.Kind;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.values.Duration;
import org.clusterwright.model.values.IpVersion;
import org.clusterwright.model.values.Mac;
import org.clusterwright.model.values.YesNo;

/** Prints the connection profile of one device, in the order that NetworkManager itself uses. Keys are written {@code section.key} here. */
final class KeyfilePrinter {
	private static final List<String> SECTIONS = List.of("connection", "ethernet", "bond", "bridge", "vlan", "ipv4", "ipv6");
	private static final String DNS_NAMESPACE = "6ba7b8109dad11d180b400c04fd430c8";

	private final EffectiveCluster cluster;
	private final EffectiveNode node;
	private final EffectiveInterface device;
	private final DeviceSettings settings;
	private final Origin fixed;

	KeyfilePrinter(EffectiveCluster cluster, EffectiveNode node, EffectiveInterface device) {
		this.cluster = cluster;
		this.node = node;
		this.device = device;
		settings = new DeviceSettings(cluster, node, device);
		fixed = new Origin.Default(device.device().origin().element(), "nm-settings-keyfile(5)");
	}

	TracedWriter print() {
		gather();
		Map<String, Map<String, List<Effective<String>>>> sections = new LinkedHashMap<>();
		SECTIONS.forEach(s -> sections.put(s, s.equals("connection") ? new LinkedHashMap<>() : new TreeMap<>()));
		settings.finish(";").forEach((key, value) -> sections.computeIfAbsent(key.split("\\.", 2)[0], s -> new TreeMap<>()).put(key.split("\\.", 2)[1], value));
		sections.values().removeIf(Map::isEmpty);
		TracedWriter out = new TracedWriter();
		sections.forEach((name, values) -> {
			out.line(fixed, (out.length() == 0 ? "[" : "\n[") + name + "]");
			values.forEach((key, value) -> DeviceSettings.print(key + "=", value, out));
		});
		return out;
	}

	private void gather() {
		Effective<String> name = device.device();
		settings.put("connection.id", device.parameters().flatMap(b -> Settings.text(b, "file-suffix")).orElse(name));
		settings.put("connection.uuid", Effective.derived(uuid(name.value() + "." + node.hostName().value()), fixed.element(), "a hash of the device and host names"));
		fixed("connection.type", device.kind() == Kind.NIC ? "ethernet" : device.kind().name().toLowerCase(Locale.ROOT));
		if (device.nic().filter(this::isFoundByMacAlone).isEmpty()) {
			settings.put("connection.interface-name", name);
		}
		switch (device.kind()) {
			case NIC -> nic(device.nic().orElseThrow());
			case BOND -> bond();
			case VLAN -> vlan((Network) device.design());
			case BRIDGE -> bridge();
		}
		device.mtu().ifPresent(m -> settings.put("ethernet.mtu", m));
		Optional<Effective<String>> bond = device.nic().flatMap(n -> n.bond().map(b -> Effective.set(b.name().value(), n.design(), DesignPackage.Literals.NIC__BOND)));
		bond.or(device::bridge).ifPresentOrElse(master -> {
			settings.put("connection.master", master);
			fixed("connection.slave-type", bond.isPresent() ? "bond" : "bridge");
		}, () -> {
			addressing("ipv4.", IpVersion.V4);
			addressing("ipv6.", IpVersion.V6);
		});
	}

	private boolean isFoundByMacAlone(EffectiveNic nic) {
		return nic.mac().isPresent() && !cluster.nicNames().isPinned(nic.design()) && Settings.flag(nic.design(), "as-written").filter(Effective::value).isEmpty()
				&& (nic.bond().isPresent() || nic.networks().isEmpty());
	}

	private void nic(EffectiveNic nic) {
		if (nic.bond().isEmpty() && nic.networks().isEmpty()) {
			fixed("connection.autoconnect", "false");
		}
		nic.mac().ifPresent(m -> settings.put("ethernet.mac-address", m.map(Mac::upperCase)));
		Settings.text(nic.design(), "ethtool").filter(e -> cluster.stack().network().ethtool().matcher(e.value()).matches()).ifPresent(ethtool -> {
			String[] words = ethtool.value().strip().split(" +");
			for (int i = 0; i + 1 < words.length; i += 2) {
				boolean flag = words[i].equals("autoneg");
				settings.put("ethernet." + (flag ? "auto-negotiate" : words[i]), new Effective<>(flag ? words[i + 1].equals("on") : words[i + 1], ethtool.origin()));
			}
		});
	}

	private void bond() {
		settings.put("bond.mode", device.bond().orElseThrow().mode().map(DeviceSettings::modeName));
		settings.bondOptions().forEach(o -> settings.put("bond." + o.name(), o.value()));
	}

	private void vlan(Network network) {
		settings.put("vlan.id", Effective.set(network.getVlan(), network, DesignPackage.Literals.NETWORK__VLAN));
		settings.put("vlan.parent", cluster.networks().of(network).orElseThrow().link());
	}

	private void bridge() {
		settings.put("bridge.stp", cluster.networks().bridgeSetting(device.network().orElseThrow(), "stp", "no").map(YesNo::parse));
		device.parameters().ifPresent(section -> {
			Settings.parsed(section, "delay", d -> Duration.parse(d).millis() / 1000).ifPresent(d -> settings.put("bridge.forward-delay", d));
			Settings.flag(section, "multicast-snooping").ifPresent(s -> settings.put("bridge.multicast-snooping", s));
		});
	}

	private void addressing(String section, IpVersion version) {
		if (!settings.putAddress(section + "address1", version)) {
			fixed(section + "method", "disabled");
			return;
		}
		EffectiveNetwork network = device.network().orElseThrow();
		fixed(section + "method", "manual");
		settings.gateway(version).ifPresent(g -> settings.append(section + "address1", ",", g));
		cluster.networks().defaultRoute(network).filter(d -> !d.value()).ifPresent(d -> settings.put(section + "never-default", d.map(no -> true)));
		cluster.networks().dns(network).stream().filter(d -> IpVersion.of(d.value()) == version).forEach(d -> settings.append(section + "dns", "", d.map(a -> a + ";")));
		int number = 1;
		for (Route route : settings.routes(version)) {
			String key = section + "route" + number++;
			settings.put(key, Effective.set(route.getDestination(), route, DesignPackage.Literals.ROUTE__DESTINATION));
			settings.append(key, ",", Effective.set(route.getGateway(), route, DesignPackage.Literals.ROUTE__GATEWAY));
		}
	}

	private void fixed(String key, String value) {
		settings.put(key, new Effective<>(value, fixed));
	}

	/** Version 5 of RFC 4122, so that a profile keeps its identity when it is generated again. */
	private static UUID uuid(String name) {
		try {
			MessageDigest sha1 = MessageDigest.getInstance("SHA-1");
			sha1.update(HexFormat.of().parseHex(DNS_NAMESPACE));
			ByteBuffer hash = ByteBuffer.wrap(sha1.digest(name.getBytes(StandardCharsets.UTF_8)));
			return new UUID(hash.getLong() & ~0xf000L | 0x5000L, hash.getLong() & -1L >>> 2 | Long.MIN_VALUE);
		} catch (NoSuchAlgorithmException e) {
			throw new IllegalStateException("every JDK has SHA-1", e);
		}
	}
}
