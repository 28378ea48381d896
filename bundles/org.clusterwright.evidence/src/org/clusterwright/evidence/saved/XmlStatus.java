package org.clusterwright.evidence.saved;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.core.readers.Clustat;
import org.clusterwright.core.readers.CrmMon;
import org.clusterwright.evidence.saved.Report.Rank;

/** Restates the XML of crm_mon and clustat as their text output, so that both forms are judged alike. */
final class XmlStatus {
	static final Pattern SIGN = Pattern.compile("(?:<\\?xml[^>]{0,80}> ?)?"
			+ "<(crm_mon|clustat|pacemaker-result(?=[^>]{0,200}crm_mon)) (?:api-)?version=");

	private XmlStatus() {
	}

	static String asText(String text, Report report) {
		StringBuilder all = new StringBuilder(text);
		List<MatchResult> starts = SIGN.matcher(text).results().toList();
		for (int i = 0; i < starts.size(); i++) {
			String root = starts.get(i).group(1);
			String xml = text.substring(starts.get(i).start(),
					i + 1 < starts.size() ? starts.get(i + 1).start() : text.length()).replaceAll("(?m)^[> ]+", " ");
			Line whole = new Line(xml, 0);
			Optional<List<String>> lines = root.equals("clustat")
					? Clustat.readEvenWithoutServices(xml).map(XmlStatus::lines)
					: CrmMon.read(xml).map(mon -> lines(mon, whole.find("<last_update time=\"([^\"]*)")));
			lines.orElse(List.of()).forEach(line -> all.append('\n').append(line.replaceAll("\\R", " ")));
			String error = whole.find("<error>([^<]*)");
			all.append('\n').append(error);
			if (lines.isEmpty() && !Membership.SIGN.matcher(error).lookingAt()) {
				report.summaries.put("xml", "unreadable XML");
				report.add(Rank.DEGRADED, "unknown", "The XML does not show the state of the cluster.",
						"Save the whole output again.", List.of("<" + root))
						.cause("It is cut off, damaged or reports an error.");
			}
		}
		return all.toString();
	}

	private static List<String> lines(Clustat clustat) {
		List<String> lines = new ArrayList<>();
		lines.add("Member Status: " + (clustat.hasQuorum() ? "Quorate" : "Inquorate"));
		clustat.nodes().forEach(node -> lines.add(node.name() + (node.isMember() ? " Online" : " Offline")
				+ when(node.hasRgmanager(), ", rgmanager")));
		lines.add("Service Name");
		clustat.groups().forEach(group -> lines.add(group.id() + " " + group.owner().orElse("(none)") + " "
				+ group.word() + when(group.isFrozen(), " [Z]")));
		return lines;
	}

	static List<String> lines(CrmMon mon, String time) {
		List<String> lines = new ArrayList<>(List.of("Current DC: " + (!mon.hasController() ? "NONE"
				: mon.hasQuorum() ? "partition with quorum" : "partition WITHOUT quorum"), "Last updated: " + time,
				when(mon.isInMaintenance(), PacemakerText.MAINTENANCE),
				when(!mon.hasFencing() && mon.nodes().size() > 1, PacemakerText.FENCING_OFF),
				when(mon.stopsAllResources(), PacemakerText.ALL_STOPPED)));
		mon.nodes().forEach(node -> lines.add("Node " + node.name() + ": " + state(node)));
		lines.add("Full List of Resources:");
		for (CrmMon.Resource top : mon.resources()) {
			lines.add(switch (top.kind()) {
				case PRIMITIVE -> "";
				case GROUP -> "Resource Group: " + top.id();
				case CLONE -> "Clone Set: " + top.id() + when(top.isPromotable(), " (promotable)");
				case BUNDLE -> "Container bundle: " + top.id();
			});
			top.instances().forEach(one -> lines.add(when(top.kind() != CrmMon.Kind.PRIMITIVE, " ") + one.id() + " ("
					+ one.agent() + "): " + when(one.isOrphaned(), "ORPHANED ") + when(one.isFailed(), "FAILED ")
					+ one.role() + " " + (one.nodes().size() > 1 ? "[ " + String.join(" ", one.nodes()) + " ]"
							: String.join("", one.nodes()))
					+ when(one.isDisabled(), " (disabled)") + when(one.isBlocked(), " (blocked)")
					+ when(!one.isManaged() && !one.isBlocked(), " (unmanaged)")
					+ when(one.isFailureIgnored(), " (failure ignored)")
					+ when(one.targetRole().matches("Slave|Unpromoted"), " (target-role:Unpromoted)")));
		}
		mon.failures().forEach(failure -> lines.add(failure.key().split(" ", 2)[0]
				+ " on %s '%s' (%s): call=%s, status='%s', exitreason='%s', last-rc-change='%s'".formatted(Stream
						.of("node", "exitstatus", "exitcode", "call", "status", "exitreason", "last-rc-change")
						.map(key -> failure.attributes().getOrDefault(key, "")).toArray())));
		mon.failCounts().forEach(count -> lines.addAll(List.of("Node: " + count.node() + ":", count.resource()
				+ ": migration-threshold=" + count.threshold() + " fail-count=" + count.count())));
		mon.fencings().forEach(event -> lines.add(event.action() + " of " + event.target() + " " + event.status()
				+ when(!event.reason().isEmpty(), " (" + event.reason() + ")") + ": completed=" + event.completed()));
		mon.bans().stream().filter(ban -> ban.score() <= -CrmMon.INFINITY)
				.forEach(ban -> lines.add(ban.id() + " prevents " + ban.resource() + " from running "
						+ when(ban.promotedOnly(), "as Promoted ") + "on " + ban.node()));
		return lines;
	}

	private static String state(CrmMon.Node node) {
		if (node.isUnclean()) {
			return node.isOnline() ? "UNCLEAN (online)" : "UNCLEAN (offline)";
		}
		return node.isJoining() ? "pending" : !node.isOnline() ? "OFFLINE" + when(node.isInStandby(), " (standby)")
				: node.isInStandby() ? "standby" + when(node.flags().contains("standby_onfail"), " (on-fail)")
				: node.isInMaintenance() ? "maintenance" : "online";
	}

	private static String when(boolean condition, String text) {
		return condition ? text : "";
	}
}
