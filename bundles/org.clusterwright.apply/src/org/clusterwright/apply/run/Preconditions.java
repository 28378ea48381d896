package org.clusterwright.apply.run;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.Site;

/** Checks what a step needs on fresh answers of the nodes. */
public final class Preconditions {
	private static final Duration PAUSE = Duration.ofSeconds(3);

	@FunctionalInterface
	public interface Surveying {
		ClusterState again() throws IOException;
	}

	private final List<String> nodes;
	private final Surveying surveying;

	/** @param nodes those that have to answer */
	public Preconditions(List<String> nodes, Surveying surveying) {
		this.nodes = nodes;
		this.surveying = surveying;
	}

	/** @throws Refusal unless all hold */
	public void require(Site site, List<Precondition> preconditions) throws IOException {
		preconditions.forEach(precondition -> site.log("Checking that " + precondition.text()));
		int looks = preconditions.stream().mapToInt(Precondition::looks).max().orElse(1);
		for (int look = 1;; look++) {
			List<String> violations = violations(surveying.again(), preconditions);
			if (violations.isEmpty()) {
				return;
			}
			if (look == looks) {
				throw new Refusal("it is not safe to go on. " + String.join(" ", violations));
			}
			site.pause(PAUSE);
		}
	}

	private List<String> violations(ClusterState state, List<Precondition> preconditions) {
		List<String> silent = nodes.stream().filter(node -> state.node(node).isEmpty())
				.map(node -> node + " does not answer: " + state.unreachable().get(node) + ".").toList();
		return !silent.isEmpty() ? silent
				: preconditions.stream().flatMap(one -> one.violation(state).stream()).distinct().toList();
	}
}
