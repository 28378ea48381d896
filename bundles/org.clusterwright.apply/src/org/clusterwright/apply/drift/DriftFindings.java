package org.clusterwright.apply.drift;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.apply.drift.Drift.Cause;
import org.clusterwright.apply.drift.Drift.Item;
import org.clusterwright.formats.imports.NativePasswords;

/** Collects what the checks find. */
final class DriftFindings {
	/** The item for an apply that has not done all of its work on all nodes. */
	static final String APPLY = "apply";

	/** Shorter values would be found in any text. They are still hidden where they stand under their own name. */
	private static final int SHORTEST_SECRET = 6;

	private final Map<String, Item> items = new LinkedHashMap<>();
	private final Map<String, Set<String>> facts = new HashMap<>();
	private final Set<String> unchecked = new LinkedHashSet<>();
	private final Set<String> secrets = new HashSet<>();

	void add(Item item) {
		add(item, List.of());
	}

	/** @param itemFacts the single differences in it that matter to a program; they are compared, and never shown */
	void add(Item item, Collection<String> itemFacts) {
		items.put(item.id(), item);
		facts.put(item.id(), Set.copyOf(itemFacts));
	}

	void unchecked(String sentence) {
		unchecked.add(sentence);
	}

	void hide(Collection<String> values) {
		values.stream().filter(value -> value.length() >= SHORTEST_SECRET).forEach(secrets::add);
	}

	Optional<Item> item(String id) {
		return Optional.ofNullable(items.get(id)).map(this::shown);
	}

	Set<String> facts(String id) {
		return facts.getOrDefault(id, Set.of());
	}

	Set<String> facts() {
		return facts.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
	}

	Drift drift() {
		return new Drift(items.values().stream().map(this::shown).toList(),
				unchecked.stream().map(this::withoutSecrets).toList());
	}

	private Item shown(Item item) {
		// The patterns for passwords expect a line as the file has it, without the diff's sign.
		String diff = item.diff().lines().filter(line -> !line.isEmpty())
				.map(line -> line.charAt(0) + NativePasswords.masked(line.substring(1)) + "\n")
				.collect(Collectors.joining());
		// What an apply has not reached looks like somebody's edit.
		boolean isInDoubt = items.containsKey(APPLY) && item.isDrift() && item.cause() != Cause.DESIGN;
		return new Item(item.kind(), item.id(), item.title(), withoutSecrets(diff), item.isProblem(),
				isInDoubt ? Cause.UNKNOWN : item.cause(), item.advice(), item.cure());
	}

	String withoutSecrets(String text) {
		String shown = text;
		for (String secret : secrets.stream().sorted(Comparator.comparing(String::length).reversed()).toList()) {
			shown = shown.replace(secret, CibSecrets.HIDDEN);
		}
		return shown;
	}
}
