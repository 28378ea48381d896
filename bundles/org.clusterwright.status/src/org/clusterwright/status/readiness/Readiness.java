package org.clusterwright.status.readiness;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.text.Identified;

/** Whether a node could start a resource, or would come back from a reboot. */
public record Readiness(List<Remark> remarks) {
	/** The worst comes first. */
	public enum State implements Identified {
		NOT_READY, NOT_CHECKED, READY;

	}

	/** Why an answer is "not checked". The worst comes first. */
	public enum Gap {
		/** A question got no answer. */
		SILENT,
		/** The active node has something that this one does not have. */
		LACKS,
		/** A certificate has expired, or soon will. */
		EXPIRES,
		/** An address would stay stopped once it has lost its link. */
		STAYS,
		/** A question could not be asked safely, or only a start could answer it. */
		UNASKED,
		/** The active node has another value. */
		DIFFERS;

		public String id() {
			return name().toLowerCase(Locale.ROOT);
		}
	}

	/**
	 * @param gap      empty for a fault, which makes the node not ready
	 * @param question its name in the script, such as {@code port}
	 * @param words    the node's own, without a period
	 */
	public record Remark(Optional<Gap> gap, String question, String words) {
		/** A code that is not known counts as no answer. */
		static Remark read(String code, String question, String words) {
			Gap gap = Stream.of(Gap.values()).filter(one -> one.id().equals(code)).findFirst().orElse(Gap.SILENT);
			return new Remark(code.equals(State.NOT_READY.id()) ? Optional.empty() : Optional.of(gap), question, words);
		}

		public State state() {
			return gap.isEmpty() ? State.NOT_READY : State.NOT_CHECKED;
		}

		public boolean is(Gap wanted) {
			return gap.equals(Optional.of(wanted));
		}
	}

	public static Readiness notChecked(String why) {
		return new Readiness(List.of(new Remark(Optional.of(Gap.SILENT), "check", why)));
	}

	public boolean has(Gap gap) {
		return remarks.stream().anyMatch(remark -> remark.is(gap));
	}

	public Readiness only(Gap gap) {
		return new Readiness(remarks.stream().filter(remark -> remark.is(gap)).toList());
	}

	public Optional<Gap> worstGap() {
		return remarks.stream().flatMap(remark -> remark.gap().stream()).min(Comparator.naturalOrder());
	}

	public State state() {
		return remarks.stream().map(Remark::state).min(Comparator.naturalOrder()).orElse(State.READY);
	}

	public boolean isNotReady() {
		return state() == State.NOT_READY;
	}

	/** The first few reasons for its state. Empty if it is ready. */
	public String words() {
		State worst = state();
		return remarks.stream().filter(remark -> remark.state() == worst)
				.sorted(Comparator.comparing(remark -> remark.gap().orElse(Gap.SILENT))).map(Remark::words).distinct()
				.limit(3).collect(Collectors.joining("; "));
	}
}
