package org.clusterwright.model.failure;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.effective.EffectiveNode;

/**
 * How the fencing of a node ends. {@code method} is the one that the agents reported as successful, {@code failedMethods} are those tried before it, and {@code hit} are the
 * nodes that it really took away.
 */
public record Fence(EffectiveNode victim, EffectiveNode by, Optional<String> method, List<String> failedMethods, List<EffectiveNode> hit, Result result, long atMillis) {
	public enum Result {
		FENCED,
		/** No method works; the cluster keeps trying. */
		FAILED,
		/** Another node is hit. */
		WRONG_NODE,
		/** The agents report success, but the victim keeps its power. */
		NOT_OFF
	}
}
