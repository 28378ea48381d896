package org.clusterwright.core.readiness;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Whether a node could start a resource, or would come back from a reboot. */
public record Readiness(List<Remark> remarks) {
	/** The worst comes first. */
	public enum State {
		NOT_READY, NOT_CHECKED, READY;

		public String id() {
			return name().toLowerCase(Locale.ROOT).replace('_', '-');
		}
	}

	/**
	 * @param question its name in the script, such as {@code port}
	 * @param words    the node's own, without a period
	 */
	public record Remark(State state, String question, String words) {
	}

	public static Readiness notChecked(String why) {
		return new Readiness(List.of(new Remark(State.NOT_CHECKED, "check", why)));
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
		return remarks.stream().filter(remark -> remark.state() == worst).map(Remark::words).distinct().limit(3)
				.collect(Collectors.joining("; "));
	}
}
