package org.clusterwright.core.bundle.packing;

import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;

/** The design that a change starts from, with its files. */
public record EarlierVersion(ParsedDesign design, Plan plan) {
	/** Made anew, since effective values are for one thread. */
	public EffectiveCluster cluster() {
		return Stacks.effective(design.root().orElseThrow());
	}
}
