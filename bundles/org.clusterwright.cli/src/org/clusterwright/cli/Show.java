package org.clusterwright.cli;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.formats.NativeFile;

/** Prints one native file; secrets stay placeholders. */
final class Show extends Verb {
	Show() {
		super("show", "print one generated file");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE [--node N] [PATH]")
				.operand(Choices.DESIGN)
				.text("PATH is the path on the node, such as /etc/hosts. Without PATH, lists the files of each node.")
				.option("--node", "N", "show this node's file; required if it differs between nodes")
				.text("Secrets are always shown as @SECRET(name)@.");
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		if (arguments.operands().isEmpty() || arguments.operands().size() > 2) {
			throw new UsageException("specify one file and one path");
		}
		DesignInput source = DesignInput.read(arguments.operands().get(0), streams);
		// Looking at the files of a dangerous design harms nothing, and the exit code still tells.
		PlannedDesign planned = PlannedDesign.of(source, call.language(), true);
		Optional<Plan> plan = planned.plan(arguments.value("--node"));
		int exit = planned.design().hasErrors() ? FINDINGS : OK;
		if (plan.isEmpty() || exit != OK) {
			FindingReport report = new FindingReport();
			report.add(source.name(), planned.design().findings());
			report.print(streams.err());
		}
		if (plan.isEmpty()) {
			return FINDINGS;
		}
		if (arguments.operands().size() == 1) {
			plan.get().trees().forEach(t -> t.files().forEach(f -> streams.out().line(t.name() + " " + f.path())));
			return exit;
		}
		String path = arguments.operands().get(1);
		return Math.max(exit, print(plan.get(), path.startsWith("/") ? path : "/" + path, streams));
	}

	private static int print(Plan plan, String path, Streams streams) throws UsageException {
		List<NodeTree> having = plan.trees().stream().filter(t -> t.file(path).isPresent()).toList();
		List<String> texts = having.stream().map(t -> t.file(path).map(NativeFile::content).orElseThrow().text()).distinct().toList();
		if (texts.isEmpty()) {
			throw new UsageException("no node has a generated file " + path + "; \"clusterwright show FILE\" lists them");
		}
		if (texts.size() > 1) {
			throw new UsageException(path + " differs between the nodes; add --node with one of " + String.join(", ", having.stream().map(NodeTree::name).toList()));
		}
		streams.out().write(texts.get(0));
		return OK;
	}
}
