package org.clusterwright.prove.trial;

import java.util.List;
import java.util.Optional;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.text.WordList;

/**
 * Decides whether a test has shown that a node gets fenced. Run Test and {@code prove} both ask it. That services run
 * elsewhere is no evidence: they do that without fencing too.
 */
public final class FencingJudge {
	/** What is wrong with the fencing. */
	public enum Flaw {
		/** The cluster does not fence at all. */
		DISABLED,
		NOT_FENCED,
		/** The cluster reports a fencing, but no device took the node's power. */
		ONLY_REPORTED,
		/** It was fenced, but not by the method under test. */
		WRONG_METHOD,
		/** Nothing shows what happened. */
		UNPROVEN
	}

	/** @param text a sentence without its period */
	public record Ruling(Flaw flaw, String text) {
	}

	/** The fence method under test, and the design's names of the devices that it calls. */
	public record Method(String name, List<String> devices) {
		public static Method of(EffectiveFenceMethod method) {
			return new Method(method.name().value(),
					method.calls().stream().flatMap(c -> c.device().stream()).map(d -> d.name().value()).toList());
		}
	}

	/** What the fencer has reported about the node. */
	public enum Report {
		FENCED,
		/** A person told the cluster that the node is off. */
		CONFIRMED_BY_HAND,
		NOT_FENCED,
		/** Neither its log nor its history could be read. */
		UNKNOWN
	}

	/**
	 * What is known about the fencing of one node.
	 *
	 * @param worked    the devices that logged a success
	 * @param failed    those that logged a failure
	 * @param keptPower how the hardware contradicts a fencing, as in "it never lost power"; unknown on site
	 */
	public record Evidence(boolean disabled, Report report, List<String> worked, List<String> failed,
			Optional<String> keptPower) {
	}

	private FencingJudge() {
	}

	/** Absent if the evidence shows that the node was fenced, and by {@code method} if there is one. */
	public static Optional<Ruling> judge(String node, Optional<Method> method, Evidence evidence) {
		String worked = WordList.of(evidence.worked());
		if (evidence.disabled()) {
			return ruling(Flaw.DISABLED, "Fencing is disabled");
		}
		return switch (evidence.report()) {
			case UNKNOWN -> ruling(Flaw.UNPROVEN, "no log and no fence history shows that " + node + " was fenced");
			case CONFIRMED_BY_HAND -> ruling(Flaw.ONLY_REPORTED, node + " was confirmed by hand, not fenced");
			case NOT_FENCED -> ruling(Flaw.NOT_FENCED, node + " was not fenced"
					+ (evidence.failed().isEmpty() ? "" : ": " + WordList.of(evidence.failed()) + " failed"));
			case FENCED -> evidence.keptPower()
					.flatMap(but -> ruling(Flaw.ONLY_REPORTED,
							worked + " reported that " + node + " was fenced, but " + but))
					.or(() -> method.filter(m -> !wasUsed(m, evidence.worked())).flatMap(m -> worked.isEmpty()
							? ruling(Flaw.UNPROVEN, "no log shows that the method " + m.name() + " fenced " + node)
							: ruling(Flaw.WRONG_METHOD,
									"The method " + m.name() + " did not fence " + node + "; " + worked + " did")));
		};
	}

	/** A call with parameters of its own has a resource that is named after its device and its node. */
	private static boolean wasUsed(Method method, List<String> worked) {
		return method.devices().stream()
				.allMatch(device -> worked.stream().anyMatch(w -> w.equals(device) || w.startsWith(device + "-")));
	}

	private static Optional<Ruling> ruling(Flaw flaw, String text) {
		return Optional.of(new Ruling(flaw, text));
	}
}
