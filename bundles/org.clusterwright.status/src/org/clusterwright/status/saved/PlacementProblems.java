package org.clusterwright.status.saved;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

import org.clusterwright.model.text.AdvisedCommand;
import org.clusterwright.status.Concern;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.DatabaseReplica;
import org.clusterwright.status.saved.Report.Draft;
import org.clusterwright.status.saved.Report.Rank;
import org.clusterwright.status.state.ResourceState;

/** Finds what the node attributes, bans and counts in Pacemaker's status say of where resources can run. */
record PlacementProblems(PacemakerStatus status, Report report) {
	/** Returns the problem if no node reaches a network, which can stop everything that needs it. */
	Optional<Draft> connectivity() {
		Map<String, List<CrmMon.Node>> lost = new TreeMap<>();
		List<String> members = status.members(node -> !node.isInStandby());
		for (String member : members) {
			CrmMon.Node node = status.nodes.get(member);
			new TreeMap<>(node.attributes()).forEach((name, value) -> {
				int expected = status.listing.pings.getOrDefault(name, name.startsWith("ethmonitor-") ? 1 : 0);
				if (expected > 0 && value.equals("0")) {
					lost.computeIfAbsent(name, _ -> new ArrayList<>()).add(node);
				} else if (value.matches("\\d{1,9}") && Listing.number(value) < expected) {
					report.add(Rank.DEGRADED, "connectivity", member + " reaches only some of its ping targets.",
							"Ping each address of the resource's host_list from there.", List.of(name + " : " + value))
							.about("", member).cause(name + " is " + value + ", and should be " + expected + ".");
				}
			});
		}
		List<Draft> everywhere = new ArrayList<>();
		lost.forEach((name, nodes) -> {
			List<String> names = nodes.stream().map(CrmMon.Node::name).toList();
			String target = name.startsWith("ethmonitor-") ? "the watched link is down" : "no ping target answers";
			Draft draft = report.add(Rank.DEGRADED, "connectivity", "Connectivity is lost on " + Report.names(names)
					+ ".", "Check the link and the route from there. For a ping resource, also check that its "
							+ "host_list is right, and that those hosts answer pings.", List.of(name + " : 0"))
					.about("", names.getFirst()).cause("The node attribute " + name + " is 0: " + target
							+ ". What a rule ties to it cannot run there.");
			if (names.equals(members)) {
				draft.rank = Rank.FAILED;
				everywhere.add(draft);
			}
		});
		return everywhere.stream().findFirst();
	}

	/** What keeps a running service from failing over. */
	void takeovers() {
		List<String> members = status.members(node -> !node.isInStandby());
		for (CrmMon.Ban ban : status.monitor.bans()) {
			if (ban.isDrbds() && members.contains(ban.node())) {
				PacemakerProblems.live(Rank.DATA, Concern.LOCKED_OUT, ban.node(), List.of(PacemakerStatus.line(ban)),
						report, "replica", ban.resource(), "constraint", ban.id());
			}
		}
		for (String id : DatabaseReplica.ids(status.monitor)) {
			for (String node : members) {
				DatabaseReplica copy = DatabaseReplica.of(status.monitor, id, node, "");
				if (copy.isStale()) {
					PacemakerProblems.live(Rank.DEGRADED, Concern.REPLICA_STALE, node, List.of(), report, "service", id,
							"why", copy.reason(), "advice", DatabaseReplica.lockAdvice(status.monitor, id, node));
				}
			}
		}
	}

	/** The services that an operator's bans keep from failing over. That is meant, so it is no problem. */
	List<String> held() {
		List<String> members = status.members(node -> !node.isInStandby());
		Set<String> held = new LinkedHashSet<>();
		for (ResourceState one : status.state.resources().values()) {
			List<CrmMon.Ban> bans = status.bans(one).stream().filter(ban -> ban.id().startsWith("cli-ban-")).toList();
			List<String> others = members.stream().filter(node -> !one.running().contains(node)).toList();
			if (one.running().size() == 1 && !one.isFenceDevice() && close(bans, others)) {
				held.add(one.top());
			}
		}
		return List.copyOf(held);
	}

	/** The problem of a stopped resource, if bans leave it no node. */
	Optional<Draft> bannedEverywhere(ResourceState one) {
		List<CrmMon.Ban> bans = status.bans(one);
		if (one.isFenceDevice() || !close(bans, status.members(node -> !node.isInStandby()))) {
			return Optional.empty();
		}
		Draft draft = banned(one.id() + " runs nowhere.", bans).about(one.id(), "");
		draft.stopped.add(one.id());
		return Optional.of(draft);
	}

	private static boolean close(List<CrmMon.Ban> bans, List<String> nodes) {
		return !nodes.isEmpty() && bans.stream().map(CrmMon.Ban::node).toList().containsAll(nodes);
	}

	private Draft banned(String what, List<CrmMon.Ban> bans) {
		List<String> lines = bans.stream().map(PacemakerStatus::line).toList();
		String advice = bans.stream().filter(ban -> ban.id().startsWith("cli-ban-")).findFirst()
				.map(ban -> "If the ban is no longer needed, run " + operate("clear", ban.resource()) + ".")
				.orElse(AdvisedCommand.command("why", bans.getFirst().resource()) + " shows why they apply.");
		return report.add(Rank.STOPPED, "stopped", what, advice, lines)
				.cause("No node is left: " + Report.names(lines) + ".");
	}

	/** Guest nodes are counted too, but are not read. */
	void unlistedNodes() {
		String line = Line.value(status.lines, "(?i)(\\d{1,6} nodes .*configured.*)");
		int configured = Listing.number(line.split(" ")[0]);
		int listed = status.monitor.nodes().size();
		if (listed > 0 && listed < configured && status.monitor.resources().stream()
				.noneMatch(top -> top.kind() == CrmMon.Kind.BUNDLE)
				&& Line.quote(status.lines, "(?:Guest|Containers:).*|.*:VirtualDomain\\).*").isEmpty()) {
			report.add(Rank.DEGRADED, "unknown", "The status lists only " + listed + " of " + configured + " nodes.",
					"Save the whole output again.", List.of(line));
		}
	}

	/** What is down, of the resources that --brief only counts. */
	void counts() {
		List<Listing.Count> incomplete = status.listing.brief.values().stream()
				.filter(count -> count.active < count.all && !count.agent.startsWith("stonith:")).toList();
		int disabled = status.listing.disabled
				- (int) status.monitor.instances().stream().filter(CrmMon.Instance::isDisabled).count();
		if (incomplete.stream().mapToInt(count -> count.all - count.active).sum() <= disabled) {
			return;
		}
		for (Listing.Count count : incomplete) {
			report.add(Rank.STOPPED, "stopped", (count.group.isEmpty() ? "A resource" : "A part of " + count.group)
					+ " is down: " + count.active + " of " + count.all + " with the agent " + count.agent + " running.",
					"Add the output of \"crm_mon -1rfAL\", which names the resources.", count.lines)
					.about(count.group, "").hint(disabled > 0 ? "Some are disabled, but not that many." : "");
		}
	}
}
