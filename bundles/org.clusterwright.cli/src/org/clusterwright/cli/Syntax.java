package org.clusterwright.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** What a command takes, and its help. The parser, the help, the man page and shell completion all read this. */
final class Syntax {
	/** A paragraph of the help, and the list below it. Either may be empty. */
	record Section(String text, Map<String, String> rows) {
	}

	private final CommandSpec spec = CommandSpec.create().interpolateVariables(false);
	private final String synopsis;
	private final List<Section> before = new ArrayList<>();
	private final List<Section> after = new ArrayList<>();
	private final List<Choices> operands = new ArrayList<>();
	private final Map<String, String> sequels = new LinkedHashMap<>();
	private boolean repeatsOperand;

	/** @param synopsis what comes after the command's name */
	Syntax(String synopsis) {
		this.synopsis = synopsis;
		spec.parser().expandAtFiles(false).posixClusteredShortOptionsAllowed(false)
				.allowOptionsAsOptionParameters(true);
		spec.addPositional(PositionalParamSpec.builder().index("0..*").type(String[].class).hidden(true).build());
		spec.addOption(valued(Arguments.STACK, "NAME", "override the design's stack").type(String.class).hidden(true)
				.build());
	}

	/** Adds a paragraph. It stands above the options unless one has been declared already. */
	Syntax text(String paragraph) {
		sections().add(new Section(paragraph, new LinkedHashMap<>()));
		return this;
	}

	/** Adds a row to the list below the last paragraph. */
	Syntax row(String term, String description) {
		sections().getLast().rows().put(term, description);
		return this;
	}

	private List<Section> sections() {
		return options().isEmpty() ? before : after;
	}

	/** Adds a row for one of the words that the last operand may be. */
	Syntax action(String word, String rest, String description) {
		operands.getLast().words().put(word, description);
		return row((word + " " + rest).strip(), description);
	}

	/** Names the words that may follow an action, with spaces between them. */
	Syntax sequel(String action, String words) {
		sequels.put(action, words);
		return this;
	}

	/** Says what a shell offers for the next operand. */
	Syntax operand(Choices choices) {
		operands.add(choices);
		return this;
	}

	/** The same for all further ones. */
	Syntax operands(Choices choices) {
		repeatsOperand = true;
		return operand(choices);
	}

	/** As an array, it may be given twice. */
	Syntax flag(String name, String description) {
		spec.addOption(OptionSpec.builder(name).arity("0").type(boolean[].class).description(description)
				.preprocessor(Arguments::refuseValue).build());
		return this;
	}

	/** @param label stands for the value; see {@link Choices#forLabel} */
	Syntax option(String name, String label, String description) {
		spec.addOption(valued(name, label, description).type(String.class).build());
		return this;
	}

	Syntax repeatable(String name, String label, String description) {
		spec.addOption(valued(name, label + "...", description).type(String[].class).build());
		return this;
	}

	/** Adds what several commands share. */
	Syntax with(Consumer<Syntax> shared) {
		shared.accept(this);
		return this;
	}

	private static OptionSpec.Builder valued(String name, String label, String description) {
		OptionSpec.Builder option = name.equals(Arguments.OUTPUT) ? OptionSpec.builder(name, "--output")
				: OptionSpec.builder(name);
		return option.arity("1").paramLabel(label).hideParamSyntax(true).description(description)
				.preprocessor(Arguments::requireValue);
	}

	CommandSpec spec() {
		return spec;
	}

	String synopsis() {
		return synopsis;
	}

	/** Those of this command, without {@code --stack}. */
	List<OptionSpec> options() {
		return spec.options().stream().filter(option -> !option.hidden()).toList();
	}

	List<Section> sectionsBefore() {
		return before;
	}

	List<Section> sectionsAfter() {
		return after;
	}

	/** The last entry stands for all further operands. */
	List<Choices> operandChoices() {
		List<Choices> all = new ArrayList<>(operands);
		if (!repeatsOperand) {
			all.add(Choices.TEXT);
		}
		return all;
	}

	Map<String, String> sequels() {
		return sequels;
	}
}
