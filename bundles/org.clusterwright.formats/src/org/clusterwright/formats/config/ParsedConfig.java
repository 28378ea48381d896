package org.clusterwright.formats.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.ReadError;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.config.Vocabulary;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.effective.Origin;

/** A file as a tree of values, with the place of each value and the comments above each element. */
public final class ParsedConfig {
	private static final int LONGEST_NAME = 200;

	private record Span(int offset, int length) {
	}

	private final ConfigFile file;
	private final ConfigElement root;
	private final List<ReadError> errors = new ArrayList<>();
	private final Map<Object, Span> spans = new IdentityHashMap<>();
	private final Map<List<Object>, List<String>> comments = new HashMap<>();

	public ParsedConfig(ConfigFile file, String rootTag) {
		this.file = file;
		this.root = new ConfigElement(rootTag, new Origin.Default(DesignFactory.eINSTANCE.createCluster(), "read from a file"));
	}

	public ConfigFile file() {
		return file;
	}

	public ConfigElement root() {
		return root;
	}

	public List<ReadError> errors() {
		return errors;
	}

	public ConfigElement add(ConfigElement parent, String tag, int offset, int length) {
		ConfigElement child = parent.add(tag, root.origin());
		spans.put(child, new Span(offset, length));
		return child;
	}

	public void set(ConfigElement element, String name, String value, int offset, int length) {
		spans.put(element.set(name, value).attributes().get(name), new Span(offset, length));
	}

	/** {@code attribute} is empty for a comment above the element itself. */
	public void comment(ConfigElement element, String attribute, List<String> lines) {
		if (!lines.isEmpty()) {
			comments.put(List.of(element, attribute), List.copyOf(lines));
		}
	}

	/** Hands out each comment once. */
	public List<String> takeComment(ConfigElement element, String attribute) {
		return Objects.requireNonNullElse(comments.remove(List.of(element, attribute)), List.of());
	}

	/** @param state elements that are no configuration. Their keys begin with "status", and the others' are as without them. */
	public List<NativeFact> facts(Set<ConfigElement> state) {
		List<NativeFact> facts = new ArrayList<>();
		facts(root, root.tag(), "", state, facts);
		return facts;
	}

	private void facts(ConfigElement element, String key, String prefix, Set<ConfigElement> state, List<NativeFact> facts) {
		boolean pair = element.tag().equals(Vocabulary.PAIR);
		element.attributes().forEach((name, value) -> {
			String own = pair && name.equals("value") ? key : key.isEmpty() ? name : key + " > " + name;
			facts.add(new NativeFact(own, value.value(), spans.get(value).offset(), spans.get(value).length()));
		});
		if (element != root && element.attributes().isEmpty()) {
			facts.add(new NativeFact(key, "", spans.get(element).offset(), spans.get(element).length()));
		}
		List<String> wrappers = file.vocabulary().kind(element.tag()).wrappers();
		Map<String, Integer> uses = new HashMap<>();
		for (ConfigElement child : element.children()) {
			String name = name(child);
			if (state.contains(child)) {
				String apart = "status > " + tail(prefix + name);
				facts(child, apart, apart + " > ", child.all().collect(Collectors.toSet()), facts);
				continue;
			}
			int use = uses.merge(name, 1, Integer::sum);
			String own = prefix + (use == 1 ? name : "#" + use + " " + name);
			facts(child, own, use == 1 && wrappers.contains(child.tag()) ? prefix : tail(own) + " > ", state, facts);
		}
	}

	private String name(ConfigElement element) {
		Vocabulary.Kind kind = file.vocabulary().kind(element.tag());
		Stream<String> head = kind.isSet() ? Stream.empty() : kind.head().stream().flatMap(a -> element.value(a).stream());
		return tail(Stream.concat(Stream.of(kind.word()).filter(w -> !w.equals(Vocabulary.PAIR)), head).collect(Collectors.joining(" ")));
	}

	/** Every key repeats those above it, which a hostile file could use to fill the memory. */
	private static String tail(String key) {
		return key.length() <= LONGEST_NAME ? key : "..." + key.substring(key.length() - LONGEST_NAME);
	}
}
