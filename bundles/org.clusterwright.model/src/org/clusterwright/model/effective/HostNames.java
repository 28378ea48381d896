package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.values.Address;
import org.eclipse.emf.ecore.EObject;

/** The names that the cluster's addresses have: those of /etc/hosts, which every node knows without DNS. */
public final class HostNames {
	/** An address and its names; the first is the canonical one. A node may have no name on a network. */
	public record Line(Effective<Address> address, List<Effective<String>> names) {
		public Line {
			names = List.copyOf(names);
		}

		/** The first name, or the address where the network has {@code names none}. */
		public String label() {
			return names.isEmpty() ? address.value().toString() : names.getFirst().value();
		}
	}

	/** Lines under one title. {@code node} is the node they are all of. */
	public record Group(Effective<String> title, Optional<EffectiveNode> node, List<Line> lines) {
		public Group {
			lines = List.copyOf(lines);
		}
	}

	/** In a list of names: no line at all. */
	public static final String NONE = "none";

	private final EffectiveCluster cluster;
	private List<EffectiveNetwork> hostNetworks;
	private final List<Group> groups = new ArrayList<>();
	private final Map<EffectiveNode, List<Line>> linesByNode = new HashMap<>();

	HostNames(EffectiveCluster cluster) {
		this.cluster = cluster;
		cluster.nodes().forEach(n -> groups.add(new Group(baseName(n), Optional.of(n), lines(n))));
		add("Fence devices", "hosts(5)",
				Statements.all(cluster.design(), Pdu.class).stream().map(p -> line(p, p.getAddress(), DesignPackage.Literals.PDU__ADDRESS, names(p, p.getName()))).toList());
		add("Switches", "hosts(5)",
				Statements.all(cluster.design(), Switch.class).stream().map(s -> line(s, s.getAddress(), DesignPackage.Literals.SWITCH__ADDRESS, names(s, s.getName()))).toList());
		add("Other hosts", "hosts(5)", Stream.concat(Statements.all(cluster.design(), Host.class).stream()
				.map(h -> line(h, h.getAddress(), DesignPackage.Literals.HOST__ADDRESS, hostNames(h))),
				ServiceAddresses.in(cluster.design()).map(ip -> line(ip, ServiceAddresses.address(ip).orElseThrow(),
						DesignPackage.Literals.NAMED__NAME, distinct(Settings.list(ip, ServiceAddresses.HOST_NAME))))).toList());
	}

	/** In the order of /etc/hosts: nodes, fence devices, switches, other hosts. Groups without lines are left out. */
	public List<Group> groups() {
		return groups.stream().filter(g -> !g.lines().isEmpty()).toList();
	}

	/** The network on which /etc/hosts puts one of a node's names. */
	public Optional<EffectiveNetwork> network(EffectiveNode node, String name) {
		return lines(node).stream().filter(l -> l.names().stream().anyMatch(n -> n.value().equals(name))).flatMap(l -> cluster.networks().all().stream()
				.filter(n -> cluster.networks().address(node, n).filter(a -> a.value().equals(l.address().value())).isPresent())).findFirst();
	}

	/** The networks over which nodes reach each other by their host names: the cluster network, unless {@code names} puts them elsewhere. */
	public List<EffectiveNetwork> hostNetworks() {
		if (hostNetworks == null) {
			hostNetworks = cluster.nodes().stream().flatMap(n -> network(n, n.systemName().value()).or(cluster.networks()::clusterNetwork).stream()).distinct().toList();
		}
		return hostNetworks;
	}

	/** The node's name without its domain. */
	public Effective<String> baseName(EffectiveNode node) {
		String name = node.name().value();
		int dot = name.indexOf('.');
		return dot <= 0 ? node.name() : Effective.derived(name.substring(0, dot), node.design(), "the node's name without its domain", node.name().origin());
	}

	/** The node's name on a network: {@code an-node01.sn}. It is the address if the design gives the node no name there. */
	public Effective<String> name(EffectiveNode node, EffectiveNetwork network) {
		return chosenNames(node, network).flatMap(n -> n.stream().findFirst().or(() -> cluster.networks().address(node, network).map(a -> a.map(String::valueOf))))
				.orElseGet(() -> usualName(node, network));
	}

	/** What the network's {@code names} mean for a node; absent if it has no such parameter. */
	private Optional<List<Effective<String>>> chosenNames(EffectiveNode node, EffectiveNetwork network) {
		return Settings.find(network.design(), "names").map(s -> Settings.list(network.design(), "names").stream().filter(p -> !p.value().equals(NONE))
				.map(p -> p.map(t -> t.replace("{name}", baseName(node).value()).replace("{host}", node.hostName().value()).replace("{uname}", shortUname(node)))).toList());
	}

	/** What uname -n prints on the node, without the domain. */
	public static String shortUname(EffectiveNode node) {
		return node.systemName().value().replaceFirst("\\..*", "");
	}

	private Effective<String> usualName(EffectiveNode node, EffectiveNetwork network) {
		Effective<String> base = baseName(node);
		Effective<String> suffix = cluster.networks().suffix(network);
		return Effective.derived(base.value() + "." + suffix.value(), node.design(), "the node and network names", base.origin(), suffix.origin());
	}

	/** The name of the node's BMC: {@code an-node01.ipmi}; absent where the node has none, or none with an address. */
	public Optional<Effective<String>> bmcName(EffectiveNode node) {
		return cluster.hardware().bmc(node).filter(b -> b.getAddress() != null)
				.map(b -> Effective.derived(baseName(node).value() + ".ipmi", b, "the node's name and .ipmi", baseName(node).origin()));
	}

	/** The full name of a switch or PDU: its name and the cluster's domain. */
	public Effective<String> fullName(EObject element, String name) {
		Effective<String> own = Effective.set(name == null ? "" : name, element, DesignPackage.Literals.NAMED__NAME);
		return own.value().contains(".") ? own
				: cluster.domain().map(d -> Effective.derived(own.value() + "." + d.value(), element, "name and domain", own.origin(), d.origin())).orElse(own);
	}

	/** The node's default names on the cluster network. */
	public List<Effective<String>> clusterNames(EffectiveNode node, EffectiveNetwork network) {
		return distinct(cluster.stack().network().fullNameFirst() ? List.of(node.hostName(), baseName(node), name(node, network))
				: List.of(baseName(node), name(node, network), node.hostName()));
	}

	private List<Line> lines(EffectiveNode node) {
		return linesByNode.computeIfAbsent(node, this::collectLines);
	}

	private List<Line> collectLines(EffectiveNode node) {
		List<Line> lines = new ArrayList<>();
		Optional<EffectiveNetwork> own = cluster.networks().clusterNetwork();
		own.ifPresent(n -> cluster.networks().addresses(node, n).stream().findFirst().ifPresent(a -> {
			List<Effective<String>> names = new ArrayList<>(chosenNames(node, n).orElseGet(() -> clusterNames(node, n)));
			names.addAll(Settings.list(node.design(), "aliases"));
			lines.add(new Line(a, distinct(names)));
		}));
		Optional<Bmc> bmc = cluster.hardware().bmc(node);
		bmcName(node).ifPresent(n -> lines.add(new Line(Effective.set(bmc.get().getAddress(), bmc.get(), DesignPackage.Literals.BMC__ADDRESS), List.of(n))));
		for (EffectiveNetwork network : cluster.networks().all()) {
			if (own.isEmpty() || network != own.get()) {
				List<Effective<String>> names = new ArrayList<>(chosenNames(node, network).orElseGet(() -> List.of(name(node, network))));
				cluster.networks().migrationNetwork().filter(m -> m == network).flatMap(m -> cluster.stack().migrationName(node, m)).ifPresent(names::add);
				// Programs prefer IPv6 where a name has both, but the cluster's ports are open for IPv4.
				cluster.networks().addresses(node, network).stream().limit(network.design().getRoles().isEmpty() ? 2 : 1).forEach(a -> lines.add(new Line(a, distinct(names))));
			}
		}
		return lines;
	}

	private List<Effective<String>> names(EObject element, String name) {
		return distinct(List.of(Effective.set(name == null ? "" : name, element, DesignPackage.Literals.NAMED__NAME), fullName(element, name)));
	}

	private static List<Effective<String>> hostNames(Host host) {
		List<Effective<String>> names = new ArrayList<>();
		names.add(Effective.set(host.getName() == null ? "" : host.getName(), host, DesignPackage.Literals.NAMED__NAME));
		host.getAliases().stream().filter(a -> a != null).forEach(a -> names.add(Effective.set(a, host, DesignPackage.Literals.HOST__ALIASES)));
		return distinct(names);
	}

	private void add(String title, String source, List<Optional<Line>> lines) {
		groups.add(new Group(Effective.byDefault(title, cluster.design(), source), Optional.empty(), lines.stream().flatMap(Optional::stream).toList()));
	}

	private static Optional<Line> line(EObject element, Address address, org.eclipse.emf.ecore.EStructuralFeature feature, List<Effective<String>> names) {
		return address == null || names.isEmpty() ? Optional.empty() : Optional.of(new Line(Effective.set(address, element, feature), names));
	}

	/** Each name once, where it stands first; none that is not written yet. */
	private static List<Effective<String>> distinct(List<Effective<String>> names) {
		Map<String, Effective<String>> found = new LinkedHashMap<>();
		names.stream().filter(n -> !n.value().isEmpty()).forEach(n -> found.putIfAbsent(n.value(), n));
		return List.copyOf(found.values());
	}

	/** Whether the design gives no address a name. */
	public boolean isEmpty() {
		return groups().stream().allMatch(g -> g.lines().isEmpty());
	}
}
