package org.clusterwright.core.cli;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** Prints the help of all commands as a man page. It has no date, so that it is reproducible. */
final class ManPage implements Verb {
	private static final String HEAD = """
			.\\" Written by "clusterwright man".
			.TH CLUSTERWRIGHT 1 "" "Clusterwright %s" "User Commands"
			.nh
			.ad l
			.SH NAME
			clusterwright \\- design, check, build and watch high-availability clusters
			.SH SYNOPSIS
			.B clusterwright
			.RI [ FILE .cluster...]
			.br
			.B clusterwright
			.I COMMAND ARGUMENTS...
			.SH DESCRIPTION
			Clusterwright turns one design into the configuration files of every node of a cluster.
			Without a command, it starts the desktop.
			""";
	private static final String TAIL = """
			.SH SEE ALSO
			The manual is in the
			.I docs
			directory of the installation, which is
			.I /usr/share/clusterwright
			for the packages.
			""";

	private final List<Verb> verbs;

	/** @param verbs all commands, by the time this one runs */
	ManPage(List<Verb> verbs) {
		this.verbs = verbs;
	}

	@Override
	public String name() {
		return "man";
	}

	@Override
	public String synopsis() {
		return "";
	}

	@Override
	public String purpose() {
		return "print the man page";
	}

	@Override
	public String details() {
		return """
				The .deb and the .rpm install it. Otherwise, read it with: clusterwright man | man -l -
				""";
	}

	@Override
	public int run(List<String> words, Streams streams) throws UsageException, IOException {
		if (!Arguments.parse(words, this).operands().isEmpty()) {
			throw new UsageException("man takes no arguments");
		}
		Output out = streams.out();
		out.write(HEAD.formatted(escaped(Version.version())));
		Help.forEveryCommand().forEach(note -> out.line(".PP\n" + text(note)));
		out.line(".SH COMMANDS");
		verbs.forEach(verb -> print(verb, out));
		out.write(TAIL);
		return OK;
	}

	private static void print(Verb verb, Output out) {
		out.line(".SS " + escaped(verb.name()));
		out.line(text(Character.toUpperCase(verb.purpose().charAt(0)) + verb.purpose().substring(1) + "."));
		out.line((".PP\n\\fBclusterwright " + escaped(verb.name()) + "\\fR " + escaped(verb.synopsis())).strip());
		String proseBefore = "";
		for (HelpText.Entry entry : HelpText.read(verb.details())) {
			if (!entry.term().isEmpty()) {
				out.line(".TP\n\\fB" + escaped(entry.term()) + "\\fR");
			} else if (proseBefore.isEmpty()) {
				out.line(".PP");
			} else if (Character.isUpperCase(entry.text().charAt(0)) && !proseBefore.matches(".*[a-z,;]")) {
				// The help wraps long sentences, but also starts a line with each new subject.
				out.line(".br");
			}
			out.line(text(entry.text()));
			proseBefore = entry.term().isEmpty() ? entry.text() : "";
		}
	}

	/** A line that starts with a period would be a request. */
	private static String text(String line) {
		return (line.isEmpty() || line.startsWith(".") ? "\\&" : "") + escaped(line);
	}

	/** Keeps roff from turning what the reader may copy into typographic signs. */
	private static String escaped(String text) {
		return text.codePoints().mapToObj(character -> switch (character) {
			case '\\' -> "\\e";
			case '-' -> "\\-";
			case '\'' -> "\\(aq";
			case '"' -> "\\(dq";
			case '`' -> "\\(ga";
			case '~' -> "\\(ti";
			case '^' -> "\\(ha";
			case '|' -> "|\\:";
			default -> character < 0x80 ? Character.toString(character) : "\\[u%04X]".formatted(character);
		}).collect(Collectors.joining());
	}
}
