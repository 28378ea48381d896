package org.clusterwright.core.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.core.imports.SshSource;
import org.clusterwright.core.logs.VisibleText;
import org.clusterwright.formats.ShellWords;

/** Puts the user's own design or address, and login options, into advised commands, so that they can be pasted. */
record PastedCommands(String operand, Arguments arguments) {
	private static final Pattern ADVISED = Pattern
			.compile("clusterwright ([a-z]+) (?:FILE|ssh://HOST)\\b(?=([^\"\n]*))");
	private static final String PRACTICE = "--practice";
	private static final Set<String> WITHOUT_LOGIN = Set.of("runbook", "show");

	String in(String text) {
		if (!operand.endsWith(".cluster") && !SshSource.isRemote(operand)) {
			return text;
		}
		List<String> words = new ArrayList<>(List.of(operand));
		NodeLogin.VALUED.stream().sorted()
				.forEach(option -> arguments.value(option).ifPresent(value -> words.addAll(List.of(option, value))));
		NodeLogin.HOST_PLAIN.stream().filter(arguments::has).forEach(words::add);
		String cluster = words.stream().map(VisibleText::of).map(ShellWords::quote).collect(Collectors.joining(" "));
		return ADVISED.matcher(text).replaceAll(command -> {
			// Without the flag, advice for a practice cluster would act on the real one.
			String flag = arguments.has(PRACTICE) && !command.group(2).contains(PRACTICE) ? " " + PRACTICE : "";
			return Matcher.quoteReplacement("clusterwright " + command.group(1) + " " + (WITHOUT_LOGIN
					.contains(command.group(1)) ? ShellWords.quote(VisibleText.of(operand)) : cluster + flag));
		});
	}
}
