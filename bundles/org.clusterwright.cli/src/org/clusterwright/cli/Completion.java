package org.clusterwright.cli;

import java.util.List;

/** Prints a shell's completion script. */
final class Completion extends Verb {
	private final List<Verb> verbs;

	/** @param verbs all commands, by the time this one runs */
	Completion(List<Verb> verbs) {
		super("completion", "print the completion script for a shell");
		this.verbs = verbs;
	}

	@Override
	Syntax syntax() {
		return new Syntax("bash|zsh|fish")
				.operand(Choices.oneOf("bash", "zsh", "fish"))
				.text("The .deb and the .rpm install these scripts. Otherwise, add a line to the shell's startup "
						+ "file:")
				.row("bash", "source <(clusterwright completion bash)")
				.row("zsh", "source <(clusterwright completion zsh), after compinit")
				.row("fish", "clusterwright completion fish | source");
	}

	@Override
	int run(Invocation call) throws UsageException {
		Streams streams = call.streams();
		List<String> shells = call.arguments().operands();
		if (shells.size() != 1) {
			throw new UsageException("specify one shell: bash, zsh or fish");
		}
		List<CommandSyntax> commands = verbs.stream().map(CommandSyntax::of).toList();
		streams.out().write(switch (shells.getFirst()) {
			case "bash" -> BashCompletion.of(commands);
			case "zsh" -> ZshCompletion.of(commands);
			case "fish" -> FishCompletion.of(commands);
			default -> throw new UsageException("unknown shell " + shells.getFirst() + "; use bash, zsh or fish");
		});
		return OK;
	}
}
