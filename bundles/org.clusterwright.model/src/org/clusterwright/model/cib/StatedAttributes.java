package org.clusterwright.model.cib;

import java.util.List;
import java.util.Objects;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.config.Vocabulary;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.CibRule;
import org.clusterwright.model.design.CibStatement;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.values.Spelling;

/** The pairs that stand for XML attributes, and the rules, which constraints and clauses have alike. */
record StatedAttributes(CibStyle style, Mistakes mistakes) {
	/** A new element whose ID, if it needs one, is the label or the usual one. */
	static ConfigElement element(String tag, CibStatement statement, String label) {
		ConfigElement element = new ConfigElement(tag, new Origin.Set(statement, Literals.CIB_STATEMENT__KIND));
		if (label != null) {
			return element.set("id", Effective.set(label, statement, statement.eClass()
					.getEStructuralFeature("label")));
		}
		return has(element, "id") && !tag.equals("operations") ? element.set("id", "") : element;
	}

	static boolean has(ConfigElement element, String attribute) {
		return ConfigFile.CIB.vocabulary().kind(element.tag()).attributes().containsKey(attribute);
	}

	void set(ConfigElement element, List<CibPair> pairs) {
		pairs.forEach(pair -> set(element, Objects.toString(pair.getKey(), ""), pair));
	}

	/** An empty value takes away an attribute that the statement implies. */
	void set(ConfigElement element, String name, CibPair pair) {
		Effective<String> value = CibStatements.value(pair);
		Effective<String> earlier = element.attributes().get(name);
		if (!has(element, name)) {
			mistakes.add(pair, unknown(element, pair));
		} else if (earlier != null && earlier.origin().element() instanceof CibPair) {
			mistakes.add(pair, "it is set twice");
		} else if (value.value().isEmpty()) {
			element.attributes().remove(name);
		} else {
			element.set(name, name.equals("score") ? value.map(v -> v.replaceFirst("^([+-]?)inf$", "$1INFINITY"))
					: value);
			if (name.equals("id-ref") && element.id().isEmpty()) {
				element.attributes().remove("id");
			}
		}
	}

	private static String unknown(ConfigElement element, CibPair pair) {
		if (pair.eContainer() instanceof ResourceStatement) {
			return "it goes between the braces, after 'params' or 'meta'";
		}
		Vocabulary.Kind kind = ConfigFile.CIB.vocabulary().kind(element.tag());
		return Spelling.nearest(String.valueOf(pair.getKey()), kind.attributes().keySet(), 1).stream().findFirst()
				.map(meant -> "did you mean " + meant + "?")
				.orElse(kind.word() + " takes " + String.join(", ", kind.attributes().keySet()));
	}

	/** What follows a location's rule and is not a rule's belongs to the location. */
	void addRules(ConfigElement owner, List<CibRule> rules) {
		for (CibRule stated : rules) {
			Origin origin = new Origin.Set(stated, Literals.CIB_RULE__TEXT);
			List<String> keys = stated.getPairs().stream().map(CibPair::getKey).toList();
			boolean scored = owner.tag().equals("rsc_location");
			try {
				if (!ConfigFile.CIB.vocabulary().kind(owner.tag()).children().contains("rule")) {
					throw new IllegalArgumentException("only a location or a set of values can have one");
				}
				ConfigElement rule = keys.contains("id-ref") ? new ConfigElement("rule", origin)
						: RuleText.parse(Objects.toString(stated.getText(), ""), style, origin);
				if (!keys.contains("id-ref") && !keys.contains("score-attribute")) {
					rule.set("score", "INFINITY");
				}
				stated.getPairs().forEach(pair -> set(
						scored && !has(rule, pair.getKey()) && has(owner, pair.getKey()) ? owner : rule,
						List.of(pair)));
				owner.children().add(rule);
			} catch (IllegalArgumentException e) {
				mistakes.add(origin, "rule", e.getMessage());
			}
		}
	}
}
