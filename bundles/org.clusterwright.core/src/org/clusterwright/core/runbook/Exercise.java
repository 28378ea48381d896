package org.clusterwright.core.runbook;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.failure.Part;

/** What a test of the test plan does to the cluster, in a form that a program can predict or carry out. */
public sealed interface Exercise {
	/** The parts that fail. */
	default List<Part> parts() {
		return List.of();
	}

	/** A node dies and must be fenced, by {@code method} if the test names one. The last of the parts is the node or its power. */
	record Death(List<Part> parts, EffectiveNode victim, Optional<EffectiveFenceMethod> method) implements Exercise {
	}

	/** Parts fail, and return if {@code undone}. No node may leave the cluster. */
	record Outage(List<Part> parts, boolean undone) implements Exercise {
	}

	/** A running node loses touch with the others, and exactly one node must be fenced. If there is a {@code command}, running it on the node is what cuts it off. */
	record Split(List<Part> parts, EffectiveNode node, Optional<String> command) implements Exercise {
	}

	/** One node starts while the others are down. It must wait for them. */
	record LoneStart(EffectiveNode node) implements Exercise {
	}

	/** All nodes lose power and start again. */
	record ColdStart() implements Exercise {
	}

	/** A service moves on request; a guest must keep running meanwhile if the move is {@code live}. */
	record Move(EffectiveService service, EffectiveNode to, boolean live) implements Exercise {
	}

	/** Only real hardware can run it. {@code needs} completes "it needs …". */
	record ByHand(List<Part> parts, String needs) implements Exercise {
		public static final ByHand ANY = new ByHand(List.of(), "the real hardware");
	}
}
