package org.clusterwright.status.incidents;

import java.util.List;
import java.util.OptionalLong;

import org.clusterwright.status.logs.LogLine;
import org.clusterwright.status.logs.LogMoment;

/**
 * Resources that went from one node to another together. That is no incident, but people ask about it.
 *
 * @param time    when the first of them began to stop, or its node was lost; see {@link LogLine#time}
 * @param seconds the longest that one of them was away; empty if the logs do not show one arriving
 * @param what    all of that in sentences, without the time
 */
public record Move(long time, List<String> resources, String from, String to, OptionalLong seconds, String what) {
	/** When and what. */
	public String title() {
		return (time == 0 ? "" : LogMoment.text(time) + "  ") + what;
	}
}
