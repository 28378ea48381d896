package org.clusterwright.model.effective;

import org.clusterwright.model.design.Cluster;
import org.eclipse.emf.common.notify.impl.AdapterImpl;
import org.eclipse.emf.ecore.EObject;

/** Ties an element that is in no design to the statement that implies it, such as a PDU to its fence device. */
public final class StandIn extends AdapterImpl {
	private final EObject statement;

	private StandIn(EObject statement) {
		this.statement = statement;
	}

	public static <T extends EObject> T of(EObject statement, T element) {
		element.eAdapters().add(new StandIn(source(statement)));
		return element;
	}

	/** The statement behind a stand-in; any other element itself. */
	public static EObject source(EObject element) {
		if (element == null || element.eContainer() != null || element instanceof Cluster) {
			return element;
		}
		return element.eAdapters().stream().filter(StandIn.class::isInstance).findFirst()
				.map(adapter -> ((StandIn) adapter).statement).orElse(element);
	}

	public static boolean is(EObject element) {
		return source(element) != element;
	}
}
