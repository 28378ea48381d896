package org.clusterwright.apply.operate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.readers.CrmMon;

/**
 * The nodes, services and resources of a cluster, as its manager has them. Nodes have the design's names.
 *
 * @param hasCib    whether the list is from crm_mon, and not from clustat
 * @param resources those that are in no group or clone
 */
public record ResourceList(boolean hasCib, boolean hasQuorum, boolean isInMaintenance, boolean hasFencing,
		List<Node> nodes, List<Resource> resources, List<Failure> failures) {
	/**
	 * Prints what {@link #of} reads. It needs the shell function {@code section}. Without the constraints, the list
	 * would show no move or ban, so then there is none.
	 */
	public static final String SCRIPT = "section clustat; timeout 10 clustat -x 2> /dev/null\n"
			+ "section constraints; timeout 10 cibadmin --query --scope constraints 2> /dev/null && "
			+ "section monitor && timeout 10 " + ClusterMonitor.COMMAND + " 2> /dev/null\n";

	public enum State {
		RUNNING, PARTLY_RUNNING, CHANGING, STOPPED, FAILED,
		/** It ran on a node that is lost and not yet fenced. */
		UNKNOWN;

		public String word() {
			return name().toLowerCase(Locale.ROOT).replace('_', ' ');
		}
	}

	/**
	 * @param uname what the cluster calls it
	 * @param state online, offline, unclean, joining or leaving
	 * @param hasFailedFencing whether the fencer's history has a failed attempt on it
	 */
	public record Node(String name, String uname, String state, boolean isInStandby, boolean isInMaintenance,
			boolean hasFailedFencing) {
		public boolean isJoining() {
			return state.equals("joining");
		}

		public boolean isOnline() {
			return state.equals("online");
		}

		public String text() {
			return state + (isInStandby ? ", standby" : "") + (isInMaintenance ? ", maintenance" : "");
		}
	}

	public enum Mark {
		FENCE_DEVICE, CLONED, PROMOTABLE, DISABLED, UNMANAGED
	}

	/** The constraint of a move or a ban. */
	public record Constraint(String id, String text) {
	}

	/**
	 * @param name     of the design's service or guest; otherwise the ID
	 * @param agent    empty for a group or clone
	 * @param nodes    where any of it is active
	 * @param members  the primitives of a group or clone; the instances of a clone are one
	 * @param byNode   the state of a clone's instances on each of its nodes
	 */
	public record Resource(String id, String name, String agent, State state, List<String> nodes,
			List<String> promoted, List<Mark> marks, List<Constraint> constraints, List<Resource> members,
			Map<String, State> byNode) {
		public boolean is(Mark mark) {
			return marks.contains(mark);
		}

		public Stream<Resource> withMembers() {
			return Stream.concat(Stream.of(this), members.stream());
		}

		/** Where clients are served. */
		List<String> activeNodes() {
			return is(Mark.PROMOTABLE) ? promoted : nodes;
		}

		/** Such as "node1 (promoted), node2". */
		public String places() {
			return String.join(", ", nodes.stream().map(n -> promoted.contains(n) ? n + " (promoted)" : n).toList());
		}

		public String stateText() {
			return stateText(state);
		}

		String stateText(State shown) {
			return shown.word() + (is(Mark.DISABLED) ? ", disabled" : "") + (is(Mark.UNMANAGED) ? ", unmanaged" : "");
		}

		/** Such as "running on node1". */
		String placement() {
			return state.word() + (nodes.isEmpty() ? "" : " on " + places());
		}
	}

	/** @param key tells it from earlier failures of the same operation */
	public record Failure(String key, String resource, String node, String text) {
	}

	/** @param sections as {@link #SCRIPT} prints them. The result is empty if the manager does not answer there. */
	public static Optional<ResourceList> of(Map<String, String> sections, PlannedCluster design) {
		return PacemakerResources.read(sections.getOrDefault("monitor", ""),
				sections.getOrDefault("constraints", sections.getOrDefault("cib", "")), design)
				.or(() -> ClustatReader.read(sections.getOrDefault("clustat", ""), design));
	}

	/** The states of another report, with the moves and bans of this list. */
	public ResourceList withStates(CrmMon report, PlannedCluster design) {
		Map<String, List<Constraint>> byId = new HashMap<>();
		resources.stream().flatMap(Resource::withMembers).forEach(one -> byId.put(one.id(), one.constraints()));
		return PacemakerResources.of(report, byId, design);
	}

	/** The name of the service or guest that a resource stands for. */
	static String nameOf(String id, PlannedCluster design) {
		return design.services().stream().filter(service -> service.resources().indexOf(id) == 0)
				.map(PlannedCluster.Service::name).findFirst().orElse(id);
	}

	public Optional<Node> node(String name) {
		return nodes.stream().filter(node -> node.name().equals(name) || node.uname().equals(name)).findFirst();
	}

	public Optional<Resource> resource(String id) {
		return resources.stream().flatMap(Resource::withMembers).filter(r -> r.id().equals(id)).findFirst();
	}

	/** The group or clone that a resource is in, or itself. */
	Resource top(Resource resource) {
		return resources.stream().filter(top -> top.withMembers().anyMatch(r -> r.id().equals(resource.id())))
				.findFirst().orElse(resource);
	}

	public List<Failure> failuresOf(Resource resource) {
		return failures.stream().filter(f -> resource.withMembers().anyMatch(r -> r.id().equals(f.resource())))
				.toList();
	}

	/** Without the fence devices. */
	public List<Resource> services() {
		return resources.stream().filter(resource -> !resource.is(Mark.FENCE_DEVICE)).toList();
	}

	public String summary() {
		List<String> parts = new ArrayList<>();
		parts.add(nodes.stream().filter(Node::isOnline).count() + " of " + nodes.size() + " nodes online");
		parts.add(services().stream().filter(r -> r.state() == State.RUNNING).count() + " of " + services().size()
				+ " running");
		if (!failures.isEmpty()) {
			parts.add(failures.size() + (failures.size() == 1 ? " failure" : " failures"));
		}
		parts.addAll(cautions());
		return String.join(", ", parts);
	}

	/** What keeps the whole cluster from recovering a service. */
	public List<String> cautions() {
		return Stream.of(hasQuorum ? "" : "no quorum", isInMaintenance ? "maintenance mode" : "",
				hasFencing ? "" : "fencing is off").filter(words -> !words.isEmpty()).toList();
	}

	String nodeNames() {
		return WordList.of(nodes.stream().map(Node::name).toList());
	}
}
