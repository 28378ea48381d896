package org.clusterwright.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import picocli.CommandLine.Model.OptionSpec;

/**
 * What a shell offers after a command. Picocli's own script cannot tell designs from other files, or complete the word
 * after an action.
 *
 * @param operands what each operand is; the last entry stands for all further ones
 * @param sequels  for an action such as "maintenance", the words that may follow, with spaces between them
 */
record CommandSyntax(String name, String purpose, List<Offer> options, List<Choices> operands,
		Map<String, String> sequels) {
	record Offer(String name, Choices value, String summary) {
	}

	static CommandSyntax of(Verb verb) {
		Syntax syntax = verb.syntax();
		List<Offer> options = new ArrayList<>();
		for (OptionSpec option : syntax.spec().options()) {
			for (String name : option.names()) {
				options.add(new Offer(name, Choices.of(option), Choices.summary(option.description()[0])));
			}
		}
		options.add(new Offer("--help", new Choices(Choices.Kind.NONE, Map.of()), "show the command's help"));
		return new CommandSyntax(verb.name(), verb.purpose(), options, syntax.operandChoices(), syntax.sequels());
	}
}
