package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Plugged;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.effective.EffectiveBond;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.EObject;

/** What a node loses with a single thing: all links of a bond, all ways to fence it, all its power. Switches that are stacked count as one. */
public final class SinglePoints {
	public enum Loss {
		BOND, FENCING, POWER
	}

	/** The {@code elements} of a node all depend on {@code bars}: one switch, the switches of a stack, or one PDU if the design names it. */
	public record Found(Loss loss, EffectiveNode node, List<EObject> elements, List<? extends EObject> bars, String text) {
	}

	private final EffectiveCluster cluster;
	private final List<Found> all = new ArrayList<>();

	private SinglePoints(EffectiveCluster cluster) {
		this.cluster = cluster;
		Wiring wiring = Wiring.of(cluster);
		List<Rack> outages = wiring.switches().stream().filter(s -> wiring.stack(s).getFirst() == s).map(s -> Rack.without(cluster, s)).toList();
		for (EffectiveNode node : cluster.nodes()) {
			cluster.bonding().all().forEach(bond -> outages.forEach(rack -> bond(node, bond, rack)));
			cluster.hardware().bmc(node).ifPresent(bmc -> outages.forEach(rack -> fencing(node, bmc, rack)));
			power(node);
		}
	}

	public static SinglePoints of(EffectiveCluster cluster) {
		return cluster.theme(SinglePoints.class, () -> new SinglePoints(cluster));
	}

	public List<Found> all(Loss loss) {
		return all.stream().filter(f -> f.loss() == loss).toList();
	}

	private void bond(EffectiveNode node, EffectiveBond bond, Rack rack) {
		List<Nic> nics = cluster.hardware().members(node, bond).stream().map(EffectiveNic::design).toList();
		if (nics.size() > 1 && nics.stream().noneMatch(rack::hasCarrier)) {
			List<EObject> elements = Stream.<EObject>concat(Stream.of(bond.design()), nics.stream()).toList();
			all.add(new Found(Loss.BOND, node, elements, switches(nics), "all links of " + bond.name().value() + " are on " + names(switches(nics))));
		}
	}

	/** A method needs all of its PDUs, so one of them on the BMC's switch is enough. */
	private void fencing(EffectiveNode node, Bmc bmc, Rack rack) {
		List<Pdu> pdus = rack.answers(bmc) ? List.of() : cluster.hardware().pdus(node).stream().filter(p -> !rack.answers(p)).toList();
		if (!pdus.isEmpty() && cluster.fencing().allMethods(node).stream().noneMatch(m -> isLeft(m, rack))) {
			List<Switch> switches = switches(Stream.concat(Stream.of(bmc), pdus.stream()).toList());
			all.add(new Found(Loss.FENCING, node, List.of(bmc), switches, "its BMC and " + pdus.stream().map(Pdu::getName).collect(Collectors.joining(", ")) + " are on "
					+ names(switches) + "; if that fails, the node cannot be fenced"));
		}
	}

	private boolean isLeft(EffectiveFenceMethod method, Rack rack) {
		return !method.calls().isEmpty() && method.calls().stream().map(c -> FencePath.of(cluster, c)).allMatch(p -> !p.useless() && p.device().map(rack::answers).orElse(true));
	}

	private void power(EffectiveNode node) {
		List<Psu> supplies = Statements.all(node.design(), Psu.class);
		Set<Pdu> pdus = new HashSet<>();
		supplies.forEach(s -> pdus.add(s.getPdu()));
		Optional<EObject> pdu = pdus.size() == 1 ? Optional.ofNullable(pdus.iterator().next()) : Optional.empty();
		if (supplies.size() == 1) {
			all.add(new Found(Loss.POWER, node, List.copyOf(supplies), pdu.stream().toList(), "it has a single power supply" + pdu.map(p -> ", on " + ((Named) p).getName()).orElse("")));
		} else if (pdu.isPresent()) {
			all.add(new Found(Loss.POWER, node, List.copyOf(supplies), pdu.stream().toList(), "all its power supplies are on " + ((Named) pdu.get()).getName()));
		}
	}

	private static List<Switch> switches(List<? extends Plugged> plugged) {
		return plugged.stream().map(Plugged::getSwitch).distinct().toList();
	}

	private static String names(List<Switch> switches) {
		return switches.stream().map(Switch::getName).collect(Collectors.joining(" and ")) + (switches.size() > 1 ? ", which are stacked" : "");
	}

	public boolean isOn(EffectiveNode node, EObject element) {
		return all.stream().anyMatch(f -> f.node() == node && f.elements().contains(element));
	}

	public boolean isBar(EObject bar) {
		return all.stream().anyMatch(f -> f.bars().contains(bar));
	}

	/** Why, for a thing of a node or a bar. */
	public List<String> tip(EffectiveNode node, EObject element) {
		return all.stream().filter(f -> f.node() == node && f.elements().contains(element)).map(f -> "single point of failure: " + f.text()).distinct().toList();
	}

	/** Everything as sentences, each with the element that it is about. */
	public Map<String, EObject> sentences() {
		Map<String, EObject> sentences = new LinkedHashMap<>();
		all.forEach(f -> sentences.putIfAbsent(f.node().name().value() + ": " + f.text(), f.elements().get(f.elements().size() - 1)));
		return sentences;
	}
}
