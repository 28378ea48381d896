package org.clusterwright.core.diagram.whatif;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.diagram.whatif.Improvement.Step;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Plugged;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.failure.Wiring;
import org.clusterwright.model.text.WordList;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Advice on switches and power cords, which leads to the NIC, BMC, PDU or power supply that must change. */
final class CablingAdvice {
	private static final int MOST_NAMES = 3;

	private CablingAdvice() {
	}

	/** Present if the outcome is unknown because the design leaves cables out. */
	static Optional<FailureAdvice> forGap(EffectiveCluster cluster, Matrix.Row row) {
		Wiring wiring = Wiring.of(cluster);
		List<String> unknowns = Predictions.of(cluster).failure(row.cases().getFirst()).unknowns();
		if (isAmong(wiring.switchGap(), unknowns)) {
			return Optional.of(missingSwitches(cluster));
		}
		return isAmong(wiring.powerGap(), unknowns) ? missingCords(cluster) : Optional.empty();
	}

	private static boolean isAmong(Optional<String> gap, List<String> unknowns) {
		return gap.isPresent() && unknowns.stream().anyMatch(unknown -> unknown.startsWith(gap.get()));
	}

	private static FailureAdvice missingSwitches(EffectiveCluster cluster) {
		Wiring wiring = Wiring.of(cluster);
		List<Plugged> loose = wiring.withoutSwitch().stream()
				.filter(end -> EcoreUtil.isAncestor(cluster.design(), end)).toList();
		if (wiring.switches().size() == 1 && loose.stream().anyMatch(CablingAdvice::isOtherHalfOfBond)) {
			return new FailureAdvice("Add a second switch for the other NIC of each bond.",
					cluster.nodes().getFirst().design(), Step.ADD_SWITCH);
		} else if (loose.size() == 1) {
			return new FailureAdvice("Choose the switch that " + name(loose.getFirst()) + " is plugged into.",
					loose.getFirst(), Step.SHOW_SWITCH);
		} else if (!loose.isEmpty()) {
			return new FailureAdvice("Choose a switch for " + names(loose) + ".", loose.getFirst(),
					Step.SHOW_CABLES);
		}
		for (EffectiveNode node : cluster.nodes()) {
			for (EffectiveNetwork network : cluster.networks().all()) {
				if (wiring.links(node, network).isEmpty()) {
					return new FailureAdvice("Add the NIC of " + node.name().value() + " for the network "
							+ network.name().value() + ", and choose its switch.", node.design(), Step.SHOW_FORM);
				}
			}
		}
		return new FailureAdvice("Add the PDUs that the fence devices use, and choose their switches.",
				cluster.nodes().getFirst().design(), Step.ADD_PDU);
	}

	private static boolean isOtherHalfOfBond(Plugged end) {
		return end instanceof Nic nic && nic.getBond() != null && nic.eContainer() instanceof Node node
				&& Statements.all(node, Nic.class).stream()
						.anyMatch(other -> other.getBond() == nic.getBond() && other.getSwitch() != null);
	}

	private static Optional<FailureAdvice> missingCords(EffectiveCluster cluster) {
		Wiring wiring = Wiring.of(cluster);
		for (EffectiveNode node : cluster.nodes()) {
			String name = node.name().value();
			for (Psu supply : wiring.supplies(node)) {
				if (supply.getPdu() == null) {
					return Optional.of(new FailureAdvice("Choose the PDU that feeds " + supply.getName() + " of "
							+ name + ".", supply, Step.SHOW_POWER_CORD));
				}
			}
			if (wiring.feeds(node).isEmpty()) {
				return Optional.of(new FailureAdvice("Add the power supplies of " + name + ".", node.design(),
						Step.ADD_POWER_SUPPLY));
			}
		}
		return Optional.empty();
	}

	static FailureAdvice secondPdu(EffectiveCluster cluster, EObject element) {
		String text = "Feed each node from two PDUs.";
		for (EffectiveNode node : cluster.nodes()) {
			if (cluster.hardware().pdus(node).size() < 2) {
				List<Psu> supplies = Wiring.of(cluster).supplies(node);
				// With a second PDU and a second cord in the design, only the cord is in the wrong place.
				return supplies.size() > 1 && Statements.all(cluster.design(), Pdu.class).size() > 1
						? new FailureAdvice(text, supplies.getLast(), Step.SHOW_POWER_CORD)
						: new FailureAdvice(text, element, Step.ADD_PDU);
			}
		}
		return new FailureAdvice(text, element, Step.SHOW_FORM);
	}

	static FailureAdvice secondSwitch(EffectiveCluster cluster) {
		Node node = cluster.nodes().getFirst().design();
		if (Wiring.of(cluster).switches().size() < 2) {
			return new FailureAdvice("Add a second switch, and spread each bond over both.", node, Step.ADD_SWITCH);
		}
		String text = "Spread each bond over two independent switches.";
		List<Nic> nics = Statements.all(node, Nic.class);
		return nics.isEmpty() ? new FailureAdvice(text, node, Step.SHOW_FORM)
				: new FailureAdvice(text, nics.getFirst(), Step.SHOW_CABLES);
	}

	private static String names(List<Plugged> ends) {
		List<String> names = ends.stream().map(CablingAdvice::name).toList();
		return names.size() <= MOST_NAMES ? WordList.of(names)
				: names.getFirst() + " and " + (names.size() - 1) + " more";
	}

	private static String name(Plugged end) {
		String name = end instanceof Named named ? named.getName() : "the BMC";
		return end.eContainer() instanceof Node node ? name + " of " + node.getName() : name;
	}
}
