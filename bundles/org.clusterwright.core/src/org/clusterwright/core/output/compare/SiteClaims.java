package org.clusterwright.core.output.compare;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Plugged;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.FenceTarget;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Address;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;

/** What a cluster has on its site that no other cluster there can have: addresses, MACs, outlets, switch ports, and the machines that it fences. */
final class SiteClaims {
	enum Kind {
		/** Of one cluster alone. */
		OWN,
		/** Of a switch, PDU or router, which may serve several clusters. */
		DEVICE,
		/** What a fence call hits that is not the node's own by its design. */
		FENCED
	}

	/** {@code key} is the same for the same thing in every design, and can be read; {@code owner} is who has it here. */
	record Claim(Kind kind, String key, String owner, Optional<EffectiveNode> node, EObject element, EStructuralFeature feature) {
		boolean excludes(Claim other) {
			return kind != Kind.DEVICE || other.kind != Kind.DEVICE;
		}
	}

	private final EffectiveCluster cluster;
	private final List<Claim> claims = new ArrayList<>();
	private final Map<String, List<Claim>> byKey = new HashMap<>();

	SiteClaims(EffectiveCluster cluster) {
		this.cluster = cluster;
		cluster.addressOwners().all().forEach(this::address);
		cluster.services().floatingAddresses().forEach((ip, address) -> add(Kind.OWN, address.toString(), "a service", Optional.empty(), ip.design(), Literals.NAMED__NAME));
		cluster.guests().all().forEach(g -> g.nics().forEach(n -> add(Kind.OWN, n.mac().value().toString(), "the guest " + g.name().value(), Optional.empty(),
				n.mac().isSet() ? n.design() : g.design(), n.mac().isSet() ? Literals.GUEST_NIC__MAC : Literals.NAMED__NAME)));
		// Told also of a host that both designs have: its node is left out here.
		cluster.replication().resources().forEach(r -> r.hosts().forEach(h -> add(Kind.OWN, "TCP port " + h.port().value() + " on " + h.node().hostName().value(),
				"the DRBD resource " + r.name().value(), Optional.empty(), r.design(), Literals.NAMED__NAME)));
		Statements.all(cluster.design(), Pdu.class).forEach(p -> plugged(p, "the PDU " + p.getName(), Optional.empty()));
		for (EffectiveNode node : cluster.nodes()) {
			Optional<EffectiveNode> owner = Optional.of(node);
			String name = node.name().value();
			for (Nic nic : Statements.all(node.design(), Nic.class)) {
				if (nic.getMac() != null) {
					add(Kind.OWN, nic.getMac().toString(), nic.getName() + " of " + name, owner, nic, Literals.NIC__MAC);
				}
				plugged(nic, nic.getName() + " of " + name, owner);
			}
			Statements.all(node.design(), Bmc.class).forEach(b -> plugged(b, "the BMC of " + name, owner));
			for (Psu psu : Statements.all(node.design(), Psu.class)) {
				if (psu.getPdu() != null && psu.getOutlet() != null) {
					add(Kind.OWN, socket("outlet", String.valueOf(psu.getOutlet()), psu.getPdu(), psu.getPdu().getAddress()), name, owner, psu, Literals.PSU__OUTLET);
				}
			}
			cluster.fencing().methods(node).stream().map(EffectiveFenceMethod::calls).flatMap(List::stream).filter(c -> c.device().isPresent()).forEach(this::fenced);
		}
	}

	List<Claim> all() {
		return claims;
	}

	List<Claim> of(String key) {
		return byKey.getOrDefault(key, List.of());
	}

	private void add(Kind kind, String key, String owner, Optional<EffectiveNode> node, EObject element, EStructuralFeature feature) {
		Claim claim = new Claim(kind, key, owner, node, element, feature);
		List<Claim> same = byKey.computeIfAbsent(key, k -> new ArrayList<>());
		// An outlet is switched off and on again.
		if (same.stream().noneMatch(c -> c.kind() == kind && c.node().equals(node))) {
			same.add(claim);
			claims.add(claim);
		}
	}

	private void address(AddressOwners.Owner owner) {
		if (owner.kind() == AddressOwners.Kind.HOST) {
			return; // it may well be the other cluster's node that is named here
		}
		boolean own = owner.kind() == AddressOwners.Kind.NODE || owner.kind() == AddressOwners.Kind.BMC;
		add(own ? Kind.OWN : Kind.DEVICE, owner.address().toString(), owner.toString(), owner.node(), owner.element(), owner.element() instanceof Bmc ? Literals.BMC__ADDRESS : Literals.NAMED__NAME);
	}

	private void plugged(Plugged plugged, String owner, Optional<EffectiveNode> node) {
		Switch unit = plugged.getSwitch();
		if (unit != null && plugged.getSwitchPort() != null) {
			add(plugged instanceof Pdu ? Kind.DEVICE : Kind.OWN, socket("port", plugged.getSwitchPort(), unit, unit.getAddress()), owner, node, plugged, Literals.PLUGGED__SWITCH_PORT);
		}
	}

	/** Switches and PDUs are the same in two designs when they have the same address, or the same name where they have none. */
	private String socket(String word, String number, Named unit, Address address) {
		return word + " " + number + " of " + (address == null ? cluster.hostNames().fullName(unit, unit.getName()).value() : address);
	}

	/** What a call hits that is not the node's by this design: the other design may know whose it is. */
	private void fenced(EffectiveFenceCall call) {
		FenceCall design = call.design();
		Optional<EffectiveNode> node = Optional.of(call.victim());
		String owner = "the fencing of " + call.victim().name().value();
		switch (cluster.fenceTargets().of(call)) {
			case FenceTarget.Outlet o when o.isDescribed() && !o.fed().contains(call.victim()) ->
				add(Kind.FENCED, socket("outlet", o.plug(), o.pdu().get(), o.pdu().get().getAddress()), owner, node, design, Literals.FENCE_CALL__PARAMETERS);
			case FenceTarget.Unknown u when call.plug().isEmpty() -> call.address().map(p -> p.value()).flatMap(a -> AddressOwners.address(a.value())
					.or(() -> cluster.addressOwners().of(a.value()).map(AddressOwners.Owner::address)).map(x -> Map.entry(a, x)))
					.ifPresent(a -> add(Kind.FENCED, a.getValue().toString(), owner, node, a.getKey().origin() instanceof Origin.Set s ? s.element() : design,
							a.getKey().origin() instanceof Origin.Set s ? s.feature() : Literals.FENCE_CALL__DEVICE));
			default -> {
			}
		}
	}
}
