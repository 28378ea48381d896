package org.clusterwright.core.editing.constraints;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.cib.RuleText;
import org.clusterwright.model.cibedit.Spelled;
import org.clusterwright.model.config.ConfigElement;

/** A constraint, or one of its sets or rules, as texts by name. What is not changed stays as it was read. */
public final class DraftPart {
	/** The members of a set, separated by spaces. */
	public static final String MEMBERS = "members";
	/** The expressions of a rule, in the syntax of pcs. */
	public static final String CONDITION = "condition";

	private final ConfigElement original;
	private final CibStyle style;
	private final Map<String, String> read = new LinkedHashMap<>();
	private final Map<String, String> values;

	DraftPart(ConfigElement original, CibStyle style) {
		this.original = original;
		this.style = style;
		original.attributes().forEach((name, value) -> read.put(name, value.value()));
		original.value("rsc-pattern").ifPresent(pattern -> read.put("rsc", "/" + pattern + "/"));
		if (original.tag().equals("rule")) {
			ConfigElement bare = copy(original);
			bare.all().forEach(part -> part.set("id", ""));
			new Spelled(style, bare).rule(bare).ifPresent(rule -> read.put(CONDITION, rule.getText()));
		} else if (original.tag().equals("resource_set")) {
			read.put(MEMBERS, original.children().stream().map(ConfigElement::id).collect(Collectors.joining(" ")));
		}
		values = new LinkedHashMap<>(read);
	}

	/** Empty if it is not set. An order's actions are those in force. */
	public String get(String name) {
		String value = values.getOrDefault(name, "");
		return !value.isEmpty() ? value : switch (name) {
			case "first-action" -> "start";
			case "then-action" -> get("first-action");
			default -> "";
		};
	}

	/** An empty value unsets it. */
	public void set(String name, String value) {
		if (!value.strip().equals(get(name))) {
			if (name.equals("first-action")) {
				// Left out, then-action would change with it.
				values.put("then-action", get("then-action"));
			}
			values.put(name, name.equals("score") ? value.strip().replaceFirst("(?i)inf(inity)?$", "INFINITY")
					: value.strip());
		}
	}

	/** Unsets a value and returns it. */
	String take(String name) {
		String value = get(name);
		values.put(name, "");
		return value;
	}

	boolean has(String name) {
		return !get(name).isEmpty();
	}

	boolean had(String name) {
		return read.containsKey(name);
	}

	boolean isChanged(String name) {
		return !values.getOrDefault(name, "").equals(read.getOrDefault(name, ""));
	}

	/** Whether it stands for one elsewhere, or is a rule that pcs has no words for. */
	boolean isOpaque() {
		return had("id-ref") || !had(MEMBERS) && !had(CONDITION) && !original.children().isEmpty();
	}

	List<String> members() {
		return Stream.of(get(MEMBERS).split("[\\s,]+")).filter(name -> !name.isEmpty()).toList();
	}

	/** @throws IllegalArgumentException if the condition is no rule */
	ConfigElement build() {
		ConfigElement element = copy(original);
		values.keySet().stream().filter(this::isChanged).forEach(name -> write(element, name, values.get(name)));
		return element;
	}

	private void write(ConfigElement element, String name, String value) {
		switch (name) {
			case "id" -> element.set(name, value);
			case "rsc" -> {
				boolean pattern = value.matches("/.+/");
				put(element, name, pattern ? "" : value);
				put(element, "rsc-pattern", pattern ? value.substring(1, value.length() - 1) : "");
			}
			case MEMBERS -> {
				element.children().clear();
				members().forEach(member -> element.add("resource_ref", element.origin()).set("id", member));
			}
			case CONDITION -> {
				ConfigElement rule = RuleText.parse(value, style, element.origin());
				keepIds(original, rule);
				element.children().clear();
				element.children().addAll(rule.children());
				String joint = rule.value("boolean-op").orElse("and");
				if (rule.children().size() > 1 && !joint.equals(element.value("boolean-op").orElse("and"))
						|| (rule.children().size() > 1) != (original.children().size() > 1)) {
					put(element, "boolean-op", rule.value("boolean-op").orElse(""));
				}
			}
			default -> put(element, name, value);
		}
	}

	private static void put(ConfigElement element, String name, String value) {
		if (value.isEmpty()) {
			element.attributes().remove(name);
		} else {
			element.set(name, value);
		}
	}

	private static void keepIds(ConfigElement old, ConfigElement fresh) {
		if (fresh.id().isEmpty()) {
			fresh.set("id", old.id());
		}
		for (int i = 0; i < Math.min(old.children().size(), fresh.children().size()); i++) {
			keepIds(old.children().get(i), fresh.children().get(i));
		}
	}

	private static ConfigElement copy(ConfigElement element) {
		ConfigElement copy = new ConfigElement(element.tag(), element.origin());
		copy.attributes().putAll(element.attributes());
		element.children().forEach(child -> copy.children().add(copy(child)));
		return copy;
	}
}
