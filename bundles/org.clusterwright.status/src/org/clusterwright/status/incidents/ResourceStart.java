package org.clusterwright.status.incidents;

import java.util.List;
import java.util.Optional;

import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.LogStory;

/**
 * What a verdict makes of a resource that started while a node was away.
 *
 * @param node the one that was away
 * @param line the text of the line that logs the start
 * @param when such as "after 9 s"; empty if the start brought no service back
 */
public record ResourceStart(String node, String line, Optional<String> when) {
	boolean isToldBy(LogStory story, LogStory.Step step) {
		return line.equals(step.event().words().get("line")) && story.about().kind().equals("node")
				&& LogFilter.isWanted(story.about().name(), List.of(node));
	}

	Optional<LogStory.Step> revise(LogStory.Step step) {
		return when.map(time -> new LogStory.Step(step.text().replaceFirst("(at once|after \\d+ \\w+)$", time),
				step.event(), step.seconds()));
	}
}
