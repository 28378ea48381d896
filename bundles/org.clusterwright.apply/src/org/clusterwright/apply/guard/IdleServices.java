package org.clusterwright.apply.guard;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.cib.WhyNot;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.why.BlockKind;
import org.clusterwright.model.why.Explanation;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.DrbdState;

/** Finds the services that are not disabled, and do not run all the same. */
public final class IdleServices {
	/**
	 * @param top         the ID of its resource at the top
	 * @param needed      that one, and those that it depends on
	 * @param isExplained whether nothing has failed, and a hold, a rule or a missing node may keep it stopped
	 */
	public record Idle(String service, String top, Set<String> needed, Symptom symptom, Cause cause,
			boolean isExplained) {
		public String sentence() {
			return Symptom.clause(List.of(symptom)) + cause.text();
		}
	}

	/** @param runs whether it runs, and only lacks its promotion */
	public record Symptom(String subject, boolean runs) {
		/** Such as "a is promoted on no node, and b and c do not run". */
		static String clause(List<Symptom> symptoms) {
			List<String> unpromoted = symptoms.stream().filter(Symptom::runs).map(Symptom::subject).toList();
			List<String> stopped = symptoms.stream().filter(one -> !one.runs()).map(Symptom::subject).toList();
			List<String> clauses = new ArrayList<>();
			if (!unpromoted.isEmpty()) {
				clauses.add(WordList.of(unpromoted) + (unpromoted.size() > 1 ? " are" : " is")
						+ " promoted on no node");
			}
			if (!stopped.isEmpty()) {
				clauses.add(WordList.of(stopped) + (stopped.size() > 1 ? " do" : " does") + " not run");
			}
			return String.join(", and ", clauses);
		}
	}

	/**
	 * @param text    what follows the symptom, from its punctuation on
	 * @param isOwn   whether the resource has failed itself, so that it does not merely wait for another
	 * @param mayPass whether it can end without anybody's help, as while DRBD connects
	 */
	public record Cause(String text, boolean isOwn, boolean mayPass) {
	}

	/** An agent sets its promotion score only at its next monitor, after the copies have found each other. */
	private static final Set<BlockKind> AWAITS_COPIES = Set.of(BlockKind.PROMOTION_SCORE, BlockKind.LOCKED_OUT,
			BlockKind.AWAITS_COMMITS);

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

	public List<Idle> find(PredictedCluster forecast) throws IOException {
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
		WhyNot why = new WhyNot(cib.live());
		ClusterState state = forecast.draft().state();
		return idle.entrySet().stream().map(top -> {
			Set<String> needed = closure(top.getKey(), needs);
			String first = top.getValue().getFirst();
			return judge(top.getKey(), first, needed,
					holds.stream().filter(hold -> hold.freezes() || !Collections.disjoint(needed, held)).toList(),
					!Collections.disjoint(needed, tied), () -> causeOf(first, why, state));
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
			Supplier<Cause> cause) {
		String service = cib.serviceName(top);
		Symptom symptom = new Symptom(service.equals(first) ? service : first + " of " + service,
				monitor.running().containsKey(first));
		List<CrmMon.Failure> failures = monitor.report().failures().stream()
				.filter(failure -> needed.contains(top(failure.resource())) && !serving.contains(failure.resource()))
				.toList();
		boolean isDisabled = monitor.report().instances().stream()
				.anyMatch(one -> one.isDisabled() && needed.contains(one.top()));
		// The failure of a monitor stays listed after the recovery.
		if (!failures.isEmpty() && (!isDisabled || monitor.report().failCounts().stream()
				.anyMatch(count -> count.isAtThreshold() && needed.contains(top(count.resource()))))) {
			String text = ": " + failures.stream().map(failure -> monitor.failures().get(failure.key()))
					.collect(Collectors.joining("; "))
					+ (cib.isAsFound() ? ". Remove the cause," : ". Correct the design or roll back. If the cause is "
							+ "on the node, remove it") + " and use " + operate("cleanup") + ".";
			boolean isOwn = failures.stream().anyMatch(failure -> top(failure.resource()).equals(top));
			return new Idle(service, top, needed, symptom, new Cause(text, isOwn, false), false);
		}
		boolean isExplained = isDisabled || isHeld(needed, holds) || awaitsNode;
		return new Idle(service, top, needed, symptom, cause.get(), isExplained);
	}

	/** The CIB shows only that DRBD's agent offers no copy for promotion. DRBD itself may tell why. */
	private Cause causeOf(String id, WhyNot why, ClusterState state) {
		List<Explanation.Chain> chains = why.chains(id);
		if (!monitor.running().containsKey(id)
				|| !chains.isEmpty() && !AWAITS_COPIES.contains(chains.getFirst().cause().kind())) {
			return new Cause("." + WhyNot.sentences(chains), false, false);
		}
		String resource = DrbdCopies.agents(cib.live()).getOrDefault(id, "");
		Map<String, DrbdState.Resource> copies = new LinkedHashMap<>();
		for (SurveyedNode node : state.nodes()) {
			DrbdCopies.on(node).stream().filter(copy -> DrbdCopies.name(copy).equals(resource))
					.forEach(copy -> copies.put(node.name(), copy));
		}
		boolean isStandAlone = copies.values().stream().anyMatch(DrbdState.Resource::isStandAlone);
		if (copies.size() > 1 && !isStandAlone && copies.values().stream()
				.flatMap(copy -> copy.connections().stream()).noneMatch(DrbdState.Connection::isConnected)) {
			return new Cause(". Cause: DRBD does not connect between " + WordList.of(copies.keySet())
					+ ". Check the replication network, and that the firewalls admit its addresses and ports.", false,
					true);
		}
		return new Cause("." + WhyNot.sentences(chains), false, !isStandAlone);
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
