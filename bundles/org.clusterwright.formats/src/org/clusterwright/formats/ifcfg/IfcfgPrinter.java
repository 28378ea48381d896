package org.clusterwright.formats.ifcfg;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.Bonding;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveBond;
import org.clusterwright.model.effective.EffectiveBond.DriverOption;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Networks;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.Duration;
import org.clusterwright.model.values.IpVersion;
import org.clusterwright.model.values.YesNo;
import org.eclipse.emf.ecore.EObject;

/** Prints one ifcfg file: a comment and assignments in the tutorial's order, every value in double quotes. The network scripts source it. */
final class IfcfgPrinter {
	/** A value is one or several pieces, each with its origin; they are separated by blanks. */
	private record Line(Origin origin, List<Piece> pieces) {
	}

	private record Piece(String prefix, Effective<String> value) {
	}

	private static final String INITSCRIPTS = "initscripts, sysconfig.txt";
	/** The tutorial has no NM_CONTROLLED, ONBOOT, DELAY and STP here. */
	private static final String BRIDGE = "# Without ONBOOT the bridge would not come up at boot; with the usual DELAY of 15 seconds the cluster would not start.";

	private final EffectiveCluster cluster;
	private final EffectiveNode node;
	private final Map<String, Line> lines = new LinkedHashMap<>();
	private Origin structure;

	IfcfgPrinter(EffectiveCluster cluster, EffectiveNode node) {
		this.cluster = cluster;
		this.node = node;
	}

	void print(EffectiveInterface device, TracedWriter out) {
		lines.clear();
		structure = device.device().origin();
		out.put(device.title().origin(), "# " + ShellWords.comment(device.title().value())).put(structure, "\n");
		switch (device.kind()) {
			case NIC -> nic(device);
			case BOND -> bond(device);
			case VLAN -> vlan(device);
			case BRIDGE -> {
				out.line(new Origin.Default(structure.element(), INITSCRIPTS), BRIDGE);
				bridge(device);
			}
		}
		device.mtu().ifPresent(m -> value("MTU", m.map(String::valueOf)));
		device.network().ifPresent(n -> options(n.design()));
		device.parameters().ifPresent(b -> Settings.list(b, "leave-out").forEach(v -> leaveOut(v.value())));
		lines.forEach((key, line) -> write(key, line, out));
	}

	/** A parameter or option still takes effect. MTU and BONDING_OPTS are exceptions, because one parameter feeds files that may differ. */
	private void leaveOut(String variable) {
		boolean written = lines.containsKey(variable) && lines.get(variable).pieces().stream().map(p -> p.value().origin().element())
				.anyMatch(e -> e instanceof Setting || e instanceof Option);
		if (!written || variable.equals("MTU") || variable.equals("BONDING_OPTS")) {
			lines.remove(variable);
		}
	}

	private void nic(EffectiveInterface device) {
		Nic design = device.nic().orElseThrow().design();
		boolean asWritten = Settings.flag(design, "as-written").filter(Effective::value).isPresent();
		device.nic().get().mac().ifPresent(m -> value("HWADDR", m.map(mac -> asWritten ? mac.text() : mac.upperCase())));
		value("DEVICE", device.device());
		device.bridge().ifPresent(b -> value("BRIDGE", b));
		fixed("NM_CONTROLLED", "no");
		boolean used = device.bond().isPresent() || !device.nic().get().networks().isEmpty();
		fixed("ONBOOT", used ? "yes" : "no");
		fixed("BOOTPROTO", holdsAddress(device) ? "static" : "none");
		device.bond().ifPresent(b -> {
			value("MASTER", new Effective<>(b.name().value(), new Origin.Set(design, DesignPackage.Literals.NIC__BOND)));
			fixed("SLAVE", "yes");
		});
		Settings.text(design, "ethtool").ifPresent(e -> value("ETHTOOL_OPTS", e));
		device.network().ifPresent(this::addresses);
		options(design);
	}

	private void bond(EffectiveInterface device) {
		EffectiveBond bond = device.bond().orElseThrow();
		value("DEVICE", device.device());
		carrier(device);
		List<Piece> driver = cluster.bonding().options(bond, node).stream().map(IfcfgPrinter::piece).toList();
		if (!driver.isEmpty()) {
			lines.put("BONDING_OPTS", new Line(structure, driver));
		}
		device.network().ifPresent(this::addresses);
		options(bond.block());
	}

	private void vlan(EffectiveInterface device) {
		value("DEVICE", device.device());
		fixed("VLAN", "yes");
		carrier(device);
		device.network().ifPresent(this::addresses);
	}

	private void carrier(EffectiveInterface device) {
		device.bridge().ifPresent(b -> value("BRIDGE", b));
		fixed("BOOTPROTO", holdsAddress(device) ? "static" : "none");
		fixed("NM_CONTROLLED", "no");
		fixed("ONBOOT", "yes");
	}

	private void bridge(EffectiveInterface device) {
		EffectiveNetwork network = device.network().orElseThrow();
		Networks networks = cluster.networks();
		value("DEVICE", device.device());
		fixed("TYPE", "Bridge");
		fixed("BOOTPROTO", holdsAddress(device) ? "static" : "none");
		fixed("NM_CONTROLLED", "no");
		fixed("ONBOOT", "yes");
		value("DELAY", networks.bridgeSetting(network, "delay", "0s").map(d -> String.valueOf(Duration.parse(d).millis() / 1000)));
		value("STP", networks.bridgeSetting(network, "stp", "no").map(s -> YesNo.parse(s) ? "yes" : "no"));
		Statements.section(network.design(), "bridge").flatMap(s -> Settings.flag(s, "multicast-snooping"))
				.ifPresent(s -> value("BRIDGING_OPTS", s.map(on -> "multicast_snooping=" + (on ? "1" : "0"))));
		addresses(network);
		Statements.section(network.design(), "bridge").ifPresent(this::options);
	}

	private boolean holdsAddress(EffectiveInterface device) {
		return device.network().flatMap(n -> cluster.networks().address(node, n)).isPresent();
	}

	private void addresses(EffectiveNetwork network) {
		Networks networks = cluster.networks();
		networks.address(node, network).ifPresent(a -> value(variable(network, "IPADDR"), a.map(String::valueOf)));
		String mask = variable(network, "NETMASK");
		network.subnet().ifPresent(s -> value(mask, s.map(subnet -> mask.startsWith("PREFIX") ? String.valueOf(subnet.prefix()) : subnet.netmask().toString())));
		networks.gateway(network).ifPresent(g -> value(variable(network, "GATEWAY"), g.map(String::valueOf)));
		List<Effective<String>> dns = networks.dns(network);
		for (int i = 0; i < dns.size(); i++) {
			value("DNS" + (i + 1), dns.get(i));
		}
		networks.defaultRoute(network).filter(d -> d.isSet() || networks.gateway(network).isPresent()).ifPresent(d -> value("DEFROUTE", d.map(yes -> yes ? "yes" : "no")));
		network.subnet(IpVersion.V6).ifPresent(s -> ipv6(network, s));
	}

	private void ipv6(EffectiveNetwork network, Effective<Cidr> subnet) {
		Networks networks = cluster.networks();
		value("IPV6INIT", Effective.derived("yes", network.design(), "the network's IPv6 subnet", subnet.origin()));
		networks.address(node, network, IpVersion.V6).ifPresent(a -> value("IPV6ADDR", a.map(address -> address + "/" + subnet.value().prefix())));
		// ifup-ipv6 ignores DEFROUTE, so a gateway that is not the default route must be left out.
		networks.gateway(network, IpVersion.V6).filter(g -> networks.defaultRoute(network).map(Effective::value).orElse(true))
				.ifPresent(g -> value("IPV6_DEFAULTGW", g.map(String::valueOf)));
	}

	/** The variable that the design uses in place of the usual one. */
	private static String variable(EffectiveNetwork network, String usual) {
		return Settings.list(network.design(), "address-variables").stream().map(Effective::value).filter(v -> v.replace("PREFIX", "NETMASK").startsWith(usual))
				.findFirst().orElse(usual);
	}

	/** Native parameters of the design, which replace ours; in a bond's block those in lower case are the bonding driver's. */
	private void options(Block block) {
		for (Option option : Statements.all(block, Option.class)) {
			if (option.getKey() != null && !Bonding.isDriverOption(option)) {
				String text = option.getValues().stream().map(Settings::text).collect(Collectors.joining(" "));
				Origin origin = new Origin.Set(option, DesignPackage.Literals.OPTION__VALUES);
				lines.put(option.getKey(), new Line(origin, List.of(new Piece("", new Effective<>(text, origin)))));
			}
		}
	}

	private void value(String key, Effective<String> value) {
		lines.put(key, new Line(structure, List.of(new Piece("", value))));
	}

	private void fixed(String key, String text) {
		EObject element = structure.element();
		value(key, Effective.byDefault(text, element, INITSCRIPTS));
	}

	private static Piece piece(DriverOption option) {
		return new Piece(option.name() + "=", option.value());
	}

	private static void write(String key, Line line, TracedWriter out) {
		out.put(line.origin(), key + "=\"");
		String separator = "";
		for (Piece piece : line.pieces()) {
			String quoted = ShellWords.doubleQuote(piece.prefix() + piece.value().value());
			out.put(line.origin(), separator).put(piece.value().origin(), quoted.substring(1, quoted.length() - 1));
			separator = " ";
		}
		out.put(line.origin(), "\"\n");
	}
}
