package org.clusterwright.apply.operate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.operate.Request.Kind;
import org.clusterwright.apply.operate.ResourceList.Mark;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.apply.operate.ResourceList.State;
import org.clusterwright.apply.operate.ResourceRow.Tone;
import org.clusterwright.model.catalog.PracticeAgents;
import org.clusterwright.status.PlannedCluster;

/**
 * A row of the tree of what runs where. A clone has one below each of its nodes.
 *
 * @param key      stays the same while it stays in its place
 * @param row      the thing itself, wherever it runs
 * @param resource empty for the cluster, a node, a heading, and a service that the cluster does not have
 * @param state    in this place, as {@code tone} and {@code role} are
 */
public record PlacedRow(String key, Type type, ResourceRow row, Optional<Resource> resource, String state, Tone tone,
		String role, List<PlacedRow> children) {
	private static final int MAIN_ACTIONS = 2;
	/** What ends a hold comes before the daily work. */
	private static final List<Kind> OF_RESOURCE = List.of(Kind.ENABLE, Kind.MAINTENANCE_OFF, Kind.MOVE, Kind.RESTART,
			Kind.CHECK_FENCING, Kind.CLEANUP, Kind.DISABLE);
	private static final List<Kind> OF_MEMBER = List.of(Kind.UNSTANDBY, Kind.MAINTENANCE_OFF, Kind.STANDBY, Kind.FENCE);
	private static final List<Kind> OF_ABSENT_NODE = List.of(Kind.START, Kind.FENCE);
	private static final List<Kind> OF_CLUSTER = List.of(Kind.MAINTENANCE_OFF, Kind.MAINTENANCE_ON, Kind.CLEANUP);

	public enum Type {
		CLUSTER, NODE, HEADING, GUEST, SERVICE, REPLICATED, FENCE_DEVICE
	}

	/** The cluster, what is not running, each node with what runs on it, and then all other resources. */
	public static List<PlacedRow> of(ResourceList list, PlannedCluster design) {
		List<ResourceRow> all = ResourceRow.of(list, design);
		Map<String, Resource> byKey = list.resources().stream().flatMap(Resource::withMembers)
				.collect(Collectors.toMap(ResourceRow::keyOf, resource -> resource, (first, _) -> first));
		List<String> nodes = list.nodes().stream().map(ResourceList.Node::name).toList();
		Map<String, List<PlacedRow>> running = new HashMap<>();
		List<PlacedRow> elsewhere = new ArrayList<>();
		List<PlacedRow> stopped = new ArrayList<>();
		for (ResourceRow row : all.subList(1, all.size())) {
			Resource resource = byKey.get(row.key());
			if (resource == null) {
				stopped.add(plain(Type.SERVICE, row, List.of()));
			} else if (resource.nodes().isEmpty()) {
				(resource.state() == State.UNKNOWN ? elsewhere : stopped).add(placed(row, "", byKey));
			} else {
				resource.nodes().forEach(node -> (nodes.contains(node)
						? running.computeIfAbsent(node, _ -> new ArrayList<>()) : elsewhere)
						.add(placed(row, node, byKey)));
			}
		}
		return Stream.of(Stream.of(plain(Type.CLUSTER, all.getFirst(), List.of())), heading("Not running", stopped),
				all.getFirst().children().stream()
						.map(node -> plain(Type.NODE, node, running.getOrDefault(node.name(), List.of()))),
				heading("Elsewhere", elsewhere)).flatMap(rows -> rows).toList();
	}

	private static PlacedRow plain(Type type, ResourceRow row, List<PlacedRow> children) {
		return new PlacedRow(row.key(), type, row, Optional.empty(), row.state(), row.tone(), "", children);
	}

	private static Stream<PlacedRow> heading(String name, List<PlacedRow> children) {
		ResourceRow row = new ResourceRow(name, name, "", "", List.of(), Tone.IDLE, List.of(), List.of());
		return children.isEmpty() ? Stream.empty() : Stream.of(plain(Type.HEADING, row, children));
	}

	private static PlacedRow placed(ResourceRow row, String node, Map<String, Resource> byKey) {
		Resource resource = byKey.get(row.key());
		boolean isAway = !resource.nodes().isEmpty() && !resource.nodes().contains(node);
		State state = resource.byNode().getOrDefault(node, resource.state());
		return new PlacedRow(row.key() + " on " + node, type(resource), row, Optional.of(resource),
				isAway ? "not running here" : resource.stateText(state),
				isAway ? Tone.CAUTION : ResourceRow.tone(resource, state, row.notes()), role(resource, node),
				row.children().stream().map(member -> placed(member, node, byKey)).toList());
	}

	/** clustat names no agent, and calls a guest {@code vm:NAME}. */
	private static Type type(Resource resource) {
		return resource.agent().endsWith(":VirtualDomain") || resource.id().startsWith("vm:") ? Type.GUEST
				: resource.is(Mark.FENCE_DEVICE) ? Type.FENCE_DEVICE
				: resource.is(Mark.PROMOTABLE) ? Type.REPLICATED : Type.SERVICE;
	}

	private static String role(Resource resource, String node) {
		return switch (type(resource)) {
		case GUEST -> "guest";
		case FENCE_DEVICE -> "fence device";
		case REPLICATED -> resource.promoted().contains(node) ? "promoted"
				: resource.nodes().contains(node) ? "unpromoted" : "";
		default -> !resource.agent().isEmpty() ? resource.agent().replaceFirst(".*:", "")
				: resource.is(Mark.CLONED) ? "clone" : "service";
		};
	}

	/** On a practice cluster, a fence device that nothing simulates has not failed. */
	public PlacedRow inPractice() {
		if (type != Type.FENCE_DEVICE || PracticeAgents.isSimulated(resource.orElseThrow().agent()
				.replaceFirst(".*:", ""))) {
			return new PlacedRow(key, type, row, resource, state, tone, role,
					children.stream().map(PlacedRow::inPractice).toList());
		}
		ResourceRow idle = new ResourceRow(row.key(), name(), "not simulated", "", List.of(), Tone.IDLE, row.actions(),
				List.of());
		return new PlacedRow(key, type, idle, resource, idle.state(), idle.tone(), role, children);
	}

	public String name() {
		return row.name();
	}

	public Stream<PlacedRow> withDescendants() {
		return Stream.concat(Stream.of(this), children.stream().flatMap(PlacedRow::withDescendants));
	}

	/** Those that lead its menu, and get a button. */
	public List<Request> mainActions() {
		List<Kind> order = type == Type.CLUSTER ? OF_CLUSTER : type != Type.NODE ? OF_RESOURCE
				: row.actions().stream().anyMatch(action -> action.kind() == Kind.START) ? OF_ABSENT_NODE : OF_MEMBER;
		return order.stream().flatMap(kind -> row.actions().stream().filter(action -> action.kind() == kind))
				.limit(MAIN_ACTIONS).toList();
	}

	public List<Request> otherActions() {
		return row.actions().stream().filter(Predicate.not(mainActions()::contains)).toList();
	}
}
