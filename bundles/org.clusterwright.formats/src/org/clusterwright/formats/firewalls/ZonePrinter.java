package org.clusterwright.formats.firewalls;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.effective.Firewall.Opening;
import org.clusterwright.model.effective.Firewall.Protocol;
import org.clusterwright.model.effective.Networks;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.IpVersion;
import org.clusterwright.model.values.PortRange;

/**
 * Prints the firewalld files of one node. A packet belongs to exactly one zone, so the zones' sources never overlap, and the ports for clients are in a
 * policy, which applies to all zones.
 */
final class ZonePrinter {
	static final String ZONES = "/etc/firewalld/zones";
	static final NativePath POLICY = new NativePath("/etc/firewalld/policies/cluster-services.xml");
	private static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n";
	/** Those of the cluster's ports that firewalld's service high-availability includes. */
	private static final Pattern HIGH_AVAILABILITY = Pattern.compile("TCP (?:2224|21064)|UDP 54(?:0[4-9]|1[0-2])");

	private final EffectiveCluster cluster;
	private final EffectiveNode node;
	private final RawFragments raw;
	private final Origin fixed;
	private final List<Opening> remaining;
	private final Map<String, Cidr> parsed = new HashMap<>();
	private final List<NativeFile> files = new ArrayList<>();

	ZonePrinter(EffectiveCluster cluster, EffectiveNode node, RawFragments raw) {
		this.cluster = cluster;
		this.node = node;
		this.raw = raw;
		fixed = new Origin.Default(cluster.design(), "firewalld.zone(5)");
		remaining = new ArrayList<>(cluster.firewall().dualStackOpenings(node));
	}

	List<NativeFile> files() {
		Networks networks = cluster.networks();
		Set<Opening> offered = Stream.of(IpVersion.values()).flatMap(v -> cluster.firewall().forClients(v).stream()).collect(Collectors.toSet());
		policy(take(o -> o.source().isEmpty() || offered.contains(o) || !hasZone(o)));
		// The first wording is that of the tutorial's reference files, whose networks have labels.
		networks.clusterNetwork().ifPresent(n -> subnetZone("Cluster", n, n.label().isSet() ? "speak with each other" : "exchange heartbeats"));
		networks.withRole(NetworkRole.RING1).ifPresent(n -> subnetZone("Ring1", n, "run their second corosync link"));
		networks.migrationNetwork().ifPresent(n -> subnetZone("Migration", n, "migrate guests"));
		networks.replicationNetwork().ifPresent(n -> zone("Replication", label(n).map(l -> "DRBD of the other nodes of " + cluster.name().value() + " on the " + l + "."),
				distinct(Stream.concat(remaining.stream().flatMap(o -> o.source().stream()), peersForRawText(n))), remaining));
		return files;
	}

	/** What the user has added to the zone stays open to the peers on its network, wherever DRBD replicates. */
	private Stream<Effective<String>> peersForRawText(EffectiveNetwork network) {
		Networks networks = cluster.networks();
		boolean hasOtherZone = Stream.of(networks.clusterNetwork(), networks.withRole(NetworkRole.RING1), networks.migrationNetwork()).anyMatch(Optional.of(network)::equals);
		if (hasOtherZone || raw.of(NativePath.of(ZONES, "replication.xml"), Optional.of(node)).isEmpty()) {
			return Stream.empty();
		}
		return cluster.replication().resources().stream().filter(r -> r.isOn(node)).flatMap(r -> r.hosts().stream()).filter(host -> host.node() != node)
				.flatMap(host -> networks.address(host.node(), network).stream()).map(address -> address.map(String::valueOf));
	}

	/** Any other network stays in the node's own zone, with whatever that opens. */
	private boolean hasZone(Opening opening) {
		Networks networks = cluster.networks();
		if (opening.purpose().equals(Firewall.DRBD)) {
			return networks.replicationNetwork().stream().flatMap(network -> Firewall.nodeAddresses(cluster, network).stream())
					.anyMatch(address -> address.value().equals(opening.source().orElseThrow().value()));
		}
		return Stream.of(networks.clusterNetwork(), networks.withRole(NetworkRole.RING1), networks.migrationNetwork())
				.flatMap(Optional::stream).anyMatch(network -> comesFrom(opening, network));
	}

	private boolean comesFrom(Opening opening, EffectiveNetwork network) {
		Cidr source = parsed.computeIfAbsent(opening.source().orElseThrow().value(), ValueType.Subnet::read);
		return source.version() == IpVersion.V4
				&& cluster.subnets().containing(network, source.network()).filter(subnet -> subnet.value().prefix() <= source.prefix()).isPresent();
	}

	private static Effective<String> label(EffectiveNetwork network) {
		return network.label().map(l -> network.label().isSet() ? l : l + " network");
	}

	private List<Opening> take(Predicate<Opening> wanted) {
		List<Opening> taken = remaining.stream().filter(wanted).toList();
		remaining.removeIf(wanted);
		return taken;
	}

	private void subnetZone(String title, EffectiveNetwork network, String purpose) {
		network.subnet().ifPresent(subnet -> {
			List<Opening> openings = new ArrayList<>(take(o -> comesFrom(o, network)));
			boolean onlyNodes = isOnlyBackupLink(network, openings);
			// A link of corosync may use an address of a node that the network does not list.
			List<Effective<String>> sources = onlyNodes
					? distinct(Stream.concat(Firewall.nodeAddresses(cluster, network).stream(), openings.stream().flatMap(o -> o.source().stream())))
					: cluster.subnets().all(network, IpVersion.V4).stream().map(s -> s.<String>map(String::valueOf)).toList();
			if (!openings.isEmpty()) {
				// The zone takes its sources out of the default zone, where SSH was open.
				Firewall.opening(cluster, "ssh", Protocol.TCP, new PortRange(22, 22), network).ifPresent(ssh -> sources.stream().flatMap(s -> cluster.firewall().sshClientsIn(s).stream())
						.forEach(s -> openings.addFirst(new Opening(ssh.purpose(), ssh.protocol(), ssh.ports(), Optional.of(s), ssh.origin()))));
			}
			zone(title, label(network).map(l -> "The " + l + ", where the nodes of " + cluster.name().value() + " " + purpose + "."), sources, openings);
		});
	}

	/** The workstations on a LAN stay in the node's own zone, unless the cluster has more to do there than its second link. */
	private boolean isOnlyBackupLink(EffectiveNetwork network, List<Opening> openings) {
		Networks networks = cluster.networks();
		return networks.gateway(network).isPresent() && Stream.of(networks.clusterNetwork(), networks.migrationNetwork()).noneMatch(Optional.of(network)::equals)
				&& !cluster.hostNames().hostNetworks().contains(network) && openings.stream().noneMatch(o -> o.protocol() == Protocol.SCTP);
	}

	private static List<Effective<String>> distinct(Stream<Effective<String>> sources) {
		Set<String> seen = new HashSet<>();
		return sources.filter(source -> seen.add(source.value())).toList();
	}

	private void zone(String title, Effective<String> description, List<Effective<String>> sources, List<Opening> openings) {
		NativePath path = NativePath.of(ZONES, title.toLowerCase(Locale.ROOT) + ".xml");
		if (openings.isEmpty() && raw.of(path, Optional.of(node)).isEmpty()) {
			return;
		}
		TracedWriter out = new TracedWriter().put(fixed, DECLARATION + "<zone>\n  <short>" + title + "</short>\n  <description>");
		out.put(description.map(ZonePrinter::escape)).line(fixed, "</description>");
		sources.stream().filter(s -> !openings.isEmpty() || title.equals("Replication")).forEach(s -> out.line(s.origin(), "  <source address=\"" + s.value() + "\"/>"));
		Set<String> written = new HashSet<>();
		Map<String, Set<String>> allowed = openings.stream()
				.collect(Collectors.groupingBy(ZonePrinter::ports, Collectors.mapping(o -> o.source().orElseThrow().value(), Collectors.toSet())));
		List<String> all = sources.stream().map(Effective::value).toList();
		for (Opening opening : openings) {
			Optional<String> service = service(opening);
			if (!allowed.get(ports(opening)).containsAll(all)) {
				// The service also has the ports of pacemaker_remote, qnetd and booth, which the nodes may use.
				Optional<String> whole = service.filter(name -> !name.equals("ssh"));
				if (written.add(whole.orElse(ports(opening)) + opening.source().map(Effective::value))) {
					rule(opening, whole.map(name -> new Effective<>("<service name=\"" + name + "\"/>", opening.origin())).orElseGet(() -> port(opening)), out);
				}
			} else if (written.add(service.orElse(ports(opening)))) {
				service.ifPresentOrElse(s -> out.line(opening.origin(), "  <service name=\"" + s + "\"/>"), () -> portLine(opening, out));
			}
		}
		finish(path, "</zone>", out);
	}

	private void policy(List<Opening> openings) {
		if (openings.isEmpty() && raw.of(POLICY, Optional.of(node)).isEmpty()) {
			return;
		}
		TracedWriter out = new TracedWriter().put(fixed, DECLARATION + """
				<policy target="CONTINUE">
				  <short>Cluster services</short>
				  <ingress-zone name="ANY"/>
				  <egress-zone name="HOST"/>
				""");
		for (Opening opening : openings) {
			opening.source().or(opening::destination).ifPresentOrElse(a -> rule(opening, port(opening), out), () -> portLine(opening, out));
		}
		finish(POLICY, "</policy>", out);
	}

	private void finish(NativePath path, String endTag, TracedWriter out) {
		raw.of(path, Optional.of(node)).forEach(r -> RawFragments.lines(r, out));
		files.add(new NativeFile.Whole(path, 0644, NativeSyntax.XML, out.line(fixed, endTag).finish(), Optional.of(node)));
	}

	private static void rule(Opening opening, Effective<String> ports, TracedWriter out) {
		Origin origin = opening.origin();
		IpVersion version = IpVersion.of(opening.source().or(opening::destination).orElseThrow().value());
		out.put(origin, "  <rule family=\"" + version.toString().toLowerCase(Locale.ROOT) + "\">");
		opening.source().ifPresent(a -> out.put(origin, "<source address=\"").put(a.map(ZonePrinter::escape)).put(origin, "\"/>"));
		opening.destination().ifPresent(a -> out.put(origin, "<destination address=\"").put(a.map(ZonePrinter::escape)).put(origin, "\"/>"));
		out.put(ports).line(origin, "<accept/></rule>");
	}

	private static void portLine(Opening opening, TracedWriter out) {
		out.put(port(opening).map(p -> "  " + p + "\n"));
	}

	private static Effective<String> port(Opening opening) {
		return opening.ports().orElseThrow().map(p -> "<port port=\"" + p + "\" protocol=\"" + opening.protocol().name().toLowerCase(Locale.ROOT) + "\"/>");
	}

	private static Optional<String> service(Opening opening) {
		return ports(opening).equals("TCP 22") ? Optional.of("ssh") : Optional.of("high-availability").filter(s -> HIGH_AVAILABILITY.matcher(ports(opening)).matches());
	}

	private static String ports(Opening opening) {
		return opening.protocol() + " " + opening.ports().orElseThrow().value();
	}

	private static String escape(String text) {
		return NativeSyntax.XML.escape(ShellWords.comment(text));
	}
}
