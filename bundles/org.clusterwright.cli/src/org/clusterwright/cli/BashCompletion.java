package org.clusterwright.cli;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.clusterwright.cli.Choices.Kind;
import org.clusterwright.cli.CommandSyntax.Offer;
import org.clusterwright.model.text.ShellQuote;

/** The completion script for bash. It does not need the package bash-completion. */
final class BashCompletion {
	private static final String SCRIPT = """
			# shellcheck shell=bash
			# Written by "clusterwright completion bash".

			# Sets options, values and operands for a command. A value is its kind, followed by its words.
			_clusterwright_syntax() {
			  case $1 in
			%s  esac
			}

			# _clusterwright_offer KIND WORD...
			_clusterwright_offer() {
			  local kind=$1 found; shift
			  case $kind in design | file | directory) compopt -o filenames 2> /dev/null ;; esac
			  while IFS= read -r found; do COMPREPLY+=("$found"); done < <(
			    case $kind in
			      words) compgen -W "$*" -- "$current" ;;
			      design) compgen -d -- "$current"; compgen -f -X '!*.cluster' -- "$current" ;;
			      file) compgen -f -- "$current" ;;
			      directory) compgen -d -- "$current" ;;
			    esac)
			}

			_clusterwright() {
			  local current=$2 options='' operands=(text) pending='' count=0 ended='' word i offer
			  local -A values=() sequels=()
			  local sequel=''
			  COMPREPLY=()
			  if ((COMP_CWORD == 1)); then
			    _clusterwright_offer words %s
			    ((${#COMPREPLY[@]})) || _clusterwright_offer design
			    return
			  fi
			  _clusterwright_syntax "${COMP_WORDS[1]}"
			  for ((i = 2; i < COMP_CWORD; i++)); do
			    word=${COMP_WORDS[i]}
			    if [[ $word == [=:] ]]; then
			      # Bash splits --name=value and 16:08 into three words.
			      pending=${pending:-text}
			    elif [[ $pending ]]; then pending=
			    elif [[ $word == -- ]]; then ended=1
			    elif [[ ! $ended && $word == -?* ]]; then pending=${values[$word]-}
			    else count=$((count + 1)); sequel=${sequels[${word:--}]-}
			    fi
			  done
			  if [[ $pending ]]; then offer=$pending
			  elif [[ ! $ended && $current == -* ]]; then offer="words $options"
			  elif [[ $sequel ]]; then offer="words $sequel"
			  else offer=${operands[count < ${#operands[@]} ? count : ${#operands[@]} - 1]}
			  fi
			  _clusterwright_offer "${offer%%%% *}" "${offer#* }"
			}

			complete -F _clusterwright clusterwright
			""";

	private BashCompletion() {
	}

	static String of(List<CommandSyntax> commands) {
		return SCRIPT.formatted(commands.stream().map(BashCompletion::syntax).collect(Collectors.joining()),
				commands.stream().map(CommandSyntax::name).collect(Collectors.joining(" ")) + " --help --version");
	}

	private static String syntax(CommandSyntax command) {
		String options = command.options().stream().map(Offer::name).collect(Collectors.joining(" "));
		String values = command.options().stream().filter(option -> option.value().kind() != Kind.NONE)
				.map(option -> "[" + option.name() + "]=" + value(option.value())).collect(Collectors.joining(" "));
		String operands = command.operands().stream().map(BashCompletion::value).collect(Collectors.joining(" "));
		String sequels = command.sequels().entrySet().stream().map(words -> "\n      sequels[" + words.getKey() + "]="
				+ ShellQuote.single(words.getValue())).collect(Collectors.joining());
		return "    %s)\n      options=%s\n      values=(%s)\n      operands=(%s)%s ;;\n".formatted(command.name(),
				ShellQuote.single(options), values, operands, sequels);
	}

	private static String value(Choices value) {
		String words = String.join(" ", value.words().keySet());
		return ShellQuote.single((value.kind().name().toLowerCase(Locale.ROOT) + " " + words).strip());
	}
}
