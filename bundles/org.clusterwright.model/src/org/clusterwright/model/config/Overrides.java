package org.clusterwright.model.config;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

import org.clusterwright.model.config.Vocabulary.Kind;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.Spelling;

/**
 * Applies a {@code configure} block to a generated tree. A statement changes the generated element with the same word and head, or else adds one. If several
 * are alike, the second statement is about the second element.
 */
public final class Overrides {
	/** A statement that could not be applied. */
	public record Mistake(Code code, ConfigEntry entry, List<String> args) {
	}

	/**
	 * A generated value that a statement has replaced.
	 *
	 * @param owner the element that has the attribute, or the set that has the pair
	 */
	public record Replaced(ConfigEntry entry, ConfigElement owner, Effective<String> old, String value) {
	}

	/** The children of an element as they were generated, and what the block has done there so far. */
	private final class Scope {
		final Map<List<Object>, Deque<ConfigElement>> unmatched = new HashMap<>();
		final Map<String, ConfigElement> generated;
		final Set<String> written = new HashSet<>();
		final List<ConfigEntry> sequences = new ArrayList<>();

		Scope(ConfigElement element) {
			element.children().forEach(this::offer);
			generated = byName(element);
		}

		ConfigElement offer(ConfigElement child) {
			unmatched.computeIfAbsent(words.identity(child), k -> new ArrayDeque<>()).add(child);
			return child;
		}
	}

	private final ConfigFile file;
	private final Vocabulary words;
	private final Map<ConfigElement, Scope> scopes = new LinkedHashMap<>();
	private final List<Mistake> mistakes = new ArrayList<>();
	private final List<Replaced> replaced = new ArrayList<>();

	private Overrides(ConfigFile file) {
		this.file = file;
		this.words = file.vocabulary();
	}

	/** Changes {@code tree} as the design's block for that file says, if it has one. */
	public static List<Mistake> apply(ConfigFile file, Cluster design, ConfigElement tree) {
		return file.block(design).map(block -> new Overrides(file).run(block, tree)).orElse(List.of());
	}

	/** Does the same, and returns what that has replaced. */
	public static List<Replaced> replacedIn(ConfigFile file, Cluster design, ConfigElement tree) {
		Overrides overrides = new Overrides(file);
		file.block(design).ifPresent(block -> overrides.run(block, tree));
		return overrides.replaced;
	}

	/** The same for a block that is about one node's copy of corosync.conf. */
	public static List<Mistake> applyOwn(ConfigEntry block, ConfigElement tree) {
		return new Overrides(ConfigFile.COROSYNC).run(block, tree);
	}

	private List<Mistake> run(Block block, ConfigElement tree) {
		file.shorten(tree);
		apply(block, tree);
		scopes.forEach((element, scope) -> reorder(element, scope.sequences));
		file.expand(tree);
		return mistakes;
	}

	private Scope scope(ConfigElement element) {
		return scopes.computeIfAbsent(element, Scope::new);
	}

	private void apply(Block block, ConfigElement element) {
		for (ConfigEntry entry : Statements.all(block, ConfigEntry.class)) {
			Scope scope = scope(element);
			switch (String.valueOf(entry.getKey())) {
				case Vocabulary.WITHOUT -> texts(entry).forEach(name -> {
					if (!remove(element, name)) {
						mistake(Code.CONFIG_NOT_GENERATED, entry, name);
					}
				});
				case Vocabulary.SEQUENCE -> scope.sequences.add(entry);
				case String key when NodeCopies.isBlock(entry) -> {
				}
				case String key -> statement(entry, key, element);
			}
		}
	}

	private void statement(ConfigEntry entry, String key, ConfigElement element) {
		Kind kind = words.kind(element.tag());
		List<Kind> path = words.path(kind, key);
		Optional<String> attribute = words.attribute(kind, key);
		if (!path.isEmpty()) {
			ConfigElement parent = element;
			for (Kind wrapper : path.subList(0, path.size() - 1)) {
				parent = wrapper(parent, wrapper, entry);
			}
			apply(entry, child(parent, path.getLast(), texts(entry), entry));
		} else if (attribute.isPresent()) {
			if (entry.getValues().isEmpty() || !entry.getStatements().isEmpty()) {
				mistake(Code.CONFIG_INVALID, entry, key, "it takes a value and no block");
			} else if (!scope(element).written.add(attribute.get())) {
				mistake(Code.DUPLICATE_PARAMETER, entry, key);
			}
			set(element, attribute.get(), entry, element);
		} else if (kind.isSet()) {
			ConfigElement pair = child(element, words.kind(Vocabulary.PAIR), List.of(key), entry);
			if (!entry.getValues().isEmpty()) {
				set(pair, "value", entry, element);
			}
			apply(entry, pair);
		} else {
			String nearest = Collections.min(words.keys(kind), Comparator.comparingInt(known -> Spelling.distance(key, known)));
			mistake(Code.CONFIG_UNKNOWN_WORD, entry, key, kind.word().isEmpty() ? file.word() : kind.word(), nearest);
		}
	}

	private void set(ConfigElement element, String attribute, ConfigEntry entry, ConfigElement owner) {
		Effective<String> value = value(entry);
		Effective<String> old = element.attributes().put(attribute, value);
		if (old != null && !(old.origin().element() instanceof ConfigEntry)) {
			replaced.add(new Replaced(entry, owner, old, value.value()));
		}
	}

	private ConfigElement wrapper(ConfigElement parent, Kind kind, ConfigEntry entry) {
		Scope scope = scope(parent);
		return parent.child(kind.tag()).orElseGet(() -> scope.offer(parent.add(kind.tag(), origin(entry))));
	}

	private ConfigElement child(ConfigElement parent, Kind kind, List<String> head, ConfigEntry entry) {
		Deque<ConfigElement> alike = scope(parent).unmatched.get(List.of(kind.tag(), head));
		if (alike != null && !alike.isEmpty()) {
			return alike.remove();
		}
		Deque<ConfigElement> clones = scope(parent).unmatched.get(List.of("clone", head));
		if (kind.tag().equals("master") && clones != null && !clones.isEmpty()) {
			return asMaster(parent, clones.remove());
		}
		if (head.size() > kind.head().size()) {
			String allowed = kind.head().isEmpty() ? "nothing" : "only its " + String.join(" and ", kind.head());
			mistake(Code.CONFIG_INVALID, entry, entry.getKey(), allowed + " can come before the brace");
		}
		ConfigElement made = file.blank(kind.tag(), origin(entry));
		IntStream.range(0, Math.min(head.size(), kind.head().size())).forEach(i -> made.set(kind.head().get(i), head.get(i)));
		parent.children().add(made);
		return made;
	}

	/** Pacemaker 1's element for a promotable clone. */
	private static ConfigElement asMaster(ConfigElement parent, ConfigElement clone) {
		ConfigElement master = new ConfigElement("master", clone.origin());
		master.attributes().putAll(clone.attributes());
		master.children().addAll(clone.children());
		parent.children().set(parent.children().indexOf(clone), master);
		return master;
	}

	private boolean remove(ConfigElement element, String name) {
		Scope scope = scope(element);
		ConfigElement child = scope.generated.remove(name);
		if (child != null) {
			Optional.ofNullable(scope.unmatched.get(words.identity(child))).ifPresent(alike -> alike.remove(child));
			return element.children().remove(child);
		}
		return element.attributes().remove(name) != null
				|| words.kind(element.tag()).wrappers().stream().flatMap(tag -> element.child(tag).stream()).anyMatch(wrapper -> remove(wrapper, name));
	}

	private void reorder(ConfigElement element, List<ConfigEntry> sequences) {
		Map<String, ConfigElement> named = sequences.isEmpty() ? Map.of() : byName(element);
		for (ConfigEntry sequence : sequences) {
			texts(sequence).stream().filter(name -> !named.containsKey(name)).forEach(name -> mistake(Code.CONFIG_NOT_GENERATED, sequence, name));
			List<ConfigElement> listed = texts(sequence).stream().map(named::get).filter(Objects::nonNull).distinct().toList();
			if (listed.size() > 1) {
				List<ConfigElement> moved = listed.subList(1, listed.size());
				element.children().removeAll(Set.copyOf(moved));
				element.children().addAll(element.children().indexOf(listed.getFirst()) + 1, moved);
			}
		}
	}

	private Map<String, ConfigElement> byName(ConfigElement element) {
		Map<String, ConfigElement> named = new HashMap<>();
		words.names(element, element.children()).forEach((child, name) -> named.put(name, child));
		return named;
	}

	private void mistake(Code code, ConfigEntry entry, String... args) {
		mistakes.add(new Mistake(code, entry, List.of(args)));
	}

	private static Origin origin(ConfigEntry entry) {
		return new Origin.Set(entry, Literals.CONFIG_ENTRY__KEY);
	}

	private static Effective<String> value(ConfigEntry entry) {
		return Effective.set(String.join(",", texts(entry)), entry, Literals.CONFIG_ENTRY__VALUES);
	}

	private static List<String> texts(ConfigEntry entry) {
		return entry.getValues().stream().map(Settings::text).toList();
	}
}
