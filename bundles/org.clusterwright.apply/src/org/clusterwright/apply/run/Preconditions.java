package org.clusterwright.apply.run;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.step.Check;
import org.clusterwright.apply.step.LongWait;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.Site;

/** Checks what a step needs on fresh answers of the nodes. */
public final class Preconditions {
	private static final Duration PAUSE = Duration.ofSeconds(3);
	/** Unlike DRBD, an agent does not tell how far its replica has got. */
	private static final Duration PATIENCE = Duration.ofMinutes(30);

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
		long deadline = site.nanoTime() + PATIENCE.toNanos();
		LongWait wait = new LongWait(site, "the cluster");
		for (int look = 1;; site.pause(PAUSE)) {
			ClusterState state = surveying.again();
			site.noteAnswers(state);
			Map<String, RefusalCode> violations = violations(state, preconditions);
			if (!violations.isEmpty()) {
				String sentences = String.join(" ", violations.keySet());
				if (look++ == looks || preconditions.stream().anyMatch(one -> one.isHopeless(state))) {
					throw new Refusal(violations.values().iterator().next(), Check.UNSAFE + sentences);
				}
				wait.goesOn(sentences);
				continue;
			}
			List<String> awaited = preconditions.stream().flatMap(one -> one.awaited(state).stream()).toList();
			if (awaited.isEmpty() || site.nanoTime() - deadline > 0) {
				awaited.forEach(site::warn);
				preconditions.stream().flatMap(one -> one.doubts(state).stream()).forEach(site::warn);
				return;
			}
			wait.goesOn(awaited.getFirst());
		}
	}

	private Map<String, RefusalCode> violations(ClusterState state, List<Precondition> preconditions) {
		Map<String, RefusalCode> violations = new LinkedHashMap<>();
		nodes.stream().filter(node -> state.node(node).isEmpty()).forEach(node -> violations
				.put(node + " does not answer: " + state.unreachable().get(node) + ".", RefusalCode.UNREACHABLE));
		if (violations.isEmpty()) {
			preconditions.forEach(one -> one.violation(state).ifPresent(text -> violations.put(text, one.code())));
		}
		return violations;
	}
}
