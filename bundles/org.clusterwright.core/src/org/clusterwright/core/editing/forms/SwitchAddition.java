package org.clusterwright.core.editing.forms;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.NetworkEdits;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Plugged;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;

/** Adds a switch with its cables. The first one gets half of each bond, and the next one the other half. */
final class SwitchAddition {
	private SwitchAddition() {
	}

	static EObject add(Cluster design, Optional<EObject> row, Entries entries) {
		entries.explain("Adds a switch. What If goes by its cables, so choose what is really plugged in.");
		SequencedMap<String, List<? extends Plugged>> cables = cables(design);
		Switch made = NetworkEdits.addSwitch(design, row);
		entries.field("Name", made, FeatureProperty.name(), "");
		entries.optionalField("Address", made, FeatureProperty.of(Literals.SWITCH__ADDRESS), "None");
		entries.choice("Plugged in", cables).forEach(plug -> plug.setSwitch(made));
		return made;
	}

	/** The usual ways to cable what has no switch yet. */
	private static SequencedMap<String, List<? extends Plugged>> cables(Cluster design) {
		EffectiveCluster cluster = Stacks.effective(design);
		List<Plugged> first = new ArrayList<>();
		List<Plugged> second = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			for (EffectiveNic nic : cluster.hardware().nics(node)) {
				if (nic.networks().stream().anyMatch(network -> !cluster.networks().isDirect(network))) {
					boolean isSecond = nic.link().filter(link -> link.value() % 2 == 0).isPresent();
					(isSecond ? second : first).add(nic.design());
				}
			}
			cluster.hardware().bmc(node).ifPresent(first::add);
		}
		// A PDU is the way to fence when the switch of the BMCs has failed.
		(second.isEmpty() ? first : second).addAll(Statements.all(design, Pdu.class));
		first.removeIf(plug -> plug.getSwitch() != null);
		second.removeIf(plug -> plug.getSwitch() != null);
		SequencedMap<String, List<? extends Plugged>> cables = new LinkedHashMap<>();
		if (!first.isEmpty() && !second.isEmpty()) {
			cables.put("The first NIC of each bond, single NICs and the BMCs", first);
		}
		if (second.stream().anyMatch(Nic.class::isInstance)) {
			cables.put("The second NIC of each bond, and the PDUs", second);
		}
		if (!first.isEmpty() || !second.isEmpty()) {
			cables.put("Everything that has no switch yet", Stream.concat(first.stream(), second.stream()).toList());
		}
		cables.put("Nothing yet", List.of());
		return cables;
	}
}
