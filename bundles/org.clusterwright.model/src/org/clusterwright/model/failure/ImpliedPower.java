package org.clusterwright.model.failure;

import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.FenceTarget;
import org.clusterwright.model.effective.StandIn;
import org.clusterwright.model.effective.Statements;

/** A fence device with outlets is a PDU. It feeds the nodes that it fences, unless those name their power supplies. */
final class ImpliedPower {
	private final Map<String, Pdu> pdus = new LinkedHashMap<>();
	private final Map<EffectiveNode, Map<String, Psu>> supplies = new IdentityHashMap<>();
	private final Map<Psu, EffectiveNode> owners = new HashMap<>();

	ImpliedPower(EffectiveCluster cluster) {
		for (EffectiveNode node : cluster.nodes()) {
			if (Statements.all(node.design(), Psu.class).isEmpty()) {
				cluster.fencing().allMethods(node).stream().flatMap(method -> method.calls().stream())
						.filter(call -> call.goesThrough("outlet")).forEach(call -> add(cluster, call));
			}
		}
	}

	private void add(EffectiveCluster cluster, EffectiveFenceCall call) {
		if (cluster.fenceTargets().of(call) instanceof FenceTarget.Outlet outlet && !outlet.unit().isEmpty()) {
			Pdu pdu = outlet.pdu().orElseGet(() -> pdus.computeIfAbsent(outlet.unit(), _ -> pdu(cluster, call)));
			Map<String, Psu> own = supplies.computeIfAbsent(call.victim(), _ -> new LinkedHashMap<>());
			Psu supply = StandIn.of(call.design(), DesignFactory.eINSTANCE.createPsu());
			supply.setName("power");
			supply.setPdu(pdu);
			supply.setOutlet(outlet.plug().matches("[0-9]{1,9}") ? Long.valueOf(outlet.plug()) : null);
			own.putIfAbsent(outlet.toString(), supply);
			owners.put(supply, call.victim());
		}
	}

	private static Pdu pdu(EffectiveCluster cluster, EffectiveFenceCall call) {
		Pdu pdu = StandIn.of(call.design().getDevice(), DesignFactory.eINSTANCE.createPdu());
		pdu.setName(call.device().orElseThrow().name().value());
		call.address().map(address -> address.value().value()).flatMap(text -> AddressOwners.address(text)
				.or(() -> cluster.addressOwners().of(text).map(AddressOwners.Owner::address)))
				.ifPresent(pdu::setAddress);
		return pdu;
	}

	Collection<Pdu> pdus() {
		return pdus.values();
	}

	List<Psu> supplies(EffectiveNode node) {
		return List.copyOf(supplies.getOrDefault(node, Map.of()).values());
	}

	Optional<Psu> supply(EffectiveNode node, FenceTarget.Outlet outlet) {
		return Optional.ofNullable(supplies.getOrDefault(node, Map.of()).get(outlet.toString()));
	}

	Optional<EffectiveNode> owner(Psu supply) {
		return Optional.ofNullable(owners.get(supply));
	}
}
