package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/** The command {@code pcs constraint}. */
final class PcsConstraints {
	private static final Pattern ROLE = Pattern.compile("(?i)started|stopped|master|slave|promoted|unpromoted");
	private static final Pattern SCORE = Pattern.compile("(?i)[+-]?(?:[0-9]++|INFINITY)");
	private static final String[] ACTIONS = { "start", "stop", "promote", "demote" };

	private final TextCib cib;
	private final CommandWords words;
	private final boolean forced;
	private final int line;

	PcsConstraints(TextCib cib, PcsOptions options) {
		this.cib = cib;
		words = options.words();
		forced = options.has("--force");
		line = words.line();
	}

	/** pcs 0.11 writes the current names of the roles, whichever it is given. */
	static String role(String word) {
		return CrmConstraints.capitalized(word).replace("Master", "Promoted").replace("Slave", "Unpromoted");
	}

	static Pair withCurrentRole(Pair pair) {
		return pair.name().equals("role") ? new Pair("role", role(pair.value()), pair.line()) : pair;
	}

	void run() {
		String kind = words.id("a kind of constraint");
		if (kind.matches("remove|delete|rm") || kind.equals("location") && words.take("remove", "delete")) {
			words.names().stream().map(id -> cib.get(id, "rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket"))
					.toList().forEach(cib::remove);
		} else if (kind.matches("colocation|order|ticket") && words.at("set")) {
			add(sets(new Element("rsc_" + kind, line), words, true));
		} else if (kind.matches("colocation|order|ticket") && words.take("remove", "delete")) {
			remove("rsc_" + kind, words.names());
		} else {
			switch (kind) {
				case "location" -> location();
				case "colocation" -> colocation();
				case "order" -> order();
				case "ticket" -> ticket();
				case "rule" -> rule();
				default -> throw new NotUnderstood("\"" + kind + "\" is not a kind of constraint");
			}
		}
	}

	private void add(Element constraint) {
		cib.requireFree(constraint.id());
		if (!forced && cib.hasTheLikeOf(constraint)) {
			throw new NotUnderstood("pcs refuses this: the same constraint exists already");
		}
		cib.add("constraints", constraint, IdStyle.PCS);
	}

	/** Colocation takes two resources, order any number, and a ticket its name and a resource. */
	private void remove(String tag, List<String> names) {
		List<String> resources = tag.equals("rsc_order") || names.size() < 2 ? names : names.subList(1, 2);
		List<Element> found = resources.stream().flatMap(id -> cib.referrers(id).stream()).filter(e -> switch (tag) {
			case "rsc_order" -> e.is(tag) || e.is("resource_ref") && e.parent().parent().is(tag);
			case "rsc_ticket" -> e.get("ticket").equals(names.getFirst());
			default -> e.is(tag) && TextCib.references(e).containsAll(names);
		}).toList();
		if (found.isEmpty()) {
			throw new NotUnderstood("no such constraint is defined above this line");
		}
		found.stream().filter(cib::contains).forEach(new ResourceEdits(cib, IdStyle.PCS)::removeWithEmptyParents);
	}

	private void location() {
		if (words.take("add")) {
			String id = words.id("the ID of the constraint");
			Element location = located(words.next("a resource")).set("id", id).set("node", words.next("a node"));
			location.set("score", words.atPair() ? "INFINITY" : score(words.next("a score")));
			replace(location.setAll(words.lastPairs()));
			return;
		}
		String resource = words.next("a resource");
		if (words.take("rule")) {
			Element location = located(resource);
			rule(location);
			add(location);
			return;
		}
		boolean avoids = words.take("avoids");
		if (!avoids && !words.take("prefers")) {
			throw words.expected("prefers, avoids or rule");
		}
		List<Element> locations = new ArrayList<>();
		do {
			String[] node = words.next("a node").split("=", 2);
			String score = node.length > 1 ? score(node[1]) : "INFINITY";
			locations.add(located(resource).set("node", node[0]).set("score",
					!avoids ? score : score.startsWith("-") ? score.substring(1) : "-" + score.replace("+", "")));
		} while (words.hasMore());
		locations.forEach(this::replace);
	}

	private static String score(String word) {
		if (!SCORE.matcher(word).matches()) {
			throw new NotUnderstood("a score is a number, INFINITY or -INFINITY");
		}
		return word.toUpperCase(Locale.ROOT);
	}

	private Element located(String resource) {
		return new Element("rsc_location", line).set(resource.startsWith("regexp%") ? "rsc-pattern" : "rsc",
				resource.replaceFirst("^(?:regexp|resource)%", ""));
	}

	/** A resource has one score for a node. */
	private void replace(Element location) {
		cib.find(location.id()).filter(old -> old.is("rsc_location")).ifPresent(cib::remove);
		List<Element> others = location.has("rsc") ? cib.referrers(location.get("rsc"))
				: List.copyOf(cib.section("constraints").children());
		others.stream().filter(old -> old.get("node").equals(location.get("node"))
				&& old.get("rsc-pattern").equals(location.get("rsc-pattern"))).forEach(cib::remove);
		add(location);
	}

	private void rule() {
		if (words.take("remove", "delete")) {
			words.names().stream().map(id -> cib.get(id, "rule")).toList()
					.forEach(new ResourceEdits(cib, IdStyle.PCS)::removeWithEmptyParents);
			return;
		}
		words.expect("add");
		Element location = cib.get(words.id("a constraint"), "rsc_location");
		cib.name(rule(location), IdStyle.PCS);
		location.attributes().keySet().removeAll(List.of("node", "score"));
	}

	private Element rule(Element location) {
		Element rule = new Element("rule", words.line());
		while (words.peek().matches("(?:id|role|score|score-attribute|constraint-id|resource-discovery)=.++")) {
			Pair option = withCurrentRole(words.pair());
			boolean own = !option.name().matches("constraint-id|resource-discovery");
			(own ? rule : location).set(option.name().replace("constraint-", ""), option.value());
		}
		rule.set("score", rule.has("score") || rule.has("score-attribute") ? null : "INFINITY");
		PcsRules.fill(rule, words);
		return location.add(rule);
	}

	private void colocation() {
		words.expect("add");
		String role = words.peek(2).equals("with") ? role() : null;
		Element colocation = new Element("rsc_colocation", line).set("rsc", words.id("a resource"));
		// pcs 0.9 does without the word.
		words.take("with");
		boolean qualified = words.remaining() > 1 && !words.peek(1).contains("=")
				&& !SCORE.matcher(words.peek(1)).matches();
		String withRole = qualified ? role() : null;
		colocation.set("with-rsc", words.id("a resource"));
		colocation.set("score", words.hasMore() && !words.atPair() ? score(words.next("")) : "INFINITY");
		if (role != null || withRole != null) {
			colocation.set("rsc-role", Objects.toString(role, "Started")).set("with-rsc-role",
					Objects.toString(withRole, "Started"));
		}
		// The ID is made before the options are applied, so score=10 does not show in it.
		String id = cib.free(String.join("-", "colocation", colocation.get("rsc"), colocation.get("with-rsc"),
				colocation.get("score")), IdStyle.PCS);
		add(colocation.set("id", id).setAll(words.lastPairs()));
	}

	private String role() {
		return role(words.take(ROLE).orElseThrow(() -> words.expected("a role such as Promoted")).group());
	}

	private void order() {
		Element order = new Element("rsc_order", line);
		if (words.at("add") && !words.peek(1).equals("then")) {
			words.expect("add");
			order.set("first", words.id("a resource")).set("then", words.id("a resource"));
		} else {
			side(order, "first");
			words.expect("then");
			side(order, "then");
		}
		while (words.hasMore()) {
			if (words.at("symmetrical", "nonsymmetrical")) {
				order.set("symmetrical", String.valueOf(words.next("").equals("symmetrical")));
			} else {
				order.set(words.pair());
			}
		}
		order.set("symmetrical", order.has("symmetrical") ? order.get("symmetrical").toLowerCase(Locale.ROOT) : null);
		add(order);
	}

	private void side(Element order, String side) {
		String action = words.at(ACTIONS) ? words.next("") : "start";
		order.set(side, words.id("a resource")).set(side + "-action", action);
	}

	private void ticket() {
		words.expect("add");
		Element ticket = new Element("rsc_ticket", line).set("ticket", words.next("a ticket"));
		if (words.remaining() > 1 && !words.peek(1).contains("=")) {
			ticket.set("rsc-role", role());
		}
		add(ticket.set("rsc", words.id("a resource")).setAll(words.lastPairs()));
	}

	/** {@code set RESOURCE... [NAME=VALUE...]} as often as it occurs, then {@code setoptions NAME=VALUE...}. */
	static Element sets(Element constraint, CommandWords words, boolean isCommand) {
		while (words.take("set")) {
			Element set = constraint.add("resource_set", words.line());
			while (words.hasMore() && !words.at("set", "setoptions")) {
				if (words.atPair()) {
					set.set(isCommand ? withCurrentRole(words.pair()) : words.pair());
				} else {
					set.add("resource_ref", words.line()).set("id", words.id("a resource"));
				}
			}
			if (set.children().isEmpty()) {
				throw words.expected("a resource");
			}
		}
		words.take("setoptions");
		constraint.setAll(words.lastPairs());
		if (isCommand && constraint.is("rsc_colocation")
				&& constraint.attributes().keySet().stream().noneMatch(name -> name.startsWith("score"))) {
			constraint.set("score", "INFINITY");
		}
		return constraint;
	}
}
