package org.clusterwright.model.failure;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Plugged;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.FenceTarget;
import org.clusterwright.model.values.Address;

/**
 * A fence call followed through the cabling: which device it talks to, and what that device takes away.
 *
 * @param device the BMC or PDU, if the design describes it
 * @param node the node that it stops by itself, as a BMC does
 * @param supplies the power supplies that it switches
 * @param assumed whether the design does not say what it takes away, so that it is taken to be the victim
 * @param useless whether it always fails
 */
public record FencePath(EffectiveFenceCall call, String name, Optional<Plugged> device, Optional<Address> address, Optional<EffectiveNode> node, List<Psu> supplies,
		boolean assumed, boolean useless) {

	private record Known(Map<EffectiveFenceCall, FencePath> paths) {
	}

	public static FencePath of(EffectiveCluster cluster, EffectiveFenceCall call) {
		return cluster.theme(Known.class, () -> new Known(new IdentityHashMap<>())).paths().computeIfAbsent(call, same -> follow(cluster, call));
	}

	private static FencePath follow(EffectiveCluster cluster, EffectiveFenceCall call) {
		Optional<String> written = call.address().map(p -> p.value().value());
		Optional<AddressOwners.Owner> owner = written.flatMap(cluster.addressOwners()::of);
		Optional<Address> address = owner.map(AddressOwners.Owner::address).or(() -> written.flatMap(AddressOwners::address));
		Optional<Plugged> device = owner.map(AddressOwners.Owner::element).filter(Plugged.class::isInstance).map(Plugged.class::cast)
				.or(() -> call.device().filter(d -> owner.isEmpty()).map(d -> d.design().getPdu()));
		String name = device.map(d -> d instanceof Pdu pdu ? pdu.getName() : owner.orElseThrow().toString()).or(() -> call.device().map(d -> d.name().value())).orElse("");
		Optional<EffectiveNode> victim = Optional.of(call.victim());
		if (PingedTargets.isPinged(call)) {
			return new FencePath(call, name, device, address, victim.filter(node -> call.goesThrough("target")),
					List.of(), false, PingedTargets.isRefused(cluster, call));
		}
		if (call.device().isEmpty() || call.goesThrough("nothing")
				|| cluster.hypervisors().wronglyAsked(call).isPresent()) {
			return new FencePath(call, name, device, address, Optional.empty(), List.of(), false, true);
		}
		if (call.goesThrough("pretense")) {
			return new FencePath(call, name, device, address, Optional.empty(), List.of(), false, false);
		}
		return switch (cluster.fenceTargets().of(call)) {
			case FenceTarget.OfNode target -> new FencePath(call, name, device, address, Optional.of(target.node()), List.of(), false, false);
			case FenceTarget.Outlet outlet -> outlet(Wiring.of(cluster), call, outlet, name, device, address);
			case FenceTarget.NoDevice none -> new FencePath(call, name, device, address, Optional.empty(), List.of(), false, true);
			case FenceTarget.Unknown unknown -> new FencePath(call, name, device, address, victim, List.of(), true, false);
			case FenceTarget.Victim self -> new FencePath(call, name, device, address, victim, List.of(), false, false);
		};
	}

	private static FencePath outlet(Wiring wiring, EffectiveFenceCall call, FenceTarget.Outlet outlet, String name, Optional<Plugged> device, Optional<Address> address) {
		Optional<Psu> implied = wiring.implied().supply(call.victim(), outlet);
		List<Psu> fed = outlet.isDescribed() ? wiring.fedBy(outlet.pdu().orElseThrow(), Long.parseLong(outlet.plug())) : List.of();
		if (implied.isPresent() && fed.isEmpty()) {
			return new FencePath(call, name, implied.map(Psu::getPdu), address, Optional.empty(),
					List.of(implied.get()), true, false);
		}
		List<Psu> own = wiring.supplies(call.victim());
		List<Psu> open = own.stream().filter(s -> s.getPdu() == null || outlet.pdu().filter(p -> p != s.getPdu()).isEmpty() && (s.getOutlet() == null || !outlet.isDescribed())).toList();
		if (!fed.isEmpty() || !own.isEmpty() && open.isEmpty()) {
			return new FencePath(call, name, device, address, Optional.empty(), fed, false, false);
		}
		return new FencePath(call, name, device, address, Optional.of(call.victim()).filter(v -> own.isEmpty()), open, true, false);
	}

	/** Whether the call succeeds when a node makes it. */
	public boolean works(Rack rack, EffectiveNode from) {
		if (useless || !rack.isRunning(from) || rack.failedHypervisor(call).isPresent()
				|| rack.lacksSbdDisks(from, call) || rack.lacksReservedDisks(from, call) || rack.lacksPath(from, call)) {
			return false;
		}
		if (PingedTargets.isPinged(call)) {
			return node.isPresent() || PingedTargets.isSilent(rack, from, call);
		}
		if (call.goesThrough("target") && !rack.isRunning(call.victim())) {
			return false;
		}
		if (device.isPresent()) {
			return rack.reaches(from, device.get());
		}
		if (call.goesThrough("cloud")) {
			return rack.reaches(from, address);
		}
		if (call.goesThrough("multicast") && rack.isCutOff(from)) {
			return false;
		}
		return (!call.isForBmc() || rack.isPowered(call.victim())) && (call.address().isEmpty() || rack.reaches(from, address));
	}

	/** Why it does not work for a node, as a clause. */
	String obstacle(Rack rack, EffectiveNode from) {
		if (useless) {
			return name + " cannot stop a node";
		}
		if (PingedTargets.isPinged(call)) {
			return call.victim().name().value() + " still answers the ping of " + name;
		}
		if (call.goesThrough("target")) {
			return name + " needs the node itself to answer";
		}
		if (rack.failedHypervisor(call).isPresent()) {
			return "the hypervisor " + rack.failedHypervisor(call).get().name() + " does not answer";
		}
		if (rack.lacksReservedDisks(from, call)) {
			return from.name().value() + " cannot reach all disks of " + name;
		}
		if (rack.lacksPath(from, call)) {
			return name + " needs every path to its disks, and " + from.name().value() + " has lost one";
		}
		if (rack.lacksSbdDisks(from, call)) {
			return from.name().value() + " cannot write to the SBD disks";
		}
		if (device.isEmpty() ? call.isForBmc() && !rack.isPowered(call.victim()) : device.get() instanceof Bmc && node.filter(n -> !rack.isPowered(n)).isPresent()) {
			return name + " has no power";
		}
		return device.filter(d -> !rack.answers(d)).isPresent() ? name + " does not answer" : from.name().value() + " cannot reach " + name;
	}
}
