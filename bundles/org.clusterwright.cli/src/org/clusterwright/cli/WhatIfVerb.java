package org.clusterwright.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.diagram.whatif.Matrix;
import org.clusterwright.core.diagram.whatif.Predictions;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Spelling;

/** Predicts what happens when parts fail. */
final class WhatIfVerb extends Verb {
	private static final String PAIRS = "--pairs";
	private static final String LIST = "--list";
	private static final String COLD_START = "--cold-start";
	private static final String MOVE = "--move";
	private static final String JSON = "--json";

	WhatIfVerb() {
		super("what-if", "predict what happens when a part fails, and how long it takes");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE [PART...] [--pairs] [--cold-start] [--move SERVICE] [--list] [--json]")
				.operand(Choices.DESIGN)
				.text("Without parts, lists every single failure with its effect on quorum, fencing, DRBD and "
						+ "services, worst first. With parts, shows the timeline of their failing at the same "
						+ "moment.")
				.row("PART", "NODE (it hangs), NODE/power, NODE/bmc, NODE/SUPPLY, NODE/NIC, NODE/NIC/cable, "
						+ "NODE/NETWORK, NODE/corosync, NODE/DISK, SWITCH, PDU, NETWORK, quorum-device")
				.flag("--list", "list the design's parts")
				.flag("--pairs", "list the pairs of failures that are worse than either alone")
				.flag("--cold-start", "start the cluster after a full stop, with the given parts broken")
				.option("--move", "SERVICE", "move a service or guest to the node given as PART")
				.flag("--json", "print one object, with every prediction in full")
				.text("This breaks nothing. A design with errors is predicted as far as possible; the errors are "
						+ "printed and the exit code is 1. The outcome does not affect the exit code.")
				.text(NodeLogin.ADDRESS_HELP)
				.with(NodeLogin::addHostOptions);
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		check(arguments);
		DesignInput source = RunningNodes.input(arguments.operands().getFirst(), arguments, call::language, streams);
		ParsedDesign design = source.validate(call.language());
		List<Finding> errors = design.findings().stream().filter(Finding::isError).toList();
		FindingReport report = new FindingReport();
		report.add(source.name(), errors);
		report.print(streams.err());
		Optional<EffectiveCluster> cluster = design.root().filter(r -> !design.hasSyntaxErrors()).map(Stacks::effective).filter(c -> !c.nodes().isEmpty());
		if (cluster.isEmpty()) {
			return FINDINGS;
		}
		print(cluster.get(), arguments, new WhatIfPrinter(streams.out(), arguments.has(JSON),
				new PairProgress(streams, System::nanoTime)));
		return errors.isEmpty() ? OK : FINDINGS;
	}

	private static void check(Arguments arguments) throws UsageException {
		if (arguments.operands().isEmpty()) {
			throw new UsageException("specify a file");
		}
		List<String> modes = Stream.of(PAIRS, LIST, COLD_START, MOVE).filter(m -> arguments.has(m) || arguments.value(m).isPresent()).toList();
		if (modes.size() > 1) {
			throw new UsageException(modes.get(0) + " and " + modes.get(1) + " cannot be combined");
		}
		if (arguments.operands().size() > 1 && (arguments.has(PAIRS) || arguments.has(LIST))) {
			throw new UsageException(modes.getFirst() + " takes no parts");
		}
	}

	private static void print(EffectiveCluster cluster, Arguments arguments, WhatIfPrinter printer) throws UsageException {
		List<Part> parts = new ArrayList<>();
		for (String name : arguments.operands().subList(1, arguments.operands().size())) {
			parts.add(part(cluster, name));
		}
		if (arguments.has(LIST)) {
			printer.parts(Parts.of(cluster).all());
		} else if (arguments.has(COLD_START)) {
			printer.timeline(cluster, Predictions.of(cluster).coldStart(parts));
		} else if (arguments.value(MOVE).isPresent()) {
			printer.timeline(cluster, move(cluster, arguments.value(MOVE).get(), parts));
		} else if (!parts.isEmpty()) {
			printer.timeline(cluster, Predictions.of(cluster).failure(parts));
		} else {
			printer.matrix(cluster, arguments.has(PAIRS));
		}
	}

	private static Prediction move(EffectiveCluster cluster, String name, List<Part> parts) throws UsageException {
		List<EffectiveService> services = Predictions.of(cluster).services();
		EffectiveService service = services.stream().filter(s -> s.name().value().equals(name) || s.id().equals(name)).findFirst().orElseThrow(() -> new UsageException(
				"the design has no service or guest " + name + " that can move" + hint(name, services.stream().map(s -> s.name().value()).toList())));
		if (parts.size() != 1 || parts.getFirst().kind() != Part.Kind.NODE) {
			throw new UsageException("specify the node to move " + name + " to");
		}
		return Predictions.of(cluster).migration(service, parts.getFirst().node().orElseThrow());
	}

	private static Part part(EffectiveCluster cluster, String name) throws UsageException {
		List<Part> all = Matrix.singleParts(cluster);
		return all.stream().filter(p -> p.name().equals(name)).findFirst().or(() -> byOtherName(cluster, name))
				.or(() -> Parts.of(cluster).standIn(name)).orElseThrow(
				() -> new UsageException("the design has no part " + name + hint(name, all.stream().map(Part::name).toList()) + " (--list shows all parts)"));
	}

	/** A node's short name and host name stand for it as well. */
	private static Optional<Part> byOtherName(EffectiveCluster cluster, String name) {
		String first = name.split("/", -1)[0];
		return cluster.nodes().stream().filter(n -> n.shortName().value().equals(first) || n.hostName().value().equals(first)).findFirst()
				.flatMap(n -> Parts.of(cluster).named(n.name().value() + name.substring(first.length())));
	}

	private static String hint(String name, List<String> known) {
		return known.stream().filter(k -> k.endsWith("/" + name)).findFirst().or(() -> Spelling.nearest(name, known, 1).stream().findFirst()).map(k -> "; did you mean " + k + "?").orElse("");
	}
}
