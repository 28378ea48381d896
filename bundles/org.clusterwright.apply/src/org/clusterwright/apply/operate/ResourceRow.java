package org.clusterwright.apply.operate;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.apply.operate.Request.Kind;
import org.clusterwright.apply.operate.ResourceList.Constraint;
import org.clusterwright.apply.operate.ResourceList.Failure;
import org.clusterwright.apply.operate.ResourceList.Mark;
import org.clusterwright.apply.operate.ResourceList.Node;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.apply.operate.ResourceList.State;
import org.clusterwright.status.PlannedCluster;

/**
 * A line of the list of resources, for the view and the command line.
 *
 * @param key     stays the same while the cluster changes
 * @param place   where a resource runs, or what runs on a node
 * @param notes   failures, moves and bans
 * @param actions those that make sense now
 */
public record ResourceRow(String key, String name, String state, String place, List<String> notes, Tone tone,
		List<Request> actions, List<ResourceRow> children) {
	public enum Tone {
		GOOD, IDLE, CAUTION, BAD
	}

	/** The cluster with its nodes, then services, other resources and fence devices. */
	public static List<ResourceRow> of(ResourceList list, PlannedCluster design) {
		List<ResourceRow> rows = new ArrayList<>(List.of(cluster(list, design)));
		List<String> designed = design.services().stream().map(PlannedCluster.Service::name).toList();
		list.services().stream().filter(r -> designed.contains(r.name())).forEach(r -> rows.add(row(list, r, true)));
		design.services().stream().filter(service -> !service.resources().isEmpty()
				&& list.resource(service.resources().getFirst()).isEmpty())
				.forEach(service -> rows.add(new ResourceRow("missing " + service.name(), service.name(),
						"not in the cluster", "", List.of(), Tone.CAUTION, List.of(), List.of())));
		list.services().stream().filter(r -> !designed.contains(r.name())).forEach(r -> rows.add(row(list, r, true)));
		list.resources().stream().filter(r -> r.is(Mark.FENCE_DEVICE)).forEach(r -> rows.add(row(list, r, true)));
		return rows;
	}

	private static ResourceRow cluster(ResourceList list, PlannedCluster design) {
		List<Request> actions = new ArrayList<>();
		boolean isHeld = list.hasCib() ? list.isInMaintenance()
				: list.resources().stream().anyMatch(r -> r.is(Mark.UNMANAGED));
		actions.add(new Request(isHeld ? Kind.MAINTENANCE_OFF : Kind.MAINTENANCE_ON, "", ""));
		actions.add(new Request(Kind.CLEANUP, "", ""));
		if (list.hasCib()) {
			Stream.of(Kind.CHECK_FENCING, Kind.DRILL, Kind.UPDATE, Kind.STOP, Kind.START)
					.forEach(kind -> actions.add(new Request(kind, "", "")));
		}
		design.replicas().stream().limit(1).forEach(r -> actions.add(new Request(Kind.SPLIT_BRAIN, r.name(), "")));
		List<String> cautions = list.cautions();
		// The row of a failed resource may be scrolled out of sight.
		List<String> failures = list.failures().stream().map(Failure::text).toList();
		Tone tone = !list.hasQuorum() || !list.hasFencing() ? Tone.BAD
				: cautions.isEmpty() ? Tone.GOOD : Tone.CAUTION;
		return new ResourceRow("cluster", design.name(),
				cautions.isEmpty() ? "has quorum" : String.join(", ", cautions), "", failures, tone, actions,
				list.nodes().stream().map(node -> row(list, node)).toList());
	}

	private static List<Kind> kinds(ResourceList list, Node node) {
		if (!list.hasCib()) {
			return node.isOnline() ? List.of(Kind.FENCE) : List.of(Kind.FENCE, Kind.CONFIRM_FENCED);
		}
		Stream<Kind> jobs = node.isOnline() ? Stream.of(Kind.UPDATE, Kind.REBOOT, Kind.STOP, Kind.FENCE)
				: Stream.of(Kind.START, Kind.FENCE, Kind.CONFIRM_FENCED);
		return Stream.concat(Stream.of(node.isInStandby() ? Kind.UNSTANDBY : Kind.STANDBY,
				node.isInMaintenance() ? Kind.MAINTENANCE_OFF : Kind.MAINTENANCE_ON, Kind.CLEANUP), jobs).toList();
	}

	private static ResourceRow row(ResourceList list, Node node) {
		List<Request> actions = kinds(list, node).stream().map(kind -> new Request(kind, "", node.name())).toList();
		List<String> running = list.services().stream().filter(r -> !r.is(Mark.CLONED)
				&& r.nodes().contains(node.name())).map(Resource::name).toList();
		return new ResourceRow("node " + node.name(), node.name(), node.text(), String.join(", ", running), List.of(),
				!node.isOnline() ? Tone.BAD : node.text().equals("online") ? Tone.GOOD : Tone.CAUTION, actions,
				List.of());
	}

	private static ResourceRow row(ResourceList list, Resource resource, boolean isTop) {
		List<String> constraints = resource.withMembers().flatMap(r -> r.constraints().stream()).map(Constraint::text)
				.toList();
		List<String> notes = Stream.concat(list.failuresOf(resource).stream().map(Failure::text), constraints.stream())
				.toList();
		List<Kind> kinds = new ArrayList<>();
		if (resource.is(Mark.FENCE_DEVICE)) {
			kinds.add(Kind.CHECK_FENCING);
		} else if (isTop && resource.activeNodes().size() == 1
				&& (!resource.is(Mark.CLONED) || resource.is(Mark.PROMOTABLE))) {
			kinds.add(Kind.MOVE);
		}
		if (list.hasCib() && !resource.is(Mark.FENCE_DEVICE) && !resource.nodes().isEmpty()) {
			kinds.addAll(isTop ? List.of(Kind.RESTART, Kind.BAN) : List.of(Kind.RESTART));
		}
		if (resource.is(Mark.DISABLED) || !list.hasCib() && resource.state() == State.STOPPED) {
			kinds.add(Kind.ENABLE);
		}
		if (!resource.is(Mark.DISABLED) || resource.state() == State.PARTLY_RUNNING) {
			kinds.add(Kind.DISABLE);
		}
		kinds.add(resource.is(Mark.UNMANAGED) ? Kind.MAINTENANCE_OFF : Kind.MAINTENANCE_ON);
		kinds.add(Kind.CLEANUP);
		if (!constraints.isEmpty()) {
			kinds.add(Kind.CLEAR);
		}
		return new ResourceRow(keyOf(resource), resource.name(), resource.stateText(), resource.places(),
				notes, tone(resource, resource.state(), notes),
				kinds.stream().map(k -> new Request(k, resource.name(), "")).toList(),
				resource.members().stream().map(member -> row(list, member, false)).toList());
	}

	static String keyOf(Resource resource) {
		return "resource " + resource.id();
	}

	static Tone tone(Resource resource, State state, List<String> notes) {
		return switch (state) {
		case RUNNING -> notes.isEmpty() && !resource.is(Mark.UNMANAGED) && !resource.is(Mark.DISABLED)
				&& !resource.activeNodes().isEmpty() ? Tone.GOOD : Tone.CAUTION;
		case STOPPED -> resource.is(Mark.DISABLED) ? Tone.IDLE
				: resource.is(Mark.FENCE_DEVICE) ? Tone.CAUTION : Tone.BAD;
		case PARTLY_RUNNING, CHANGING -> Tone.CAUTION;
		case FAILED, UNKNOWN -> Tone.BAD;
		};
	}
}
