package org.clusterwright.apply.operate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibMerge;
import org.clusterwright.apply.operate.ResourceList.Constraint;
import org.clusterwright.apply.operate.ResourceList.Failure;
import org.clusterwright.apply.operate.ResourceList.Mark;
import org.clusterwright.apply.operate.ResourceList.Node;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.apply.operate.ResourceList.State;
import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.cib.ValueOwner;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.CrmMon.Instance;

/** Makes the list of resources from crm_mon's report. */
final class PacemakerResources {
	private final PlannedCluster design;
	private final Map<String, List<Constraint>> constraints;
	private final Set<String> unclean;

	private PacemakerResources(CrmMon report, Map<String, List<Constraint>> constraints, PlannedCluster design) {
		this.design = design;
		this.constraints = constraints;
		unclean = report.nodes().stream().filter(CrmMon.Node::isUnclean).map(node -> design.called(node.name()))
				.collect(Collectors.toSet());
	}

	/** @param cib the CIB, or its constraints */
	static Optional<ResourceList> read(String monitor, String cib, PlannedCluster design) {
		return CrmMon.read(monitor).map(report -> of(report, cib, design));
	}

	static ResourceList of(CrmMon report, String cib, PlannedCluster design) {
		Map<String, List<Constraint>> constraints = CibElement.parse(cib).stream()
				.flatMap(parsed -> parsed.all("rsc_location"))
				.filter(constraint -> CibOwnership.ofConstraint(constraint.id()) == ValueOwner.OPERATOR
						&& !CibMerge.hasExpired(constraint))
				.collect(Collectors.groupingBy(constraint -> constraint.get("rsc"),
						Collectors.mapping(constraint -> constraint(constraint, design), Collectors.toList())));
		return of(report, constraints, design);
	}

	static ResourceList of(CrmMon report, Map<String, List<Constraint>> constraints, PlannedCluster design) {
		return new PacemakerResources(report, constraints, design).list(report);
	}

	private ResourceList list(CrmMon report) {
		return new ResourceList(true, report.hasQuorum(), report.isInMaintenance(), report.hasFencing(),
				report.nodes().stream().map(node -> node(node, report)).toList(),
				report.resources().stream().map(this::top).toList(), failures(report));
	}

	/** A fail count can outlive its failed action, and still keep the resource off the node. */
	private List<Failure> failures(CrmMon report) {
		List<Failure> failures = new ArrayList<>(report.failures().stream().map(this::failure).toList());
		Set<String> listed = failures.stream().map(f -> f.resource() + " " + f.node()).collect(Collectors.toSet());
		for (CrmMon.FailCount count : report.failCounts()) {
			String resource = count.resource();
			String node = design.called(count.node());
			if (!listed.contains(resource + " " + node)) {
				failures.add(new Failure(resource + " " + node, resource, node, "fail count of " + resource + " on "
						+ node + " is " + (count.count() < CrmMon.INFINITY ? count.count() : "INFINITY")));
			}
		}
		return List.copyOf(failures);
	}

	private Node node(CrmMon.Node node, CrmMon report) {
		String state = node.isUnclean() ? "unclean" : node.isJoining() ? "joining"
				: !node.isOnline() ? "offline" : node.isLeaving() ? "leaving" : "online";
		return new Node(design.called(node.name()), node.name(), state, node.isInStandby(), node.isInMaintenance(),
				report.fencings().stream().filter(fencing -> fencing.target().equals(node.name()))
						.anyMatch(fencing -> fencing.status().equals("failed")));
	}

	private Resource top(CrmMon.Resource top) {
		List<Resource> members = new ArrayList<>();
		if (top.kind() != CrmMon.Kind.PRIMITIVE) {
			top.instances().stream()
					.collect(Collectors.groupingBy(Instance::id, LinkedHashMap::new, Collectors.toList()))
					.forEach((id, all) -> members.add(resource(id, id, top, all, List.of())));
		}
		return resource(top.id(), ResourceList.nameOf(top.id(), design), top, top.instances(), List.copyOf(members));
	}

	private Resource resource(String id, String name, CrmMon.Resource top, List<Instance> instances,
			List<Resource> members) {
		Map<Mark, Boolean> marks = Map.of(
				Mark.FENCE_DEVICE, instances.stream().anyMatch(Instance::isFenceDevice),
				Mark.CLONED, top.kind() == CrmMon.Kind.CLONE || top.kind() == CrmMon.Kind.BUNDLE,
				Mark.PROMOTABLE, top.isPromotable(),
				Mark.DISABLED, top.isDisabled() || instances.stream().anyMatch(Instance::isDisabled),
				Mark.UNMANAGED, !instances.stream().allMatch(Instance::isManaged));
		List<String> nodes = nodes(instances, _ -> true);
		return new Resource(id, name, members.isEmpty() && !instances.isEmpty() ? instances.getFirst().agent() : "",
				state(instances, nodes, members), nodes, nodes(instances, Instance::isPromoted),
				marks.keySet().stream().filter(marks::get).sorted().toList(),
				List.copyOf(constraints.getOrDefault(id, List.of())), members,
				marks.get(Mark.CLONED) ? byNode(instances, members) : Map.of());
	}

	private Map<String, State> byNode(List<Instance> instances, List<Resource> members) {
		Map<String, List<Instance>> placed = new HashMap<>();
		instances.forEach(instance -> instance.nodes()
				.forEach(node -> placed.computeIfAbsent(design.called(node), _ -> new ArrayList<>())
				.add(instance)));
		return placed.keySet().stream()
				.collect(Collectors.toMap(node -> node, node -> state(placed.get(node), List.of(node), members)));
	}

	private State state(List<Instance> instances, List<String> nodes, List<Resource> members) {
		if (nodes.stream().anyMatch(unclean::contains)) {
			return State.UNKNOWN;
		}
		if (instances.stream().anyMatch(r -> r.isFailed() || r.isBlocked())) {
			return State.FAILED;
		}
		if (instances.stream().anyMatch(Instance::isChanging)) {
			return State.CHANGING;
		}
		return nodes.isEmpty() ? State.STOPPED
				: members.stream().anyMatch(m -> Collections.disjoint(m.nodes(), nodes)) ? State.PARTLY_RUNNING
				: State.RUNNING;
	}

	private List<String> nodes(List<Instance> instances, Predicate<Instance> wanted) {
		return instances.stream().filter(wanted).flatMap(r -> r.nodes().stream()).map(design::called).distinct()
				.sorted().toList();
	}

	/** A constraint with a lifetime names its node in a rule. */
	private static Constraint constraint(CibElement constraint, PlannedCluster design) {
		String node = constraint.all("expression").map(e -> e.get("value")).findFirst().orElse(constraint.get("node"));
		return new Constraint(constraint.id(), (constraint.id().startsWith("cli-ban") ? "banned from " : "held on ")
				+ design.called(node) + constraint.all("date_expression").map(date -> " until " + date.get("end"))
						.findFirst().orElse(""));
	}

	private Failure failure(CrmMon.Failure failure) {
		String node = design.called(failure.node());
		return new Failure(failure.key(), failure.resource(), node, failure.task() + " of " + failure.resource()
				+ " failed on " + node + ": " + failure.reason());
	}
}
