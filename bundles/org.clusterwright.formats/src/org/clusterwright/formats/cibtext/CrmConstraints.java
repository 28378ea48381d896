package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** crmsh's statements that define constraints. */
final class CrmConstraints {
	private static final Pattern PATTERN = Pattern.compile("/(.+)/");
	private static final Pattern BRACKET = Pattern.compile("[()\\[\\]{}]|[^()\\[\\]{}]++");
	private static final String ROLES = "started|stopped|master|slave|promoted|unpromoted";
	private static final String ACTIONS = "start|stop|promote|demote";

	private CrmConstraints() {
	}

	static Element location(CommandWords words) {
		Element location = constraint("rsc_location", words);
		if (words.take("{")) {
			List<Word> inside = new ArrayList<>();
			while (!words.take("}")) {
				inside.add(new Word(words.next("\"}\""), words.line()));
			}
			sets(location, inside, "role");
		} else {
			words.take(PATTERN).ifPresentOrElse(m -> location.set("rsc-pattern", m.group(1)),
					() -> location.set("rsc", words.id("a resource")));
		}
		options(location, words);
		if (words.at("rule")) {
			CrmAttributes.rules(location, words);
		} else {
			location.set("score", score(words)).set("node", words.next("a node"));
			options(location, words);
		}
		words.end();
		return location;
	}

	private static void options(Element location, CommandWords words) {
		words.pairs().forEach(pair -> location.set(pair.name().replaceFirst("^\\$", ""), pair.value()));
	}

	static Element colocation(CommandWords words) {
		Element colocation = constraint("rsc_colocation", words).set("score", score(words));
		return resources(colocation, words, "role", List.of("rsc", "with-rsc"));
	}

	/** crmsh 4.4 writes a score as a kind; before, and in what it shows, a score stays one. The effect is the same. */
	static Element order(CommandWords words) {
		Element order = constraint("rsc_order", words);
		if (words.peek().matches("(?i)(?:mandatory|optional|serialize):")) {
			order.set("kind", capitalized(words.next("").replace(":", "")));
		} else if (words.peek().endsWith(":")) {
			order.set("kind", score(words).equals("0") ? "Optional" : "Mandatory");
		}
		return resources(order, words, "action", List.of("first", "then"));
	}

	static Element ticket(CommandWords words) {
		Element ticket = constraint("rsc_ticket", words);
		ticket.set("ticket", words.take(CrmAttributes.SCORE).orElseThrow(() -> words.expected("TICKET:")).group(1));
		return resources(ticket, words, "role", List.of("rsc"));
	}

	static String capitalized(String word) {
		return word.isEmpty() ? word
				: word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1).toLowerCase(Locale.ROOT);
	}

	private static Element constraint(String tag, CommandWords words) {
		return new Element(tag, words.line()).set("id", words.id("the ID of the constraint"));
	}

	private static String score(CommandWords words) {
		String score = Optional.of(words.peek()).filter(word -> word.endsWith(":"))
				.flatMap(word -> CrmAttributes.score(word.substring(0, word.length() - 1)))
				.orElseThrow(() -> words.expected("a score such as inf:"));
		words.next("");
		return score;
	}

	/** As many resources as there are {@code sides} make a plain constraint; anything else makes sets. */
	private static Element resources(Element constraint, CommandWords words, String qualifier, List<String> sides) {
		List<Word> rest = new ArrayList<>(words.rest());
		while (!rest.isEmpty() && rest.getLast().text().matches("(?:node-attribute|symmetrical|loss-policy)=.++")) {
			constraint.set(rest.removeLast().pair());
		}
		if (rest.size() < sides.size()) {
			throw new NotUnderstood("expected " + (sides.size() == 1 ? "a resource" : "two resources"));
		}
		if (rest.size() > sides.size() || rest.stream().anyMatch(word -> word.text().matches(".*[(\\[=].*+"))) {
			sets(constraint, rest, qualifier);
			return constraint;
		}
		for (int i = 0; i < sides.size(); i++) {
			String[] parts = rest.get(i).text().split(":", 2);
			constraint.set(sides.get(i), parts[0]);
			if (parts.length > 1 && parts[1].matches("[0-9]++")) {
				constraint.set(sides.get(i) + "-instance", parts[1]);
			} else if (parts.length > 1) {
				constraint.set(sides.get(i) + "-" + qualifier, qualified(qualifier, parts[1]));
			}
		}
		return constraint;
	}

	private static String qualified(String qualifier, String word) {
		String lower = word.toLowerCase(Locale.ROOT);
		if (!lower.matches(qualifier.equals("role") ? ROLES : ACTIONS)) {
			throw new NotUnderstood("\"" + word + "\" is no " + qualifier);
		}
		return qualifier.equals("role") ? capitalized(lower) : lower;
	}

	/** A bracket ends a set, and so does a change of the role or action. */
	private static void sets(Element constraint, List<Word> words, String qualifier) {
		Map<String, String> options = new LinkedHashMap<>();
		Element set = null;
		boolean open = false;
		for (Word word : words) {
			for (String token : BRACKET.matcher(word.text()).results().map(MatchResult::group).toList()) {
				if (token.matches("[()\\[\\]]")) {
					if (open == token.matches("[(\\[]")) {
						throw new NotUnderstood("the brackets do not match");
					}
					open = !open;
					set = null;
					options.clear();
					options.put("require-all", token.equals("[") ? "false" : null);
					options.put("sequential", open ? "false" : null);
				} else if (token.matches("(?:sequential|require-all)=.++")) {
					Pair option = new Word(token, word.line()).pair();
					options.put(option.name(), option.value().matches("(?i)true|yes|on|1") ? null : "false");
					if (set != null) {
						set.attributes().remove(option.name());
						set.set(option.name(), options.get(option.name()));
					}
				} else if (!token.equals("_rsc_set_")) {
					String[] parts = token.split(":", 2);
					String value = parts.length > 1 ? qualified(qualifier, parts[1]) : null;
					if (set == null || !set.get(qualifier).equals(Objects.toString(value, ""))) {
						set = constraint.add("resource_set", word.line()).set(qualifier, value);
						options.forEach(set::set);
					}
					set.add("resource_ref", word.line()).set("id",
							new CommandWords(List.of(new Word(parts[0], word.line())), word.line()).id("a resource"));
				}
			}
		}
		if (open || constraint.children().isEmpty()) {
			throw new NotUnderstood("the brackets do not match, or are empty");
		}
	}
}
