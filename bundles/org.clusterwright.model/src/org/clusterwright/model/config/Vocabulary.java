package org.clusterwright.model.config;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.text.DataLines;

/**
 * The elements that a file can have, and what a {@code configure} block calls them. Each line of the table has five columns: the tag; its word in a design,
 * if that differs; the attributes that follow the word; all attributes ({@code !required}, {@code name=choice,choice}, {@code prefix*}); and the children
 * ({@code +wrapper} if a design may skip that level).
 */
public final class Vocabulary {
	/** Removes generated values or elements. */
	public static final String WITHOUT = "without";
	/** Moves each element that it lists behind the one listed before. */
	public static final String SEQUENCE = "sequence";
	public static final String PAIR = "nvpair";
	/** In a set, plain names are those of pairs, so the set's own attributes have a prefix. */
	private static final String OF_SET = "set-";

	/** Any value will do if {@code choices} is empty. */
	public record Attribute(String name, boolean required, List<String> choices) {
	}

	public record Kind(String tag, String word, List<String> head, Map<String, Attribute> attributes, List<String> children, List<String> wrappers) {
		public boolean isSet() {
			return children.contains(PAIR);
		}

		boolean has(String name) {
			return attributes.containsKey(name) || attributes.keySet().stream().anyMatch(a -> a.endsWith("*") && name.startsWith(a.replace("*", "")));
		}
	}

	private final Map<String, Kind> kinds = new HashMap<>();
	private final Map<String, Map<String, List<Kind>>> paths = new HashMap<>();

	Vocabulary(String table) {
		DataLines.of(Vocabulary.class, table).forEach(this::read);
		kinds.values().forEach(kind -> paths.put(kind.tag(), pathsFrom(kind)));
	}

	private void read(String line) {
		List<List<String>> columns = Stream.of(line.split("\\|", -1)).map(c -> c.isBlank() ? List.<String>of() : List.of(c.strip().split(" "))).toList();
		String tag = String.join("", columns.get(0));
		Map<String, Attribute> attributes = new LinkedHashMap<>();
		for (String word : columns.get(3)) {
			String[] parts = word.replace("!", "").split("=");
			attributes.put(parts[0], new Attribute(parts[0], word.startsWith("!"), parts.length > 1 ? List.of(parts[1].split(",")) : List.of()));
		}
		List<String> children = columns.get(4).stream().map(c -> c.replace("+", "")).toList();
		List<String> wrappers = children.stream().filter(c -> columns.get(4).contains("+" + c)).toList();
		kinds.put(tag, new Kind(tag, columns.get(1).isEmpty() ? tag : columns.get(1).getFirst(), columns.get(2), attributes, children, wrappers));
	}

	private Map<String, List<Kind>> pathsFrom(Kind parent) {
		Map<String, List<Kind>> found = new LinkedHashMap<>();
		parent.children().stream().map(kinds::get).forEach(child -> found.put(child.word(), List.of(child)));
		parent.wrappers().stream().map(kinds::get)
				.forEach(wrapper -> pathsFrom(wrapper).forEach((word, path) -> found.put(word, Stream.concat(Stream.of(wrapper), path.stream()).toList())));
		return found;
	}

	public Kind kind(String tag) {
		return kinds.containsKey(tag) ? kinds.get(tag) : new Kind(tag, tag, List.of(), Map.of(), List.of(), List.of());
	}

	/** The wrappers and then the element that a key stands for; empty if it names no element. {@code "<tag>"} names any. */
	public List<Kind> path(Kind parent, String key) {
		if (key.length() > 2 && key.startsWith("<") && key.endsWith(">")) {
			return List.of(kind(key.substring(1, key.length() - 1)));
		}
		return paths.getOrDefault(parent.tag(), Map.of()).getOrDefault(key, List.of());
	}

	/** The attribute that a key stands for. {@code "@name"} names any. */
	public Optional<String> attribute(Kind parent, String key) {
		if (key.startsWith("@")) {
			return Optional.of(key.substring(1));
		}
		String prefix = parent.isSet() ? OF_SET : "";
		return Optional.of(key).filter(k -> k.startsWith(prefix)).map(k -> k.substring(prefix.length())).filter(parent::has);
	}

	/** Whether a key is the name of a name-value pair. */
	boolean isPair(Kind parent, String key) {
		return parent.isSet() && !key.equals(WITHOUT) && !key.equals(SEQUENCE) && path(parent, key).isEmpty() && attribute(parent, key).isEmpty();
	}

	String elementKey(Kind parent, String tag) {
		return parent.children().contains(tag) ? kind(tag).word() : "<" + tag + ">";
	}

	String attributeKey(Kind parent, String name) {
		return (!parent.has(name) ? "@" : parent.isSet() ? OF_SET : "") + name;
	}

	/** The keys that a block of this kind knows. */
	public List<String> keys(Kind parent) {
		Stream<String> attributes = parent.attributes().keySet().stream().filter(a -> !a.endsWith("*")).map(a -> attributeKey(parent, a));
		return Stream.of(paths.getOrDefault(parent.tag(), Map.of()).keySet().stream(), attributes, Stream.of(WITHOUT, SEQUENCE)).flatMap(s -> s).toList();
	}

	/** The values that follow an element's word. */
	List<String> head(ConfigElement element) {
		return kind(element.tag()).head().stream().map(a -> element.value(a).orElse("")).takeWhile(v -> !v.isEmpty()).toList();
	}

	/** What a statement has to share with a generated element to override it. */
	List<Object> identity(ConfigElement element) {
		return List.of(element.tag(), head(element));
	}

	/** What {@code without} and {@code sequence} call the children of an element: the head, else the word; {@code #2} marks a second use of a name. */
	public Map<ConfigElement, String> names(ConfigElement parent, List<ConfigElement> children) {
		Map<String, Integer> uses = new HashMap<>();
		parent.attributes().keySet().forEach(name -> uses.put(name, 1));
		Map<ConfigElement, String> names = new LinkedHashMap<>();
		for (ConfigElement child : children) {
			List<String> head = head(child);
			String name = head.isEmpty() ? kind(child.tag()).word() : String.join(":", head);
			int use = uses.merge(name, 1, Integer::sum);
			names.put(child, use == 1 ? name : name + "#" + use);
		}
		return names;
	}
}
