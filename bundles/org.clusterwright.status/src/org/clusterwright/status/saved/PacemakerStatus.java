package org.clusterwright.status.saved;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.CrmMon.Instance;
import org.clusterwright.status.state.NodeCondition;
import org.clusterwright.status.state.ReportedState;
import org.clusterwright.status.state.ResourceState;
import org.clusterwright.status.state.ShownState;

/** One saved output of crm_mon: its state, and the lines to quote. For XML, those are worded as text would be. */
final class PacemakerStatus {
	final CrmMon monitor;
	final ShownState state;
	final Listing listing;
	final int unlisted;
	/** Of text; XML has none. */
	final List<Line> lines;
	final Map<String, List<FailedAction>> failures = new LinkedHashMap<>();
	final Map<String, CrmMon.Node> nodes = new LinkedHashMap<>();
	private final Map<String, List<Instance>> instances = new HashMap<>();
	private final Map<Object, String> quotes;
	private final Map<String, String> tops = new HashMap<>();
	String updated;

	PacemakerStatus(CrmMon monitor, List<FailedAction> failed, List<Line> lines, Map<Object, String> quotes,
			Listing listing) {
		this.listing = listing;
		this.monitor = monitor;
		this.lines = lines;
		this.quotes = quotes;
		ReportedState reported = new ReportedState(monitor);
		boolean isFull = lines.isEmpty() || !Line.quote(lines, "(?i)(full list of|inactive) resources:").isEmpty();
		unlisted = listing.unlisted(monitor, isFull);
		state = reported.shown(isFull && unlisted == 0 && listing.unread.isEmpty() && listing.brief.isEmpty());
		updated = Line.value(lines, "Last updated: (.{0,25}).*");
		monitor.nodes().stream().filter(node -> state.nodes().containsKey(node.name()))
				.forEach(node -> nodes.put(node.name(), node));
		monitor.instances().forEach(one -> instances.computeIfAbsent(reported.bundleOf(one.top()).orElse(one.id()),
				_ -> new ArrayList<>()).add(one));
		monitor.resources().forEach(top -> top.ids().forEach(id -> tops.put(id, top.id())));
		failed.forEach(one -> failures.computeIfAbsent(reported.bundleOf(one.resource())
				.or(() -> reported.bundleOf(one.node())).orElse(one.resource()), _ -> new ArrayList<>()).add(one));
	}

	PacemakerStatus(CrmMon xml, String updated, Listing listing) {
		this(xml, xml.failures().stream().map(FailedAction::of).toList(), List.of(), Map.of(), listing);
		this.updated = updated;
	}

	List<String> nodes(Predicate<CrmMon.Node> test) {
		return nodes.values().stream().filter(test).map(CrmMon.Node::name).toList();
	}

	List<String> nodes(NodeCondition condition) {
		return nodes(node -> NodeCondition.of(node) == condition);
	}

	List<String> members(Predicate<CrmMon.Node> test) {
		return nodes(test.and(node -> NodeCondition.of(node) == NodeCondition.MEMBER));
	}

	List<String> absent() {
		return nodes(node -> !node.isOnline() && !node.isJoining());
	}

	List<String> ids(Predicate<ResourceState> test) {
		return state.resources().values().stream().filter(test).map(ResourceState::id).toList();
	}

	/** Empty if it is not shown. */
	String controllerLine() {
		return !lines.isEmpty() ? Line.value(lines, "(Current DC: .*)") : "Current DC: " + (!monitor.hasController()
				? "NONE" : monitor.hasQuorum() ? "partition with quorum" : "partition WITHOUT quorum");
	}

	List<String> nodeLines(List<String> names) {
		return names.stream().map(nodes::get).filter(Objects::nonNull).map(node -> quotes.getOrDefault(node,
				"Node " + node.name() + ": " + switch (NodeCondition.of(node)) {
				case MEMBER -> "online";
				case JOINING -> "pending";
				case LOST -> node.isOnline() ? "UNCLEAN (online)" : "UNCLEAN (offline)";
				default -> "OFFLINE";
				})).toList();
	}

	/** Those of failed instances come first. */
	List<String> lines(String id) {
		return instances.getOrDefault(id, List.of()).stream().sorted(Comparator.comparing(one -> !one.isFailed()))
				.map(one -> quotes.getOrDefault(one, (one.id() + " (" + one.agent() + "): " + (one.isFailed()
						? "FAILED " : "") + one.role() + " " + String.join(" ", one.nodes())).strip())).toList();
	}

	String line(CrmMon.Fencing event) {
		return quotes.getOrDefault(event,
				event.action() + " of " + event.target() + " " + event.status() + ": completed=" + event.completed());
	}

	/** Those that close a node to the resource, or to the group or clone around it. */
	List<CrmMon.Ban> bans(ResourceState one) {
		return monitor.bans().stream().filter(ban -> ban.score() <= -CrmMon.INFINITY && !ban.promotedOnly()
				&& one.top().equals(tops.get(ban.resource()))).toList();
	}

	static String line(CrmMon.Ban ban) {
		return ban.id() + " prevents " + ban.resource() + " from running " + (ban.promotedOnly() ? "as Promoted " : "")
				+ "on " + ban.node();
	}
}
