package org.clusterwright.status.saved;

import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.status.readers.CrmMon;

/**
 * An entry under "Failed Resource Actions", in any wording since Pacemaker 1.1.7.
 *
 * @param result the exit status or, if the agent did not finish, what happened instead
 * @param reason the exit reason; may be empty
 */
record FailedAction(String resource, String task, String node, boolean isComplete, String result, String reason,
		String line) {
	private static final String TASK = "(start|stop|monitor|probe|promote|demote|notify|reload|reload-agent"
			+ "|migrate_to|migrate_from|asyncmon|last_failure)";
	private static final String TECHNICAL = "([\\w.:-]+)_" + TASK + "_\\d+ (?:on (?=\\S+ ')|\\(node=)([^ ,]+)(.*)";
	private static final String FRIENDLY = "([\\w.:-]+) (?:\\S+-interval )?" + TASK
			+ " on (\\S+)( (?:returned '|could not be executed).*)";
	static final Pattern SIGN = Pattern.compile(TECHNICAL + "|" + FRIENDLY);

	static Optional<FailedAction> read(Line line) {
		return line.match(TECHNICAL).or(() -> line.match(FRIENDLY)).map(match -> {
			Line rest = new Line(match.group(4), 0);
			String status = rest.find("(?:status='?|^ could not be executed \\()([^,':)]*)");
			String reason = rest.find("exitreason='(.*?)(?:', (?:last-rc|queued)|',?$|$)")
					+ rest.find("^ (?:returned '[^']*' \\(|could not be executed \\([^:)]*: )(.*?)"
							+ "(?:\\) (?:at \\w{3} |after \\d)|\\)?$)");
			return of(CrmMon.withoutNumber(match.group(1)), match.group(2), match.group(3), status,
					rest.find("^(?: '| returned '|,.*\\): )([^']*)"), reason, line.text());
		});
	}

	static FailedAction of(CrmMon.Failure failure) {
		UnaryOperator<String> said = key -> failure.attributes().getOrDefault(key, "").replaceAll("\\s+", " ");
		String operation = failure.key().split(" ", 2)[0];
		return of(failure.resource(), new Line(operation, 0).find("_" + TASK + "_\\d+$"), failure.node(),
				said.apply("status"), said.apply("exitstatus"), said.apply("exitreason"), operation
						+ " on %s '%s' (%s): call=%s, status='%s', exitreason='%s', last-rc-change='%s'".formatted(
								Stream.of("node", "exitstatus", "exitcode", "call", "status", "exitreason",
										"last-rc-change").map(said).toArray()));
	}

	private static FailedAction of(String resource, String task, String node, String status, String exit,
			String reason, String line) {
		boolean isComplete = status.matches("(?i)complete|done|");
		return new FailedAction(resource, task.replaceFirst("probe|asyncmon|last_failure|^$", "monitor")
				.replaceFirst("[_-].*", ""), node, isComplete, isComplete ? exit : status,
				reason.equals("none") ? "" : reason, line);
	}

	/** Pacemaker's own reason for a timeout only repeats that it is one, and that for a unit is its state. */
	boolean showsCause() {
		return !reason.matches("|failed|inactive|systemd .* failed with result 'failed'?")
				&& !result.equalsIgnoreCase("Timed Out");
	}

	boolean isNotInstalled() {
		return result.equalsIgnoreCase("not installed");
	}

	/** Pacemaker then keeps the resource off that node, whatever its fail count. */
	boolean barsNode() {
		return isNotInstalled() || result.matches("(?i)invalid parameter|insufficient privileges");
	}

	boolean barsAllNodes() {
		return result.equalsIgnoreCase("not configured");
	}

	boolean isProbe() {
		return line.matches("\\S+(?:_monitor_0| probe) .*|Stopped .*");
	}

	String told() {
		if (!reason.isEmpty()) {
			return (isComplete ? "The agent says: " : "Pacemaker says: ") + reason;
		}
		return switch (result.toLowerCase(Locale.ROOT)) {
			case "" -> "The result is cut off.";
			case "timed out" -> "The " + task + " timed out.";
			case "not installed" -> "The agent, or a program or file that it needs, is not installed.";
			case "not configured", "invalid parameter" -> "The agent rejects its parameters (" + result + ").";
			default -> "The result was \"" + result + "\".";
		};
	}
}
