package org.clusterwright.core.editing.session;

import java.util.List;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;

/** What is to be said of an open design beside what its text says by itself. Called in the background. */
@FunctionalInterface
public interface PlanCheck {
	List<Finding> findings(ParsedDesign design, EffectiveCluster cluster, Plan plan);
}
