package org.clusterwright.formats.cibtext;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The expressions of a rule, as pcs reads and prints them. */
final class PcsRules {
	private static final int DEEPEST = 20;
	private static final Pattern TOKEN = Pattern.compile("[()]|[^()]++");

	private PcsRules() {
	}

	/** Fills a rule from the rest of the words. {@code and} and {@code or} bind equally, from left to right. */
	static void fill(Element rule, CommandWords all) {
		List<Word> rest = all.rest();
		// pcs 0.12 takes the whole rule as one word.
		Stream<Word> split = rest.size() == 1 ? ShellLexer.plainWords(rest.getFirst()).stream() : rest.stream();
		CommandWords words = new CommandWords(split.flatMap(word -> word.text().isEmpty() ? Stream.of(word)
				: TOKEN.matcher(word.text()).results().map(m -> new Word(m.group(), word.line()))).toList(),
				all.line());
		Element read = combined(words, 0);
		words.end();
		if (read.is("rule")) {
			rule.set("boolean-op", read.get("boolean-op"));
			List.copyOf(read.children()).forEach(rule::add);
		} else {
			rule.add(read);
		}
	}

	private static Element combined(CommandWords words, int depth) {
		Element left = operand(words, depth);
		int levels = depth;
		while (words.at("and", "or")) {
			String joint = words.next("");
			if (!left.get("boolean-op").equals(joint)) {
				Element outer = new Element("rule", left.line()).set("boolean-op", joint).set("score", "0");
				outer.add(left);
				left = outer;
				levels++;
			}
			left.add(operand(words, levels));
		}
		return left;
	}

	private static Element operand(CommandWords words, int depth) {
		if (depth > DEEPEST) {
			throw new NotUnderstood("the rule is nested more than " + DEEPEST + " levels deep");
		}
		if (!words.take("(")) {
			return expression(words);
		}
		Element inner = combined(words, depth + 1);
		words.expect(")");
		return inner;
	}

	static Element expression(CommandWords words) {
		int line = words.line();
		if (words.at("defined", "not_defined")) {
			return new Element("expression", line).set("operation", words.next("")).set("attribute",
					words.next("a node attribute"));
		}
		if (words.take("date-spec")) {
			Element date = new Element("date_expression", line).set("operation", "date_spec");
			date.add("date_spec", line).setAll(words.pairs());
			return date;
		}
		if (words.take("date")) {
			return date(new Element("date_expression", line), words);
		}
		if (words.at("resource") && words.peek(1).contains(":")) {
			words.next("");
			String[] parts = words.next("").split(":", 3);
			return new Element("rsc_expression", line).setAll(Pair.sorted(List.of(new Pair("class", parts[0], line),
					new Pair("provider", parts.length > 2 ? parts[1] : "", line),
					new Pair("type", parts[parts.length - 1], line))));
		}
		if (words.take("op")) {
			return new Element("op_expression", line).set("name", words.id("an action")).setAll(words.pairs());
		}
		String attribute = words.next("a node attribute");
		if (!words.at("lt", "gt", "lte", "gte", "eq", "ne")) {
			throw words.expected("a comparison such as eq");
		}
		Element expression = new Element("expression", line).set("operation", words.next("")).set("attribute",
				attribute);
		if (words.at("string", "integer", "number", "version") && !words.peek(1).matches("|and|or|\\)")) {
			expression.set("type", words.next(""));
		}
		return expression.set("value", words.next("a value"));
	}

	private static Element date(Element date, CommandWords words) {
		if (words.at("gt", "lt")) {
			String operation = words.next("");
			return date.set("operation", operation).set(operation.equals("gt") ? "start" : "end", moment(words));
		}
		words.expect("in_range");
		date.set("operation", "in_range").set("start", words.at("to") ? null : moment(words));
		if (!words.take("to")) {
			return date;
		}
		if (words.take("duration")) {
			date.add("duration", words.line()).setAll(words.pairs());
			return date;
		}
		return date.set("end", moment(words));
	}

	/** pcs prints the time and the zone after the day, without quotes. */
	private static String moment(CommandWords words) {
		StringBuilder moment = new StringBuilder(words.next("a date"));
		while (words.peek().matches("[+-]?[0-9]{2}:[0-9:]++Z?|Z")) {
			moment.append(' ').append(words.next(""));
		}
		return moment.toString();
	}
}
