package org.clusterwright.cli;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.model.catalog.StackName;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** Says what the verbs do. */
final class Help extends Verb {
	/** Picocli lays out the columns. It would also break a line inside a path, so it gets room for any text. */
	private static final int UNBROKEN = 1_000;
	private static final Pattern ROW = Pattern.compile("(.*  )(\\S.*)");

	private final List<Verb> verbs;

	/** @param verbs all commands, by the time this one runs */
	Help(List<Verb> verbs) {
		super("help", "show help for a command");
		this.verbs = verbs;
	}

	@Override
	Syntax syntax() {
		return new Syntax("[VERB]")
				.operand(Choices.commands(verbs));
	}

	@Override
	int run(Invocation call) throws UsageException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		if (arguments.operands().size() > 1) {
			throw new UsageException("specify one command");
		}
		if (arguments.operands().isEmpty()) {
			overview(streams.out());
			return OK;
		}
		String name = arguments.operands().get(0);
		Verb verb = verbs.stream().filter(v -> v.name().equals(name)).findFirst().orElseThrow(() -> new UsageException("unknown command " + name));
		streams.out().write(usage(verb));
		return OK;
	}

	private static String usage(Verb verb) {
		Syntax syntax = verb.syntax();
		syntax.spec().parser().separator(" ");
		syntax.spec().usageMessage().width(UNBROKEN).sortOptions(false);
		CommandLine.Help help = new CommandLine(syntax.spec()).setColorScheme(CommandLine.Help.defaultColorScheme(Ansi.OFF)).getHelp();
		StringBuilder text = new StringBuilder("usage: clusterwright " + verb.name() + " " + syntax.synopsis() + "\n\n" + verb.purpose() + "\n\n");
		append(syntax.sectionsBefore(), help, text);
		appendTable(help.optionList(), text);
		append(syntax.sectionsAfter(), help, text);
		return text.toString();
	}

	private static void append(List<Syntax.Section> sections, CommandLine.Help help, StringBuilder text) {
		for (Syntax.Section section : sections) {
			Paragraph.below("", section.text()).forEach(line -> text.append(line).append('\n'));
			appendTable(help.createTextTable(section.rows()).toString(), text);
		}
	}

	private static void appendTable(String table, StringBuilder text) {
		for (String row : table.lines().toList()) {
			Matcher columns = ROW.matcher(row);
			List<String> lines = row.length() > Paragraph.WIDTH && columns.matches()
					? Paragraph.below(columns.group(1), columns.group(2)) : List.of(row);
			lines.forEach(line -> text.append(line).append('\n'));
		}
	}

	private void overview(Output out) {
		out.line("usage: clusterwright                       start the desktop");
		out.line("       clusterwright COMMAND ARGUMENTS...  run a command");
		for (CommandGroup group : CommandGroup.values()) {
			List<Verb> members = group.select(verbs);
			if (!members.isEmpty()) {
				out.line("");
				out.line(group.title() + ":");
				members.forEach(v -> out.line("  %-10s %s".formatted(v.name(), v.purpose())));
			}
		}
		out.line("");
		forEveryCommand().forEach(out::line);
	}

	static List<String> forEveryCommand() {
		return List.of(
				"Every command accepts --stack NAME to override the design's stack: " + String.join(", ", StackName.all()) + ".",
				"FILE is a .cluster design, or - for standard input. Run \"clusterwright help COMMAND\" for details.",
				"Exit code: 0 success; 1 errors, refused or failed; 2 usage or I/O error; 3 plan or drift found differences.");
	}
}
