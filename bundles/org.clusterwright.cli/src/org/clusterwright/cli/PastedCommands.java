package org.clusterwright.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.core.imports.SshSource;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.text.AdvisedCommand;

import picocli.CommandLine.Model.OptionSpec;

/** Puts the user's own design or address, and login options, into advised commands, so that they can be pasted. */
record PastedCommands(String operand, Arguments arguments, Map<String, String> environment) {
	/** The path of the bundle's next.sh that has started this program, which may not be on the PATH. */
	static final String SCRIPT = "CLUSTERWRIGHT_SCRIPT";
	private static final Set<String> WITHOUT_LOGIN = Set.of("runbook", "show");

	/** Ends a usage error. The verb may be empty. */
	static String seeHelp(String verb, Map<String, String> environment) {
		String word = verb.isEmpty() ? "" : " " + verb;
		if (environment.containsKey(SCRIPT)) {
			return " (see \"sh " + ShellWords.quote(environment.get(SCRIPT)) + word + " --help\")";
		}
		return " (see \"clusterwright help" + word + "\")";
	}

	String in(String message) {
		return AdvisedCommand.replaced(message, command -> "\"" + pasted(command) + "\"");
	}

	/** For a command that stands alone. */
	String line(String command) {
		return AdvisedCommand.replaced("\"" + command + "\"", this::pasted);
	}

	private String pasted(AdvisedCommand command) {
		if (environment.containsKey(SCRIPT) && command.verb().equals("runbook")) {
			return "more " + ShellWords.quote(Path.of(environment.get(SCRIPT)).resolveSibling("runbook.md").toString());
		}
		if (!environment.containsKey(SCRIPT) || WITHOUT_LOGIN.contains(command.verb())) {
			return completed(command).line();
		}
		// The script writes its SSH configuration anew for each run.
		List<String> words = new ArrayList<>(completed(command).words());
		int config = words.indexOf("-F");
		if (config >= 0 && words.get(config + 1).matches(".*/clusterwright\\.\\w+/config")) {
			words.subList(config, config + 2).clear();
		}
		return new AdvisedCommand(command.verb(), "", words).lineThrough(environment.get(SCRIPT));
	}

	private AdvisedCommand completed(AdvisedCommand command) {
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
