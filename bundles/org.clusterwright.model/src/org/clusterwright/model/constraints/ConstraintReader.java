package org.clusterwright.model.constraints;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.text.PosixPattern;

/** Turns constraints into pairs of resources, as Pacemaker's scheduler does with sets, tags and templates. */
final class ConstraintReader {
	/** A {@code resource_set}, or one side of a constraint without sets. */
	private record Members(List<CibResource> all, boolean sequential, String action, Role role, boolean anyWillDo,
			ConfigElement element) {
		List<CibResource> start() {
			return sequential ? all.subList(0, 1) : all;
		}

		List<CibResource> end() {
			return sequential ? all.subList(all.size() - 1, all.size()) : all;
		}
	}

	final List<Ordering> orderings = new ArrayList<>();
	final List<Colocation> colocations = new ArrayList<>();
	final List<Location> locations = new ArrayList<>();
	private final ResourceGraph graph;

	ConstraintReader(ResourceGraph graph) {
		this.graph = graph;
	}

	void read(ConfigElement constraint) {
		switch (constraint.tag()) {
			case "rsc_order" -> order(constraint);
			case "rsc_colocation" -> colocation(constraint);
			case "rsc_location" -> location(constraint);
			default -> {
				// Tickets tie a resource to a site, not to a node or another resource.
			}
		}
	}

	private void order(ConfigElement constraint) {
		boolean mandatory = isMandatory(constraint).orElse(true);
		String action = constraint.value("first-action").orElse("start");
		List<Members> sets = sets(constraint, side(constraint, "first", action),
				side(constraint, "then", constraint.value("then-action").orElse(action)));
		for (int i = 0; i < sets.size(); i++) {
			Members set = sets.get(i);
			for (int n = 1; set.sequential() && n < set.all().size(); n++) {
				orderings.add(new Ordering(set.all().get(n - 1), set.action(), set.all().get(n), set.action(),
						isMandatory(set.element()).orElse(mandatory), false, constraint));
			}
			if (i + 1 < sets.size()) {
				Members next = sets.get(i + 1);
				List<CibResource> firsts = set.anyWillDo() ? set.all() : set.end();
				firsts.forEach(first -> next.start()
						.forEach(then -> orderings.add(new Ordering(first, set.action(), then,
						next.action(), mandatory, set.anyWillDo() && firsts.size() > 1, constraint))));
			}
		}
	}

	private static Optional<Boolean> isMandatory(ConfigElement element) {
		return element.value("kind").map("Mandatory"::equalsIgnoreCase)
				.or(() -> element.value("score").map(score -> Scores.parse(score) != 0));
	}

	/** Inside a set each resource follows the one before it, but each set follows the one after it. */
	private void colocation(ConfigElement constraint) {
		if (Stream.of("rsc", "with-rsc").allMatch(side -> constraint.value(side)
				.filter(id -> graph.named(id).stream().noneMatch(named -> named.id().equals(id))).isPresent())) {
			// Pacemaker ignores a colocation between two tags or templates.
			return;
		}
		int score = Scores.parse(constraint.value("score").orElse(""));
		List<Members> sets = sets(constraint, side(constraint, "rsc", ""), side(constraint, "with-rsc", ""));
		for (int i = 0; i < sets.size(); i++) {
			Members set = sets.get(i);
			colocateMembers(set, set.element().value("score").map(Scores::parse).orElse(score), constraint);
			if (i + 1 < sets.size()) {
				Members next = sets.get(i + 1);
				set.start().forEach(dependent -> next.end().forEach(primary -> colocations
						.add(new Colocation(dependent, set.role(), primary, next.role(), score, constraint))));
			}
		}
	}

	private void colocateMembers(Members set, int score, ConfigElement constraint) {
		boolean reversed = score > 0 && set.element().value("ordering").filter("listed"::equals).isPresent();
		List<CibResource> all = reversed ? set.all().reversed() : set.all();
		for (int n = 1; set.sequential() && n < all.size(); n++) {
			// To keep resources apart, each must avoid all before it.
			for (CibResource primary : all.subList(score < 0 ? 0 : n - 1, n)) {
				colocations.add(new Colocation(all.get(n), set.role(), primary, set.role(), score, constraint));
			}
		}
	}

	private void location(ConfigElement constraint) {
		Role role = Role.of(constraint.value("role").orElse(""));
		for (Members set : sets(constraint, side(constraint, "rsc", ""))) {
			set.all().forEach(resource -> locations
					.add(new Location(resource, set.role() == Role.STARTED ? role : set.role(), constraint)));
		}
		constraint.value("rsc-pattern").ifPresent(pattern -> matching(pattern)
				.forEach(resource -> locations.add(new Location(resource, role, constraint))));
	}

	private List<CibResource> matching(String pattern) {
		boolean inverted = pattern.startsWith("!");
		return PosixPattern.of(pattern.substring(inverted ? 1 : 0)).stream()
				.flatMap(matches -> graph.tops().stream().filter(top -> matches.test(top.id()) != inverted)).toList();
	}

	private Members side(ConfigElement constraint, String attribute, String action) {
		return new Members(constraint.value(attribute).map(graph::named).orElse(List.of()), false, action,
				Role.of(constraint.value(attribute + "-role").orElse("")), false, constraint);
	}

	private List<Members> sets(ConfigElement constraint, Members... sides) {
		List<ConfigElement> sets = constraint.children("resource_set");
		return (sets.isEmpty() ? Stream.of(sides) : sets.stream().map(this::members))
				.filter(set -> !set.all().isEmpty()).toList();
	}

	private Members members(ConfigElement set) {
		return new Members(set.children("resource_ref").stream().flatMap(ref -> graph.named(ref.id()).stream())
				.toList(),
				set.value("sequential").map(CibResource::isTrue).orElse(true), set.value("action").orElse("start"),
				Role.of(set.value("role").orElse("")), !set.value("require-all").map(CibResource::isTrue).orElse(true),
				set);
	}
}
