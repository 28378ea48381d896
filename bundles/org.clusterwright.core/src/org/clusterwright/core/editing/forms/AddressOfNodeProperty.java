package org.clusterwright.core.editing.forms;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.properties.NodeAddressProperty;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.Regions.Region;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.IpVersion;
import org.eclipse.emf.ecore.EObject;

/** One node's address as a property of the network, for a table that has a row for each network. */
public record AddressOfNodeProperty(String node, IpVersion version) implements Property {
	@Override
	public Optional<String> written(EObject network) {
		return owner(network).flatMap(on(network)::written);
	}

	@Override
	public Optional<Effective<String>> effective(EffectiveCluster cluster, EObject network) {
		return owner(network).flatMap(owner -> on(network).effective(cluster, owner));
	}

	@Override
	public void write(EObject network, String text) {
		on(network).write(owner(network).orElseThrow(() -> new RefusedEdit("Node '" + node + "' no longer exists.")),
				text);
	}

	@Override
	public void erase(EObject network) {
		owner(network).ifPresent(on(network)::erase);
	}

	@Override
	public Optional<String> complaint(EObject network, String text) {
		return owner(network).flatMap(owner -> on(network).complaint(owner, text));
	}

	@Override
	public List<Region> regions(EObject network) {
		return owner(network).map(on(network)::regions).orElse(List.of());
	}

	@Override
	public String help(EObject network) {
		return owner(network).map(on(network)::help).orElse("");
	}

	private NodeAddressProperty on(EObject network) {
		return new NodeAddressProperty(ElementNames.name(network), version);
	}

	private Optional<Node> owner(EObject network) {
		return Statements.all((Block) network.eContainer(), Node.class).stream()
				.filter(one -> node.equals(one.getName())).findFirst();
	}
}
