package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.RemoteNode;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.placement.Layout;
import org.clusterwright.model.placement.Scheduler;
import org.clusterwright.model.placement.Situation;
import org.clusterwright.model.stack.Stacks;

/** A Pacemaker cluster before anything fails: its final CIB, and where the resources run. */
final class Schedule {
	private static final int REMEMBERED = 256;
	private static final long DEFAULT_TIMEOUT = 20_000;

	/** {@code doubts} are the statements that could make it end differently. */
	record Result(Layout layout, List<Doubt> doubts) {
	}

	final ResourceGraph graph;
	final Scheduler scheduler;
	final Monitors monitors;
	final Rack healthy;
	/** With all nodes up. */
	final Situation usual;
	final Layout before;

	private final EffectiveCluster cluster;
	private final Map<String, EffectiveNode> byUname = new HashMap<>();
	private final ServiceNames names;
	private final Situation start;
	private final LinkedHashMap<Situation, Result> results = new LinkedHashMap<>(REMEMBERED, 0.75f, true);
	private OpenStatements open;
	private List<String> assumptions;

	/**
	 * @param placed where services run, by their names, if that is known
	 * @param allStarted whether services with {@code autostart no} have been started by hand
	 */
	Schedule(EffectiveCluster cluster, Map<String, EffectiveNode> placed, boolean allStarted) {
		this.cluster = cluster;
		graph = Stacks.resources(cluster).orElseThrow();
		scheduler = new Scheduler(graph, cluster.stack().versions(cluster).orElseThrow());
		monitors = new Monitors(cluster, graph);
		names = new ServiceNames(cluster, graph);
		healthy = Rack.of(cluster, List.of());
		cluster.nodes().forEach(node -> byUname.put(node.uname().value(), node));
		graph.implied().nodes().forEach(remote -> byUname.putIfAbsent(remote.name(), standIn(remote)));
		Map<String, Set<String>> pins = new HashMap<>();
		Set<String> enabled = new HashSet<>();
		for (EffectiveService service : cluster.services().all()) {
			Optional<EffectiveNode> known = Optional.ofNullable(placed.get(service.name().value()));
			for (CibResource top : resources(service)) {
				known.filter(_ -> !top.isClone()).ifPresent(node -> pins.put(top.id(),
						unames(cluster.nodes().stream().filter(other -> other != node).toList())));
				if ((allStarted || known.isPresent()) && !cluster.failover().startsByItself(service)) {
					enabled.add(top.id());
				}
			}
		}
		usual = new Situation(unames(cluster.nodes()), monitors.values(healthy), Map.of(), enabled);
		start = new Situation(usual.online(), usual.attributes(), pins, enabled);
		before = scheduler.first(start);
	}

	/** The outermost resources of a service that the final CIB has. */
	List<CibResource> resources(EffectiveService service) {
		return ServiceNames.tops(cluster, graph, service);
	}

	/** The name of the service that a resource is part of, or else the ID of its outermost resource. */
	String name(CibResource resource) {
		return names.of(resource);
	}

	/** Stands for a remote node where a prediction names a node. It has no vote and no hardware. */
	private static EffectiveNode standIn(RemoteNode remote) {
		Effective<String> name = new Effective<>(remote.name(), remote.connection().element().origin());
		Effective<Long> none = name.map(_ -> 0L);
		return new EffectiveNode(DesignFactory.eINSTANCE.createNode(), none, none, name, name, name);
	}

	static boolean isRemote(EffectiveNode node) {
		return node.design().eContainer() == null;
	}

	/** The cluster node that a remote node runs on or, if it is a machine of its own, is connected to. */
	Optional<EffectiveNode> host(Layout layout, EffectiveNode remote) {
		RemoteNode node = graph.implied().node(remote.name().value()).orElseThrow();
		return Stream.concat(node.container().stream(), Stream.of(node.connection()))
				.flatMap(resource -> nodes(layout.nodes(resource)).stream()).filter(host -> !isRemote(host))
				.findFirst();
	}

	/** The remote nodes that were online and have failed. */
	List<EffectiveNode> lostRemotes(Rack rack) {
		return !rack.has(Part.Kind.REMOTE_NODE) ? List.of() : nodes(rack.failed().stream()
				.filter(part -> part.kind() == Part.Kind.REMOTE_NODE).map(Part::title)
				.filter(before.running()::containsKey).toList());
	}

	/** At most until a connection's next monitor has timed out. Absent if it has no monitor. */
	Optional<Span> detection(EffectiveNode remote) {
		return graph.resource(remote.name().value()).stream().flatMap(connection -> connection.element().all())
				.filter(op -> op.tag().equals("op") && op.value("name").orElse("").equals("monitor")).findFirst()
				.map(op -> new Span(op.value("interval").flatMap(Span::millis).orElse(0L)
						+ op.value("timeout").flatMap(Span::millis).orElse(DEFAULT_TIMEOUT),
						"interval and timeout of its monitor, at most", Optional.of(op.origin().element())));
	}

	/** The virtual machine or container that a node is. */
	Optional<CibResource> container(EffectiveNode node) {
		return graph.implied().node(node.name().value()).flatMap(RemoteNode::container);
	}

	/** The nodes that run a whole instance of a clone, or a container of a bundle. */
	List<EffectiveNode> instances(Layout layout, CibResource top) {
		return top.isClone() ? nodes(layout.nodes(top.primitives().getLast())) : graph.implied().bundle(top).replicas()
				.stream().flatMap(replica -> nodes(layout.nodes(replica.container())).stream()).toList();
	}

	/** Null for a cluster node that only the CIB has. */
	EffectiveNode node(String uname) {
		return byUname.get(uname);
	}

	List<EffectiveNode> nodes(List<String> unames) {
		return unames.stream().map(byUname::get).filter(Objects::nonNull).toList();
	}

	static Set<String> unames(List<EffectiveNode> nodes) {
		return nodes.stream().map(node -> node.uname().value()).collect(Collectors.toSet());
	}

	/** The transition from the usual placement. Many failures come to the same situation. */
	Result next(Situation situation) {
		Result result = results.computeIfAbsent(situation, _ -> {
			Layout after = scheduler.next(before, situation);
			return new Result(after, Stream.concat(open().affecting(before, after, situation).stream(),
					open().lapsing(before, after, situation).stream()).toList());
		});
		if (results.size() > REMEMBERED) {
			results.pollFirstEntry();
		}
		return result;
	}

	/** The same after a full stop. */
	Result start(Situation situation) {
		Layout after = scheduler.next(Layout.EMPTY, situation);
		return new Result(after, Stream.concat(open().affectingStart(after, situation).stream(),
				open().lapsing(Layout.EMPTY, after, situation).stream()).toList());
	}

	OpenStatements open() {
		if (open == null) {
			open = new OpenStatements(scheduler, monitors, start);
		}
		return open;
	}

	/** Whether the cluster leaves a primitive alone. */
	boolean isUnmanaged(CibResource primitive) {
		return !scheduler.isManaged(primitive) || before.nodes(primitive).stream().anyMatch(
				node -> scheduler.attribute(node, "maintenance").filter(CibResource::isTrue).isPresent());
	}

	/** What the placement takes for granted, as sentences. */
	List<String> assumptions() {
		if (assumptions == null) {
			assumptions = findAssumptions();
		}
		return assumptions;
	}

	private List<String> findAssumptions() {
		List<String> found = new ArrayList<>();
		List<CibResource> tops = graph.tops().stream().filter(top -> !top.primitives().isEmpty()
				&& !top.primitives().getFirst().isFenceDevice()).toList();
		if (!tops.isEmpty()) {
			found.add("Before the failure, the resources run where Pacemaker puts them at a first start.");
		}
		List<String> roles = tops.stream().filter(top -> !before.promotedOn(top.primitives().getFirst()).isEmpty())
				.map(top -> top.id() + " on " + Phrases.nodes(nodes(before.promotedOn(top.primitives().getFirst()))))
				.toList();
		if (!roles.isEmpty()) {
			found.add("Promoted before the failure: " + Phrases.listed(roles.stream())
					+ ". Every other instance is up to date and can be promoted.");
		}
		List<String> idle = tops.stream().filter(top -> top.primitives().stream()
				.allMatch(primitive -> before.nodes(primitive).isEmpty())).map(this::withCause).distinct().toList();
		if (!idle.isEmpty()) {
			found.add("Not running before the failure: " + Phrases.listed(idle.stream()) + ".");
		}
		open().dc().ifPresent(dc -> found.add(dc + " is the DC, as when the CIB was saved."));
		open().shifting(before)
				.forEach(rule -> found.add("Resources may run elsewhere than shown because of " + rule + "."));
		if (!open().unsetAttributes().isEmpty()) {
			found.add("No node has the attribute " + Phrases.listed(open().unsetAttributes().stream())
					+ ", which a rule asks for and nothing in the design sets.");
		}
		if (graph.cib().section("constraints").stream().anyMatch(constraint -> constraint.tag().equals("rsc_ticket"))) {
			found.add("This site holds all tickets.");
		}
		if (graph.implied().nodes().stream().anyMatch(remote -> remote.container().isEmpty())) {
			found.add("Every cluster node can reach the remote nodes that are up.");
		}
		return List.copyOf(found);
	}

	private String withCause(CibResource top) {
		CibResource first = top.primitives().getFirst();
		return name(top) + (scheduler.isDisabled(first) ? " (disabled)" : before.waitsFor(first)
				.map(other -> " (needs " + name(other) + ")").orElse(" (no node may run it)"));
	}

	static boolean isConfigured(CibResource resource) {
		return CibStatements.isWritten(resource.element().origin());
	}
}
