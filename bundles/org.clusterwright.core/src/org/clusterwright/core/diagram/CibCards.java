package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.clusterwright.core.diagram.ConstraintCard.Arrow;
import org.clusterwright.core.diagram.ConstraintCard.Label;
import org.clusterwright.core.diagram.ConstraintCard.Row;
import org.clusterwright.core.diagram.DiagramOptions.Layer;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Colocation;
import org.clusterwright.model.constraints.Location;
import org.clusterwright.model.constraints.Ordering;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;

/** The resources and constraints of a CIB, as cards. */
final class CibCards {
	/** With more location constraints than this, a resource gets one tag for each kind of them. */
	private static final int FEW_LOCATIONS = 3;
	private static final Map<String, String> OPERATORS = Map.of("lt", "<", "lte", "<=", "gt", ">", "gte", ">=",
			"eq", "=", "ne", "!=", "defined", "is set", "not_defined", "is unset");

	private final Map<CibResource, Row> rows = new HashMap<>();
	private final Map<CibResource, Integer> ranks = new HashMap<>();
	private final Map<List<CibResource>, Arrow> arrows = new HashMap<>();

	private CibCards() {
	}

	/** Each card comes after those that its arrows start from. */
	static List<ConstraintCard> of(ResourceGraph graph, DiagramOptions options, Set<String> hiddenNodes) {
		CibCards cards = new CibCards();
		List<CibResource> tops = graph.tops().stream().filter(top -> isShown(top, options))
				.sorted(Comparator.comparing(CibCards::isFencing)).toList();
		tops.forEach(top -> cards.rows(new ConstraintCard(), top, false));
		List<Ordering> orderings = graph.orderings().stream().filter(o -> cards.has(o.first(), o.then())).toList();
		List<Colocation> colocations = graph.colocations().stream()
				.filter(c -> cards.has(c.primary(), c.dependent())).toList();
		List<CibResource> sorted = sorted(tops, orderings, colocations);
		sorted.forEach(top -> cards.ranks.put(top, cards.ranks.size()));
		orderings.forEach(cards::order);
		colocations.forEach(cards::colocation);
		graph.locations().stream().filter(location -> cards.rows.containsKey(location.resource())
				&& location.node().filter(hiddenNodes::contains).isEmpty())
				.collect(Collectors.groupingBy(Location::resource, LinkedHashMap::new, Collectors.toList()))
				.forEach(cards::locations);
		graph.cib().section("constraints").stream().filter(constraint -> constraint.tag().equals("rsc_ticket"))
				.forEach(constraint -> cards.ticket(graph, constraint));
		return sorted.stream().map(top -> cards.rows.get(top).card()).toList();
	}

	private static boolean isShown(CibResource top, DiagramOptions options) {
		return (options.shows(Layer.POWER) || !isFencing(top)) && (options.shows(Layer.GUESTS) || !isGuest(top));
	}

	private static boolean isFencing(CibResource top) {
		return top.primitives().stream().anyMatch(CibResource::isFenceDevice);
	}

	private static boolean isGuest(CibResource resource) {
		return resource.agent().endsWith(":VirtualDomain");
	}

	private boolean has(CibResource one, CibResource other) {
		return rows.containsKey(one) && rows.containsKey(other);
	}

	/** By the order of starts. A colocation decides only between resources that this leaves open. */
	private static List<CibResource> sorted(List<CibResource> tops, List<Ordering> orderings,
			List<Colocation> colocations) {
		Map<CibResource, List<CibResource>> needs = new HashMap<>();
		tops.forEach(top -> needs.put(top, new ArrayList<>()));
		Set<CibResource> ordered = new HashSet<>();
		Set<List<CibResource>> starts = orderings.stream().filter(order -> !isDown(order))
				.map(order -> List.of(order.first().top(), order.then().top())).collect(Collectors.toSet());
		for (Ordering order : orderings) {
			// A database is often both promoted and demoted ahead of its address.
			boolean down = isDown(order) && !starts.contains(List.of(order.first().top(), order.then().top()));
			needs.get((down ? order.first() : order.then()).top()).add((down ? order.then() : order.first()).top());
			ordered.addAll(List.of(order.first().top(), order.then().top()));
		}
		Map<CibResource, Integer> byOrder = new HashMap<>();
		CardOrder.of(tops, needs::get).forEach(top -> byOrder.put(top, byOrder.size()));
		for (Colocation colocation : colocations) {
			CibResource dependent = colocation.dependent().top();
			CibResource primary = colocation.primary().top();
			boolean against = ordered.contains(dependent) && ordered.contains(primary)
					&& byOrder.get(dependent) < byOrder.get(primary);
			needs.get(against ? primary : dependent).add(against ? dependent : primary);
		}
		return CardOrder.of(tops, needs::get);
	}

	private static boolean isDown(Ordering order) {
		return order.firstAction().matches("stop|demote") && order.thenAction().matches("stop|demote");
	}

	private void rows(ConstraintCard card, CibResource resource, boolean followsPrevious) {
		String word = resource.isPrimitive() ? "" : resource.isClone()
				? resource.isPromotable() ? "promotable clone" : "clone" : resource.element().tag();
		Kind kind = isGuest(resource) ? Kind.GUEST : resource.isPrimitive() ? Kind.RESOURCE
				: resource.isGroup() ? Kind.GROUP : resource.isPromotable() ? Kind.PROMOTABLE : Kind.CLONE;
		String agent = resource.agent().replaceFirst("^(?:ocf:[^:]*|stonith):", "");
		String stopped = resource.meta("target-role").filter("Stopped"::equalsIgnoreCase).map(role -> ", stopped")
				.orElse("");
		rows.put(resource, card.add(ConstraintCard.box(kind, resource.id(), word + agent + stopped,
				resource.element().origin().element(),
				resource.id() + " (" + word + resource.agent() + stopped + ")"), followsPrevious));
		boolean ordered = resource.isGroup() && resource.meta("ordered").map(CibResource::isTrue).orElse(true);
		resource.children().forEach(child -> rows(card, child, ordered && child != resource.children().getFirst()));
	}

	private void order(Ordering order) {
		boolean serial = order.constraint().value("kind").filter("Serialize"::equalsIgnoreCase).isPresent();
		String first = order.firstAction();
		String then = order.thenAction();
		String sentence = serial ? order.first() + " and " + order.then() + " never start or stop at the same time"
				: order.then() + " " + verb(then) + " after " + order.first() + " " + verb(first)
						+ (order.oneOfSeveral() ? ", or another of its set" : "")
						+ (order.mandatory() ? "" : ", if both happen at once");
		String text = serial ? "one at a time" : (first.equals("start") ? "" : first + ", ") + "then"
				+ (then.equals("start") ? "" : " " + then);
		if (!serial && (order.first().top() == order.then().top() || !isForward(order.first(), order.then()))) {
			// Without an arrow, or against it, only the names tell which comes first.
			text = named(first, order.first()) + ", then " + named(then, order.then());
		}
		boolean optional = !order.mandatory() || order.oneOfSeveral();
		connect(order.first(), order.then(), text + (order.oneOfSeveral() ? " (any)" : optional && !serial
				? " (optional)" : ""), tag(Kind.ORDER, optional, order.constraint(), sentence));
	}

	private static String named(String action, CibResource resource) {
		return (action.equals("start") ? "" : action + " ") + resource;
	}

	private static String verb(String action) {
		return action.equals("promote") || action.equals("demote") ? "is " + action + "d" : action + "s";
	}

	private void colocation(Colocation colocation) {
		boolean apart = colocation.score() < 0;
		boolean optional = Math.abs(colocation.score()) < Scores.INFINITY;
		boolean forward = isForward(colocation.primary(), colocation.dependent());
		String own = role(forward ? colocation.dependentRole() : colocation.primaryRole());
		String other = role(forward ? colocation.primaryRole() : colocation.dependentRole());
		String score = optional ? " (" + colocation.score() + ")" : "";
		String sentence = role(colocation.dependentRole()) + colocation.dependent()
				+ (optional ? " prefers to run " : " must run ") + (apart ? "away from " : "with ")
				+ role(colocation.primaryRole()) + colocation.primary() + score
				+ colocation.constraint().value("node-attribute").map(name -> ", by " + name).orElse("");
		// Against the arrow, "with" would say that the wrong one depends on the other.
		String link = forward ? apart ? "away from " : "with " : apart ? "keeps away " : "is followed by ";
		connect(colocation.primary(), colocation.dependent(),
				(own + link + other + (forward ? "" : colocation.dependent())).strip() + score,
				tag(apart ? Kind.SEPARATION : Kind.COLOCATION, optional, colocation.constraint(), sentence));
	}

	private static String role(Role role) {
		return role == Role.STARTED ? "" : role.name().toLowerCase(Locale.ROOT) + " ";
	}

	private boolean isForward(CibResource from, CibResource to) {
		return ranks.get(from.top()) <= ranks.get(to.top());
	}

	private static Function<String, Label> tag(Kind kind, boolean optional, ConfigElement constraint, String sentence) {
		return text -> ConstraintCard.tag(kind, text, optional, constraint.origin().element(),
				List.of(ConstraintBoxes.tip(sentence, constraint)));
	}

	/** A constraint inside one card has no arrow, so its tag names both resources. */
	private void connect(CibResource from, CibResource to, String text, Function<String, Label> tag) {
		if (from.top() == to.top()) {
			rows.get(to).card().locations
					.add(tag.apply(text.contains(", then ") ? text : to + " " + text + " " + from));
			return;
		}
		arrows.computeIfAbsent(isForward(from, to) ? List.of(from, to) : List.of(to, from), ends -> {
			Arrow arrow = new Arrow(rows.get(ends.getFirst()), rows.get(ends.getLast()), new ArrayList<>());
			arrow.to().card().arrows.add(arrow);
			return arrow;
		}).tags().add(tag.apply(text));
	}

	private void locations(CibResource resource, List<Location> locations) {
		Map<Object, List<Location>> tags = new LinkedHashMap<>();
		for (Location location : locations.stream().sorted(Comparator.comparingInt(l -> -l.score())).toList()) {
			boolean merged = locations.size() > FEW_LOCATIONS && location.node().isPresent();
			tags.computeIfAbsent(merged ? wish(location) : location, key -> new ArrayList<>()).add(location);
		}
		String member = resource.parent().isPresent() ? resource.id() + " " : "";
		for (List<Location> alike : tags.values()) {
			Location first = alike.getFirst();
			if (!first.rules().isEmpty()) {
				first.rules().stream().map(rule -> describe(first, rule)).forEach(text -> rows.get(resource)
						.card().locations.add(tag(Kind.LOCATION, false, first.constraint(), resource + ": " + text)
								.apply(member + text)));
				continue;
			}
			String text = alike.size() == 1 ? describe(first)
					: wish(first) + first.node().orElse("") + " and " + (alike.size() - 1) + " more";
			rows.get(resource).card().locations.add(ConstraintCard.tag(Kind.LOCATION, member + text,
					!isExclusive(first) && Math.abs(first.score()) < Scores.INFINITY,
					first.constraint().origin().element(), alike.stream()
							.map(each -> ConstraintBoxes.tip(resource + ": " + describe(each), each.constraint()))
							.toList()));
		}
	}

	private static String describe(Location location) {
		return wish(location) + location.node().orElse("") + score(location.score());
	}

	private static String describe(Location location, ConfigElement rule) {
		int score = Scores.parse(rule.value("score").orElse(""));
		return role(rule.value("role").map(Role::of).orElse(location.role()))
				+ rule.value("score-attribute").map(name -> "by " + name).orElse(score == -Scores.INFINITY ? "never"
						: score < 0 ? "avoids" : isExclusive(location) ? "only" : score == 0 ? "allowed" : "prefers")
				+ " if " + condition(rule) + score(score);
	}

	private static String score(int score) {
		return score == Scores.INFINITY ? " (INFINITY)" : score == -Scores.INFINITY || score == 0 ? ""
				: " (" + score + ")";
	}

	private static String wish(Location location) {
		int score = location.score();
		return role(location.role()) + (score == -Scores.INFINITY ? "never on " : score < 0 ? "avoids "
				: isExclusive(location) ? "only on " : score == 0 ? "allowed on " : "prefers ");
	}

	/** A resource with such locations runs on no other nodes than theirs. */
	private static boolean isExclusive(Location location) {
		return location.constraint().value("resource-discovery").filter("exclusive"::equals).isPresent();
	}

	private void ticket(ResourceGraph graph, ConfigElement constraint) {
		String needs = "needs ticket " + constraint.value("ticket").orElse("");
		constraint.all().flatMap(part -> part.value(part.tag().equals("resource_ref") ? "id" : "rsc").stream())
				.flatMap(id -> graph.named(id).stream()).filter(rows::containsKey)
				.forEach(resource -> rows.get(resource).card().locations
						.add(tag(Kind.LOCATION, false, constraint, resource + " " + needs)
								.apply((resource.parent().isPresent() ? resource + " " : "") + needs)));
	}

	private static String condition(ConfigElement part) {
		return switch (part.tag()) {
			case "rule" -> part.value("id-ref").orElseGet(() -> part.children().stream()
					.map(child -> child.tag().equals("rule") ? "(" + condition(child) + ")" : condition(child))
					.collect(Collectors.joining(" " + part.value("boolean-op").orElse("and") + " ")));
			case "expression" -> (part.value("attribute").orElse("") + " "
					+ OPERATORS.getOrDefault(part.value("operation").orElse(""), "?") + " "
					+ part.value("value").orElse("")).strip();
			default -> "the time matches";
		};
	}
}
