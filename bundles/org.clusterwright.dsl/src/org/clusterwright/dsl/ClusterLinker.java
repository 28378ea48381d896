package org.clusterwright.dsl;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Multimap;
import com.google.inject.Inject;
import com.google.inject.Singleton;
import java.util.List;
import org.clusterwright.dsl.validation.ResourceElements;
import org.eclipse.emf.ecore.EClass;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EReference;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.emf.ecore.util.InternalEList;
import org.eclipse.xtext.diagnostics.IDiagnosticConsumer;
import org.eclipse.xtext.diagnostics.IDiagnosticProducer;
import org.eclipse.xtext.linking.ILinkingService;
import org.eclipse.xtext.linking.impl.IllegalNodeException;
import org.eclipse.xtext.linking.lazy.LazyLinker;
import org.eclipse.xtext.nodemodel.INode;

/**
 * Sets each reference at once, which is possible because a design is one file and no name depends on a reference.
 * Only a name that leads nowhere gets one of Xtext's proxies, which reports it.
 */
@Singleton
class ClusterLinker extends LazyLinker {
	@Inject
	private ILinkingService names;

	@Override
	protected void doLinkModel(EObject model, IDiagnosticConsumer consumer) {
		ClusterResource resource = (ClusterResource) model.eResource();
		IDiagnosticProducer producer = createDiagnosticProducer(consumer, resource);
		Multimap<EStructuralFeature.Setting, INode> queued = ArrayListMultimap.create();
		getCache().execWithoutCacheClear(resource, _ -> {
			for (EObject element : ResourceElements.of(resource)) {
				if (hasReferences(element.eClass())) {
					clearReferences(element);
					installProxies(element, producer, queued);
				}
			}
			return null;
		});
		installQueuedLinks(queued);
	}

	private static boolean hasReferences(EClass type) {
		return type.getEAllReferences().size() > type.getEAllContainments().size();
	}

	@Override
	@SuppressWarnings("unchecked")
	protected void createAndSetProxy(EObject element, INode node, EReference reference) {
		List<EObject> targets = targets(element, node, reference);
		if (targets.isEmpty()) {
			((ClusterResource) element.eResource()).expectProxies();
			super.createAndSetProxy(element, node, reference);
		} else if (reference.isMany()) {
			((InternalEList<EObject>) element.eGet(reference, false)).addUnique(targets.getFirst());
		} else {
			element.eSet(reference, targets.getFirst());
		}
	}

	private List<EObject> targets(EObject element, INode node, EReference reference) {
		try {
			return names.getLinkedObjects(element, reference, node);
		} catch (IllegalNodeException unreadable) {
			// Reported when the proxy is resolved.
			return List.of();
		}
	}
}
