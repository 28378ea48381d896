package org.clusterwright.core.editing.forms;

import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import org.clusterwright.core.editing.properties.DelegatingProperty;
import org.clusterwright.core.editing.properties.ParameterRow;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/**
 * The row of a resource with a given ID, for a field. A row is good for one state of one resource, and a field outlives
 * both.
 *
 * @param shown the rows of the resource that the form shows, which need not be worked out again
 */
public record RowProperty(String id, Supplier<ResourceFields> shown) implements DelegatingProperty {
	@Override
	public Optional<Property> of(EObject owner) {
		ResourceFields fields = shown.get();
		if (fields.resource() != owner) {
			fields = new ResourceFields(Stacks.effective((Cluster) EcoreUtil.getRootContainer(owner)), (Block) owner);
		}
		return fields.row(id).map(ParameterRow::property);
	}

	@Override
	public void write(EObject owner, String text) {
		of(owner).orElseThrow(() -> new RefusedEdit("The agent has no parameter '" + id + "'.")).write(owner, text);
	}

	@Override
	public void erase(EObject owner) {
		of(owner).ifPresent(row -> row.erase(owner));
	}

	@Override
	public Optional<String> complaint(EObject owner, String text) {
		return of(owner).flatMap(row -> row.complaint(owner, text));
	}

	@Override
	public boolean isOptional() {
		return shown.get().row(id).map(row -> row.property().isOptional()).orElse(true);
	}

	@Override
	public Set<Code> codes() {
		return shown.get().row(id).map(row -> row.property().codes()).orElse(Set.of());
	}
}
