package org.clusterwright.dsl.stacks;

import org.clusterwright.dsl.validation.ClusterDslValidator;
import org.clusterwright.dsl.validation.rhcs3.BootChecks;
import org.clusterwright.dsl.validation.rhcs3.ClusterConfChecks;
import org.clusterwright.dsl.validation.rhcs3.DrbdHandlerChecks;
import org.clusterwright.dsl.validation.rhcs3.TotemChecks;
import org.clusterwright.dsl.validation.rhcs3.VirtInstallChecks;
import org.eclipse.xtext.validation.ComposedChecks;

/** The rules of the language, and the stacks' own. */
@ComposedChecks(validators = {
		// the cluster
		ClusterConfChecks.class, TotemChecks.class,

		// the system
		BootChecks.class,

		// storage and guests
		DrbdHandlerChecks.class, VirtInstallChecks.class })
public class StackRules extends ClusterDslValidator {
}
