package org.clusterwright.core.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** The arguments of a verb: operands, flags, and options with a value ({@code --node N}, {@code --node=N}, {@code -o DIR}). */
final class Arguments {
	/** Where to write; {@code --output} is the same. */
	static final String OUTPUT = "-o";
	private static final String STANDARD_STREAM = "-";

	private final List<String> operands = new ArrayList<>();
	private final Map<String, List<String>> values = new HashMap<>();
	private final Set<String> flags = new HashSet<>();

	private Arguments() {
	}

	/** @throws UsageException for an option that the verb does not have, a missing value, or an option written twice */
	static Arguments parse(List<String> words, Verb verb) throws UsageException {
		Map<String, Option> declared = new HashMap<>();
		for (Option option : Option.in(verb.details())) {
			declared.put(option.name(), option);
		}
		Arguments parsed = new Arguments();
		boolean options = true;
		for (int i = 0; i < words.size(); i++) {
			String word = words.get(i);
			if (!options || word.equals("-") || !word.startsWith("-")) {
				parsed.operands.add(word);
			} else if (word.equals("--")) {
				options = false;
			} else {
				int equals = word.startsWith("--") ? word.indexOf('=') : -1;
				String written = equals < 0 ? word : word.substring(0, equals);
				String name = written.equals("--output") ? OUTPUT : written;
				Option option = declared.get(name);
				if (option != null && !option.takesValue() && equals < 0) {
					parsed.flags.add(name);
				} else if (option != null && option.takesValue()) {
					parsed.add(name, equals < 0 ? next(name, words, ++i) : word.substring(equals + 1), option.isRepeatable());
				} else {
					throw new UsageException((option != null ? "unexpected value for option " : "unknown option ") + name);
				}
			}
		}
		return parsed;
	}

	/** An option's value was forgotten when the next option stands there; a name that begins with a dash can be written with its directory. */
	private static String next(String name, List<String> words, int at) throws UsageException {
		if (at == words.size()) {
			throw new UsageException(name + " needs a value");
		}
		String value = words.get(at);
		if (value.startsWith("-") && !value.equals(STANDARD_STREAM)) {
			throw new UsageException(name + " needs a value, but " + value + " looks like an option; for a file with that name, use ./" + value);
		}
		return value;
	}

	private void add(String name, String value, boolean repeated) throws UsageException {
		List<String> given = values.computeIfAbsent(name, n -> new ArrayList<>());
		if (!given.isEmpty() && !repeated) {
			throw new UsageException(name + " is given more than once");
		}
		given.add(value);
	}

	List<String> operands() {
		return operands;
	}

	Optional<String> value(String option) {
		return values(option).stream().findFirst();
	}

	/** All values of an option, in the order in which they were written. */
	List<String> values(String option) {
		return values.getOrDefault(option, List.of());
	}

	/** The directory to write, which must be said. */
	Path directory() throws UsageException {
		String name = value(OUTPUT).orElseThrow(() -> new UsageException("specify an output directory with -o DIR"));
		if (name.equals(STANDARD_STREAM)) {
			throw new UsageException("-o needs a directory here, not standard output; for a directory named -, use ./-");
		}
		if (name.isEmpty()) {
			throw new UsageException("the directory name after -o is empty");
		}
		return Path.of(name);
	}

	/** The file to write; absent for standard output. */
	Optional<Path> file() throws UsageException {
		Optional<String> name = value(OUTPUT).filter(n -> !n.equals(STANDARD_STREAM));
		if (name.filter(String::isEmpty).isPresent()) {
			throw new UsageException("the file name after -o is empty");
		}
		return name.map(Path::of);
	}

	/**
	 * How to write {@link #file}: as {@code --format} says, else as the file's ending does, else the first way.
	 *
	 * @param endings the ways, each with the endings of its files
	 */
	String format(SequencedMap<String, List<String>> endings) throws UsageException {
		Optional<String> said = value("--format");
		if (said.isPresent()) {
			return said.filter(endings::containsKey).orElseThrow(() -> new UsageException("--format must be one of " + String.join(", ", endings.keySet())));
		}
		String name = file().map(Path::getFileName).map(n -> n.toString().toLowerCase(Locale.ROOT)).orElse("");
		int dot = name.lastIndexOf('.');
		if (dot <= 0) {
			return endings.firstEntry().getKey();
		}
		return endings.entrySet().stream().filter(e -> e.getValue().contains(name.substring(dot + 1))).findFirst().map(Map.Entry::getKey).orElseThrow(
				() -> new UsageException("unknown file extension " + name.substring(dot) + "; add --format with one of " + String.join(", ", endings.keySet())));
	}

	boolean has(String flag) {
		return flags.contains(flag);
	}
}
