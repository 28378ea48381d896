package org.clusterwright.model.netplan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.netplan.NetplanKeys.Shape;

/** The entries of a netplan file or of a part of one. What netplan would reject is a problem, and has no entry. */
public final class NetplanText {
	private static final String NETWORK = "network";
	private static final String RENDERER = "renderer";
	private static final Pattern SECRET = Pattern
			.compile("(?<![\\w.-])([\\w.-]++)\"?: *+\"" + Secrets.PLACEHOLDER + "\"");

	private final List<NetplanEntry> entries = new ArrayList<>();
	private final List<YamlProblem> problems = new ArrayList<>();
	private final List<NetplanEntry> inherited = new ArrayList<>();
	private boolean isYaml;

	private NetplanText() {
	}

	/** Reads a whole file. */
	public static NetplanText ofFile(String text) {
		NetplanText read = new NetplanText();
		read.root(text).ifPresent(root -> root.fields().forEach(field -> {
			if (field.key().value().equals(NETWORK)) {
				read.network(field);
			} else {
				read.problems.add(YamlProblem.at(field.key(), "netplan has no key " + field.key().flow()
						+ " at the top of a file; everything belongs below \"network:\""));
			}
		}));
		return read;
	}

	/** Reads the keys of one device, or with an empty path those below {@code network}, which may be included. */
	public static NetplanText below(List<String> path, String text) {
		NetplanText read = new NetplanText();
		read.root(text).ifPresent(root -> fields(root).forEach(field -> {
			if (path.isEmpty() && field.key().value().equals(NETWORK)) {
				read.network(field);
			} else {
				read.field(path, field);
			}
		}));
		return read;
	}

	/** Whether two files are valid and say the same, whatever their style and the order of their keys. */
	public static boolean isSame(String one, String other) {
		return facts(one).isPresent() && facts(one).equals(facts(other));
	}

	/** What a file says, by the paths of its keys. Empty unless it is valid. */
	public static Optional<Map<String, String>> facts(String file) {
		return Optional.of(ofFile(file)).filter(text -> text.problems.isEmpty()).map(text -> text.meaning().entrySet()
				.stream().collect(Collectors.toMap(fact -> String.join("\n", fact.getKey()),
						fact -> String.join("\n", fact.getValue()), String::concat)));
	}

	/** The version can only be 2, the order of ports has no effect, and netplan puts IPv4 before IPv6. */
	private Map<List<String>, List<String>> meaning() {
		Map<List<String>, List<String>> values = NetplanConfig.of(entries).all().stream().collect(Collectors.groupingBy(
				NetplanEntry::path, HashMap::new,
				Collectors.mapping(NetplanEntry::meaning, Collectors.toCollection(ArrayList::new))));
		values.remove(List.of("version"), List.of("2"));
		values.replaceAll((path, own) -> switch (path.getLast()) {
			case "interfaces" -> own.stream().sorted().toList();
			case "addresses" -> own.stream().sorted(Comparator.comparing(address -> address.contains(":"))).toList();
			default -> own;
		});
		return values;
	}

	public List<NetplanEntry> entries() {
		return List.copyOf(entries);
	}

	public List<YamlProblem> problems() {
		return problems.stream().distinct().toList();
	}

	/** The entries that come from a renderer among the devices of a type. Netplan applies it only to new devices. */
	public List<NetplanEntry> inheritedRenderers() {
		return List.copyOf(inherited);
	}

	/** False if nothing could be read; the first problem says why. */
	public boolean isYaml() {
		return isYaml;
	}

	/** Whether every placeholder in a raw text is the whole, double-quoted value of a password. */
	public static boolean hasSecretsOnlyAsPasswords(String text) {
		return !SECRET.matcher(text).replaceAll(found -> NetplanKeys.isSecret(found.group(1), "secret") ? "" : "$0")
				.contains(Secrets.MARK);
	}

	private Optional<Yaml.Fields> root(String text) {
		Optional<Yaml> root = YamlReader.read(text, problems);
		isYaml = root.isPresent() || problems.isEmpty();
		root.filter(value -> !(value instanceof Yaml.Fields) && !value.text().equals(Optional.of("")))
				.ifPresent(value -> problems.add(YamlProblem.at(value, "expected lines of the form KEY: VALUE")));
		return root.filter(Yaml.Fields.class::isInstance).map(Yaml.Fields.class::cast);
	}

	private void network(Yaml.Field field) {
		if (field.value() instanceof Yaml.Fields mapping) {
			fields(mapping).forEach(inner -> field(List.of(), inner));
		} else {
			problems.add(YamlProblem.at(field.key(), "network needs keys that are indented below it"));
		}
	}

	/** With merge keys expanded. Netplan rejects those, but cloud-init expands them when it writes the file. */
	private static List<Yaml.Field> fields(Yaml.Fields mapping) {
		List<Yaml.Field> own = mapping.fields().stream().filter(field -> !field.key().value().equals("<<")).toList();
		Set<String> keys = own.stream().map(field -> field.key().value())
				.collect(Collectors.toCollection(HashSet::new));
		Stream<Yaml.Field> merged = mapping.fields().stream().filter(field -> field.key().value().equals("<<"))
				.flatMap(field -> field.value() instanceof Yaml.Items list ? list.items().stream()
						: Stream.of(field.value()))
				.flatMap(value -> value instanceof Yaml.Fields other ? fields(other).stream() : Stream.empty());
		return Stream.concat(merged.filter(field -> keys.add(field.key().value())), own.stream()).toList();
	}

	private void field(List<String> parent, Yaml.Field field) {
		List<String> path = Stream.concat(parent.stream(), Stream.of(field.key().value())).toList();
		Shape shape = NetplanKeys.shape(path).orElse(Shape.FREE);
		Optional<String> expected = expected(shape, field.value())
				.or(() -> field.value().text().flatMap(value -> NetplanKeys.expected(path, value)));
		if (expected.isPresent()) {
			problems.add(YamlProblem.at(field.key(), field.key().flow() + " needs " + expected.get()));
		} else if (field.value() instanceof Yaml.Fields mapping) {
			mapping(path, field.key(), mapping);
		} else if (shape == Shape.GROWING_LIST && field.value() instanceof Yaml.Items list
				&& !list.items().isEmpty()) {
			list.items().forEach(item -> item(path, item));
		} else if (shape == Shape.BOOLEAN && field.value() instanceof Yaml.Text text) {
			add(path, field.key(), new Yaml.Text(NetplanKeys.bool(text.value()).orElseThrow(), text.start(),
					text.end()));
		} else {
			add(path, field.key(), field.value());
		}
	}

	private void item(List<String> path, Yaml item) {
		item.text().flatMap(value -> NetplanKeys.expected(path, value)).ifPresentOrElse(
				expected -> problems.add(YamlProblem.at(item, path.getLast() + " needs " + expected)),
				() -> entries.add(new NetplanEntry(path, item, true, item.start(), item.end() - item.start())));
	}

	private void mapping(List<String> path, Yaml.Text key, Yaml.Fields mapping) {
		boolean inType = NetplanKeys.isType(path.getFirst());
		if (inType ? path.size() == 2 || path.size() > 2 && mapping.fields().isEmpty() : mapping.fields().isEmpty()) {
			add(path, key, new Yaml.Fields(List.of()));
		}
		// A renderer among the devices of a type holds for those that follow it.
		Optional<Yaml.Field> renderer = Optional.empty();
		for (Yaml.Field field : fields(mapping)) {
			if (inType && path.size() == 1 && field.key().value().equals(RENDERER)) {
				renderer = Optional.of(field);
			} else {
				field(path, field);
				int own = entries.size();
				renderer.filter(_ -> field.value() instanceof Yaml.Fields keys && keys.text(RENDERER).isEmpty())
						.ifPresent(given -> field(List.of(path.getFirst(), field.key().value()), given));
				inherited.addAll(entries.subList(own, entries.size()));
			}
		}
	}

	private static Optional<String> expected(Shape shape, Yaml value) {
		return Optional.ofNullable(switch (shape) {
			case TEXT -> value.text().filter(text -> !text.isEmpty()).isPresent() ? null : "a single value";
			case BOOLEAN -> value.text().flatMap(NetplanKeys::bool).isPresent() ? null : "true or false";
			case LIST, GROWING_LIST -> value instanceof Yaml.Items ? null : "a list, as in [A, B]";
			case MAPPING -> value instanceof Yaml.Fields ? null : "keys that are indented below it, or {}";
			case FREE -> null;
		});
	}

	private void add(List<String> path, Yaml.Text key, Yaml value) {
		entries.add(new NetplanEntry(path, value, false, key.start(), Math.max(key.end(), value.end()) - key.start()));
	}
}
