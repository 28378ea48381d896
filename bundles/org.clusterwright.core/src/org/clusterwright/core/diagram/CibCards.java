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
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.clusterwright.core.diagram.ConstraintCard.Arrow;
import org.clusterwright.core.diagram.ConstraintCard.Label;
import org.clusterwright.core.diagram.ConstraintCard.Row;
import org.clusterwright.core.diagram.DiagramOptions.Layer;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.editing.constraints.ConstraintWords;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.ActionOrder;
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
	private final Set<Ordering> looping = new HashSet<>();

	private CibCards(ResourceGraph graph) {
		new ActionOrder(graph).cycles().forEach(looping::addAll);
	}

	/** Each card comes after those that its arrows start from, except where an arrow closes a loop. */
	static List<ConstraintCard> of(ResourceGraph graph, DiagramOptions options, Set<String> hiddenNodes) {
		CibCards cards = new CibCards(graph);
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

	/**
	 * By the order of starts. Other constraints decide only what this leaves open. Of a loop, the constraint that was
	 * written last leads back, so adding it moves nothing.
	 */
	private static List<CibResource> sorted(List<CibResource> tops, List<Ordering> orderings,
			List<Colocation> colocations) {
		Map<CibResource, List<CibResource>> needs = new HashMap<>();
		tops.forEach(top -> needs.put(top, new ArrayList<>()));
		BiConsumer<CibResource, CibResource> putBefore = (first, then) -> {
			if (!CardOrder.reaches(first.top(), then.top(), needs::get)) {
				needs.get(then.top()).add(first.top());
			}
		};
		orderings.stream().filter(order -> !isDown(order)).sorted(Comparator.comparing(order -> !startsBoth(order)))
				.forEach(order -> putBefore.accept(order.first(), order.then()));
		orderings.stream().filter(CibCards::isDown).forEach(order -> putBefore.accept(order.then(), order.first()));
		colocations.forEach(colocation -> putBefore.accept(colocation.primary(), colocation.dependent()));
		return CardOrder.of(tops, needs::get);
	}

	private static boolean startsBoth(Ordering order) {
		return ActionOrder.isUp(order.firstAction()) && ActionOrder.isUp(order.thenAction()) && !isSerial(order);
	}

	private static boolean isSerial(Ordering order) {
		return order.constraint().value("kind").filter("Serialize"::equalsIgnoreCase).isPresent();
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
		String stopped = resource.meta("target-role").filter("Stopped"::equalsIgnoreCase).map(_ -> ", stopped")
				.orElse("");
		rows.put(resource, card.add(ConstraintCard.box(kind, resource.id(), word + agent + stopped,
				resource.element().origin().element(),
				resource.id() + " (" + word + resource.agent() + stopped + ")"), followsPrevious));
		boolean ordered = resource.isGroup() && resource.meta("ordered").map(CibResource::isTrue).orElse(true);
		resource.children().forEach(child -> rows(card, child, ordered && child != resource.children().getFirst()));
	}

	private void order(Ordering order) {
		boolean serial = isSerial(order);
		boolean loops = looping.contains(order);
		String first = order.firstAction();
		String then = order.thenAction();
		String named = ConstraintWords.order(List.of(first + " " + order.first(), then + " " + order.then()));
		String sentence = named + (order.oneOfSeveral() ? " (any one of the first set is enough)" : "")
				+ (order.mandatory() ? "" : " (optional)") + (loops ? " (part of a loop)" : "");
		String text = (first.equals("start") ? "" : first + ", ") + "then" + (then.equals("start") ? "" : " " + then);
		boolean against = !startsBoth(order) && !isForward(order.first(), order.then());
		boolean inside = order.first().top() == order.then().top();
		if (serial) {
			sentence = ConstraintWords.serial(List.of(order.first().id(), order.then().id()));
			text = inside ? sentence : "one at a time";
		} else if (inside || against) {
			// Without an arrow, or against it, only the names tell which comes first.
			text = named;
		}
		boolean optional = !order.mandatory() || order.oneOfSeveral();
		String remark = loops ? " (loop)" : order.oneOfSeveral() ? " (any)" : optional && !serial ? " (optional)" : "";
		connect(against ? order.then() : order.first(), against ? order.first() : order.then(),
				tag(loops ? Kind.LOOP : Kind.ORDER, optional, order.constraint(), sentence).apply(text + remark));
	}

	private void colocation(Colocation colocation) {
		CibResource primary = colocation.primary();
		CibResource dependent = colocation.dependent();
		boolean apart = colocation.score() < 0;
		boolean optional = Math.abs(colocation.score()) < Scores.INFINITY;
		boolean forward = isForward(primary, dependent);
		String own = role(colocation.dependentRole());
		String other = role(colocation.primaryRole());
		String sentence = ConstraintWords.colocation(own + dependent, other + primary, colocation.score())
				+ colocation.constraint().value("node-attribute").map(name -> ", by " + name).orElse("");
		String link = apart ? "not with " : "with ";
		// Each role stands on the side of its resource. Against the arrow, only the names tell which one depends.
		String text = forward && primary.top() != dependent.top() ? (other.replace(" ", ", ") + link + own).strip()
				: own + dependent + " " + link + other + primary;
		connect(forward ? primary : dependent, forward ? dependent : primary,
				tag(apart ? Kind.SEPARATION : Kind.COLOCATION, optional, colocation.constraint(), sentence)
						.apply(text + (optional ? " (" + colocation.score() + ")" : "")));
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

	/** A constraint inside one card has no arrow. */
	private void connect(CibResource from, CibResource to, Label tag) {
		if (from.top() == to.top()) {
			rows.get(to).card().locations.add(tag);
			return;
		}
		arrows.computeIfAbsent(List.of(from, to), ends -> {
			Arrow arrow = new Arrow(rows.get(ends.getFirst()), rows.get(ends.getLast()), new ArrayList<>());
			arrow.to().card().arrows.add(arrow);
			return arrow;
		}).tags().add(tag);
	}

	private void locations(CibResource resource, List<Location> locations) {
		Map<Object, List<Location>> tags = new LinkedHashMap<>();
		for (Location location : locations.stream().sorted(Comparator.comparingInt(l -> -l.score())).toList()) {
			boolean merged = locations.size() > FEW_LOCATIONS && location.node().isPresent();
			tags.computeIfAbsent(merged ? wish(location) : location, _ -> new ArrayList<>()).add(location);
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
