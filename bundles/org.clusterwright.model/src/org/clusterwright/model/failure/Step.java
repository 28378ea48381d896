package org.clusterwright.model.failure;

import java.util.Optional;

import org.eclipse.emf.ecore.EObject;

/** A line of a timeline. {@code source} says where the time since the previous cause comes from, and is empty if none passed; {@code element} is where to look in the design. */
public record Step(long atMillis, Topic topic, String text, String source, Optional<EObject> element) {
	public enum Topic {
		HARDWARE, NETWORK, QUORUM, FENCING, STORAGE, SERVICES
	}
}
