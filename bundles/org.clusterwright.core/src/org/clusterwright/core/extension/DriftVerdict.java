package org.clusterwright.core.extension;

import java.util.List;
import java.util.Map;

import org.clusterwright.core.status.Judgement;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SshHost;

/**
 * What {@code status} says about drift.
 *
 * @param summary    a few words
 * @param judgements to be listed with those of the status
 * @param cures      for the judgement of a hold, the words of the action that ends it
 */
public record DriftVerdict(State state, String summary, List<Judgement> judgements, Map<Judgement,
		List<String>> cures) {
	public enum State {
		/** Everything was checked, and agrees with the design. */
		NONE,
		/** There is drift, or a problem. */
		FOUND,
		/** Nothing was found, but not everything was checked. */
		UNCHECKED
	}

	/** A node, and the connection that {@code status} keeps to it. */
	public record Node(SshHost host, HostLink link) {
	}

	public DriftVerdict {
		judgements = List.copyOf(judgements);
	}

	public static DriftVerdict notChecked(String why) {
		return new DriftVerdict(State.UNCHECKED, "not checked (" + why + ")", List.of(), Map.of());
	}
}
