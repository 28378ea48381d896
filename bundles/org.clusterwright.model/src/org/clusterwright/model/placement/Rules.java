package org.clusterwright.model.placement;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.Effective;

/** Evaluates a rule for one resource on one node. Dates never match, because a prediction has no clock. */
public final class Rules {
	private static final String NUMBER = "[+-]?[0-9]{1,15}(\\.[0-9]{1,15})?";

	private Rules() {
	}

	/**
	 * @param attributes gives null for an attribute that the node does not have
	 * @param guessed the result of an expression, if it is not to be evaluated
	 */
	public static boolean holds(ResourceGraph graph, ConfigElement rule, CibResource resource,
			UnaryOperator<String> attributes, Function<ConfigElement, Optional<Boolean>> guessed) {
		return holds(graph, rule, part -> guessed.apply(part)
				.orElseGet(() -> part.tag().equals("expression") && matches(graph, part, resource, attributes)), 0);
	}

	private static boolean holds(ResourceGraph graph, ConfigElement written, Predicate<ConfigElement> expression,
			int depth) {
		ConfigElement rule = graph.referred(written);
		// A rule can refer to itself.
		Predicate<ConfigElement> test = part -> part.tag().equals("rule")
				? depth < 8 && holds(graph, part, expression, depth + 1) : expression.test(part);
		return rule.value("boolean-op").filter("or"::equalsIgnoreCase).isPresent()
				? rule.children().stream().anyMatch(test) : rule.children().stream().allMatch(test);
	}

	private static boolean matches(ResourceGraph graph, ConfigElement expression, CibResource resource,
			UnaryOperator<String> attributes) {
		String actual = attributes.apply(expression.value("attribute").orElse(""));
		String wanted = expression.value("value").flatMap(value -> switch (expression.value("value-source")
				.orElse("")) {
			case "param" -> parameter(graph, resource, value, attributes);
			case "meta" -> resource.meta(value);
			default -> expression.value("value");
		}).orElse(null);
		String operation = expression.value("operation").orElse("").toLowerCase(Locale.ROOT);
		if (operation.endsWith("defined")) {
			return operation.equals("defined") == (actual != null);
		}
		if (actual == null || wanted == null) {
			return operation.equals("ne") ? actual != wanted : operation.equals("eq") && actual == wanted;
		}
		boolean ordering = List.of("lt", "lte", "gt", "gte").contains(operation);
		int order = compare(actual, wanted, expression.value("type").orElse(ordering ? "number" : "string"));
		return switch (operation) {
			case "eq" -> order == 0;
			case "ne" -> order != 0;
			case "lt" -> order < 0;
			case "lte" -> order <= 0;
			case "gt" -> order > 0;
			case "gte" -> order >= 0;
			default -> false;
		};
	}

	/** A parameter can differ from node to node. Its own rule cannot ask for parameters. */
	private static Optional<String> parameter(ResourceGraph graph, CibResource resource, String name,
			UnaryOperator<String> attributes) {
		return Optional.ofNullable(graph.parameters(resource, rule -> holds(graph, rule, resource, attributes,
				part -> part.value("value-source").filter("param"::equals).map(_ -> false))).get(name))
				.map(Effective::value).or(() -> resource.parameter(name));
	}

	private static int compare(String one, String other, String type) {
		if (type.equals("version")) {
			return Arrays.compare(version(one), version(other));
		}
		if (type.equals("string") || !one.matches(NUMBER) || !other.matches(NUMBER)) {
			return one.compareToIgnoreCase(other);
		}
		double left = Double.parseDouble(one);
		double right = Double.parseDouble(other);
		return type.equals("integer") ? Long.compare((long) left, (long) right) : Double.compare(left, right);
	}

	private static long[] version(String text) {
		return Arrays.stream(text.replaceFirst("(\\.0+)+$", "").split("\\."))
				.mapToLong(part -> part.matches("[0-9]{1,15}") ? Long.parseLong(part) : 0).toArray();
	}
}
