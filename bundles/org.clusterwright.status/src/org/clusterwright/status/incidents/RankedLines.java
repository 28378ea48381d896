package org.clusterwright.status.incidents;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.status.logs.EventRule;
import org.clusterwright.status.logs.OtherProblems;
import org.clusterwright.status.logs.Severity;

/**
 * Ranks the lines before an incident, of any program and any node: by severity, by whether they name what failed, and
 * by being rare.
 *
 * @param node  where it happened
 * @param terms the names of what failed and of its devices, in lower case
 */
record RankedLines(IncidentTimeline timeline, String node, long time, Set<String> terms) {
	static final long WINDOW = 300_000;
	private static final long NEAR = 30_000;
	private static final int LEAST_SCORE = 6;
	private static final int MOST = 20;
	private static final Pattern MANAGER = Pattern.compile("pacemaker.*|crmd|pengine|cib|attrd|lrmd|stonith-ng");
	/** Logins and jobs run all the time, and agents print empty lines and stack traces. */
	private static final Pattern CHATTER = Pattern
			.compile("(?i)sshd|crond? |su |runuser |systemd\\S* .*(?:session|user)|.*\\[ (?:\\]| |Traceback|During)"
					// "drbdadm down" logs this too. A disk that has failed has a rule.
					+ "|kernel .*disk\\( \\w+ -> (?:Failed|Diskless)");
	/** They only say that the incident happened, and a verdict has its own lines for that. */
	private static final Set<String> TOLD = Set.of("peer-silent", "left-silently", "members", "node-lost", "node-back",
			"link-down", "knet-link-down", "knet-link-up", "token-late", "fencing", "fencing-decided", "fence-failed",
			"fence-delayed", "fence-deferred", "failure-recorded", "action-failed", "threshold-reached", "dlm-closed",
			"operation-timed-out", "service-state", "service-stopping", "service-starting", "service-recovering",
			"service-failed", "operation-failed", "resource-failed", "migration-failed", "waits-for-all");

	/** The most telling first; of lines that differ only in numbers, one. */
	List<Logged> rank(Stream<Logged> lines) {
		Map<Logged, Integer> scores = new HashMap<>();
		lines.filter(RankedLines::mayTell).forEach(line -> scores.put(line, score(line)));
		Set<Frequency> seen = new HashSet<>();
		Map<String, Integer> ofProgram = new HashMap<>();
		// A fault shows in its first error. Of ordinary lines, the last ones say what was going on.
		Comparator<Logged> order = Comparator.<Logged>comparingInt(scores::get).reversed()
				.thenComparingInt(line -> line.severity().isProblem() ? line.place() - Integer.MAX_VALUE
						: -line.place());
		return scores.keySet().stream().filter(line -> scores.get(line) >= LEAST_SCORE).sorted(order)
				.filter(line -> names(line) || !timeline.isOfEarlierStart(line, time))
				.filter(line -> seen.add(line.frequency()))
				.filter(line -> line.severity().isProblem() || names(line) || ofProgram.merge("", 1, Integer::sum) <= 2)
				.filter(line -> ofProgram.merge(line.program(), 1, Integer::sum) <= 4).limit(MOST).toList();
	}

	static boolean mayTell(Logged line) {
		if (!line.kind().isEmpty()) {
			EventRule rule = line.event().rule();
			return line.is("system-stopping", "corosync-stopping")
					|| !TOLD.contains(rule.id()) && !rule.isStep() && rule.tone() != EventRule.Tone.GOOD;
		}
		return !CHATTER.matcher(line.program() + " " + line.message()).lookingAt()
				&& (line.severity().isProblem() || !isOfManager(line)) || line.severity().isAtLeast(Severity.CRITICAL);
	}

	/** Pacemaker names every resource in its bookkeeping. */
	static boolean isOfManager(Logged line) {
		return MANAGER.matcher(line.program()).matches();
	}

	private int score(Logged line) {
		boolean isFault = EventRole.of(line).isPresent();
		int severity = line.severity().isAtLeast(Severity.CRITICAL) ? 5 : line.isError() || isFault ? 4
				: line.severity().isProblem() ? 2 : 1;
		int source = isOfManager(line) ? -2 : OtherProblems.isWatched(line.program()) && severity > 1 ? 3
				: line.program().equals("kernel") ? 1 : 0;
		// Corosync speaks of the whole cluster.
		int place = line.host().equals(node) ? 2 : line.program().startsWith("corosync") ? 0 : -2;
		int rarity = line.isRoutine() ? -5 : line.frequency().isRare() ? 1 : 0;
		int reason = severity > 1 && (line.message().contains("because")
				|| Remedy.of(List.of(line)).isPresent()) ? 1 : 0;
		return severity + reason + source + rarity + (names(line) ? 3 : 0)
				+ place + (time - line.time() <= NEAR ? 2 : 0);
	}

	/** A term counts where it begins a word, as "mysql" in "mysqld"; a short one or a number must also end it. */
	boolean names(Logged line) {
		String text = terms.isEmpty() ? "" : (line.program() + " " + line.message() + " ").toLowerCase(Locale.ROOT);
		for (String term : terms) {
			boolean isStem = term.length() > 4 && !Character.isDigit(term.charAt(term.length() - 1));
			for (int at = text.indexOf(term); at >= 0; at = text.indexOf(term, at + 1)) {
				if ((at == 0 || !Character.isLetterOrDigit(text.charAt(at - 1)))
						&& (isStem || !Character.isLetterOrDigit(text.charAt(at + term.length())))) {
					return true;
				}
			}
		}
		return false;
	}

	/** For a cause that no line states. */
	static String notShown(List<Logged> clues) {
		return clues.stream().anyMatch(line -> line.severity().isProblem())
				? "The cause may be in the unusual lines below, but nothing ties them to it."
				: "These logs do not show why.";
	}
}
