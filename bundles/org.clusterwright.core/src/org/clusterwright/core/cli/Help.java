package org.clusterwright.core.cli;

import java.util.ArrayList;
import java.util.List;
import org.clusterwright.model.catalog.StackName;

/** Says what the verbs do. */
final class Help implements Verb {
	private final List<Verb> others;

	Help(List<Verb> others) {
		this.others = others;
	}

	@Override
	public String name() {
		return "help";
	}

	@Override
	public String synopsis() {
		return "[VERB]";
	}

	@Override
	public String purpose() {
		return "show help for a command";
	}

	@Override
	public String details() {
		return "";
	}

	@Override
	public int run(List<String> words, Streams streams) throws UsageException {
		Arguments arguments = Arguments.parse(words, this);
		if (arguments.operands().size() > 1) {
			throw new UsageException("specify one command");
		}
		if (arguments.operands().isEmpty()) {
			overview(streams.out());
			return OK;
		}
		String name = arguments.operands().get(0);
		Verb verb = name.equals(name()) ? this : others.stream().filter(v -> v.name().equals(name)).findFirst().orElseThrow(() -> new UsageException("unknown command " + name));
		streams.out().write("usage: clusterwright " + verb.name() + " " + verb.synopsis() + "\n\n" + verb.purpose() + "\n\n" + verb.details());
		return OK;
	}

	private void overview(Output out) {
		out.line("usage: clusterwright                       start the desktop");
		out.line("       clusterwright COMMAND ARGUMENTS...  run a command");
		List<Verb> all = new ArrayList<>(others);
		all.add(this);
		for (CommandGroup group : CommandGroup.values()) {
			List<Verb> members = group.select(all);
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
