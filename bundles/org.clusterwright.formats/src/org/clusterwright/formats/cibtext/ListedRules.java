package org.clusterwright.formats.cibtext;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The lines of a rule that pcs printed. */
final class ListedRules {
	private final NavigableMap<Integer, Element> rules = new TreeMap<>();
	private Element expression;

	/** Returns false if the line is no part of a rule. {@code owner} gets the rules that are not nested. */
	boolean read(ListedLine line, Supplier<Element> owner) {
		String value = ListedLine.withoutRemarks(line.value());
		switch (line.label()) {
			case "Rules" -> rules.clear();
			case "Rule" -> {
				rules.tailMap(line.indent(), true).clear();
				Element rule = new Element("rule", line.first()).setAll(line.remarks()).setAll(line.pairs(value));
				rules.put(line.indent(), (rules.isEmpty() ? owner.get() : rules.lastEntry().getValue()).add(rule));
			}
			case "Expression" -> {
				if (rules.isEmpty()) {
					throw new NotUnderstood("this expression is in no rule");
				}
				rules.tailMap(Math.max(line.indent(), rules.firstKey() + 1), true).clear();
				CommandWords words = line.words(value.isEmpty() ? "date-spec" : value);
				Element read = PcsRules.expression(words).setAll(line.remarks());
				words.end();
				expression = rules.lastEntry().getValue().add(read);
			}
			case "Date Spec", "Duration" -> {
				if (expression == null || expression.children().isEmpty()) {
					throw new NotUnderstood("this is in no date expression");
				}
				expression.children().getFirst().setAll(line.remarks()).setAll(line.pairs(value));
			}
			default -> {
				rules.clear();
				return false;
			}
		}
		return true;
	}
}
