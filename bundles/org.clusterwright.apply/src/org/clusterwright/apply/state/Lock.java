package org.clusterwright.apply.state;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.apply.nodes.AdvisedOption;

/**
 * The lock that an apply holds on every node while it runs.
 *
 * @param lastActive when its holder last ran a command on the node, by the node's clock
 */
public record Lock(String id, String holder, String since, String lastActive) {
	/** @param text the lock's file, and then its modification time in seconds */
	public static Optional<Lock> parse(String text) {
		List<String> lines = text.lines().toList();
		if (lines.size() < 4 || !lines.get(3).matches("\\d{1,11}")) {
			return Optional.empty();
		}
		return Optional.of(new Lock(lines.get(0), lines.get(1), lines.get(2),
				Instant.ofEpochSecond(Long.parseLong(lines.get(3))).toString()));
	}

	/** How this process names itself in a lock. */
	public static String holder(String who) {
		return who + " (process " + ProcessHandle.current().pid() + ")";
	}

	/** @param who a user on this machine, by a host name that no other machine has */
	public boolean isOfEndedProcess(String who) {
		Matcher process = Pattern.compile(Pattern.quote(who) + " \\(process (\\d{1,9})\\)").matcher(holder);
		return process.matches() && ProcessHandle.of(Long.parseLong(process.group(1))).isEmpty();
	}

	public String sentence() {
		return holder + " has held the lock since " + since + ", and last ran a command at " + lastActive
				+ ". If that has died, use " + AdvisedOption.BREAK_LOCK.with(id) + ".";
	}
}
