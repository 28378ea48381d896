package org.clusterwright.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Stack;

import org.clusterwright.model.catalog.StackName;

import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** The arguments of a verb: operands, flags, and options with a value ({@code --node N}, {@code --node=N}, {@code -o DIR}). */
final class Arguments {
	/** Where to write; {@code --output} is the same. */
	static final String OUTPUT = "-o";
	/** Every verb has it. */
	static final String STACK = "--stack";
	private static final String STANDARD_STREAM = "-";

	private final ParseResult parsed;

	private Arguments(ParseResult parsed) {
		this.parsed = parsed;
	}

	/** @throws UsageException for an option that the verb does not have, a missing value, or an option written twice */
	static Arguments parse(List<String> words, Syntax syntax) throws UsageException {
		try {
			return new Arguments(new CommandLine(syntax.spec()).parseArgs(words.toArray(String[]::new)));
		} catch (UnmatchedArgumentException e) {
			throw new UsageException("unknown option " + e.getUnmatched().getFirst().split("=")[0]);
		} catch (OverwrittenOptionException e) {
			throw new UsageException(((OptionSpec) e.getOverwritten()).shortestName() + " is given more than once");
		} catch (ParameterException e) {
			throw new UsageException(e.getMessage());
		}
	}

	/** An option's value was forgotten when the next option stands there; a name that begins with a dash can be written with its directory. */
	static boolean requireValue(Stack<String> rest, CommandSpec command, ArgSpec option, Map<String, Object> info) {
		String name = ((OptionSpec) option).shortestName();
		if (rest.isEmpty()) {
			throw new ParameterException(command.commandLine(), name + " needs a value" + (name.equals(STACK) ? ": " + stackNames() : ""));
		}
		String value = rest.peek();
		if (value.startsWith("-") && !value.equals(STANDARD_STREAM) && !"=".equals(info.get("separator"))) {
			throw new ParameterException(command.commandLine(), name + " needs a value, but " + value + " looks like an option; for a file with that name, use ./" + value);
		}
		return false;
	}

	/** Picocli would take {@code --destroy-data=false}, and the flag would then count as given. */
	static boolean refuseValue(Stack<String> rest, CommandSpec command, ArgSpec flag, Map<String, Object> info) {
		if ("=".equals(info.get("separator"))) {
			throw new ParameterException(command.commandLine(), "unexpected value for option " + ((OptionSpec) flag).shortestName());
		}
		return false;
	}

	List<String> operands() {
		return parsed.matchedPositionals().isEmpty() ? List.of() : parsed.matchedPositionals().getFirst().originalStringValues();
	}

	Optional<String> value(String option) {
		return values(option).stream().findFirst();
	}

	/** All values of an option, in the order in which they were written. */
	List<String> values(String option) {
		return has(option) ? parsed.matchedOption(option).originalStringValues() : List.of();
	}

	/** The stack that goes before what a design says. */
	Optional<StackName> stack() throws UsageException {
		Optional<String> written = value(STACK);
		if (written.isPresent() && StackName.of(written.get()).isEmpty()) {
			throw new UsageException("unknown stack " + written.get() + "; the stacks are " + stackNames());
		}
		return written.flatMap(StackName::of);
	}

	private static String stackNames() {
		return String.join(", ", StackName.all());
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
		return parsed.hasMatchedOption(flag);
	}
}
