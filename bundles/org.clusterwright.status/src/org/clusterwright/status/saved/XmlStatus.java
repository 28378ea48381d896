package org.clusterwright.status.saved;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import org.clusterwright.status.readers.Clustat;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.saved.Report.Rank;

/** Finds the XML of crm_mon and clustat in a text. */
final class XmlStatus {
	static final Pattern SIGN = Pattern.compile("(?:<\\?xml[^>]{0,80}> ?)?"
			+ "<(crm_mon|clustat|pacemaker-result(?=[^>]{0,200}crm_mon)) (?:api-)?version=");

	private static final Pattern PING = Pattern
			.compile("<attribute name=\"([^\"]*)\" value=\"[^\"]*\" expected=\"(\\d{1,9})\"");

	final List<PacemakerStatus> statuses = new ArrayList<>();
	/** Errors, and the rows of clustat. */
	final List<String> lines = new ArrayList<>();

	XmlStatus(String text, Report report) {
		List<MatchResult> starts = SIGN.matcher(text).results().toList();
		for (int i = 0; i < starts.size(); i++) {
			Line xml = new Line(text.substring(starts.get(i).start(), i + 1 < starts.size() ? starts.get(i + 1).start()
					: text.length()).replaceAll("(?m)^[> ]+|\\p{Cc}", " "), 0);
			Optional<CrmMon> monitor = CrmMon.read(xml.text());
			Optional<Clustat> clustat = Clustat.readEvenWithoutServices(xml.text());
			monitor.ifPresent(read -> statuses.add(new PacemakerStatus(read,
					xml.find("<last_update time=\"([^\"]*)"), listing(xml))));
			clustat.ifPresent(this::rows);
			lines.add(xml.find("<error>([^<]*)"));
			if (monitor.isEmpty() && clustat.isEmpty() && !QuorumProblems.SIGN.matcher(lines.getLast()).lookingAt()) {
				report.summaries.put("xml", "unreadable XML");
				report.add(Rank.DEGRADED, "unknown", "The XML does not show the state of the cluster.",
						"Save the whole output again.", List.of("<" + starts.get(i).group(1)))
						.cause("It is cut off, damaged or reports an error.");
			}
		}
	}

	private void rows(Clustat clustat) {
		lines.add("Member Status: " + (clustat.hasQuorum() ? "Quorate" : "Inquorate"));
		clustat.nodes().forEach(node -> lines.add(node.name() + (node.isMember() ? " Online" : " Offline")
				+ (node.hasRgmanager() ? ", rgmanager" : "")));
		clustat.groups().forEach(group -> lines.add(group.id() + " " + group.owner().orElse("(none)") + " "
				+ group.word() + (group.isFrozen() ? " [Z]" : "")));
	}

	private static Listing listing(Line xml) {
		Listing listing = new Listing();
		listing.configured = Listing.number(xml.find("<resources_configured number=\"(\\d{1,6})\""));
		PING.matcher(xml.text()).results()
				.forEach(ping -> listing.pings.put(ping.group(1), Math.max(1, Listing.number(ping.group(2)))));
		return listing;
	}
}
