package org.clusterwright.status.logs;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What became of one trouble, told by all hosts together: a node was lost, fenced, its services started elsewhere, and it came back.
 *
 * @param about  what it happened to
 * @param isOver nothing is open any more, as far as the logs go
 * @param steps  at least one, in their order
 */
public record LogStory(LogEvent.Subject about, boolean isOver, List<Step> steps) {

	/**
	 * @param text    in a few words, with the seconds since the beginning
	 * @param seconds since the beginning
	 */
	public record Step(String text, LogEvent event, long seconds) {
	}

	public long begin() {
		return steps.get(0).event().time() - steps.get(0).seconds() * 1000;
	}

	public long end() {
		return steps.get(steps.size() - 1).event().time();
	}

	/** In one line: {@code node2 lost Sep 15 10:32:11 → fencing took 14 s, 16 s after the loss → vm3 on node1 after 19 s}. */
	public String text() {
		return steps.stream().map(Step::text).collect(Collectors.joining(" → "));
	}

	/** The step that says most about the subject itself. What started elsewhere meanwhile does not. */
	public Step fate() {
		return Stream.of("fenced", "fence-failed", "fencing", "node-back")
				.flatMap(id -> steps.reversed().stream().filter(step -> step.event().rule().id().equals(id)))
				.findFirst().orElse(steps.getFirst());
	}
}
