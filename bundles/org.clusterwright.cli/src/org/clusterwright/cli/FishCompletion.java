package org.clusterwright.cli;

import java.util.List;
import java.util.stream.Collectors;
import org.clusterwright.cli.Choices.Kind;
import org.clusterwright.cli.CommandSyntax.Offer;

/** The completion script for fish. */
final class FishCompletion {
	private static final String FUNCTIONS = """
			# Written by "clusterwright completion fish".

			function __clusterwright_in -a name
			    set -l words (commandline -opc)
			    test "$words[2]" = $name
			end

			# __clusterwright_operand COMMAND -eq|-ge NUMBER OPTION...   The options are those that take a value.
			function __clusterwright_operand -a name comparison wanted
			    __clusterwright_in $name; or return
			    set -l number 1
			    set -l pending
			    for word in (commandline -opc)[3..]
			        if test -n "$pending"
			            set pending
			        else if contains -- $word $argv[4..]
			            set pending 1
			        else if not string match -q -- '-*' $word; or test $word = -
			            set number (math $number + 1)
			        end
			    end
			    test -z "$pending"; and test $number $comparison $wanted
			end

			# For a command that it does not know, fish offers all files, whatever the quoting.
			function __clusterwright_designs
			    complete -C "__clusterwright_any_file "(commandline -ct) | string match -er '(?:\\.cluster|/)(?:\\t|$)'
			end

			complete -c clusterwright -e
			complete -c clusterwright -f
			complete -c clusterwright -n __fish_is_first_arg -a '(__clusterwright_designs)'
			""";

	private FishCompletion() {
	}

	static String of(List<CommandSyntax> commands) {
		StringBuilder script = new StringBuilder(FUNCTIONS);
		for (CommandSyntax command : commands) {
			script.append('\n').append(line("__fish_is_first_arg", " -a " + command.name(), command.purpose()));
			for (Offer option : command.options()) {
				String name = option.name().startsWith("--") ? " -l " + option.name().substring(2)
						: " -s " + option.name().substring(1);
				script.append(line("__clusterwright_in " + command.name(), name
						+ (option.value().kind() == Kind.NONE ? "" : " -r") + offer(option.value()), option.summary()));
			}
			operands(command, script);
			command.sequels().forEach((word, next) -> script.append(line("__clusterwright_in " + command.name()
					+ "; and contains -- " + word + " (commandline -opc)[-1]", " -f -a " + quoted(next), "")));
		}
		return script.toString();
	}

	private static void operands(CommandSyntax command, StringBuilder script) {
		String valued = command.options().stream().filter(option -> option.value().kind() != Kind.NONE)
				.map(Offer::name).collect(Collectors.joining(" "));
		for (int number = 1; number <= command.operands().size(); number++) {
			Choices operand = command.operands().get(number - 1);
			String condition = "__clusterwright_operand " + command.name()
					+ (number == command.operands().size() ? " -ge " : " -eq ") + number + " " + valued;
			if (operand.kind() == Kind.WORDS && !operand.words().containsValue("")) {
				operand.words().forEach((word, text) -> script.append(line(condition, " -a " + word,
						Choices.summary(text))));
			} else if (operand.kind() != Kind.TEXT) {
				script.append(line(condition, offer(operand), ""));
			}
		}
	}

	private static String offer(Choices value) {
		return switch (value.kind()) {
			case NONE -> "";
			case TEXT -> " -f";
			case WORDS -> " -f -a " + quoted(String.join(" ", value.words().keySet()));
			case DESIGN -> " -f -a '(__clusterwright_designs)'";
			case FILE -> " -F";
			case DIRECTORY -> " -f -a '(__fish_complete_directories)'";
		};
	}

	private static String line(String condition, String what, String summary) {
		return "complete -c clusterwright -n " + quoted(condition) + what
				+ (summary.isEmpty() ? "" : " -d " + quoted(summary)) + "\n";
	}

	/** Unlike other shells, fish has escapes inside single quotes. */
	private static String quoted(String text) {
		return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
	}
}
