package org.clusterwright.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterwright.core.document.SarifLog;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.output.compare.SiteConflicts;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.text.VisibleText;

/** Says what is wrong with designs. */
final class Validate extends Verb {
	Validate() {
		super("validate", "check designs for problems");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE... [--apart] [--json | --sarif]")
				.operands(Choices.DESIGN)
				.text("Prints one line per problem: FILE:LINE:COLUMN: SEVERITY CODE MESSAGE")
				.text("Several designs are also checked against each other: cluster and host names, addresses, MACs, "
						+ "outlets, switch ports and fencing.")
				.flag("--apart", "the clusters are on separate sites: check each design separately")
				.flag("--json", "print the problems as one JSON object instead")
				.flag("--sarif", "print them as SARIF 2.1.0 instead, for code scanning; see docs/test/pipelines.md")
				.text(NodeLogin.ADDRESS_HELP)
				.text("Its line numbers are those of the design that \"import\" makes of it.")
				.with(NodeLogin::addHostOptions);
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		if (arguments.has("--json") && arguments.has("--sarif")) {
			throw new UsageException("--json and --sarif cannot both go to standard output");
		}
		if (arguments.operands().isEmpty()) {
			throw new UsageException("specify at least one file");
		}
		FindingReport report = new FindingReport();
		boolean unread = false;
		Map<String, ParsedDesign> designs = new LinkedHashMap<>();
		for (String file : arguments.operands()) {
			try {
				designs.put(file, RunningNodes.input(file, arguments, call::language, streams).validate(call.language()));
			} catch (IOException e) {
				streams.complain(IoMessages.of(e));
				unread = true;
			}
		}
		Map<String, List<Finding>> clashes = arguments.has("--apart") ? Map.of() : SiteConflicts.clashes(designs);
		designs.forEach((file, design) -> {
			report.add(file, design.findings());
			report.add(file, clashes.getOrDefault(file, List.of()));
		});
		if (arguments.has("--json")) {
			report.printJson(streams, List.of());
		} else if (arguments.has("--sarif")) {
			SarifLog log = new SarifLog(Path.of("").toAbsolutePath());
			designs.forEach((file, design) -> log.add(file, design.text(),
					Stream.concat(design.findings().stream(), clashes.getOrDefault(file, List.of()).stream()).toList()));
			log.json(Version.version(), streams.errors()).lines().map(VisibleText::escaped).forEach(streams.out()::line);
		} else {
			report.printAll(streams.out());
		}
		return unread ? FAILED : report.hasErrors() ? FINDINGS : OK;
	}
}
