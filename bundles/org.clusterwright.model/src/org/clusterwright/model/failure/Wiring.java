package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Plugged;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.SwitchPort;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveBond;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.StandIn;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Duration;
import org.eclipse.emf.ecore.EObject;

/** The cabling as the design describes it. Switches between which it names no link count as connected: without that the cluster could not work at all. */
public final class Wiring {
	private final EffectiveCluster cluster;
	private final List<Switch> switches;
	private final List<SwitchPort> uplinks;
	final CorosyncLinks corosync;
	private final Map<Switch, List<Switch>> stacks;
	private final Map<Switch, List<Switch>> linked;
	private final Map<EffectiveNode, Map<Network, List<Nic>>> links = new IdentityHashMap<>();
	private final Map<EffectiveNode, List<Psu>> supplies = new IdentityHashMap<>();
	private final Map<Network, Boolean> firstLinkOnly = new IdentityHashMap<>();
	private final Map<Address, Optional<EffectiveNetwork>> networks = new HashMap<>();
	private final Map<Plugged, Optional<EffectiveNetwork>> ofDevices = new IdentityHashMap<>();
	private final Map<Network, OptionalLong> failovers = new IdentityHashMap<>();
	private final Map<Part.Kind, Optional<String>> knownGaps = new EnumMap<>(Part.Kind.class);

	private Wiring(EffectiveCluster cluster) {
		this.cluster = cluster;
		switches = Statements.all(cluster.design(), Switch.class);
		uplinks = findUplinks();
		corosync = CorosyncLinks.of(cluster);
		stacks = index(groups(switches, Wiring::areStacked));
		linked = index(connected(switches, uplinks));
	}

	public static Wiring of(EffectiveCluster cluster) {
		return cluster.theme(Wiring.class, () -> new Wiring(cluster));
	}

	public List<Switch> switches() {
		return switches;
	}

	/** The switches that are stacked with one, itself included, in the author's order. */
	public List<Switch> stack(Switch of) {
		return stacks.getOrDefault(of, List.of(of));
	}

	/** The networks that corosync uses. */
	public List<EffectiveNetwork> rings() {
		return corosync.networks();
	}

	/** The NICs that carry a network on a node, in the order in which a bond takes them. */
	public List<Nic> links(EffectiveNode node, EffectiveNetwork network) {
		return links.computeIfAbsent(node, n -> new IdentityHashMap<>()).computeIfAbsent(network.design(), d -> findLinks(node, network));
	}

	public List<Psu> supplies(EffectiveNode node) {
		return supplies.computeIfAbsent(node, n -> Statements.all(n.design(), Psu.class));
	}

	/** The same, or else {@link StandIn}s for those that its fencing implies. */
	public List<Psu> feeds(EffectiveNode node) {
		return supplies(node).isEmpty() ? implied().supplies(node) : supplies(node);
	}

	/** The design's, and {@link StandIn}s for those that only fence devices show. */
	public List<Pdu> pdus() {
		return Stream.concat(Statements.all(cluster.design(), Pdu.class).stream(), implied().pdus().stream()).toList();
	}

	Optional<EffectiveNode> owner(Psu supply) {
		return supply.eContainer() instanceof Node node ? cluster.node(node) : implied().owner(supply);
	}

	ImpliedPower implied() {
		return cluster.theme(ImpliedPower.class, () -> new ImpliedPower(cluster));
	}

	/** The power supplies on an outlet. */
	public List<Psu> fedBy(Pdu pdu, long outlet) {
		return cluster.nodes().stream().flatMap(n -> supplies(n).stream()).filter(s -> s.getPdu() == pdu && s.getOutlet() != null && s.getOutlet() == outlet).toList();
	}

	/** The network over which the nodes reach an address: the one with its subnet, else one with a route to it, else one with a gateway. */
	public Optional<EffectiveNetwork> network(Address address) {
		return networks.computeIfAbsent(address, this::findNetwork);
	}

	/** The same for any host. Without an address, it is on a network with a gateway, else on the cluster's. */
	Optional<EffectiveNetwork> towards(Optional<Address> host) {
		return host.flatMap(this::network).or(() -> cluster.networks().all().stream()
				.filter(n -> !cluster.networks().gateways(n).isEmpty()).findFirst())
				.or(cluster.networks()::clusterNetwork);
	}

	private Optional<EffectiveNetwork> findNetwork(Address address) {
		List<EffectiveNetwork> all = cluster.networks().all();
		Stream<EffectiveNetwork> own = all.stream().filter(n -> cluster.subnets().containing(n, address).isPresent());
		Stream<EffectiveNetwork> routed = all.stream()
				.filter(n -> Statements.all(n.design(), Route.class).stream().anyMatch(r -> r.getDestination() != null && r.getDestination().contains(address)));
		return own.findFirst().or(routed::findFirst).or(() -> all.stream().filter(n -> cluster.networks().gateway(n, address.version()).isPresent()).findFirst());
	}

	/** The network over which the nodes reach a BMC or PDU; the cluster's if it has no address. */
	public Optional<EffectiveNetwork> network(Plugged device) {
		return ofDevices.computeIfAbsent(device, this::findNetwork);
	}

	private Optional<EffectiveNetwork> findNetwork(Plugged device) {
		Address address = device instanceof Bmc bmc ? bmc.getAddress() : device instanceof Pdu pdu ? pdu.getAddress() : null;
		if (StandIn.is(device)) {
			return towards(Optional.ofNullable(address));
		}
		return address == null ? cluster.networks().clusterNetwork() : network(address);
	}

	public Optional<EffectiveBond> bond(EffectiveNetwork network) {
		return Optional.ofNullable(network.design().getBond()).flatMap(cluster.bonding()::of);
	}

	/** How long a network's bond takes to leave a dead link, in milliseconds; absent if it never does. */
	public OptionalLong bondFailover(EffectiveNetwork network) {
		return failovers.computeIfAbsent(network.design(), design -> findFailover(network));
	}

	private OptionalLong findFailover(EffectiveNetwork network) {
		return bond(network).map(bond -> {
			long monitor = cluster.bonding().monitorMillis(bond);
			if (monitor > 0) {
				return OptionalLong.of(monitor + cluster.bonding().downDelayMillis(bond));
			}
			// bonding.txt: a link is down after two intervals without a reply.
			long arp = arpMillis(bond);
			return arp > 0 ? OptionalLong.of(2 * arp) : OptionalLong.empty();
		}).orElse(OptionalLong.empty());
	}

	/** What the design does not say about the hardware, and what its import lacked, as sentences. */
	public List<String> gaps() {
		List<String> gaps = new ArrayList<>(ImportAssumptions.of(cluster).all());
		if (!isAllVirtual()) {
			switchGap().ifPresent(gaps::add);
			powerGap().ifPresent(gaps::add);
		}
		List<EffectiveNode> unplaced = cluster.nodes().stream()
				.filter(n -> cluster.hypervisors().isVirtual(n) && cluster.hypervisors().of(n).isEmpty()).toList();
		if (!unplaced.isEmpty()) {
			gaps.add("The design does not say which hypervisor runs " + Phrases.nodes(unplaced)
					+ ". Add 'hypervisor NAME' to see it fail.");
		}
		if (switches.stream().anyMatch(s -> !areLinked(s, switches.getFirst()))) {
			gaps.add(Phrases.listed(switches.stream().map(Switch::getName)) + " are assumed to be connected. Add 'port N uplink to SWITCH' to see that link fail.");
		}
		List<EffectiveNode> rootless = cluster.nodes().stream().filter(n -> !cluster.partitions().of(n).system().hasRoot()).toList();
		if (!rootless.isEmpty()) {
			gaps.add("The design does not describe the system disk of " + Phrases.nodes(rootless) + ".");
		}
		List<String> devices = undescribedDisks();
		if (!devices.isEmpty()) {
			gaps.add("The design does not describe the disk under " + Phrases.listed(devices.stream()) + ". Add a 'disk' statement to see it fail.");
		}
		return gaps;
	}

	/** Virtual machines have no cables of their own, so the design is not asked for any. */
	boolean isAllVirtual() {
		return switches.isEmpty() && cluster.nodes().stream()
				.allMatch(node -> cluster.hypervisors().isVirtual(node) || cluster.hypervisors().isInCloud(node));
	}

	private List<String> undescribedDisks() {
		Stream<String> physical = cluster.volumes().groups().stream().flatMap(g -> g.physicalVolumes().stream()).filter(p -> p.resource().isEmpty()).map(p -> p.device().value());
		Stream<String> backing = cluster.replication().resources().stream().flatMap(r -> r.volumes().stream()).flatMap(v -> v.copies().stream()).flatMap(d -> d.disk().stream())
				.map(Effective::value).filter(path -> cluster.volumes().at(path).isEmpty());
		return Stream.concat(physical, backing).distinct().filter(path -> cluster.nodes().stream().allMatch(n -> cluster.partitions().of(n).knowsNothingOf(path))).toList();
	}

	/** The sentence of {@link #gaps} on missing switches and cables. */
	public Optional<String> switchGap() {
		return knownGaps.computeIfAbsent(Part.Kind.SWITCH, kind -> findSwitchGap());
	}

	/** The sentence of {@link #gaps} on missing power supplies and cords. */
	public Optional<String> powerGap() {
		return knownGaps.computeIfAbsent(Part.Kind.PDU, kind -> findPowerGap());
	}

	private Optional<String> findSwitchGap() {
		if (switches.isEmpty()) {
			return Optional.of("The design has no switches: add them, and 'via SWITCH' to each NIC, BMC and PDU.");
		}
		List<String> loose = unplugged();
		return loose.isEmpty() ? Optional.empty() : Optional.of("No switch is given for " + Phrases.listed(loose.stream()) + ". Add 'via SWITCH'.");
	}

	private Optional<String> findPowerGap() {
		List<EffectiveNode> unfed = cluster.nodes().stream().filter(n -> feeds(n).isEmpty() || supplies(n).stream().anyMatch(s -> s.getPdu() == null)).toList();
		return unfed.isEmpty() ? Optional.empty() : Optional.of("The design does not say what powers " + Phrases.nodes(unfed) + ". Add 'psu NAME on PDU outlet N'.");
	}

	/** The NICs, BMCs and PDUs that are in use and have no switch. Some may be {@link StandIn}s. */
	public List<Plugged> withoutSwitch() {
		Set<Plugged> used = new LinkedHashSet<>();
		for (EffectiveNode node : cluster.nodes()) {
			cluster.networks().all().forEach(n -> used.addAll(links(node, n)));
			cluster.hardware().bmc(node).ifPresent(used::add);
			used.addAll(cluster.hardware().pdus(node));
			implied().supplies(node).forEach(supply -> used.add(supply.getPdu()));
		}
		return used.stream().filter(p -> p.getSwitch() == null).toList();
	}

	/** The same by their names as parts, and the networks for which a node has no NIC. */
	private List<String> unplugged() {
		Stream<String> undescribed = cluster.nodes().stream().flatMap(n -> cluster.networks().all().stream().filter(x -> links(n, x).isEmpty())
				.flatMap(x -> Parts.of(cluster).network(n, x).stream())).map(Part::name);
		return Stream.concat(withoutSwitch().stream().flatMap(p -> Parts.of(cluster).at(p).stream().limit(1)).map(Part::name), undescribed).toList();
	}

	/** One port for each cable between two switches, also if the design describes both ends. */
	List<SwitchPort> uplinks() {
		return uplinks;
	}

	/** Whether the design says how two switches are connected. */
	boolean areLinked(Switch one, Switch other) {
		return linked.getOrDefault(one, List.of()).contains(other);
	}

	/** Whether a network's bond uses one link for as long as that has a carrier, whatever lies behind it. */
	boolean usesFirstLinkOnly(EffectiveNetwork network) {
		return firstLinkOnly.computeIfAbsent(network.design(), d -> bond(network).filter(b -> b.isActiveBackup() && arpMillis(b) == 0).isPresent());
	}

	static Optional<String> card(Nic nic) {
		return Settings.text(nic, "card").map(Effective::value);
	}

	/** The groups of switches that reach each other. */
	static List<List<Switch>> connected(List<Switch> switches, List<SwitchPort> cables) {
		return groups(switches, (a, b) -> areStacked(a, b) || cables.stream().anyMatch(p -> joins(p, a, b) || joins(p, b, a)));
	}

	/** The connected components of a symmetric relation, each in the order of {@code all}. */
	static <T> List<List<T>> groups(List<T> all, BiPredicate<T, T> joined) {
		List<List<T>> groups = new ArrayList<>();
		List<T> left = new ArrayList<>(all);
		while (!left.isEmpty()) {
			List<T> group = new ArrayList<>(List.of(left.removeFirst()));
			for (int i = 0; i < group.size() && !left.isEmpty(); i++) {
				T member = group.get(i);
				left.removeIf(other -> joined.test(member, other) && group.add(other));
			}
			groups.add(group.size() == all.size() ? all : all.stream().filter(group::contains).toList());
		}
		return groups;
	}

	private static Map<Switch, List<Switch>> index(List<List<Switch>> groups) {
		Map<Switch, List<Switch>> index = new IdentityHashMap<>();
		groups.forEach(group -> group.forEach(s -> index.put(s, group)));
		return index;
	}

	private static boolean areStacked(Switch one, Switch other) {
		return one.getStackedWith() == other || other.getStackedWith() == one;
	}

	private static boolean joins(SwitchPort port, EObject from, EObject to) {
		return port.eContainer() == from && port.getPeer() == to;
	}

	private List<SwitchPort> findUplinks() {
		List<SwitchPort> found = new ArrayList<>();
		List<SwitchPort> oneEnded = new ArrayList<>();
		for (Switch from : switches) {
			for (SwitchPort port : Statements.all(from, SwitchPort.class)) {
				Optional<SwitchPort> otherEnd = oneEnded.stream().filter(p -> joins(p, port.getPeer(), from)).findFirst();
				otherEnd.ifPresent(oneEnded::remove);
				if (otherEnd.isEmpty() && port.getPeer() != from && switches.contains(port.getPeer())) {
					found.add(port);
					oneEnded.add(port);
				}
			}
		}
		return found;
	}

	private List<Nic> findLinks(EffectiveNode node, EffectiveNetwork network) {
		String primary = bond(network).flatMap(b -> Settings.text(b.block(), "primary-link")).map(Effective::value).orElse("");
		ToLongFunction<EffectiveNic> rank = n -> n.link().map(Effective::value).map(l -> primary.equals(String.valueOf(l)) ? -1 : l).orElse(0L);
		return cluster.hardware().nics(node).stream().filter(n -> n.networks().stream().anyMatch(x -> x.design() == network.design()))
				.sorted(Comparator.comparingLong(rank)).map(EffectiveNic::design).toList();
	}

	private static long arpMillis(EffectiveBond bond) {
		return Settings.parsed(bond.block(), "arp-interval", t -> Duration.parse(t.matches("[0-9]+") ? t + "ms" : t)).map(d -> d.value().millis()).orElse(0L);
	}
}
