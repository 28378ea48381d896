package org.clusterwright.formats.cibtext;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import org.clusterwright.model.effective.Secrets;

/** crmsh's lists of pairs, and the rules that can stand in them. */
final class CrmAttributes {
	static final Pattern SCORE = Pattern.compile("([^:=]++):");
	static final Pattern ID = Pattern.compile("\\$(id|id-ref)=(.*+)");
	private static final Pattern REFERENCE = Pattern.compile("@([^:]++)(?::(.++))?");
	private static final Pattern NAMED_PAIR = Pattern.compile("(?s)\\$([^:=]++)(?::([^=]++))?=(.*+)");
	private static final Pattern NAME = Pattern.compile("[\\w.#-]++");
	private static final Pattern ROLE = Pattern.compile("\\$?role=(.++)");
	private static final Pattern COMPARISON = Pattern
			.compile("(?i)(?:(string|version|number|integer):)?(lte?|gte?|eq|ne)");
	private static final Pattern VALUE_SOURCE = Pattern.compile("([^\\s{}]++)\\{(\\S+)\\}");
	private static final Pattern DATE_PART = Pattern
			.compile("(start|end|hours|monthdays|weekdays|yeardays|months|weeks|years|weekyears|moon|days)=(.++)");
	private static final Set<String> KEYWORDS = Set.of("params", "meta", "utilization", "operations", "op", "op_params",
			"op_meta", "rule", "attributes", "to", "select", "primitive", "network", "storage");

	private CrmAttributes() {
	}

	/** Reads {@code [$id=ID] [SCORE:] [rule ...] NAME=VALUE...} into a new set. */
	static Element set(String tag, CommandWords words) {
		Element set = new Element(tag, words.line());
		words.take(ID).ifPresent(id -> set.set(id.group(1), id.group(2)));
		words.take(SCORE).ifPresent(score -> set.set("score", score.group(1)));
		rules(set, words);
		pairs(set, words);
		return set;
	}

	static void pairs(Element set, CommandWords words) {
		while (words.hasMore() && !KEYWORDS.contains(words.peek())) {
			int line = words.line();
			Element pair = new Element("nvpair", line);
			Optional<Element> read = words.take(REFERENCE).map(m -> pair.set("id-ref", m.group(1))
					.set("name", m.group(2)))
					.or(() -> words.take(NAMED_PAIR).map(m -> pair.set("id", m.group(2) == null ? null : m.group(1))
							.set("name", m.group(m.group(2) == null ? 1 : 2)).set("value", m.group(3))))
					.or(() -> words.atPair() ? Optional.of(Element.pair(words.pair())) : Optional.empty())
					.or(() -> followsPassword(set) ? Optional.empty()
							: words.take(NAME).map(m -> pair.set("name", m.group())));
			if (read.isEmpty()) {
				return;
			}
			if (!read.get().has("value") && !read.get().has("id-ref")) {
				words.bareNames.add(line);
			}
			set.add(read.get());
		}
	}

	/** crmsh would take the rest of an unquoted password for a name, which a design would then show. */
	private static boolean followsPassword(Element set) {
		return !set.children().isEmpty() && Secrets.mayBePassword(set.children().getLast().get("name"));
	}

	static void rules(Element owner, CommandWords words) {
		while (words.at("rule")) {
			Element rule = owner.add("rule", words.line());
			words.expect("rule");
			words.take(ID).ifPresent(id -> rule.set(id.group(1), id.group(2)));
			words.take(ROLE).ifPresent(role -> rule.set("role", role.group(1)));
			if (rule.has("id-ref")) {
				continue;
			}
			String score = words.take(SCORE).map(m -> m.group(1)).orElse("inf");
			rule.set(score(score).isPresent() ? "score" : "score-attribute", score(score).orElse(score));
			expression(rule, words);
			String joint = words.peek().toLowerCase(Locale.ROOT);
			while (joint.matches("and|or") && words.take(joint, joint.toUpperCase(Locale.ROOT))) {
				rule.set("boolean-op", joint.equals("or") ? joint : null);
				expression(rule, words);
			}
			if (words.at("and", "or")) {
				throw new NotUnderstood("a rule of crmsh cannot mix \"and\" with \"or\"");
			}
		}
	}

	/** Empty if the word is no score. */
	static Optional<String> score(String word) {
		String score = word.toLowerCase(Locale.ROOT).replaceFirst("^advisory$", "0")
				.replaceFirst("inf(?:inity)?$|^mandatory$", "INFINITY");
		return Optional.of(score).filter(s -> s.matches("[+-]?(?:INFINITY|[0-9]++)"));
	}

	private static void expression(Element rule, CommandWords words) {
		if (words.take("date")) {
			date(rule.add("date_expression", words.line()), words);
			return;
		}
		Element expression = rule.add("expression", words.line());
		if (words.at("defined", "not_defined")) {
			expression.set("operation", words.next("")).set("attribute", words.next("a node attribute"));
			return;
		}
		String attribute = words.next("a node attribute");
		MatchResult comparison = words.take(COMPARISON).orElseThrow(() -> words.expected("a comparison such as eq"));
		expression.set("operation", comparison.group(2)).set("attribute", attribute).set("type", comparison.group(1));
		words.take(VALUE_SOURCE).ifPresentOrElse(m -> expression.set("value", m.group(2)).set("value-source",
				m.group(1)),
				() -> expression.set("value", words.next("a value")));
	}

	private static void date(Element date, CommandWords words) {
		if (words.at("lt", "gt")) {
			String operation = words.next("");
			date.set("operation", operation).set(operation.equals("lt") ? "end" : "start",
					words.next("a date").replaceFirst("^(?:start|end)=", ""));
			return;
		}
		boolean range = words.take("in", "in_range");
		if (!range && !words.take("spec", "date_spec")) {
			throw words.expected("lt, gt, in or spec");
		}
		date.set("operation", range ? "in_range" : "date_spec");
		while (DATE_PART.matcher(words.peek()).matches()) {
			Pair part = words.pair();
			(part.name().matches("start|end") ? date : date.part(range ? "duration" : "date_spec", part.line()))
					.set(part);
		}
	}
}
