package org.clusterwright.model.constraints;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.model.config.ConfigElement;

/** Which starts and promotions wait for which, through groups, clones and order constraints. */
public final class ActionOrder {
	/** The start or the promotion of a resource. */
	public record Action(CibResource resource, boolean promotion) {
	}

	/** The beginning or the end of an action; a group's start ends when its last member has started. */
	private record Step(CibResource resource, boolean promotion, boolean end) {
	}

	/** {@code ordering} is null where a group or clone implies the wait. */
	private record Wait(Step earlier, Ordering ordering) {
	}

	/** A step on the path of a search, with the wait that led to it. */
	private record Visit(Step step, Wait through, Iterator<Wait> remaining) {
	}

	private final ResourceGraph graph;
	private final Map<Step, List<Wait>> waits = new LinkedHashMap<>();

	/** With all orders but those that only serialize. */
	public ActionOrder(ResourceGraph graph) {
		this(graph, graph.orderings().stream()
				.filter(order -> !order.constraint().value("kind").orElse("").equalsIgnoreCase("Serialize")).toList());
	}

	public ActionOrder(ResourceGraph graph, List<Ordering> orderings) {
		this.graph = graph;
		graph.resources().forEach(this::inside);
		orderings.forEach(this::add);
	}

	/** Whether a resource starts, or is promoted, only after another has started or has been promoted. */
	public boolean waits(CibResource then, CibResource first, boolean promotion) {
		Step wanted = step(first, promotion, true);
		Deque<Step> open = new ArrayDeque<>(List.of(step(then, true, false)));
		Set<Step> seen = new HashSet<>(open);
		while (!open.isEmpty() && !seen.contains(wanted)) {
			before(open.remove()).stream().map(Wait::earlier).filter(seen::add).forEach(open::add);
		}
		return seen.contains(wanted);
	}

	/** The constraints of each cycle that shares none with an earlier one. */
	public List<List<Ordering>> cycles() {
		List<List<Ordering>> cycles = new ArrayList<>();
		Set<Step> seen = new HashSet<>();
		for (Step start : waits.keySet()) {
			if (seen.add(start)) {
				search(start, seen).ifPresent(cycles::add);
			}
		}
		return cycles;
	}

	/** The actions that never end, each with the constraints of a cycle that it is in or waits for. */
	public Map<Action, List<Ordering>> stuck() {
		Set<Step> unreached = unreached();
		Map<Step, List<Ordering>> causes = new HashMap<>();
		Map<Action, List<Ordering>> stuck = new HashMap<>();
		for (Step start : unreached) {
			// Each of them waits for another, so the way back ends in a cycle.
			Map<Step, Integer> depths = new HashMap<>();
			List<Ordering> path = new ArrayList<>();
			Step step = start;
			while (!causes.containsKey(step) && depths.putIfAbsent(step, path.size()) == null) {
				Wait wait = before(step).stream().filter(any -> unreached.contains(any.earlier())).findFirst()
						.orElseThrow();
				path.add(wait.ordering());
				step = wait.earlier();
			}
			List<Ordering> cycle = causes.containsKey(step) ? causes.get(step)
					: path.stream().skip(depths.get(step)).filter(Objects::nonNull).toList().reversed();
			depths.keySet().forEach(passed -> causes.put(passed, cycle));
			stuck.put(new Action(start.resource(), start.promotion()), cycle);
		}
		return stuck;
	}

	/** What is left after taking every step that waits for nothing more. */
	private Set<Step> unreached() {
		Map<Step, List<Step>> later = new HashMap<>();
		Map<Step, Integer> left = new LinkedHashMap<>();
		waits.forEach((step, all) -> {
			left.put(step, all.size());
			all.forEach(wait -> later.computeIfAbsent(wait.earlier(), _ -> new ArrayList<>()).add(step));
		});
		Deque<Step> ready = new ArrayDeque<>(later.keySet());
		ready.removeIf(left::containsKey);
		while (!ready.isEmpty()) {
			for (Step step : later.getOrDefault(ready.remove(), List.of())) {
				if (left.merge(step, -1, Integer::sum) == 0) {
					left.remove(step);
					ready.add(step);
				}
			}
		}
		return left.keySet();
	}

	/** Without recursion, because a chain can be longer than the stack is deep. */
	private Optional<List<Ordering>> search(Step start, Set<Step> seen) {
		List<Visit> path = new ArrayList<>(List.of(new Visit(start, null, before(start).iterator())));
		Map<Step, Integer> depths = new HashMap<>(Map.of(start, 0));
		while (!path.isEmpty()) {
			if (!path.getLast().remaining().hasNext()) {
				depths.remove(path.removeLast().step());
				continue;
			}
			Wait wait = path.getLast().remaining().next();
			if (wait.ordering() != null && wait.ordering().oneOfSeveral()) {
				continue;
			}
			if (depths.containsKey(wait.earlier())) {
				Stream<Wait> around = path.stream().skip(depths.get(wait.earlier()) + 1L).map(Visit::through);
				return Optional.of(Stream.concat(around, Stream.of(wait)).map(Wait::ordering).filter(Objects::nonNull)
						.toList().reversed());
			}
			if (seen.add(wait.earlier())) {
				depths.put(wait.earlier(), path.size());
				path.add(new Visit(wait.earlier(), wait, before(wait.earlier()).iterator()));
			}
		}
		return Optional.empty();
	}

	private void inside(CibResource resource) {
		boolean ordered = resource.isGroup() && resource.meta("ordered").map(CibResource::isTrue).orElse(true);
		for (boolean promotion : hasRoles(resource) ? List.of(false, true) : List.of(false)) {
			Step previous = step(resource, promotion, false);
			link(previous, step(resource, promotion, true), null);
			for (CibResource child : resource.children()) {
				link(previous, step(child, promotion, false), null);
				link(step(child, promotion, true), step(resource, promotion, true), null);
				previous = ordered ? step(child, promotion, true) : previous;
			}
		}
		if (hasRoles(resource)) {
			link(step(resource, false, true), step(resource, true, false), null);
		}
	}

	/** A symmetrical order of stops also orders the starts, the other way around. */
	private void add(Ordering order) {
		ConfigElement constraint = order.constraint();
		if (isUp(order.firstAction()) && isUp(order.thenAction())) {
			link(step(order.first(), order.firstAction().equals("promote"), true),
					step(order.then(), order.thenAction().equals("promote"), false), order);
		} else if (!isUp(order.firstAction()) && !isUp(order.thenAction())
				&& constraint.value("symmetrical").map(CibResource::isTrue).orElse(true)) {
			link(step(order.then(), order.thenAction().equals("demote"), true),
					step(order.first(), order.firstAction().equals("demote"), false), order);
		}
	}

	public static boolean isUp(String action) {
		return action.equals("start") || action.equals("promote");
	}

	/** The promotion of a resource without roles has a problem of its own, so it is read as the start. */
	private Step step(CibResource resource, boolean promotion, boolean end) {
		return new Step(resource, promotion && hasRoles(resource), end);
	}

	private boolean hasRoles(CibResource resource) {
		return resource.isPromotable()
				|| resource.top().isBundle() && graph.implied().bundle(resource.top()).promotedMax() > 0;
	}

	private List<Wait> before(Step step) {
		return waits.getOrDefault(step, List.of());
	}

	private void link(Step earlier, Step later, Ordering ordering) {
		waits.computeIfAbsent(later, _ -> new ArrayList<>()).add(new Wait(earlier, ordering));
	}
}
