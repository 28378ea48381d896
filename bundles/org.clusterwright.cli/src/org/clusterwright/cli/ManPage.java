package org.clusterwright.cli;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

import picocli.CommandLine.Model.OptionSpec;

/** Prints the help of all commands as a man page. It has no date, so that it is reproducible. */
final class ManPage extends Verb {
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
		super("man", "print the man page");
		this.verbs = verbs;
	}

	@Override
	Syntax syntax() {
		return new Syntax("")
				.text("The .deb and the .rpm install it. Otherwise, read it with: clusterwright man | man -l -");
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		if (!call.arguments().operands().isEmpty()) {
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
		Syntax syntax = verb.syntax();
		out.line((".PP\n\\fBclusterwright " + escaped(verb.name()) + "\\fR " + escaped(syntax.synopsis())).strip());
		syntax.sectionsBefore().forEach(section -> print(section, out));
		for (OptionSpec option : syntax.options()) {
			String label = option.arity().max() == 0 ? "" : " " + option.paramLabel();
			printRow(String.join(", ", option.names()) + label, option.description()[0], out);
		}
		syntax.sectionsAfter().forEach(section -> print(section, out));
	}

	private static void print(Syntax.Section section, Output out) {
		out.line(".PP\n" + text(section.text()));
		section.rows().forEach((term, description) -> printRow(term, description, out));
	}

	private static void printRow(String term, String description, Output out) {
		out.line(".TP\n\\fB" + escaped(term) + "\\fR\n" + text(description));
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
