package org.clusterwright.model.failure;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Plugged;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveTarget;
import org.clusterwright.model.effective.Hypervisors;
import org.clusterwright.model.effective.SbdSetup;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.effective.Votes;
import org.clusterwright.model.failure.Part.Kind;
import org.clusterwright.model.values.Address;
import org.eclipse.emf.ecore.EObject;

/**
 * The hardware after some parts have failed: what has power, and what reaches what. Whatever the design does not plug in anywhere is unaffected by the failure of a
 * switch or PDU; in {@link #worstCase()} it hangs on the one that failed.
 */
public final class Rack {
	private final EffectiveCluster cluster;
	private final Wiring wiring;
	private final Set<Part> failed;
	private final boolean worstCase;
	private final Disks disks;
	private final Map<Kind, Set<EObject>> broken = new EnumMap<>(Kind.class);
	private final Map<EffectiveNode, Boolean> running = new IdentityHashMap<>();
	private final Map<Network, Map<EffectiveNode, List<Nic>>> active = new IdentityHashMap<>();
	private List<List<Switch>> connected;

	private Rack(EffectiveCluster cluster, Collection<Part> failed, boolean worstCase) {
		this.cluster = cluster;
		this.wiring = Wiring.of(cluster);
		this.failed = Collections.unmodifiableSet(new LinkedHashSet<>(failed));
		this.worstCase = worstCase;
		this.disks = new Disks(cluster, this.failed, worstCase, (node, target) -> paths(node, target) == 0);
		for (Part part : failed) {
			switch (part.kind()) {
				case STACK -> wiring.stack((Switch) part.design()).forEach(s -> add(Kind.SWITCH, s));
				case CARD -> Statements.all(part.node().orElseThrow().design(), Nic.class).stream()
						.filter(n -> Wiring.card(n).equals(Wiring.card((Nic) part.design()))).forEach(n -> add(Kind.NIC, n));
				default -> add(part.kind(), part.design());
			}
		}
	}

	public static Rack of(EffectiveCluster cluster, Collection<Part> failed) {
		return new Rack(cluster, failed, false);
	}

	/** With a switch down, and all that are stacked with it. */
	static Rack without(EffectiveCluster cluster, Switch stack) {
		return of(cluster, List.of(new Part(Kind.STACK, "", Optional.empty(), stack, "")));
	}

	/** The same failures, with everything that the design leaves open turning out badly. */
	public Rack worstCase() {
		return new Rack(cluster, failed, true);
	}

	/** With more parts failed. */
	public Rack and(Collection<Part> more) {
		return new Rack(cluster, Stream.concat(failed.stream(), more.stream()).toList(), worstCase);
	}

	EffectiveCluster cluster() {
		return cluster;
	}

	public Set<Part> failed() {
		return failed;
	}

	public boolean isPowered(EffectiveNode node) {
		List<Psu> supplies = wiring.feeds(node);
		return !has(Kind.POWER, node.design()) && !isDown(cluster.hypervisors().of(node))
				&& (supplies.isEmpty() ? !isSuspect(Kind.PDU) : supplies.stream().anyMatch(this::feeds));
	}

	/** Whether a hypervisor is known and has failed. */
	public boolean isDown(Optional<Hypervisors.Hypervisor> hypervisor) {
		return has(Kind.HYPERVISOR) && hypervisor.map(Parts.of(cluster)::of).filter(failed::contains).isPresent();
	}

	public boolean feeds(Psu supply) {
		return !has(Kind.SUPPLY, supply) && (supply.getPdu() == null ? !isSuspect(Kind.PDU) : !has(Kind.PDU, supply.getPdu()));
	}

	/** Whether it has power, a working kernel and its system disk. */
	public boolean isRunning(EffectiveNode node) {
		return running.computeIfAbsent(node, n -> isPowered(n) && !has(Kind.NODE, n.design()) && !disks.isSystemLost(n));
	}

	/** How many portals of a target a node reaches, whatever the state of the node itself. */
	long paths(EffectiveNode node, EffectiveTarget target) {
		if (has(Kind.ISCSI_TARGET, target.design())) {
			return 0;
		}
		List<Part> parts = Parts.of(cluster).at(target.design());
		return IntStream.range(0, target.portals().size()).filter(i -> !failed.contains(parts.get(i + 1)))
				.mapToObj(i -> wiring.towards(Optional.of(target.portals().get(i).value().address())))
				.filter(network -> network.map(n -> isAttached(node, n)).orElse(!isSuspect(Kind.SWITCH))).count();
	}

	/** Whether a call cannot remove a key, which it must do on every disk. */
	boolean lacksReservedDisks(EffectiveNode from, EffectiveFenceCall call) {
		return reservedDisks(call).anyMatch(disk -> disks.isLost(from, disk));
	}

	/** Whether a path to a disk of the call is down, and its agent is known to fail then on some stack. */
	boolean mayLackPath(EffectiveNode from, EffectiveFenceCall call) {
		return !needsEveryPathOn(call).isEmpty() && reservedDisks(call).flatMap(disk -> cluster.iscsi().under(disk).stream())
				.anyMatch(target -> paths(from, target) < target.portals().size());
	}

	/** The same, on the design's stack. */
	boolean lacksPath(EffectiveNode from, EffectiveFenceCall call) {
		return mayLackPath(from, call) && needsEveryPathOn(call).contains(cluster.stack().name().toString());
	}

	private static List<String> needsEveryPathOn(EffectiveFenceCall call) {
		return call.device().map(device -> AgentNeeds.facts(device.agent().value(), "every-path")).orElse(List.of());
	}

	private static Stream<String> reservedDisks(EffectiveFenceCall call) {
		return call.goesThrough("keys") ? call.parameter("devices").stream().flatMap(list -> Stream.of(list.value().value().strip().split("[,\\s]+")))
				: Stream.empty();
	}

	public boolean isUp(Switch networkSwitch) {
		return !has(Kind.SWITCH, networkSwitch);
	}

	/** Whether the NIC, its cable and its switch work, whatever the state of its node. */
	public boolean hasCarrier(Nic nic) {
		return !has(Kind.NIC, nic) && isCabled(nic);
	}

	/** The NICs that carry a node's traffic on a network. An active-backup bond starts on its first link. */
	public List<Nic> activeLinks(EffectiveNode node, EffectiveNetwork network) {
		return active.computeIfAbsent(network.design(), d -> new IdentityHashMap<>()).computeIfAbsent(node, n -> {
			List<Nic> links = wiring.links(node, network);
			List<Nic> working = isCut(node, network) ? List.of() : links.stream().filter(this::hasCarrier).toList();
			boolean first = wiring.usesFirstLinkOnly(network);
			if (working.size() < links.size() && wiring.bondFailover(network).isEmpty()) {
				// A bond that does not watch its links keeps sending into a dead one.
				return first && working.contains(links.getFirst()) ? List.of(links.getFirst()) : List.of();
			}
			return first && working.size() > 1 ? List.of(working.getFirst()) : working;
		});
	}

	/** Whether a node has a working link to a network, whatever the state of the node itself. */
	public boolean isAttached(EffectiveNode node, EffectiveNetwork network) {
		return wiring.links(node, network).isEmpty() ? !isCut(node, network) && !isSuspect(Kind.SWITCH) : !activeLinks(node, network).isEmpty();
	}

	boolean isCutOff(EffectiveNode node) {
		List<EffectiveNetwork> networks = cluster.networks().all();
		return !networks.isEmpty() && networks.stream().noneMatch(network -> isAttached(node, network));
	}

	public boolean reaches(EffectiveNode from, EffectiveNode to, EffectiveNetwork network) {
		if (!isRunning(to) || !isAttached(to, network)) {
			return false;
		}
		List<Nic> far = activeLinks(to, network);
		for (Nic nic : far) {
			if (reaches(from, network, nic.getSwitch())) {
				return true;
			}
		}
		return far.isEmpty() && reaches(from, network, null);
	}

	/** Whether a BMC or PDU works, and has power and a link. */
	public boolean answers(Plugged device) {
		boolean works = device instanceof Bmc ? !has(Kind.BMC, device) && cluster.node((Node) device.eContainer()).filter(this::isPowered).isPresent() : !has(Kind.PDU, device);
		return works && isCabled(device) && wiring.network(device).filter(n -> has(Kind.NETWORK, n.design())).isEmpty();
	}

	/** Whether a node reaches a BMC or PDU. */
	public boolean reaches(EffectiveNode from, Plugged device) {
		return answers(device) && wiring.network(device).map(n -> reaches(from, n, device.getSwitch())).orElseGet(() -> isRunning(from));
	}

	/** Whether a node reaches a host whose cabling the design cannot describe. Without an address, it is on a network with a gateway, else on the cluster's. */
	public boolean reaches(EffectiveNode from, Optional<Address> host) {
		return isRunning(from) && wiring.towards(host).map(n -> isAttached(from, n)).orElse(!isSuspect(Kind.SWITCH));
	}

	/** Whether a node reaches the quorum disk or the host of the quorum device. */
	public boolean reachesQuorumDevice(EffectiveNode from) {
		return Votes.of(cluster).device().filter(device -> !has(Kind.QUORUM_DEVICE) && isRunning(from)
				&& !isDown(device.host().flatMap(cluster.hypervisors()::under)) && device.host()
				.map(host -> reaches(from, AddressOwners.address(host).or(() -> cluster.addressOwners().of(host).map(AddressOwners.Owner::address))))
				.orElseGet(() -> cluster.quorum().disk().flatMap(disk -> Settings.text(disk, "device"))
						.filter(disk -> disks.isLost(from, disk.value())).isEmpty())).isPresent();
	}

	/** The running nodes, grouped by who reaches whom over any of corosync's rings. */
	public List<List<EffectiveNode>> partitions() {
		List<EffectiveNetwork> rings = wiring.rings();
		return Wiring.groups(cluster.nodes().stream().filter(this::isRunning).toList(), (a, b) -> !has(Kind.HEARTBEAT, a.design()) && !has(Kind.HEARTBEAT, b.design())
				&& (rings.isEmpty() ? a == b || !isSuspect(Kind.SWITCH) : rings.stream().anyMatch(r -> reaches(a, b, r))));
	}

	/** The hypervisor whose failure keeps a fence call from working: the device's, or the victim's if it is asked. */
	public Optional<Hypervisors.Hypervisor> failedHypervisor(EffectiveFenceCall call) {
		if (!has(Kind.HYPERVISOR)) {
			return Optional.empty();
		}
		Hypervisors hypervisors = cluster.hypervisors();
		return Stream.of(hypervisors.under(call), hypervisors.of(call.victim()).filter(h -> Hypervisors.isAsked(call)))
				.filter(this::isDown).flatMap(Optional::stream).findFirst();
	}

	/** Whether a call of fence_sbd cannot write its message, which must reach more than half of the disks. */
	boolean lacksSbdDisks(EffectiveNode from, EffectiveFenceCall call) {
		if (!call.isForSbd()) {
			return false;
		}
		List<String> paths = call.parameter("devices").map(p -> List.of(p.value().value().strip().split(" *[,;] *")))
				.or(() -> cluster.stack().sbd(cluster).map(SbdSetup::disks)).orElse(List.of());
		return !paths.isEmpty() && 2 * paths.stream().filter(path -> disks.isLost(from, path)).count() >= paths.size();
	}

	Disks disks() {
		return disks;
	}

	boolean has(Kind kind) {
		return broken.containsKey(kind);
	}

	boolean has(Kind kind, EObject design) {
		return broken.getOrDefault(kind, Set.of()).contains(design);
	}

	/** Whether something that is plugged in nowhere is taken to hang on a failed switch or PDU. */
	private boolean isSuspect(Kind kind) {
		return worstCase && has(kind);
	}

	private boolean isCabled(Plugged plugged) {
		return !has(Kind.CABLE, plugged) && (plugged.getSwitch() == null ? !isSuspect(Kind.SWITCH) : isUp(plugged.getSwitch()));
	}

	private boolean isCut(EffectiveNode node, EffectiveNetwork network) {
		return has(Kind.NETWORK, network.design()) || has(Kind.NODE_NETWORK, network.design())
				&& failed.stream().anyMatch(p -> p.kind() == Kind.NODE_NETWORK && p.design() == network.design() && p.node().orElseThrow() == node);
	}

	/** {@code to} is null where the design names no switch. */
	private boolean reaches(EffectiveNode from, EffectiveNetwork network, Switch to) {
		if (!isRunning(from) || !isAttached(from, network)) {
			return false;
		}
		List<Nic> near = activeLinks(from, network);
		return near.isEmpty() || near.stream().anyMatch(n -> areConnected(n.getSwitch(), to));
	}

	private boolean areConnected(Switch one, Switch other) {
		if (one == other || one == null || other == null || !wiring.areLinked(one, other)) {
			return true;
		}
		if (connected == null) {
			connected = Wiring.connected(wiring.switches().stream().filter(this::isUp).toList(), wiring.uplinks().stream().filter(p -> !has(Kind.UPLINK, p)).toList());
		}
		return connected.stream().anyMatch(group -> group.contains(one) && group.contains(other));
	}

	private void add(Kind kind, EObject design) {
		broken.computeIfAbsent(kind, k -> new HashSet<>()).add(design);
	}
}
