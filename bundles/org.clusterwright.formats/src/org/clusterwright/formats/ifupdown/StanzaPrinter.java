package org.clusterwright.formats.ifupdown;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.devices.DeviceSettings;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveBond.DriverOption;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.values.Duration;
import org.clusterwright.model.values.IpVersion;
import org.clusterwright.model.values.YesNo;

/** Prints the stanzas of one device. Keys of the inet6 stanza start with {@link #INET6}. A command can repeat, so its key goes on after a blank. */
final class StanzaPrinter {
	static final String INET6 = "inet6.";
	/** Not options of ifupdown: they stand for the line that starts the device at boot and for the last word of the iface line. */
	static final String AUTO = "auto";
	static final String METHOD = "method";
	/** The driver options that ifenslave 2.13 knows. It silently ignores all others. */
	static final Set<String> IFENSLAVE = Set.of("mode", "miimon", "use_carrier", "updelay", "downdelay", "primary", "primary_reselect", "arp_interval",
			"arp_ip_target", "arp_validate", "lacp_rate", "ad_select", "xmit_hash_policy", "fail_over_mac", "num_grat_arp", "num_unsol_na", "tlb_dynamic_lb",
			"packets_per_slave", "active_slave");

	private final EffectiveCluster cluster;
	private final EffectiveNode node;
	private final EffectiveInterface device;
	private final String name;
	private final DeviceSettings settings;
	private final Origin fixed;

	StanzaPrinter(EffectiveCluster cluster, EffectiveNode node, EffectiveInterface device) {
		this.cluster = cluster;
		this.node = node;
		this.device = device;
		name = device.device().value();
		settings = new DeviceSettings(cluster, node, device);
		fixed = new Origin.Default(device.device().origin().element(), "interfaces(5)");
	}

	/** {@code before} runs first, unless the device needs no stanza. Of {@code raws}, those anchored at this device go into its stanzas. */
	void print(List<Raw> raws, TracedWriter out, Runnable before) {
		Map<String, List<Effective<String>>> inet = gather();
		Map<String, List<Effective<String>>> inet6 = new LinkedHashMap<>();
		List.copyOf(inet.keySet()).stream().filter(k -> k.startsWith(INET6)).forEach(k -> inet6.put(k.substring(INET6.length()), inet.remove(k)));
		List<Raw> raw = raws.stream().filter(r -> name.equals(r.getAnchor())).toList();
		List<Raw> raw6 = raws.stream().filter(r -> (INET6 + name).equals(r.getAnchor())).toList();
		boolean auto = inet.remove(AUTO) != null;
		boolean hasInet6 = !inet6.isEmpty() || !raw6.isEmpty();
		if (inet.isEmpty() && raw.isEmpty() && !hasInet6 && device.nic().filter(n -> n.bond().isPresent() || n.networks().isEmpty()).isPresent()) {
			return;
		}
		before.run();
		if (auto) {
			// ifenslave brings up the ports that are in the class named after their bond.
			out.put(fixed, device.nic().flatMap(EffectiveNic::bond).map(b -> "allow-" + b.name().value()).orElse(AUTO) + " ").put(device.device()).line(fixed, "");
		}
		stanza("inet", inet, raw, out);
		if (hasInet6) {
			stanza("inet6", inet6, raw6, out.line(fixed, ""));
		}
	}

	private void stanza(String family, Map<String, List<Effective<String>>> values, List<Raw> raws, TracedWriter out) {
		List<String> rawKeys = raws.stream().flatMap(r -> r.getText().lines()).map(l -> l.strip().split("\\s")[0]).toList();
		List<Effective<String>> usual = List.of(new Effective<>(values.containsKey("address") || rawKeys.contains("address") ? "static" : "manual", fixed));
		DeviceSettings.print(" " + family + " ", Objects.requireNonNullElse(values.remove(METHOD), usual), out.put(fixed, "iface ").put(device.device()));
		// ifupdown joins the values of a repeated option, so a raw line has to replace the generated one.
		rawKeys.stream().filter(k -> !isCommand(k)).forEach(values::remove);
		values.forEach((key, value) -> DeviceSettings.print("\t" + key.split(" ")[0] + " ", value, out));
		raws.forEach(r -> RawFragments.lines(r, out));
	}

	static boolean isCommand(String option) {
		return option.matches("(?:pre-|post-)?(?:up|down)");
	}

	private Map<String, List<Effective<String>>> gather() {
		settings.put(AUTO, device.device());
		addressing("", IpVersion.V4);
		addressing(INET6, IpVersion.V6);
		device.network().ifPresent(n -> cluster.networks().dns(n).forEach(d -> settings.append("dns-nameservers", " ", d)));
		switch (device.kind()) {
			case NIC -> Settings.text(device.design(), "ethtool").filter(e -> cluster.stack().network().ethtool().matcher(e.value()).matches())
					.ifPresent(e -> command("pre-up", e.map(words -> "ethtool -s " + ShellWords.quote(name) + " " + words)));
			case BOND -> bond();
			case VLAN -> settings.put("vlan-raw-device", cluster.networks().of((Network) device.design()).orElseThrow().link());
			case BRIDGE -> bridge(device.network().orElseThrow());
		}
		device.mtu().ifPresent(m -> settings.put("mtu", m));
		settings.routes(IpVersion.V4).forEach(r -> route("up", r));
		settings.routes(IpVersion.V6).forEach(r -> route(INET6 + "up", r));
		return settings.finish(" ");
	}

	private void addressing(String family, IpVersion version) {
		if (settings.putAddress(family + "address", version)) {
			settings.gateway(version).ifPresent(g -> settings.put(family + "gateway", g));
		}
	}

	private void route(String option, Route route) {
		String key = option + " " + route.getDestination() + " " + route.getGateway();
		settings.put(key, Effective.set("ip route add " + route.getDestination(), route, DesignPackage.Literals.ROUTE__DESTINATION));
		settings.append(key, " via ", Effective.set(route.getGateway(), route, DesignPackage.Literals.ROUTE__GATEWAY));
		settings.append(key, " dev ", device.device().map(ShellWords::quote));
	}

	private void bond() {
		for (DriverOption option : settings.bondOptions()) {
			if (IFENSLAVE.contains(option.name())) {
				settings.put("bond-" + option.name().replace('_', '-'), option.value().map(v -> v.replace(',', ' ')));
			} else {
				command("up", option.value().map(v -> "echo " + ShellWords.quote(v) + " > " + ShellWords.quote("/sys/class/net/" + name + "/bonding/" + option.name())));
			}
		}
		cluster.hardware().members(node, device.bond().orElseThrow()).stream().sorted(Comparator.comparing(n -> n.link().orElseThrow().value()))
				.forEach(n -> settings.append("bond-slaves", " ", cluster.nicNames().device(n.design())));
	}

	private void bridge(EffectiveNetwork network) {
		Effective<Boolean> stp = cluster.networks().bridgeSetting(network, "stp", "no").map(YesNo::parse);
		Effective<Long> delay = cluster.networks().bridgeSetting(network, "delay", "0s").map(d -> Duration.parse(d).millis() / 1000);
		settings.put("bridge_ports", network.carrier().map(c -> c.isEmpty() ? "none" : c));
		settings.put("bridge_stp", stp.map(on -> on ? "on" : "off"));
		// With spanning tree the kernel rejects a delay of 0.
		if (delay.isSet() || !stp.value()) {
			settings.put("bridge_fd", delay);
		}
		device.parameters().flatMap(s -> Settings.flag(s, "multicast-snooping"))
				.ifPresent(s -> command("up", s.map(on -> "echo " + (on ? 1 : 0) + " > " + ShellWords.quote("/sys/class/net/" + name + "/bridge/multicast_snooping"))));
	}

	private void command(String option, Effective<String> command) {
		settings.put(option + " " + command.value(), command);
	}
}
