package org.clusterwright.core.editing.migrate;

import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;

/** What is specific to leaving one stack. */
interface Departure {
	static Departure from(StackName stack) {
		return switch (stack.family()) {
			case RHCS -> new LeavingRhcs3();
			case PACEMAKER -> new LeavingPacemaker(stack);
		};
	}

	/** Rewrites the statements that have an exact equivalent on the target. */
	default void translate(Cluster design, Notes notes) {
		// Most stacks share their statements.
	}

	/** Adds what neither the rules nor a comparison of effective values can tell. */
	default void explain(EffectiveCluster before, EffectiveCluster after, Notes notes) {
		// As above.
	}

	/** The command that stops a service and keeps it stopped. */
	String disable(EffectiveService service);

	/** Whether the vendor has its own upgrade in place, which we have not run. */
	static boolean hasVendorUpgrade(StackName from, StackName to) {
		return from == StackName.EL9 && to == StackName.EL10;
	}
}
