package org.clusterwright.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.clusterwright.cli.Choices.Kind;
import org.clusterwright.cli.CommandSyntax.Offer;
import org.clusterwright.model.text.ShellQuote;

/** The completion script for zsh. It works as a file in {@code $fpath}, and also when it is sourced. */
final class ZshCompletion {
	private static final String SCRIPT = """
			#compdef clusterwright
			# Written by "clusterwright completion zsh".

			_clusterwright() {
			  if (( CURRENT == 2 )); then
			    local -a choices=(
			%s    )
			    _describe command choices || _files -g '*.cluster(-.)'
			    return
			  fi
			  shift words
			  (( CURRENT-- ))
			  case $words[1] in
			%s  esac
			}

			if [[ $funcstack[1] == _clusterwright && $zsh_eval_context[-1] == loadautofunc ]]; then
			  _clusterwright "$@"
			else
			  compdef _clusterwright clusterwright
			fi
			""";

	private ZshCompletion() {
	}

	static String of(List<CommandSyntax> commands) {
		String names = commands.stream().map(c -> "      " + ShellQuote.single(c.name() + ":" + c.purpose()) + "\n")
				.collect(Collectors.joining());
		return SCRIPT.formatted(names, commands.stream().map(ZshCompletion::syntax).collect(Collectors.joining()));
	}

	private static String syntax(CommandSyntax command) {
		List<String> specifications = new ArrayList<>(command.options().stream().map(ZshCompletion::option).toList());
		for (int i = 0; i < command.operands().size(); i++) {
			specifications.add((i == command.operands().size() - 1 ? "*" : "") + value(command.operands().get(i)));
		}
		StringBuilder sequels = new StringBuilder();
		command.sequels().forEach((word, next) -> sequels
				.append("      [[ $words[CURRENT-1] == " + word + " ]] && compadd " + next + " && return\n"));
		return "    " + command.name() + ")\n" + sequels + "      _arguments -S" + specifications.stream()
				.map(one -> " \\\n        " + ShellQuote.single(one)).collect(Collectors.joining()) + " ;;\n";
	}

	/** All are offered again, since some can be repeated. */
	private static String option(Offer option) {
		boolean valued = option.value().kind() != Kind.NONE;
		return "*" + option.name() + (valued && option.name().startsWith("--") ? "=" : "")
				+ (option.summary().isEmpty() ? "" : "[" + option.summary().replaceAll("[\\\\\\[\\]:]", "\\\\$0") + "]")
				+ value(option.value());
	}

	private static String value(Choices value) {
		return switch (value.kind()) {
			case NONE -> "";
			// With a message instead of an empty list, zsh would no longer insert options.
			case TEXT -> ":value:()";
			case DESIGN -> ":design:_files -g \"*.cluster(-.)\"";
			case FILE -> ":file:_files";
			case DIRECTORY -> ":directory:_files -/";
			case WORDS -> value.words().containsValue("") ? ":value:(" + String.join(" ", value.words().keySet()) + ")"
					: ":value:((" + value.words().entrySet().stream()
							.map(word -> (word.getKey() + ":" + Choices.summary(word.getValue()))
									.replaceAll("[^\\w.-]", "\\\\$0"))
							.collect(Collectors.joining(" ")) + "))";
		};
	}
}
