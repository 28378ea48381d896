package org.clusterwright.status;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.text.CibValues;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readiness.NodeReadiness;

/** Only a monitored service, on a node that answers and has its links, is known to run. */
final class RunDoubts {
	/** With these, clients may not reach a node, or its services may hang. */
	private static final Set<Concern> OF_NODE = EnumSet.of(Concern.NETWORK_DOWN, Concern.BOND_DOWN, Concern.BLOCKED,
			Concern.DRBD_NO_QUORUM, Concern.NOT_RUNNING, Concern.NOT_MEMBER, Concern.NO_QUORUM, Concern.FENCING);

	private final ClusterStatus status;
	private final Map<String, String> whyByNode = new HashMap<>();

	/** @param judgements before those are dropped that an apply explains */
	RunDoubts(ClusterStatus status, List<Judgement> judgements) {
		this.status = status;
		for (NodeState node : status.nodes()) {
			if (!node.answers() || status.isStale(node)) {
				whyByNode.put(node.name(), "There is no answer from " + node.name() + ".");
			} else if (node.hanging(Probe.SERVICES, status.time()).isPresent()) {
				whyByNode.put(node.name(), "The cluster's manager does not answer on " + node.name() + ".");
			}
		}
		for (Judgement found : judgements) {
			if (OF_NODE.contains(found.concern())) {
				found.node().ifPresent(node -> whyByNode.putIfAbsent(node, found.says() + "."));
			}
		}
	}

	List<RunDoubt> all() {
		return status.report().map(this::ofPacemaker).orElseGet(this::ofRgmanager);
	}

	private List<RunDoubt> ofPacemaker(CrmMon report) {
		Optional<ResourceGraph> cib = FenceSetup.of(status).map(FenceSetup::cib);
		Map<String, String> names = new HashMap<>();
		status.design().services().forEach(one -> one.resources().forEach(id -> names.putIfAbsent(id, one.name())));
		List<RunDoubt> doubts = new ArrayList<>();
		for (CrmMon.Instance one : report.instances()) {
			for (String uname : one.isFenceDevice() ? List.<String>of() : one.nodes()) {
				String node = status.design().called(uname);
				Optional.ofNullable(whyByNode.get(node)).or(() -> changing(one)).or(() -> dead(one, node))
						.or(() -> maintenance(report, uname))
						.or(() -> cib.flatMap(graph -> unmonitored(graph, one.id())))
						.ifPresent(why -> doubts.add(new RunDoubt(names.getOrDefault(one.top(), one.top()),
								Set.copyOf(List.of(one.top(), one.id())), node, why)));
			}
		}
		return doubts;
	}

	private Optional<String> dead(CrmMon.Instance one, String node) {
		return Optional.ofNullable(status.readiness().on(node).resources().get(one.id()))
				.flatMap(NodeReadiness.Entry::death).map(words -> "On " + node + ", " + words + ".");
	}

	/** A guest goes on running while it migrates. */
	private static Optional<String> changing(CrmMon.Instance one) {
		return one.isChanging() && !one.role().equals("Migrating")
				? Optional.of("The cluster is changing the state of " + one.id() + ".") : Optional.empty();
	}

	private Optional<String> maintenance(CrmMon report, String uname) {
		if (report.isInMaintenance()) {
			return Optional.of("In maintenance mode, the cluster monitors nothing.");
		}
		return report.node(uname).filter(CrmMon.Node::isInMaintenance)
				.map(_ -> "In maintenance mode, " + status.design().called(uname) + " monitors nothing.");
	}

	private static Optional<String> unmonitored(ResourceGraph cib, String id) {
		CibResource resource = cib.resource(id).orElse(null);
		if (resource == null) {
			return Optional.empty();
		} else if (resource.meta("maintenance").filter(CibResource::isTrue).isPresent()) {
			return Optional.of("In maintenance mode, " + resource.top().id() + " is not monitored.");
		}
		// Storage often has no monitor, since that of its server would notice a failure.
		boolean serves = resource.needs().has("is", "server", "address") || resource.needs().values("is").isEmpty();
		boolean isMonitored = Stream.concat(Stream.of(resource.element()), cib.cib().section("resources").stream()
				.filter(template -> resource.element().value("template").filter(template.id()::equals).isPresent()))
				.flatMap(owner -> owner.children("operations").stream())
				.flatMap(list -> cib.referred(list).children("op").stream()).anyMatch(RunDoubts::isRecurringMonitor);
		return serves && !isMonitored ? Optional.of("No monitor watches " + id + ".") : Optional.empty();
	}

	private static boolean isRecurringMonitor(ConfigElement operation) {
		return operation.value("name").filter("monitor"::equals).isPresent()
				&& operation.value("interval").flatMap(CibValues::millis).orElse(0L) > 0
				&& operation.value("enabled").filter(CibValues::isFalse).isEmpty()
				&& operation.value("role").filter("Stopped"::equals).isEmpty();
	}

	private List<RunDoubt> ofRgmanager() {
		List<RunDoubt> doubts = new ArrayList<>();
		for (ClusterStatus.Placed service : status.services()) {
			String id = service.state().map(ServiceState::name).orElse(service.name());
			boolean isFrozen = status.managers().stream().anyMatch(node -> node.facts().failover().frozen.contains(id));
			for (String node : service.nodes()) {
				if (isFrozen || whyByNode.containsKey(node)) {
					doubts.add(new RunDoubt(service.name(), Set.of(id), node,
							whyByNode.getOrDefault(node, "A frozen service is not monitored.")));
				}
			}
		}
		return doubts;
	}

	/**
	 * The names of the services that no node is known to run. A copy that is not promoted serves nobody, and what is
	 * not in the design counts only if nothing of the design does.
	 */
	static List<String> unknown(ClusterStatus status, List<RunDoubt> doubts) {
		Map<String, List<RunDoubt>> byService = new LinkedHashMap<>();
		Set<String> down = Set.copyOf(status.down());
		doubts.stream().filter(doubt -> Collections.disjoint(down, doubt.ids()))
				.forEach(doubt -> byService.computeIfAbsent(doubt.service(), _ -> new ArrayList<>()).add(doubt));
		for (CrmMon.Resource top : status.report().map(CrmMon::resources).orElse(List.of())) {
			if (top.kind() == CrmMon.Kind.CLONE || top.kind() == CrmMon.Kind.BUNDLE) {
				byService.values().forEach(own -> dropIfServedElsewhere(status, top, own));
			}
		}
		byService.values().removeIf(List::isEmpty);
		List<String> planned = status.design().services().stream().map(PlannedCluster.Service::name)
				.filter(byService::containsKey).toList();
		return planned.isEmpty() ? List.copyOf(byService.keySet()) : planned;
	}

	private static void dropIfServedElsewhere(ClusterStatus status, CrmMon.Resource top, List<RunDoubt> doubts) {
		List<RunDoubt> own = doubts.stream().filter(doubt -> doubt.ids().contains(top.id())).toList();
		if (!own.isEmpty() && top.instances().stream().filter(one -> one.isPromoted() || !top.isPromotable())
				.flatMap(one -> one.nodes().stream()).map(status.design()::called)
				.anyMatch(node -> own.stream().noneMatch(doubt -> doubt.node().equals(node)))) {
			doubts.removeAll(own);
		}
	}
}
