package org.clusterwright.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.clusterwright.apply.offline.ChangeProcedure;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.model.effective.EffectiveCluster;

/** Writes the runbook or the test plan of a design. */
final class RunbookVerb extends Verb {
	private static final SequencedMap<String, List<String>> FORMATS = new LinkedHashMap<>();

	static {
		FORMATS.put("md", List.of("md", "markdown", "txt"));
		FORMATS.put("html", List.of("html", "htm"));
	}

	RunbookVerb() {
		super("runbook", "write the runbook or the test plan");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE [--test-plan | --since OLD] [--format html|md] [-o FILE]")
				.operand(Choices.DESIGN)
				.text("Prints the runbook of a design, or writes it to a file. It contains no passwords.")
				.flag("--test-plan", "write the test plan instead: fencing and network tests, with space for the "
						+ "results")
				.option("--since", "OLD", "write a change procedure instead: the steps from the design OLD to this "
						+ "one")
				.option("-o", "FILE", "the file to write")
				.option("--format", "html|md", "html (a single printable file) or md (default: from the extension of "
						+ "the -o file, otherwise md)")
				.text("A design with errors has no runbook; the errors are printed and the exit code is 1.");
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		if (arguments.has("--test-plan") && arguments.value(EarlierDesign.OPTION).isPresent()) {
			throw new UsageException("--test-plan cannot be combined with " + EarlierDesign.OPTION);
		}
		if (arguments.operands().size() != 1) {
			throw new UsageException("specify one file");
		}
		Optional<Path> file = arguments.file();
		String format = arguments.format(FORMATS);
		DesignInput source = DesignInput.read(arguments.operands().get(0), streams);
		PlannedDesign planned = EarlierDesign.isGiven(arguments) ? PlannedDesign.forChange(source, call.language())
				: PlannedDesign.of(source, call.language(), true);
		Optional<Plan> plan = planned.planOrErrors(source, streams);
		if (plan.isEmpty()) {
			return FINDINGS;
		}
		EffectiveCluster cluster = planned.cluster();
		Optional<ChangeProcedure> change = EarlierDesign.procedure(arguments, planned.design(), call.language(), streams);
		if (change.filter(procedure -> !procedure.obstacles().isEmpty()).isPresent()) {
			return FINDINGS;
		}
		Document document = change.map(c -> c.document(cluster, plan.get())).orElseGet(() -> arguments.has("--test-plan")
				? Manuals.testPlan(cluster, plan.get()) : Manuals.runbook(cluster, plan.get(), Optional.empty()));
		byte[] text = (format.equals("html") ? document.html() : document.markdown()).getBytes(StandardCharsets.UTF_8);
		source.deliver(text, file, streams);
		// A cluster that has a danger needs its runbook for emergencies.
		return change.isEmpty() && planned.design().hasErrors() ? FINDINGS : OK;
	}
}
