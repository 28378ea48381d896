package org.clusterwright.status.saved;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the lines in crm_mon's lists that were not understood. Other text around its output does not count. */
final class UnreadLines {
	private static final Pattern LIST = Pattern.compile("(?i)(?:Node List|(?:(?:Full list of|Active|Inactive) )?"
			+ "Resources|Node Attributes|Migration Summary|(?:Failed|Pending) (?:Resource |Fencing )?Actions"
			+ "|Negative Location Constraints):$");
	/** The parts that show nothing of the present state, and the beginnings of other text. */
	private static final Pattern END = Pattern.compile("(?i:Cluster (?:Summary|name|Status|Properties)|Current DC"
			+ "|Last (?:updated|change)|Stack|Daemon Status|PCSD Status|Tickets|Operations|Fencing History|version)\\b"
			+ "|(?:Quorum|Membership) information|Printing (?:ring|link) status|Local node ID|<|```"
			+ "|(?:\\[[^]]*]|\\S*(?: ~ )?) ?[#$](?: |$)");
	private static final Pattern HARMLESS = Pattern.compile("(?:No (?:active |inactive )?resources|\\W+|Replica\\[\\d+]"
			+ "|(?:GuestOnline|Containers): .*|GuestNode \\S+ online.*|\\S+: migration-threshold=\\d+:?"
			+ "|\\d+ .*configured.*|The cluster will .*|Resource management is .*|stonith-enabled=false)$");

	private UnreadLines() {
	}

	static List<String> in(List<Line> lines, Predicate<Line> isUnderstood) {
		List<String> unread = new ArrayList<>();
		boolean isInList = false;
		for (Line line : lines) {
			if (Stream.of(END, SavedStatus.LOG_LINE, QuorumProblems.SIGN, Rgmanager.SIGN, Drbd.SIGN)
					.anyMatch(line::starts)) {
				isInList = false;
			} else if (line.starts(LIST)) {
				isInList = true;
			} else if (isUnderstood.test(line)) {
				// Pacemaker 1.1 has no headings above its nodes and resources.
				isInList |= line.starts(PacemakerText.SIGN);
			} else if (isInList && !line.starts(HARMLESS)) {
				unread.add(line.text());
			}
		}
		return unread;
	}
}
