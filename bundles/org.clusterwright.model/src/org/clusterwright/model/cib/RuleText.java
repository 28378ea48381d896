package org.clusterwright.model.cib;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.effective.Origin;

/**
 * Reads the expressions of a rule, in the syntax of pcs: {@code not_defined pingd or pingd lte integer 0}. A word with
 * spaces goes in single quotes. Any other attribute of an expression or an inner rule follows it as NAME=VALUE.
 */
public final class RuleText {
	/** Starts the attributes of a date_spec or duration that its expression has too. */
	public static final String INNER = "spec-";

	private static final Pattern TOKEN = Pattern.compile("[()]|(?:'[^']*+'|[^\\s()])++");
	private static final Pattern PAIR = Pattern.compile("[\\w-]++=.*+");
	private static final int DEEPEST = 20;

	private final Deque<String> words = new ArrayDeque<>();
	private final CibStyle style;
	private final Origin origin;

	private RuleText(CibStyle style, Origin origin) {
		this.style = style;
		this.origin = origin;
	}

	/**
	 * A {@code rule} element with empty IDs and no score.
	 *
	 * @throws IllegalArgumentException with what is wrong
	 */
	public static ConfigElement parse(String text, CibStyle style, Origin origin) {
		RuleText reader = new RuleText(style, origin);
		TOKEN.matcher(text).results().forEach(word -> reader.words.add(word.group()));
		ConfigElement rule = reader.rule(0);
		if (!reader.words.isEmpty()) {
			throw reader.expected("'and' or 'or'");
		}
		return rule;
	}

	private ConfigElement rule(int depth) {
		if (depth > DEEPEST) {
			throw new IllegalArgumentException("it is nested more than " + DEEPEST + " levels deep");
		}
		ConfigElement rule = element("rule");
		rule.children().add(operand(depth));
		String joint = at("or") ? "or" : "and";
		while (take(joint)) {
			rule.children().add(operand(depth));
		}
		if (at("and", "or")) {
			throw new IllegalArgumentException("it mixes 'and' with 'or'; put parentheses around one part");
		}
		boolean implied = rule.children().size() == 1 || style == CibStyle.CRM && joint.equals("and");
		return implied ? rule : rule.set("boolean-op", joint);
	}

	private ConfigElement operand(int depth) {
		boolean nested = take("(");
		ConfigElement element = nested ? rule(depth + 1).set("score", "0") : expression();
		if (nested && !take(")")) {
			throw expected("')'");
		}
		while (!words.isEmpty() && PAIR.matcher(words.peek()).matches()) {
			String[] pair = next("").split("=", 2);
			boolean own = nested || element.children().isEmpty() || pair[0].matches("id|start|end");
			ConfigElement target = own ? element : element.children().getFirst();
			String name = pair[0].replace(INNER, "");
			if (!ConfigFile.CIB.vocabulary().kind(target.tag()).attributes().containsKey(name)) {
				throw new IllegalArgumentException("'" + name + "' is no attribute of " + target.tag());
			}
			target.set(name, pair[1]);
			if (pair[1].isEmpty()) {
				target.attributes().remove(name);
			}
		}
		return element;
	}

	private ConfigElement expression() {
		if (at("defined", "not_defined")) {
			return element("expression").set("operation", next("")).set("attribute", next("a node attribute"));
		}
		if (take("date-spec")) {
			ConfigElement date = element("date_expression").set("operation", "date_spec");
			date.children().add(element("date_spec"));
			return date;
		}
		if (take("date")) {
			return date();
		}
		if (take("op")) {
			return element("op_expression").set("name", next("an action"));
		}
		if (take("resource")) {
			return resource();
		}
		ConfigElement test = element("expression").set("attribute", next("a node attribute"));
		if (!at("lt", "gt", "lte", "gte", "eq", "ne")) {
			throw expected("eq, ne, lt, lte, gt or gte");
		}
		test.set("operation", next(""));
		if (at("string", "integer", "number", "version")) {
			test.set("type", next(""));
		}
		return test.set("value", next("a value"));
	}

	private ConfigElement resource() {
		String[] parts = next("CLASS:PROVIDER:TYPE").split(":", 3);
		if (parts.length < 3) {
			throw new IllegalArgumentException("write the agent as CLASS:PROVIDER:TYPE, of which parts may be empty");
		}
		ConfigElement test = element("rsc_expression");
		IntStream.range(0, 3).filter(i -> !parts[i].isEmpty())
				.forEach(i -> test.set(List.of("class", "provider", "type").get(i), parts[i]));
		return test;
	}

	private ConfigElement date() {
		if (!at("gt", "lt", "in_range")) {
			throw expected("gt, lt or in_range");
		}
		String operation = next("");
		ConfigElement date = element("date_expression").set("operation", operation);
		if (!operation.equals("in_range")) {
			return date.set(operation.equals("gt") ? "start" : "end", next("a date"));
		}
		if (!at("to")) {
			date.set("start", next("a date"));
		}
		if (take("to")) {
			if (take("duration")) {
				date.children().add(element("duration"));
			} else {
				date.set("end", next("a date"));
			}
		}
		return date;
	}

	private ConfigElement element(String tag) {
		return new ConfigElement(tag, origin).set("id", "");
	}

	private boolean at(String... choices) {
		return !words.isEmpty() && List.of(choices).contains(words.peek());
	}

	private boolean take(String word) {
		return at(word) && words.remove(word);
	}

	private String next(String what) {
		if (words.isEmpty() || at("(", ")", "and", "or")) {
			throw expected(what);
		}
		return words.remove().replace("'", "");
	}

	private IllegalArgumentException expected(String what) {
		return new IllegalArgumentException("expected " + what
				+ (words.isEmpty() ? " at the end" : " before '" + words.peek() + "'"));
	}
}
