package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.document.SiteStep;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveBond;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Firewall.Opening;
import org.clusterwright.model.effective.Networks;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.values.IpVersion;

/** Bridges, bonds and NICs; how to see that they work; names without DNS; the firewall. */
public final class NetworkChapter {
	static final String TITLE = "The network";
	public static final String NAMES = "Names without DNS";
	private static final int ETHERNET_MTU = 1500;
	/** Bytes of the IPv4 and ICMP headers. */
	private static final int PING_HEADERS = 28;

	private final RunbookCluster site;
	private final DocumentBuilder out;

	private NetworkChapter(RunbookCluster site, DocumentBuilder out) {
		this.site = site;
		this.out = out;
	}

	public static void write(RunbookCluster site, DocumentBuilder out) {
		new NetworkChapter(site, out).write();
	}

	/** This chapter's tests of cables and switches, as a bundle's next.sh makes them after the reboot. */
	public static List<SiteStep> checks(RunbookCluster site) {
		List<SiteStep> checks = new ArrayList<>();
		if (!site.cluster().bonding().all().isEmpty()) {
			checks.add(new SiteStep(SiteStep.Kind.ASK, site.nodeNames(), "Check the bonds",
					"! grep -B1 'MII Status: down' /proc/net/bonding/*",
					"A link of a bond is down; see above. Check its cable and its switch."));
		}
		String lost = "A node does not answer; see above. If it has yet to reboot, stop here, and go on afterward. ";
		if (!largePings(site).isEmpty()) {
			checks.add(new SiteStep(SiteStep.Kind.ASK, site.nodeNames().subList(0, 1), "Check jumbo frames",
					RunbookCluster.lines(largePings(site)), lost + "Otherwise check the switch's MTU."));
		}
		if (!ipv6Pings(site).isEmpty()) {
			checks.add(new SiteStep(SiteStep.Kind.ASK, site.nodeNames(), "IPv6", RunbookCluster.lines(ipv6Pings(site)),
					lost + "Otherwise check the addresses and the switch."));
		}
		return checks;
	}

	private void write() {
		out.chapter(TITLE);
		out.warn(site.nodes().size() == 1 ? "You can lock yourself out here. Work at the console." : "You can lock yourself out here. Work at the consoles, one node at a time.");
		plan();
		if (ExternalNetworks.of(site).isEmpty()) {
			load();
		} else {
			ExternalNetworks.write(site, out);
		}
		if (!site.cluster().bonding().all().isEmpty()) {
			bonds();
		}
		largePackets();
		hosts();
		firewall();
		if (site.cluster().networks().usesIpv6()) {
			ipv6();
		}
	}

	private void plan() {
		List<EffectiveNetwork> networks = site.cluster().networks().all();
		out.section("The plan");
		out.table(List.of("Network", "Subnet", "Device", "Runs over", "Suffix in /etc/hosts"), networks.stream().map(n -> List.of(RichText.plain(n.label().value()), site.cluster().subnets().all(n).stream()
				.map(s -> String.valueOf(s.value())).reduce((a, b) -> a + ", " + b).orElse(RunbookCluster.NOTHING),
				n.device().value().isEmpty() ? RunbookCluster.NOTHING : RunbookCluster.code(n.device()), n.link().value().equals(n.device().value()) || n.link().value().isEmpty() ? RunbookCluster.NOTHING
						: RunbookCluster.code(n.link()),
				suffix(n))).toList());
		List<String> head = new ArrayList<>(List.of("Node"));
		networks.forEach(n -> head.add(RichText.plain(n.name().value())));
		List<List<String>> rows = new ArrayList<>();
		for (EffectiveNode node : site.nodes()) {
			List<String> row = new ArrayList<>(List.of(RunbookCluster.code(node)));
			networks.forEach(n -> row.add(site.address(node, n)));
			rows.add(row);
		}
		out.table(head, rows);
		if (networks.stream().anyMatch(n -> !site.cluster().subnets().routed(n).isEmpty())) {
			out.text("The routers between the subnets of a network must pass the cluster's traffic without translating addresses.");
		}
		if (networks.stream().anyMatch(n -> !n.device().value().equals(n.carrier().value()))) {
			out.text("The IP address is on the bridge, not on the bond or NIC under it. Guests connect to the bridges.");
		}
	}

	private String suffix(EffectiveNetwork network) {
		if (network.subnets().isEmpty()) {
			return RunbookCluster.NOTHING;
		}
		return Settings.find(network.design(), "names").isEmpty() ? "." + RichText.plain(site.cluster().networks().suffix(network).value())
				: "none; for example " + RunbookCluster.code(site.cluster().hostNames().name(site.first(), network));
	}

	private void load() {
		out.section("Restart the network");
		site.packing().nameServers(out);
		site.system().restartNetwork(site, out);
		out.text("If a node is unreachable afterwards, run `sh rollback.sh` at its console to restore the old files.");
		out.check(site.boxes(), "`ip addr` shows every planned address on the right interface");
	}

	private void bonds() {
		out.section("Check the bonds");
		List<EffectiveBond> bonds = site.cluster().bonding().all();
		EffectiveNode node = site.first();
		EffectiveBond bond = site.cluster().networks().clusterNetwork().flatMap(n -> bonds.stream().filter(b -> b.networks().contains(n)).findFirst()).orElse(bonds.get(0));
		out.run(RunbookCluster.on(node), "cat /proc/net/bonding/" + ShellWords.quote(bond.name().value()));
		expectBond(site, out, node, bond);
		out.text((bond.isActiveBackup() ? "`Currently Active Slave` is the link in use; either will do. " : "") + "Every slave must be `up`"
				+ (site.hasMacs() ? " and have the MAC address shown in the cabling table." : "."));
		bonds.stream().filter(EffectiveBond::isLacp).forEach(b -> out.text("In " + RunbookCluster.code(b.name()) + " all slaves must have the same `Aggregator ID`, "
				+ "and `Partner Mac Address` must not be all zeros. Otherwise the switch has not formed the port channel."));
		EffectiveNode from = node;
		for (EffectiveNode to : site.nodes()) {
			if (to != from) {
				out.run(RunbookCluster.on(from), RunbookCluster.lines(site.cluster().networks().all().stream().filter(n -> site.cluster().networks().address(to, n).isPresent())
						.map(n -> "ping -c 3 " + ShellWords.quote(site.cluster().hostNames().name(to, n).value())).toList()));
			}
		}
		for (EffectiveBond b : bonds) {
			out.check(site.boxes(), RunbookCluster.code(b.name()) + ": all links are up");
		}
	}

	/** The networks with jumbo frames. */
	static List<EffectiveNetwork> jumbo(RunbookCluster site) {
		return site.cluster().networks().all().stream().filter(n -> site.cluster().networks().mtu(n).filter(m -> m.value() > ETHERNET_MTU).isPresent()).toList();
	}

	private static List<String> largePings(RunbookCluster site) {
		Networks networks = site.cluster().networks();
		return jumbo(site).stream().filter(n -> networks.address(site.first(), n, IpVersion.V4).isPresent())
				.flatMap(n -> site.nodes().stream().skip(1).flatMap(to -> networks.address(to, n, IpVersion.V4).stream())
						.map(address -> "ping -c 3 -M do -s " + (networks.mtu(n).orElseThrow().value() - PING_HEADERS) + " " + address.value())).toList();
	}

	private void largePackets() {
		List<String> pings = largePings(site);
		if (!pings.isEmpty()) {
			out.section("Check jumbo frames");
			out.text("A switch with a smaller MTU passes ordinary pings but drops large packets.");
			out.run(RunbookCluster.on(site.first()), RunbookCluster.lines(pings));
			out.check(List.of(), "no packet is lost");
		}
	}

	/** /proc/net/bonding of a bond whose first link is active. */
	static void expectBond(RunbookCluster site, DocumentBuilder out, EffectiveNode node, EffectiveBond bond) {
		List<EffectiveNic> links = site.cluster().hardware().members(node, bond);
		if (!bond.isActiveBackup() || links.isEmpty()) {
			return;
		}
		StringBuilder text = new StringBuilder("Ethernet Channel Bonding Driver: \u2026\n\nBonding Mode: fault-tolerance (active-backup)\nPrimary Slave: ");
		text.append(site.cluster().bonding().options(bond, node).stream().filter(o -> o.name().equals("primary")).findFirst().map(o -> o.value().value())
				.orElse("None")).append('\n');
		text.append("Currently Active Slave: ").append(site.device(links.get(0)).value()).append("\nMII Status: up\n");
		text.append("MII Polling Interval (ms): ").append(site.cluster().bonding().monitorMillis(bond)).append("\nUp Delay (ms): ").append(site.cluster().bonding().upDelayMillis(bond));
		text.append("\nDown Delay (ms): ").append(site.cluster().bonding().downDelayMillis(bond)).append('\n');
		for (EffectiveNic link : links) {
			text.append("\nSlave Interface: ").append(site.device(link).value()).append("\nMII Status: up\nLink Failure Count: 0\nPermanent HW addr: ").append(link.mac()
					.map(m -> m.value().lowerCase()).orElse("\u2026")).append('\n');
		}
		out.expect(RunbookCluster.code(bond.name()) + " on " + RunbookCluster.code(node) + " while its first link is in use:", text.toString());
	}

	private void hosts() {
		out.section(NAMES);
		Optional<EffectiveNetwork> network = site.cluster().hostNames().network(site.first(), site.first().hostName().value()).or(site.cluster().networks()::clusterNetwork);
		out.text("The cluster must work when DNS does not, so `/etc/hosts` lists every name it needs. Each node's host name must resolve to its address on "
				+ network.map(n -> "the " + RichText.plain(n.title())).orElse("the cluster's network") + ".");
		// Asked for any address, systemd's module gives a node one of IPv6 for its own name.
		boolean isV6 = network.filter(net -> site.address(site.first(), net).contains(":")).isPresent();
		out.run(site.onAll(), "getent " + (isV6 ? "ahostsv6 " : "ahostsv4 ") + site.nodes().stream().map(n -> ShellWords.quote(n.hostName().value())).collect(Collectors.joining(" ")) + " | grep STREAM");
		network.ifPresent(net -> out.expect("The lines must begin with:", RunbookCluster.lines(site.nodes().stream().map(n -> site.address(n, net)).toList())));
		out.check(site.boxes(), "the addresses match");
	}

	private void firewall() {
		if (!site.cluster().firewall().managed().value() || site.cluster().firewall().openings(site.first()).isEmpty()) {
			return;
		}
		out.section("The firewall");
		OperatingSystem.FirewallRules rules = site.system().firewall(IpVersion.V4).orElseThrow();
		out.text("The bundle has opened these ports in " + RichText.value(rules.place()) + ":");
		Map<List<String>, List<EffectiveNode>> rows = new LinkedHashMap<>();
		for (EffectiveNode node : site.nodes()) {
			site.cluster().firewall().openings(node).stream().map(this::row).distinct().forEach(r -> rows.computeIfAbsent(r, k -> new ArrayList<>()).add(node));
		}
		List<List<String>> table = new ArrayList<>();
		rows.forEach((row, where) -> {
			List<String> all = new ArrayList<>(row);
			all.add(where.size() == site.nodes().size() ? site.all() : RunbookCluster.names(where));
			table.add(all);
		});
		out.table(List.of("For", "Protocol", "Ports", "From", "On"), table);
		site.system().alsoOpens().ifPresent(out::text);
		out.run(site.onAll(), rules.load());
		if (site.nodes().stream().anyMatch(n -> site.tree(n).map(t -> t.files().stream().anyMatch(f -> f instanceof NativeFile.Patch p
				&& p.target().text().equals("/etc/sysctl.conf"))).orElse(false))) {
			out.text("Guest traffic must bypass the host's firewall. Now that the bridges exist, load the settings from `/etc/sysctl.conf`:");
			out.run(site.onAll(), "sysctl -p");
		}
	}

	private void ipv6() {
		out.section("IPv6");
		List<Opening> openings = site.cluster().firewall().ipv6Openings();
		Optional<OperatingSystem.FirewallRules> rules = site.system().firewall(IpVersion.V6);
		if (rules.isPresent() && site.cluster().firewall().managed().value() && !openings.isEmpty()) {
			out.text("IPv6 has its own firewall. The bundle has opened these ports in " + RichText.value(rules.get().place()) + ":");
			out.table(List.of("For", "Protocol", "Ports", "From"), openings.stream().map(this::row).toList());
			out.run(site.onAll(), rules.get().load());
		}
		List<String> lines = new ArrayList<>(List.of("ip -6 addr"));
		lines.addAll(ipv6Pings(site));
		out.run(site.onAll(), RunbookCluster.lines(lines));
		out.check(site.boxes(), "no address is `tentative` or `dadfailed`, and every node answers");
	}

	private static List<String> ipv6Pings(RunbookCluster site) {
		Networks networks = site.cluster().networks();
		List<String> pings = new ArrayList<>();
		networks.all().forEach(network -> site.nodes().forEach(to -> networks.address(to, network, IpVersion.V6)
				.ifPresent(address -> pings.add("ping6 -c 3 " + address.value()))));
		return pings;
	}

	private List<String> row(Opening o) {
		Optional<Effective<String>> source = o.source().filter(s -> !(o.purpose().equals("ssh") && site.system().opensSshToAll()));
		String protocol = switch (o.protocol()) {
			case TCP -> "tcp";
			case UDP -> "udp";
			case SCTP -> "sctp";
			case IGMP -> "igmp";
			case MULTICAST -> "multicast";
		};
		return List.of(RichText.plain(o.purpose()), protocol, o.ports().map(p -> String.valueOf(p.value())).orElse(RunbookCluster.NOTHING), source.map(s -> RichText.value(s.value())).orElse("anywhere")
				+ o.destination().map(d -> ", to " + RichText.value(d.value())).orElse(""));
	}
}
