package org.clusterwright.core.cli;

import java.util.List;

/** Prints a shell's completion script, made from the help of the commands. */
final class Completion implements Verb {
	private final List<Verb> verbs;

	/** @param verbs all commands, by the time this one runs */
	Completion(List<Verb> verbs) {
		this.verbs = verbs;
	}

	@Override
	public String name() {
		return "completion";
	}

	@Override
	public String synopsis() {
		return "bash|zsh|fish";
	}

	@Override
	public String purpose() {
		return "print the completion script for a shell";
	}

	@Override
	public String details() {
		return """
				The .deb and the .rpm install these scripts. Otherwise, add a line to the shell's startup file:
				  bash  source <(clusterwright completion bash)
				  zsh   source <(clusterwright completion zsh), after compinit
				  fish  clusterwright completion fish | source
				""";
	}

	@Override
	public int run(List<String> words, Streams streams) throws UsageException {
		List<String> shells = Arguments.parse(words, this).operands();
		if (shells.size() != 1) {
			throw new UsageException("specify one shell: bash, zsh or fish");
		}
		List<CommandSyntax> commands = CommandSyntax.of(verbs);
		streams.out().write(switch (shells.getFirst()) {
			case "bash" -> BashCompletion.of(commands);
			case "zsh" -> ZshCompletion.of(commands);
			case "fish" -> FishCompletion.of(commands);
			default -> throw new UsageException("unknown shell " + shells.getFirst() + "; use bash, zsh or fish");
		});
		return OK;
	}
}
