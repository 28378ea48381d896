package org.clusterwright.tests.language;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Pages;

/** The parameters of one block on all stacks, as Markdown: one row each, or a mention if there is nothing to say. */
final class ParameterTable {
	private static final String REQUIRED = " (required)";

	private final Map<String, Map<StackName, SettingSpec>> described = new TreeMap<>();
	private final Map<StackName, String> passedOn = new EnumMap<>(StackName.class);

	ParameterTable(Function<Catalog, Collection<SettingSpec>> parameters) {
		for (StackName stack : StackName.values()) {
			List<SettingSpec> plain = new ArrayList<>();
			for (SettingSpec spec : parameters.apply(Stacks.named(stack).catalog())) {
				if (onlyRepeatsItsName(spec)) {
					plain.add(spec);
				} else {
					described.computeIfAbsent(spec.key(), _ -> new EnumMap<>(StackName.class)).put(stack, spec);
				}
			}
			if (!plain.isEmpty()) {
				passedOn.put(stack, plain.getFirst().source() + ": "
						+ plain.stream().map(ParameterTable::mention).sorted().collect(Collectors.joining(", ")));
			}
		}
	}

	private static boolean onlyRepeatsItsName(SettingSpec spec) {
		String name = spec.key().replace('-', '_');
		return List.of("The agent's parameter " + name, "Passed to the agent as " + name)
				.contains(spec.doc().replace(REQUIRED, ""));
	}

	private static String mention(SettingSpec spec) {
		List<String> facts = new ArrayList<>();
		if (spec.doc().endsWith(REQUIRED)) {
			facts.add("required");
		}
		if (!spec.type().equals(ValueType.TEXT) || spec.list()) {
			facts.add(value(spec));
		}
		spec.defaultText().ifPresent(text -> facts.add("default `" + text + "`"));
		return "`" + spec.key() + "`" + (facts.isEmpty() ? "" : " (" + String.join("; ", facts) + ")");
	}

	/** Empty if no stack has a parameter here. */
	String section(String title) {
		StringBuilder text = new StringBuilder();
		if (!described.isEmpty()) {
			text.append("\n| Parameter | Value | Default | Meaning | Source | Stacks |\n")
					.append("| --- | --- | --- | --- | --- | --- |\n");
			described.forEach((key, specs) -> text.append(row(key, specs)));
		}
		byText(passedOn, Function.identity())
				.forEach((list, stacks) -> text.append("\nOn " + label(stacks) + ", passed on to " + list + ".\n"));
		return text.isEmpty() ? "" : "\n## " + title + "\n" + text;
	}

	private static String row(String key, Map<StackName, SettingSpec> specs) {
		return "| " + String.join(" | ", "`" + key + "`", cell(specs, spec -> Pages.cell(value(spec))),
				cell(specs, spec -> spec.defaultText().map(text -> "`" + text + "`").orElse("")),
				cell(specs, spec -> Pages.cell(spec.doc())), cell(specs, spec -> Pages.cell(spec.source())),
				label(List.copyOf(specs.keySet()))) + " |\n";
	}

	private static String value(SettingSpec spec) {
		return spec.type().describe() + (spec.list() ? ", or a comma-separated list" : "");
	}

	private static String cell(Map<StackName, SettingSpec> specs, Function<SettingSpec, String> column) {
		Map<String, List<StackName>> texts = byText(specs, column);
		if (texts.size() == 1) {
			return texts.keySet().iterator().next();
		}
		return texts.entrySet().stream().filter(entry -> !entry.getKey().isEmpty())
				.map(entry -> "*" + label(entry.getValue()) + ":* " + entry.getKey())
				.collect(Collectors.joining("<br>"));
	}

	private static <T> Map<String, List<StackName>> byText(Map<StackName, T> values, Function<T, String> text) {
		Map<String, List<StackName>> stacks = new LinkedHashMap<>();
		values.forEach((stack, value) -> stacks.computeIfAbsent(text.apply(value), _ -> new ArrayList<>()).add(stack));
		return stacks;
	}

	private static String label(List<StackName> stacks) {
		if (stacks.size() == StackName.values().length) {
			return "all";
		}
		return stacks.equals(StackFamily.PACEMAKER.stacks()) ? "Pacemaker"
				: stacks.stream().map(StackName::toString).collect(Collectors.joining(", "));
	}
}
