package org.clusterwright.core.editing.properties;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.editing.edits.DrbdEdits;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.dsl.ide.Regions.Region;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DualPrimary;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.EObject;

/**
 * Whether both nodes of a DRBD resource, or of all, may be primary. What is on for all cannot be taken back for one, in DRBD 8.3 as in the design: to turn it off
 * there it is said for each of the others instead.
 */
public record DualPrimaryProperty() implements Property {
	private static Optional<DualPrimary> own(EObject owner) {
		return owner instanceof Block block ? Statements.first(block, DualPrimary.class) : Optional.empty();
	}

	private static Optional<DualPrimary> ofAll(EObject owner) {
		return owner instanceof DrbdResource && owner.eContainer() instanceof Drbd drbd ? own(drbd) : Optional.empty();
	}

	private static Optional<DualPrimary> statement(EObject owner) {
		return own(owner).or(() -> ofAll(owner));
	}

	@Override
	public Optional<String> written(EObject owner) {
		return statement(owner).map(s -> "yes");
	}

	@Override
	public Optional<Effective<String>> effective(EffectiveCluster cluster, EObject owner) {
		return own(owner).map(s -> Effective.set("yes", owner, DesignPackage.Literals.BLOCK__STATEMENTS))
				.or(() -> ofAll(owner).map(s -> Effective.derived("yes", s, "the setting for all resources")));
	}

	@Override
	public void write(EObject owner, String text) {
		if (statement(owner).isEmpty()) {
			add((Block) owner);
		}
	}

	private static void add(Block block) {
		Insertions.put(block, DesignFactory.eINSTANCE.createDualPrimary());
	}

	@Override
	public void erase(EObject owner) {
		DrbdEdits.endDualPrimary(owner);
	}

	@Override
	public List<Region> regions(EObject owner) {
		return statement(owner).flatMap(Regions::of).stream().toList();
	}

	@Override
	public String help(EObject owner) {
		return FeatureHelp.text("DualPrimary").orElse("");
	}
}
