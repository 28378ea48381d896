package org.clusterwright.core.editing.forms;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.ReferenceProperty;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.Regions.Region;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.EObject;

/** The NICs that a node has in a bond, typed by name. A NIC that is left out stays on the node, in no bond. */
public record BondMembersProperty(String bond) implements Property {
	private static final ReferenceProperty BOND = ReferenceProperty.of(Literals.NIC__BOND);

	@Override
	public Optional<String> written(EObject node) {
		List<String> names = members(node).stream().map(Nic::getName).toList();
		return names.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", names));
	}

	@Override
	public Optional<Effective<String>> effective(EffectiveCluster cluster, EObject node) {
		return written(node).map(names -> Effective.set(names, members(node).getFirst(), Literals.NIC__BOND));
	}

	@Override
	public void write(EObject node, String text) {
		complaint(node, text).ifPresent(reason -> {
			throw new RefusedEdit(reason);
		});
		List<Nic> before = members(node);
		for (Nic nic : nics(node)) {
			boolean isWanted = names(text).contains(nic.getName());
			if (isWanted != before.contains(nic)) {
				// This also drops its link number, which belongs to the bond that it leaves.
				BOND.erase(nic);
				if (isWanted) {
					BOND.write(nic, bond);
				}
			}
		}
	}

	@Override
	public void erase(EObject node) {
		members(node).forEach(BOND::erase);
	}

	@Override
	public Optional<String> complaint(EObject node, String text) {
		List<String> known = nics(node).stream().map(Nic::getName).toList();
		return names(text).stream().filter(name -> !known.contains(name)).findFirst()
				.map(name -> ElementNames.name(node) + " has no NIC called '" + name + "'. Add the NIC first.");
	}

	@Override
	public List<Region> regions(EObject node) {
		return members(node).stream().flatMap(nic -> BOND.regions(nic).stream()).toList();
	}

	@Override
	public String help(EObject node) {
		return "The node's NICs in this bond.\nTakes the names of NICs; separate multiple values with commas.";
	}

	private List<Nic> members(EObject node) {
		return nics(node).stream().filter(nic -> nic.getBond() != null && bond.equals(nic.getBond().getName()))
				.toList();
	}

	private static List<Nic> nics(EObject node) {
		return Statements.all((Block) node, Nic.class);
	}

	private static List<String> names(String text) {
		return Stream.of(text.split("[,\\s]+")).filter(name -> !name.isEmpty()).toList();
	}
}
