package org.clusterwright.status;

import java.util.List;

/**
 * Something that status has found, and how it hangs together with the rest. A topic is a few words, such as "node
 * node1". That of a hold is the action that ends it.
 *
 * @param alone    how it is told if nothing explains it
 * @param asEffect how it is told below its cause; empty if the cause says the same
 * @param topics   what it stands for. Of several with the same first topic, the first one speaks.
 * @param causes   the topics that would explain it, the best first
 * @param isLatent whether it is told only if it has effects
 */
record Symptom(StatusCause alone, Effect asEffect, List<String> topics, List<String> causes, boolean isLatent) {
	/** Those with the same label are told in one line. */
	record Effect(String label, String text) {
		static Effect of(String text) {
			return new Effect("", text);
		}
	}
}
