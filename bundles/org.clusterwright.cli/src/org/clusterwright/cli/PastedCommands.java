package org.clusterwright.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.clusterwright.core.imports.SshSource;
import org.clusterwright.model.text.AdvisedCommand;

import picocli.CommandLine.Model.OptionSpec;

/** Puts the user's own design or address, and login options, into advised commands, so that they can be pasted. */
record PastedCommands(String operand, Arguments arguments) {
	private static final Set<String> WITHOUT_LOGIN = Set.of("runbook", "show");

	String in(String message) {
		return AdvisedCommand.replaced(message, command -> pasted(command).quoted());
	}

	/** For a command that stands alone. */
	String line(String command) {
		return AdvisedCommand.replaced("\"" + command + "\"", read -> pasted(read).line());
	}

	private AdvisedCommand pasted(AdvisedCommand command) {
		String cluster = operand.endsWith(".cluster") || SshSource.isRemote(operand) ? operand : command.cluster();
		if (WITHOUT_LOGIN.contains(command.verb())) {
			return new AdvisedCommand(command.verb(), cluster, command.words());
		}
		List<String> words = new ArrayList<>();
		for (OptionSpec option : new Syntax("").with(NodeLogin::addOptions).options()) {
			String name = option.shortestName();
			if (arguments.has(name) && !name.equals(AdvisedCommand.PRACTICE)) {
				words.add(name);
				words.addAll(option.arity().max() == 0 ? List.of() : arguments.values(name));
			}
		}
		words.addAll(command.words());
		return new AdvisedCommand(command.verb(), cluster, words).forPractice(arguments.has(AdvisedCommand.PRACTICE));
	}
}
