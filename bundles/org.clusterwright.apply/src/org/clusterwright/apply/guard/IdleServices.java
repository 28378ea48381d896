package org.clusterwright.apply.guard;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.cib.WhyNot;
import org.clusterwright.apply.step.Forecast;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.core.readers.CrmMon;

/** Finds the services that are not disabled, and do not run all the same. */
public final class IdleServices {
	/** @param isExplained whether nothing has failed, and a hold, a rule or a missing node may keep it stopped */
	public record Idle(String service, String sentence, boolean isExplained) {
	}

	private final LiveCib cib;
	private final ClusterMonitor monitor;
	private final Set<String> serving;
	private final CibElement configuration;
	private final Map<String, CibElement> elements;

	public IdleServices(LiveCib cib, ClusterMonitor monitor) {
		this.cib = cib;
		this.monitor = monitor;
		serving = monitor.inService();
		configuration = cib.live().configuration();
		elements = configuration.byId();
	}

	public List<Idle> find(Forecast forecast) throws IOException {
		Map<String, List<String>> idle = monitor.report().instances().stream()
				.filter(one -> !one.isFenceDevice() && !one.isDisabled() && !one.isOrphaned())
				.filter(one -> !serving.contains(one.id())).collect(Collectors.groupingBy(CrmMon.Instance::top,
						LinkedHashMap::new, Collectors.mapping(CrmMon.Instance::id, Collectors.toList())));
		if (idle.isEmpty()) {
			return List.of();
		}
		List<Hold> holds = cib.holds();
		// A hold is an explanation only for what would come up without it.
		Set<String> held = comingUp(forecast.without(holds));
		List<String> offline = monitor.report().nodes().stream()
				.filter(node -> !node.isOnline() && !node.isUnclean() && !node.isRemote()).map(CrmMon.Node::name)
				.toList();
		Set<String> tied = comingUp(forecast.withNodes(offline).stream()
				.filter(change -> offline.containsAll(change.to())).toList());
		if (!tied.isEmpty()) {
			tied.removeAll(comingUp(forecast.pending()));
		}
		Map<String, Set<String>> needs = dependencies();
		UnaryOperator<String> why = WhyNot.in(cib.live());
		return idle.entrySet().stream().map(top -> {
			Set<String> needed = closure(top.getKey(), needs);
			return judge(top.getKey(), top.getValue().getFirst(), needed,
					holds.stream().filter(hold -> hold.freezes() || !Collections.disjoint(needed, held)).toList(),
					!Collections.disjoint(needed, tied), why);
		}).toList();
	}

	private Set<String> comingUp(List<ResourceChange> changes) {
		return changes.stream().filter(change -> change.kind() == ResourceChange.Kind.PROMOTE
				|| change.kind() == ResourceChange.Kind.START && !monitor.running().containsKey(change.resource()))
				.map(change -> top(change.resource())).collect(Collectors.toCollection(HashSet::new));
	}

	/**
	 * @param needed     the resource and those that it depends on
	 * @param awaitsNode whether it would start on a node that is offline
	 */
	private Idle judge(String top, String first, Set<String> needed, List<Hold> holds, boolean awaitsNode,
			UnaryOperator<String> why) {
		String service = cib.serviceName(top);
		String what = (service.equals(first) ? service : first + " of " + service)
				+ (monitor.running().containsKey(first) ? " is promoted on no node" : " does not run");
		List<String> failures = monitor.report().failures().stream()
				.filter(failure -> needed.contains(top(failure.resource())) && !serving.contains(failure.resource()))
				.map(failure -> monitor.failures().get(failure.key())).toList();
		boolean isDisabled = monitor.report().instances().stream()
				.anyMatch(one -> one.isDisabled() && needed.contains(one.top()));
		// The failure of a monitor stays listed after the recovery.
		if (!failures.isEmpty() && (!isDisabled || monitor.report().failCounts().stream()
				.anyMatch(count -> count.isAtThreshold() && needed.contains(top(count.resource()))))) {
			return new Idle(service, what + ": " + String.join("; ", failures)
					+ (cib.isAsFound() ? ". Remove the cause," : ". Correct the design or roll back. If the cause is "
							+ "on the node, remove it") + " and use " + operate("cleanup") + ".", false);
		}
		boolean isExplained = isDisabled || isHeld(needed, holds) || awaitsNode;
		return new Idle(service, what + "." + why.apply(first), isExplained);
	}

	private boolean isHeld(Set<String> needed, List<Hold> holds) {
		boolean isRuled = configuration.section("constraints").children().stream()
				.filter(rule -> rule.tag().equals("rsc_ticket") || rule.all("date_expression").findAny().isPresent())
				.anyMatch(rule -> named(rule, "rsc").anyMatch(needed::contains));
		return isRuled || holds.stream().anyMatch(hold -> hold.kind() != Hold.Kind.UNMONITORED
				&& (!elements.containsKey(hold.subject()) || needed.contains(top(hold.subject()))))
				|| monitor.report().instances().stream().anyMatch(one -> !one.isManaged()
						&& needed.contains(one.top()));
	}

	/** For each resource at the top, those that it comes after or goes with. The members of sets need each other. */
	private Map<String, Set<String>> dependencies() {
		Map<String, Set<String>> needs = new HashMap<>();
		for (CibElement constraint : configuration.section("constraints").children()) {
			boolean isOrder = constraint.tag().equals("rsc_order");
			if (isOrder || constraint.tag().equals("rsc_colocation")) {
				List<String> needed = named(constraint, isOrder ? "first" : "with-rsc").toList();
				named(constraint, isOrder ? "then" : "rsc")
						.forEach(id -> needs.computeIfAbsent(id, _ -> new HashSet<>()).addAll(needed));
			}
		}
		return needs;
	}

	private Stream<String> named(CibElement constraint, String attribute) {
		return Stream.concat(Stream.of(constraint.get(attribute)), constraint.all("resource_ref").map(CibElement::id))
				.filter(id -> !id.isEmpty()).map(this::top);
	}

	private String top(String id) {
		return elements.containsKey(id) ? elements.get(id).topResource().id() : id;
	}

	private static Set<String> closure(String start, Map<String, Set<String>> needs) {
		Set<String> found = new HashSet<>();
		Deque<String> open = new ArrayDeque<>(List.of(start));
		while (!open.isEmpty()) {
			String next = open.pop();
			if (found.add(next)) {
				open.addAll(needs.getOrDefault(next, Set.of()));
			}
		}
		return found;
	}
}
