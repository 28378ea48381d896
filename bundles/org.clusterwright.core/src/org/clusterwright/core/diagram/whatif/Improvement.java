package org.clusterwright.core.diagram.whatif;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterwright.core.diagram.whatif.FailureSummary.Weakness;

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
		/** The element is the only NIC, BMC or PDU without a switch. */
		SHOW_SWITCH,
		/** The element is the first of several NICs, BMCs or PDUs whose switches need a look. */
		SHOW_CABLES,
		/** The element is a power supply whose PDU must be chosen. */
		SHOW_POWER_CORD,
		ADD_FENCE_DEVICE,
		ADD_NETWORK,
		ADD_NODE,
		ADD_BOND,
		ADD_SWITCH,
		ADD_PDU,
		ADD_POWER_SUPPLY,
		ADD_RESOURCE
	}

	/** Worst first. What no design can help against is left out. */
	public static List<Improvement> of(FailureSummary summary) {
		Map<List<Object>, List<Weakness>> groups = new LinkedHashMap<>();
		for (Weakness weakness : summary.weaknesses()) {
			if (weakness.kind() != Weakness.Kind.BEYOND_DESIGN) {
				// Services that never start for the same reason are still repaired one by one.
				String subject = weakness.kind() == Weakness.Kind.NEVER_STARTS ? weakness.title() : "";
				groups.computeIfAbsent(List.of(title(weakness), subject), _ -> new ArrayList<>()).add(weakness);
			}
		}
		return groups.values().stream().map(group -> new Improvement(title(group.getFirst()), List.copyOf(group)))
				.toList();
	}

	/**
	 * As {@link #of}, and then the rest, so that every weakness is named once. Hardware that the design only assumes
	 * joins the change that adds such hardware.
	 */
	public static List<Improvement> withUnavoidable(FailureSummary summary) {
		List<Improvement> all = new ArrayList<>(of(summary));
		List<Weakness> unavoidable = new ArrayList<>();
		for (Weakness weakness : summary.weaknesses()) {
			if (weakness.kind() == Weakness.Kind.BEYOND_DESIGN && weakness.step() == Step.SHOW_FORM) {
				unavoidable.add(weakness);
			} else if (weakness.kind() == Weakness.Kind.BEYOND_DESIGN) {
				addAssumed(all, weakness);
			}
		}
		if (!unavoidable.isEmpty()) {
			all.add(new Improvement("No setting prevents that. Keep its switches and cables redundant.",
					List.copyOf(unavoidable)));
		}
		return List.copyOf(all);
	}

	private static void addAssumed(List<Improvement> all, Weakness assumed) {
		for (int i = 0; i < all.size(); i++) {
			Improvement other = all.get(i);
			if (other.worst().fix().isEmpty() && other.worst().step() == assumed.step()) {
				all.set(i, new Improvement(other.title,
						Stream.concat(other.weaknesses.stream(), Stream.of(assumed)).toList()));
				return;
			}
		}
		all.add(new Improvement(assumed.advice(), List.of(assumed)));
	}

	/** False if it only names failures that nothing in the design helps against. */
	public boolean hasAction() {
		return worst().kind() != Weakness.Kind.BEYOND_DESIGN || worst().step() != Step.SHOW_FORM;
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
