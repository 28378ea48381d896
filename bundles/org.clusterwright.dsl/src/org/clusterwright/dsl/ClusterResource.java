package org.clusterwright.dsl;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.SpareValues;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EReference;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.diagnostics.DiagnosticMessage;
import org.eclipse.xtext.linking.lazy.LazyLinkingResource;
import org.eclipse.xtext.nodemodel.INode;
import org.eclipse.xtext.util.Triple;

/**
 * Remembers which references lead nowhere. Xtext makes the same diagnostic each time such a reference is read, by any rule, and looks through all others
 * for it, which takes minutes when there are thousands.
 */
public class ClusterResource extends LazyLinkingResource implements SpareValues {
	private final Set<INode> dangling = new HashSet<>();

	/** In Xtext's cache, which forgets it when the model changes. */
	private static final class Values {
		private EffectiveCluster ofRules;
		private final AtomicReference<EffectiveCluster> spare = new AtomicReference<>();
	}

	private Values values() {
		return getCache().get(Values.class, this, Values::new);
	}

	/** The effective values that the rules share, until {@link #rulesFinished}. */
	public EffectiveCluster valuesOfRules(EObject element) {
		Values values = values();
		if (values.ofRules == null) {
			values.ofRules = Stacks.effective(EcoreUtil2.getContainerOfType(element, Cluster.class));
		}
		return values.ofRules;
	}

	/** Leaves the values of the rules to whoever asks next. */
	public void rulesFinished() {
		Values values = values();
		values.spare.set(values.ofRules);
		values.ofRules = null;
	}

	@Override
	public Optional<EffectiveCluster> takeSpare() {
		return Optional.ofNullable(values().spare.getAndSet(null));
	}

	@Override
	protected void createAndAddDiagnostic(Triple<EObject, EReference, INode> reference) {
		if (isValidationDisabled() || !dangling.add(reference.getThird())) {
			return;
		}
		DiagnosticMessage message = createDiagnosticMessage(reference);
		if (message != null) {
			getDiagnosticList(message).add(createDiagnostic(reference, message));
		}
	}

	@Override
	protected void removeDiagnostic(Triple<EObject, EReference, INode> reference) {
		if (dangling.remove(reference.getThird())) {
			super.removeDiagnostic(reference);
		}
	}

	@Override
	protected void clearInternalState() {
		dangling.clear();
		super.clearInternalState();
	}
}
