package org.clusterwright.model.cibedit;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.cib.RuleText;
import org.clusterwright.model.cib.UsualIds;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.config.Vocabulary;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.CibRule;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.edit.Parameters;

/** Writes pairs, labels and rules. What the language has no words for is skipped, and ends up in {@code configure}. */
public final class Spelled {
	private static final Pattern LABEL = Pattern.compile("[A-Za-z][\\w.-]*+");
	private static final Pattern PAIR_NAME = Pattern.compile("[\\w#][\\w.:%+@-]*+");
	private static final Pattern PLAIN_WORD = Pattern.compile(
			"(?!(?:and|or|to|op|date|resource|defined|not_defined|string|integer|number|version)$)[^\\s()=]++");

	final CibStyle style;
	private final Set<ConfigElement> usual;

	/** For elements of the CIB with this root. */
	public Spelled(CibStyle style, ConfigElement root) {
		this.style = style;
		usual = UsualIds.in(style, root);
	}

	boolean hasUsualId(ConfigElement element) {
		return usual.contains(element);
	}

	/** Null if the ID is the usual one, or needs a pair. */
	String label(ConfigElement element) {
		return hasUsualId(element) ? null : label(element.id());
	}

	static String label(String id) {
		return LABEL.matcher(id).matches() ? id : null;
	}

	static boolean isPairName(String name) {
		return PAIR_NAME.matcher(name).matches();
	}

	public static CibPair pair(String key, String value) {
		CibPair pair = DesignFactory.eINSTANCE.createCibPair();
		pair.setKey(key);
		pair.getValues().add(Parameters.text(value));
		return pair;
	}

	/** The pairs that turn the attributes that a statement implies into the wanted ones. */
	List<CibPair> corrections(ConfigElement implied, ConfigElement wanted) {
		Vocabulary.Kind kind = ConfigFile.CIB.vocabulary().kind(wanted.tag());
		Set<String> names = new LinkedHashSet<>(wanted.attributes().keySet());
		names.addAll(implied.attributes().keySet());
		if (names.remove("id") && !(hasUsualId(wanted) && implied.id().isEmpty())) {
			names.add("id");
		}
		return names.stream().filter(kind.attributes()::containsKey)
				.filter(name -> !implied.value(name).orElse("").equals(wanted.value(name).orElse("")))
				.map(name -> pair((kind.isSet() ? "set-" : "") + name, wanted.value(name).orElse(""))).toList();
	}

	List<CibRule> rules(ConfigElement owner) {
		return owner.children("rule").stream().flatMap(rule -> rule(rule).stream()).toList();
	}

	public Optional<CibRule> rule(ConfigElement rule) {
		CibRule stated = DesignFactory.eINSTANCE.createCibRule();
		try {
			stated.setText(text(rule));
			ConfigElement implied = rule.value("id-ref").isPresent() ? new ConfigElement("rule", rule.origin())
					: RuleText.parse(stated.getText(), style, rule.origin());
			if (rule.value("score").or(() -> rule.value("score-attribute")).or(() -> rule.value("id-ref")).isEmpty()) {
				implied.set("score", "INFINITY");
			}
			stated.getPairs().addAll(corrections(implied, rule));
			return Optional.of(stated);
		} catch (IllegalArgumentException unsayable) {
			return Optional.empty();
		}
	}

	private String text(ConfigElement rule) {
		return rule.children().stream().map(this::operand)
				.collect(Collectors.joining(" " + rule.value("boolean-op").orElse("and") + " "));
	}

	private String operand(ConfigElement part) {
		StringBuilder text = new StringBuilder(head(part));
		ConfigElement implied = RuleText.parse(text.toString(), style, part.origin()).children().getFirst();
		List<CibPair> pairs = new ArrayList<>();
		if (part.tag().equals("date_expression") && !implied.children().isEmpty() && !part.children().isEmpty()) {
			pairs.addAll(corrections(implied.children().getFirst(), part.children().getFirst()));
			pairs.stream().filter(pair -> pair.getKey().equals("id"))
					.forEach(pair -> pair.setKey(RuleText.INNER + "id"));
		}
		pairs.addAll(corrections(implied, part));
		pairs.forEach(pair -> text.append(" " + pair.getKey() + "=" + word(CibStatements.value(pair).value())));
		return text.toString();
	}

	private String head(ConfigElement part) {
		UnaryOperator<String> word = name -> part.value(name).map(value -> " " + word(value)).orElse("");
		String operation = part.value("operation").orElse("");
		return switch (part.tag()) {
			case "rule" -> "(" + text(part) + ")";
			case "op_expression" -> "op" + word.apply("name");
			case "rsc_expression" -> Stream.of("class", "provider", "type").map(name -> part.value(name).orElse(""))
					.collect(Collectors.joining(":", "resource ", ""));
			case "date_expression" -> switch (operation) {
				case "date_spec" -> "date-spec";
				case "in_range" -> "date in_range" + word.apply("start") + (part.child("duration").isPresent()
						? " to duration" : part.value("end").map(end -> " to " + word(end)).orElse(""));
				default -> "date " + operation + word.apply(operation.equals("gt") ? "start" : "end");
			};
			default -> operation.endsWith("defined") ? operation + word.apply("attribute")
					: word.apply("attribute").strip() + " " + operation
							+ part.value("type").map(type -> " " + type).orElse("") + word.apply("value");
		};
	}

	private static String word(String value) {
		if (value.contains("'")) {
			throw new IllegalArgumentException("a rule's text has no escapes");
		}
		return PLAIN_WORD.matcher(value).matches() ? value : "'" + value + "'";
	}
}
