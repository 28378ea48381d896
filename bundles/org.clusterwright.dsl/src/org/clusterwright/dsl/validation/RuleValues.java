package org.clusterwright.dsl.validation;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.resource.XtextResource;

/** The effective values that the rules of one design share, and that are spare when the rules have finished. */
public final class RuleValues {
	private final AtomicReference<EffectiveCluster> spare = new AtomicReference<>();
	private EffectiveCluster inUse;

	private RuleValues() {
	}

	/** They are kept in Xtext's cache, which forgets them when the model changes. */
	public static RuleValues of(XtextResource resource) {
		return resource.getCache().get(RuleValues.class, resource, RuleValues::new);
	}

	EffectiveCluster get(EObject element) {
		if (inUse == null) {
			inUse = Stacks.effective(EcoreUtil2.getContainerOfType(element, Cluster.class));
		}
		return inUse;
	}

	void release() {
		spare.set(inUse);
		inUse = null;
	}

	public Optional<EffectiveCluster> takeSpare() {
		return Optional.ofNullable(spare.getAndSet(null));
	}
}
