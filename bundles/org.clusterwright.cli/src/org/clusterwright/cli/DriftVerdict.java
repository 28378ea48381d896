package org.clusterwright.cli;

import java.util.List;
import java.util.Map;

import org.clusterwright.apply.drift.Drift.State;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SshHost;
import org.clusterwright.status.Judgement;

/**
 * What {@code status} says about drift.
 *
 * @param summary    a few words
 * @param judgements to be listed with those of the status
 * @param cures      for the judgement of a hold, the words of the action that ends it
 */
record DriftVerdict(State state, String summary, List<Judgement> judgements, Map<Judgement,
		List<String>> cures) {
	/** A node, and the connection that {@code status} keeps to it. */
	record Node(SshHost host, HostLink link) {
	}

	DriftVerdict {
		judgements = List.copyOf(judgements);
	}

	static DriftVerdict notChecked(String why) {
		return new DriftVerdict(State.UNCHECKED, "not checked (" + why + ")", List.of(), Map.of());
	}
}
