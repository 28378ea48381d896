package org.clusterwright.core.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.core.imports.SshSource;
import org.clusterwright.core.logs.VisibleText;
import org.clusterwright.formats.ShellWords;

/** Puts the user's own design or address, and login options, into advised commands, so that they can be pasted. */
record PastedCommands(String operand, Arguments arguments) {
	private static final Pattern ADVISED = Pattern.compile("(clusterwright [a-z]+ )(?:FILE|ssh://HOST)\\b");

	String in(String text) {
		if (!operand.endsWith(".cluster") && !SshSource.isRemote(operand)) {
			return text;
		}
		List<String> words = new ArrayList<>(List.of(operand));
		NodeLogin.VALUED.stream().sorted()
				.forEach(option -> arguments.value(option).ifPresent(value -> words.addAll(List.of(option, value))));
		NodeLogin.HOST_PLAIN.stream().filter(arguments::has).forEach(words::add);
		return ADVISED.matcher(text).replaceAll("$1" + Matcher.quoteReplacement(
				words.stream().map(VisibleText::of).map(ShellWords::quote).collect(Collectors.joining(" "))));
	}
}
