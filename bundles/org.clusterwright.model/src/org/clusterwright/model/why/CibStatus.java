package org.clusterwright.model.why;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.Bundle;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.RemoteNode;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.placement.Rules;
import org.clusterwright.model.placement.Scheduler;

/** A CIB at one moment: its members, their attributes, and what runs on them. Nodes have the cluster's names. */
final class CibStatus {
	enum Presence {
		ONLINE, JOINING, LEAVING, OFFLINE, LOST
	}

	final ResourceGraph graph;
	final Scheduler scheduler;
	final DateRules dates;
	final UnaryOperator<String> called;
	/** Without the nodes inside bundles: what runs there counts as running on their hosts. */
	final List<String> nodes;
	private final Map<String, ConfigElement> states = new HashMap<>();
	private final Map<String, Map<String, String>> attributes = new HashMap<>();
	/** The lrm_resource elements by primitive and node. A clone may have several. */
	private final Map<List<String>, List<ConfigElement>> histories = new HashMap<>();
	private final Map<List<String>, Optional<Role>> roles = new HashMap<>();

	/** Changes the tree, so that what holds only now is read like the configuration. */
	CibStatus(ResourceGraph written, OffsetDateTime now, UnaryOperator<String> called) {
		ConfigElement root = written.cib().root();
		this.called = called;
		dates = new DateRules(root.value("execution-date").map(CibStatus::number)
				.map(seconds -> Instant.ofEpochSecond(seconds).atOffset(now.getOffset())).orElse(now));
		root.all().filter(set -> set.tag().matches("\\w+_attributes|cluster_property_set")).toList()
				.forEach(set -> set.children().removeIf(rule -> rule.tag().equals("rule") && Rules.holds(written, rule,
						null, _ -> null, test -> dates.holds(test).or(() -> Optional.of(false)))));
		root.child("status").ifPresent(status -> status.children("node_state").forEach(state -> read(written, state)));
		graph = new ResourceGraph(written.cib());
		scheduler = new Scheduler(graph);
		graph.cib().section("nodes").forEach(node -> graph.values(node, "instance_attributes").forEach(
				(name, value) -> attributes(node.value("uname").orElse("")).put(name, value.value())));
		nodes = scheduler.allNodes().stream()
				.filter(node -> graph.implied().node(node).filter(RemoteNode::isOfBundle).isEmpty()).toList();
	}

	private void read(ResourceGraph written, ConfigElement state) {
		Optional<ConfigElement> listed = written.cib().section("nodes").stream()
				.filter(node -> node.id().equals(state.id()) || node.value("uname").equals(state.value("uname")))
				.findFirst().or(() -> written.cib().root().child("configuration").flatMap(all -> all.child("nodes"))
						.map(all -> all.add("node", all.origin()).set("id", state.id()).set("type", "remote")
								.set("uname", state.value("uname").orElse(state.id()))));
		String name = listed.flatMap(node -> node.value("uname")).orElse(state.id());
		states.put(name, state);
		state.all().forEach(part -> {
			if (part.tag().equals("instance_attributes")) {
				listed.ifPresent(node -> node.children().add(part.set("score", "INFINITY")));
			} else if (part.tag().equals("lrm_resource")) {
				histories.computeIfAbsent(List.of(withoutNumber(part.id()), name), _ -> new ArrayList<>()).add(part);
			}
		});
	}

	static String withoutNumber(String id) {
		return id.replaceFirst(":[0-9]+$", "");
	}

	static long number(String text) {
		return text.matches("-?[0-9]{1,12}") ? Long.parseLong(text) : 0;
	}

	/** False for a configuration alone. Its nodes are then taken to be online. */
	boolean isKnown() {
		return !states.isEmpty();
	}

	String property(String name, String otherwise) {
		return graph.property(name).map(Effective::value).orElse(otherwise);
	}

	Map<String, String> attributes(String node) {
		return attributes.computeIfAbsent(node, _ -> new TreeMap<>());
	}

	boolean has(String node, String flag) {
		return isSet(attributes(node).getOrDefault(flag, ""));
	}

	/** Since 2.1.7, a time stands for yes. */
	private static boolean isSet(String value) {
		return CibResource.isTrue(value) || value.equals("online") || number(value) > 0;
	}

	boolean fences() {
		return CibResource.isTrue(property("stonith-enabled", "true"));
	}

	/** Of a cluster node, as determine_online_status has it. */
	Presence presence(String node) {
		ConfigElement state = states.get(node);
		if (state == null || state.value("in_ccm").isEmpty()) {
			return !isKnown() ? Presence.ONLINE : fences() && CibResource.isTrue(property("startup-fencing", "true"))
					? Presence.LOST : Presence.OFFLINE;
		}
		boolean isUp = isSet(state.value("in_ccm").get()) && isSet(state.value("crmd").orElse(""));
		boolean isExpected = !state.value("expected").orElse("down").equals("down");
		if (has(node, "shutdown")) {
			return isUp ? Presence.LEAVING : Presence.OFFLINE;
		} else if (!isUp || fences() && has(node, "terminate")) {
			return fences() && isExpected ? Presence.LOST : Presence.OFFLINE;
		}
		return state.value("join").orElse("").equals("member") && (isExpected || !fences()) ? Presence.ONLINE
				: Presence.JOINING;
	}

	List<ConfigElement> history(CibResource primitive, String node) {
		return histories.getOrDefault(List.of(primitive.id(), node), List.of());
	}

	/** In the order in which they ended. */
	static List<OperationResult> results(ConfigElement history) {
		return history.children("lrm_rsc_op").stream().map(OperationResult::new)
				.filter(result -> !result.task().equals("notify") && result.number("op-status") != 1)
				.sorted(Comparator.comparingLong(result -> result.number("call-id"))).toList();
	}

	/** Whether Pacemaker goes by what the CIB has of a node. */
	boolean isHeard(String node) {
		return graph.implied().node(node)
				.map(remote -> scheduler.nodes().stream().anyMatch(host -> role(remote.connection(), host).isPresent()))
				.orElseGet(() -> presence(node).compareTo(Presence.OFFLINE) < 0);
	}

	/** The node itself or, for the primitive in a bundle, the bundle's nodes on it. */
	List<String> places(CibResource primitive, String node) {
		if (!primitive.top().isBundle() || !primitive.top().children().contains(primitive)) {
			return List.of(node);
		}
		return graph.implied().bundle(primitive.top()).replicas().stream()
				.filter(replica -> role(replica.container(), node).isPresent())
				.flatMap(replica -> replica.connection().stream()).map(CibResource::id).toList();
	}

	/** Empty unless the primitive works there. One that has no roles is unpromoted. */
	Optional<Role> role(CibResource primitive, String node) {
		List<String> key = List.of(primitive.id(), node);
		if (!roles.containsKey(key)) {
			roles.put(key, places(primitive, node).stream()
					.flatMap(place -> history(primitive, place).stream().filter(_ -> isHeard(place)))
					.flatMap(history -> role(primitive, history).stream()).min(Comparator.naturalOrder()));
		}
		return roles.get(key);
	}

	Optional<Role> role(CibResource primitive, ConfigElement history) {
		Optional<Role> role = Optional.empty();
		for (OperationResult result : results(history)) {
			role = result.hasFailed() && onFail(primitive, result).equals("ignore") && !result.task().equals("stop")
					? role.or(() -> Optional.of(Role.UNPROMOTED)) : result.roleAfter(role);
		}
		return role;
	}

	String onFail(CibResource primitive, OperationResult failure) {
		Optional<ConfigElement> operation = primitive.element().all().filter(op -> op.tag().equals("op")
				&& op.value("name").orElse("").equals(failure.task())
				&& Span.millis(op.value("interval").orElse("0")).orElse(0L) == failure.number("interval")).findFirst();
		return operation.flatMap(op -> op.value("on-fail"))
				.or(() -> Optional.ofNullable(graph.cib().settings("op_defaults").get("on-fail")).map(Effective::value))
				.orElse(!failure.task().equals("stop") ? "restart" : fences() ? "fence" : "block");
	}

	/** Where all of a resource is, in a role. */
	List<String> nodesOf(CibResource resource, Role role) {
		return nodes.stream().filter(node -> isOn(resource, node, role)).toList();
	}

	boolean isOn(CibResource resource, String node, Role role) {
		Predicate<CibResource> isThere = primitive -> role(primitive, node)
				.filter(found -> role == Role.STARTED || role == found).isPresent();
		return resource.primitives().isEmpty() ? containers(resource).stream().anyMatch(isThere)
				: resource.primitives().stream().allMatch(isThere);
	}

	/** Empty unless it is a bundle. */
	List<CibResource> containers(CibResource resource) {
		return !resource.isBundle() ? List.of()
				: graph.implied().bundle(resource).replicas().stream().map(Bundle.Replica::container).toList();
	}

	boolean isPromotable(CibResource resource) {
		return scheduler.traits(resource.top()).promotable()
				&& (resource == resource.top() || resource.top().all().anyMatch(resource::equals));
	}

	Stream<CibResource> primitives() {
		return Stream.concat(graph.resources().stream().filter(CibResource::isPrimitive),
				graph.implied().primitives().stream());
	}

	/** A resource and those around it, from the inside out. */
	static List<CibResource> lineage(CibResource resource) {
		return Stream.iterate(resource, Objects::nonNull, inner -> inner.parent().orElse(null)).toList();
	}
}
