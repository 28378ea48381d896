package org.clusterwright.core.whatif;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterwright.core.whatif.FailureSummary.Weakness;

/**
 * One change to a design, and all the weaknesses that it helps against.
 *
 * @param title      the fix or the advice, as a sentence
 * @param weaknesses at least one, worst first
 */
public record Improvement(String title, List<Weakness> weaknesses) {
	/** Where a user follows an advice for which there is no ready edit. */
	public enum Step {
		/** The form of the weakness's element. */
		SHOW_FORM,
		/** The element is a network that can take corosync's second link. */
		SHOW_SECOND_LINK,
		/** The element is a service that can ping an address. */
		SHOW_PING,
		ADD_FENCE_DEVICE,
		ADD_NETWORK,
		ADD_NODE,
		ADD_BOND,
		ADD_SWITCH,
		ADD_PDU,
		ADD_RESOURCE
	}

	/** Worst first. What no design can help against is left out. */
	public static List<Improvement> of(FailureSummary summary) {
		Map<List<Object>, List<Weakness>> groups = new LinkedHashMap<>();
		for (Weakness weakness : summary.weaknesses()) {
			if (weakness.kind() != Weakness.Kind.BEYOND_DESIGN) {
				// Services that never start for the same reason are still repaired one by one.
				String subject = weakness.kind() == Weakness.Kind.NEVER_STARTS ? weakness.title() : "";
				groups.computeIfAbsent(List.of(title(weakness), subject), key -> new ArrayList<>()).add(weakness);
			}
		}
		return groups.values().stream().map(group -> new Improvement(title(group.getFirst()), List.copyOf(group)))
				.toList();
	}

	private static String title(Weakness weakness) {
		return weakness.fix().map(fix -> fix.title() + ".").orElse(weakness.advice());
	}

	/** The weakness whose fix, element and step stand for all. */
	public Weakness worst() {
		return weaknesses.getFirst();
	}

	/** How many failures it helps against. */
	public int cases() {
		return weaknesses.stream().mapToInt(Weakness::cases).sum();
	}
}
