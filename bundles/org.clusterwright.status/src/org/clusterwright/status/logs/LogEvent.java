package org.clusterwright.status.logs;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Something that happened to the cluster, found in a log.
 *
 * @param time    wall clock in milliseconds, see {@link LogLine#time}
 * @param host    that logged it
 * @param text    in a few words
 * @param words   what the message names, as {@code node}; {@code line} is the line itself, cut if it is long
 * @param seconds that it took, where its beginning was logged too
 * @param line    see {@link LogLines#number}; -1 where the line is in no index
 */
public record LogEvent(long time, String host, EventRule rule, String text, Map<String, String> words, OptionalLong seconds, int line) {

	/**
	 * What something happened to.
	 *
	 * @param kind {@code node}, {@code drbd}, {@code bond}, {@code service}, {@code filesystem}, {@code ring} or {@code quorum}
	 * @param name as the log names it: a node with or without its domain, {@code drbd0}, {@code vm:web}; empty for the quorum
	 */
	public record Subject(String kind, String name) {
	}

	/** What it happened to; absent where the message does not say it. */
	public Optional<Subject> about() {
		if (rule.about().isEmpty()) {
			return Optional.empty();
		}
		int blank = rule.about().indexOf(' ');
		return Optional.of(blank < 0 ? new Subject(rule.about(), "") : new Subject(rule.about().substring(0, blank), EventRule.fill(rule.about().substring(blank + 1), words)));
	}

	LogEvent earlier(long millis) {
		return millis == 0 ? this : new LogEvent(time - millis, host, rule, text, words, seconds, line);
	}

	LogEvent at(int number) {
		return new LogEvent(time, host, rule, text, words, seconds, number);
	}
}
