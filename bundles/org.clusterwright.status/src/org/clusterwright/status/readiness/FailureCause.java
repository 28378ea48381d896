package org.clusterwright.status.readiness;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.status.readiness.Readiness.Gap;

/** Why a resource has failed on a node, in that node's words. Status, why and a failed command all say this. */
public final class FailureCause {
	private FailureCause() {
	}

	/**
	 * Sentences, without the last period. Empty if the node knows no cause.
	 *
	 * @param id a primitive, or a group or clone of which one has failed
	 */
	public static Optional<String> of(NodeReadiness node, String id) {
		List<String> sentences = new ArrayList<>();
		for (NodeReadiness.Entry entry : node.resources().values()) {
			if (entry.id().equals(id) || entry.top().equals(id) && entry.hasFailed()) {
				if (entry.readiness().isNotReady()) {
					sentences.add("Found there: " + entry.readiness().words());
				}
				Optional<String> logged = entry.failureLog().flatMap(FailureLog::error);
				logged.filter(line -> !repeats(line, entry.readiness()))
						.ifPresent(line -> sentences.add("Its log says: " + line));
				// What the node lacks may be unrelated, so it never takes the place of Pacemaker's own reason.
				if (logged.isPresent() && !entry.readiness().isNotReady() && entry.readiness().has(Gap.LACKS)) {
					sentences.add("A possible cause: " + entry.readiness().only(Gap.LACKS).words());
				}
			}
		}
		return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(". ", sentences));
	}

	/** A server's test and its start put other prefixes before the same complaint. */
	private static boolean repeats(String line, Readiness readiness) {
		return readiness.isNotReady() && Stream.of(readiness.words().split("\\W+")).skip(1).allMatch(line::contains);
	}
}
