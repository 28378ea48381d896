package org.clusterwright.status.saved;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.state.ShownState;

/**
 * What the saved output of the status commands of Pacemaker, corosync, cman, rgmanager and DRBD shows. One text may
 * hold several outputs among other lines. Times are wall clock, in milliseconds as if it were UTC.
 *
 * @param summary  one line; of several outputs of one command, it describes the last
 * @param problems the worst and most causal first, those that are over last
 * @param time     when the newest output was made
 * @param state    as the newest output shows it
 * @param unread   the lines within Pacemaker's status that were not understood
 * @param unlisted how many enabled instances of resources the newest output counts, but does not list
 * @param sound    what the outputs of DRBD and of the quorum tools show to be well
 */
public record SavedStatus(String name, String summary, List<Problem> problems, OptionalLong time,
		ShownState state, List<String> unread, int unlisted, Sound sound) {
	public static final String FATAL = "After the result \"not configured\", Pacemaker starts it on no node, not even "
			+ "a healthy one, until it is cleaned up.";
	public static final String LAST_NODE = "Do not fence it or cut its power: a repair and a cleanup bring the "
			+ "services back.";
	private static final int MOST_LINES_BEFORE = 60;
	/** Status output has one of these, and most other files can be refused without splitting them. */
	private static final List<String> WORDS = List.of("DC:", "Online", "OFFLINE", "Node", "(ocf:", "(stonith:", "(lsb:",
			"(systemd:", "Set:", "Failed ", "call=", "returned '", "be executed", "Quor", "Member", "Owner", "RING ID",
			"LINK ID", "victim", "cluster", "CIB", "CMAN", "cman", "not initialize", "cs:", "role:", "crm_mon");
	private static final Pattern DOCUMENT = Pattern.compile("\\A#!|\\x00|<(?:html|para|screen|pre)\\b|\"\"\""
			+ "|(?m)^(?:\\.(?:TH|SH) |\\.\\. \\w|SYNOPSIS$|\\[source|Transition Summary:)");
	static final Pattern LOG_LINE = Pattern.compile("\\[?(?:\\w{3} \\d+ |[\\d/-]{10}[T _])\\d\\d:\\d\\d:");

	/**
	 * @param replicas     the DRBD resources that are connected and up to date, each with the peers that it names;
	 *                     those of /proc/drbd are "minor N"
	 * @param hasAllMinors whether /proc/drbd is given, and every minor in it is connected and up to date
	 * @param hasAllVotes  whether a quorum tool counts every expected vote
	 * @param members      by ID, the names or addresses of the nodes that a quorum tool lists as members
	 */
	public record Sound(Map<String, Set<String>> replicas, boolean hasAllMinors, boolean hasAllVotes,
			Map<String, String> members) {
	}

	/**
	 * @param kind     the word that a verdict on logs would have, such as {@code start-failed}
	 * @param resource may be empty
	 * @param node     the first, if it concerns several; may be empty
	 * @param lines    at most four; XML is restated as lines of text output
	 * @param time     of the failure, if the output has it
	 * @param isOver   the output also shows that the cluster has recovered from it
	 * @param stopped  the resources that run nowhere, and have no problem but this one
	 * @param wayBack  what brings the service back before the repair; may be empty
	 */
	public record Problem(String kind, String resource, String node, String what, String cause, boolean isCauseShown,
			String advice, String afterRepair, List<String> lines, OptionalLong time, boolean isOver,
			List<String> stopped, String wayBack) {
		/** With a better first step, if the advice begins with a repair. */
		public String advice(Optional<String> repair) {
			return afterRepair.isEmpty() ? advice : (wayBack + " " + repair.orElse(advice) + " " + afterRepair).strip();
		}

		/** The one that failed, if the problem is a failed action. */
		public String action() {
			return kind.replace("-failed", "");
		}

		/** @param proof what shows that, such as "a later status" */
		public Problem over(String proof) {
			return new Problem(kind, resource, node, "In an earlier output: " + what, cause, isCauseShown,
					"Nothing: " + proof + " shows that it is over.", "", lines, time, true, stopped, "");
		}

		public boolean quotesBan() {
			return lines.stream().anyMatch(line -> line.matches(PacemakerText.BAN));
		}
	}

	/** Whether a file that begins like this is status output, and not a log, script or manual that quotes some. */
	public static boolean isOne(String head) {
		if (WORDS.stream().noneMatch(head::contains)) {
			return false;
		}
		List<Line> lines = Line.split(head);
		int first = (int) lines.stream().limit(MOST_LINES_BEFORE).takeWhile(line -> Stream.of(PacemakerText.SIGN,
				QuorumProblems.SIGN, Rgmanager.SIGN, Drbd.SIGN, XmlStatus.SIGN).noneMatch(line::starts)).count();
		return first < Math.min(lines.size(), MOST_LINES_BEFORE) && !DOCUMENT.matcher(head).find()
				&& !(head.contains("\n```") && head.contains("## "))
				&& !(isLog(lines.subList(0, first)) && isLog(lines));
	}

	private static boolean isLog(List<Line> lines) {
		return lines.stream().filter(line -> line.starts(LOG_LINE)).count() * 2 > lines.size();
	}

	/** Empty if the text holds no status output. Passwords that an agent printed are not hidden. */
	public static Optional<SavedStatus> read(String name, String text) {
		Report report = new Report();
		XmlStatus xml = new XmlStatus(text, report);
		List<Line> lines = Line.split(text + "\n" + String.join("\n", xml.lines));
		PacemakerProblems.find(Stream.concat(Line.outputs(lines, PacemakerText.ONCE, PacemakerText.SIGN).stream()
				.map(output -> new PacemakerText(output).status()), xml.statuses.stream()).toList(), report);
		Line.outputs(lines, Rgmanager.ONCE, Rgmanager.SIGN).forEach(output -> Rgmanager.find(output, report));
		QuorumProblems.find(lines, report);
		Drbd.find(lines, report);
		return report.status(VisibleText.of(name));
	}

	/** A date as Pacemaker writes it, in a status or a message. */
	public static OptionalLong time(String text) {
		return Line.time(text);
	}

	/** The advice that follows the repair of a failed resource. */
	public static String cleanup(String id) {
		return "Then clear the failure with " + operate("cleanup", id) + ", or on a node \"crm_resource --cleanup -r "
				+ ShellWords.quote(id) + "\".";
	}

	/** The repair of a failed fence device. crm_resource cannot run its agent. */
	public static String checkDevice(String id) {
		return "Check the device's power, network and login, and test it with " + operate("check-fencing", id) + ".";
	}

	/** After a fatal start. A cleanup alone would try the same node again. */
	public static String wayBack(String id, String node) {
		String resource = " -r " + ShellWords.quote(id);
		return "To get it back at once, if only " + node + " has the fault, run " + operate("ban", id, node)
				+ " and then " + operate("cleanup", id) + "; or on a node \"crm_resource --ban" + resource + " -N "
				+ ShellWords.quote(node) + "\" and \"crm_resource --cleanup" + resource + "\".";
	}

	/** The advice that follows {@link #wayBack} and the repair. */
	public static String liftBan(String id) {
		return "After the repair, lift the ban with " + operate("clear", id) + ".";
	}

	/** The repair after the result "not installed". */
	public static String install(String nodes) {
		return "Install what is missing on " + nodes + ", unless it is never meant to run there.";
	}
}
