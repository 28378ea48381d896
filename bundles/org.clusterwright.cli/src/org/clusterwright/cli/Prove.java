package org.clusterwright.cli;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.core.document.Document;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.prove.Comparison;
import org.clusterwright.prove.Evidence;
import org.clusterwright.prove.Proof;
import org.clusterwright.prove.ProofJson;
import org.clusterwright.prove.ProofReport;
import org.clusterwright.prove.Prover;
import org.clusterwright.prove.Subject;
import org.clusterwright.prove.TestResult.Status;

/** Runs the test plan of a design on practice clusters, and writes the report. */
final class Prove extends Verb {
	private static final String IGNORE = "--ignore-errors";
	private static final SequencedMap<String, List<String>> FORMATS = new LinkedHashMap<>();

	static {
		FORMATS.put("html", List.of("html", "htm"));
		FORMATS.put("md", List.of("md", "markdown", "txt"));
	}

	Prove() {
		super("prove", "boot the design on this machine, run its test plan, and write a report");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE [-o REPORT.html] [--format html|md] [--only TEST...] [--compare OTHER] [--junit FILE] "
				+ "[--json]")
				.operand(Choices.DESIGN)
				.text("Boots the design as a practice cluster and runs its test plan: each node with each fence "
						+ "method, each switch, each network, a migration, a cold start. The report has the evidence "
						+ "beside the prediction. Each test is real, simulated or not provable here, and only real "
						+ "ones can pass. It takes a few minutes; Ctrl+C stops it and leaves nothing behind.")
				.option("-o", "FILE", "the report (default: NAME.proof.html beside the design)")
				.option("--format", "html|md", "the file format (default: from the extension of the -o file)")
				.repeatable("--only", "TEST", "only these tests, such as F1 Q1; F means all fencing tests, and N1 "
						+ "both N1a and N1b")
				.flag("--list", "list the tests, and run none")
				.option("--compare", "OTHER", "say what has changed since OTHER: another design, which is then proven "
						+ "too, or the saved --json output of an earlier run")
				.flag("--ignore-errors", "run even if \"validate\" finds errors, to see what they would do")
				.option("--logs", "DIR", "keep the complete logs of each test in DIR/TEST, where \"clusterwright "
						+ "logs\" can read them")
				.option("--jobs", "N", "how many practice clusters run at once, 1 to 8 (default: from the number of "
						+ "processors)")
				.option("--junit", "FILE", "also write the results as JUnit XML, even if the run fails. Tests that "
						+ "are simulated or not provable are skipped there")
				.flag("--json", "print one JSON object with the results and the evidence")
				.text("The exit code is 1 if a test failed or the design has errors. It is 2 if the tests could not "
						+ "run, or one was inconclusive. The daemons of rhcs3 cannot run here: you "
						+ "get the prediction, and can prove the design with --stack el9.");
	}

	@Override
	Arguments parse(List<String> words) throws UsageException {
		return Arguments.parse(spread(words), syntax());
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		JunitFile junit = new JunitFile(arguments, streams);
		try {
			if (arguments.operands().size() != 1) {
				throw new UsageException("specify one design");
			}
			return run(call, arguments, junit, streams);
		} catch (UsageException | IOException | RuntimeException e) {
			junit.stopped(e instanceof IOException failure ? IoMessages.of(failure) : e instanceof UsageException ? e.getMessage() : e.toString());
			throw e;
		}
	}

	private int run(Invocation call, Arguments arguments, JunitFile junit, Streams streams) throws UsageException, IOException {
		DesignInput source = DesignInput.read(arguments.operands().getFirst(), streams);
		FindingReport findings = new FindingReport();
		Optional<Subject> subject = subject(call, source, arguments, findings);
		Optional<Baseline> baseline = baseline(call, arguments, findings, streams);
		boolean refused = subject.isEmpty() || arguments.value("--compare").isPresent() && baseline.isEmpty();
		if (refused) {
			junit.refused(findings);
		}
		if (arguments.has("--json") && refused) {
			findings.printJson(streams, List.of());
		} else {
			findings.print(streams.err());
		}
		if (refused) {
			if (!arguments.has(IGNORE)) {
				streams.note("nothing was run; to see what these errors would do, add " + IGNORE);
			}
			return FINDINGS;
		}
		List<PlannedTest> tests = chosen(subject.get().tests(), arguments.values("--only"));
		if (arguments.has("--list")) {
			new ProofPrinter(streams.out()).list(subject.get(), tests);
			return OK;
		}
		junit.expect(subject.get().clusterName(), tests);
		return new Run(source, subject.get(), tests, arguments, streams).exitCode(baseline, findings, junit);
	}

	/** {@code --only F1 F2} is {@code --only F1 --only F2}, as long as the words look like tests. */
	private static List<String> spread(List<String> words) {
		List<String> spread = new ArrayList<>();
		for (String word : words) {
			if (spread.size() >= 2 && spread.get(spread.size() - 2).equals("--only") && word.matches("[A-Za-z]([0-9]+[a-zA-Z]?)?,?")) {
				spread.add("--only");
			}
			spread.add(word);
		}
		return spread;
	}

	private static List<PlannedTest> chosen(List<PlannedTest> plan, List<String> options) throws UsageException {
		List<Predicate<PlannedTest>> wanted = new ArrayList<>();
		for (String name : options.stream().flatMap(o -> Stream.of(o.split(","))).toList()) {
			Predicate<PlannedTest> named = t -> Stream.of(t.number(), t.number().replaceFirst("[a-z]$", ""), t.number().substring(0, 1)).anyMatch(name.strip()::equalsIgnoreCase);
			if (plan.stream().noneMatch(named)) {
				throw new UsageException("there is no test " + name + "; the tests are " + String.join(", ", plan.stream().map(PlannedTest::number).toList()));
			}
			wanted.add(named);
		}
		return plan.stream().filter(t -> wanted.isEmpty() || wanted.stream().anyMatch(w -> w.test(t))).toList();
	}

	/** Absent if errors keep it from running. */
	private Optional<Subject> subject(Invocation call, DesignInput source, Arguments arguments, FindingReport findings) throws IOException {
		ParsedDesign design = source.validate(call.language());
		List<Finding> errors = design.findings().stream().filter(Finding::isError).toList();
		findings.add(source.name(), errors);
		boolean runs = errors.isEmpty() || arguments.has(IGNORE) && design.isWhole() && errors.stream().allMatch(f -> f.code().isHazard());
		return runs && design.root().isPresent() ? Optional.of(Subject.of(design, Invocation.languageAsWritten())) : Optional.empty();
	}

	/** What {@code --compare} names: results that were saved, or a design that has yet to be proven. */
	private record Baseline(String name, Optional<Subject> design, List<Comparison.Row> saved) {
	}

	private Optional<Baseline> baseline(Invocation call, Arguments arguments, FindingReport findings, Streams streams) throws UsageException, IOException {
		Optional<String> name = arguments.value("--compare");
		if (name.isEmpty()) {
			return Optional.empty();
		}
		if (!name.get().toLowerCase(Locale.ROOT).endsWith(".json")) {
			return subject(call, DesignInput.read(name.get(), streams), arguments, findings).map(design -> new Baseline(name.get(), Optional.of(design), List.of()));
		}
		List<Comparison.Row> saved = ProofJson.read(new String(Files.readAllBytes(Path.of(name.get())), StandardCharsets.UTF_8))
				.orElseThrow(() -> new UsageException(name.get() + " is not the output of \"clusterwright prove --json\""));
		return Optional.of(new Baseline(name.get(), Optional.empty(), saved));
	}

	/** A command line that has been checked as far as that is possible, since a mistake should not show only after minutes. */
	private static final class Run {
		private final DesignInput source;
		private final Subject subject;
		private final List<PlannedTest> tests;
		private final Arguments arguments;
		private final Streams streams;
		private final Optional<Integer> clusters;
		private final Optional<Path> report;
		private final String format;

		Run(DesignInput source, Subject subject, List<PlannedTest> tests, Arguments arguments, Streams streams) throws UsageException, IOException {
			this.source = source;
			this.subject = subject;
			this.tests = tests;
			this.arguments = arguments;
			this.streams = streams;
			if (arguments.value("--jobs").filter(n -> !n.matches("[1-" + Prover.MOST_CLUSTERS + "]")).isPresent()) {
				throw new UsageException("--jobs must be a number from 1 to " + Prover.MOST_CLUSTERS);
			}
			if (arguments.value(Arguments.OUTPUT).isPresent() && arguments.file().isEmpty()) {
				throw new UsageException("-o needs a file here; standard output has the results");
			}
			clusters = arguments.value("--jobs").map(Integer::valueOf);
			format = arguments.format(FORMATS);
			boolean beside = subject.obstacle().isEmpty() && !source.name().equals(DesignInput.STANDARD_INPUT);
			report = arguments.file().or(() -> Optional.of(source.name()).filter(n -> beside).map(n -> Path.of(n.replaceFirst("\\.cluster$", "") + ".proof." + format)));
			if (report.isPresent()) {
				checkWritable(report.get());
			}
			if (arguments.value("--logs").isPresent()) {
				Files.createDirectories(Path.of(arguments.value("--logs").get()));
			}
		}

		private void checkWritable(Path file) throws UsageException, IOException {
			source.checkOutput(file);
			Path directory = file.toAbsolutePath().getParent();
			if (Files.isDirectory(file) || !(Files.exists(file) ? Files.isWritable(file) : Files.isDirectory(directory) && Files.isWritable(directory))) {
				throw new UsageException("the report cannot be written to " + file + "; choose another file with -o");
			}
		}

		int exitCode(Optional<Baseline> baseline, FindingReport findings, JunitFile junit) throws UsageException, IOException {
			Proof proof;
			Optional<Comparison> comparison = Optional.empty();
			StopSignal signal = new StopSignal();
			try {
				proof = prove(subject, tests, source.name());
				junit.proven(proof);
				if (baseline.isPresent()) {
					comparison = Optional.of(Comparison.of(baseline.get().name(), rows(baseline.get()), proof));
				}
			} catch (InterruptedIOException e) {
				junit.stopped("canceled");
				streams.complain("canceled; the practice clusters were removed, and no report was written");
				streams.err().flush();
				return FAILED;
			} finally {
				signal.close();
			}
			deliver(proof, comparison, findings);
			return !proof.with(Status.FAILED).isEmpty() ? FINDINGS : streams.errors().isEmpty() ? OK : FAILED;
		}

		private List<Comparison.Row> rows(Baseline baseline) throws IOException {
			if (baseline.design().isEmpty()) {
				return baseline.saved();
			}
			Subject other = baseline.design().get();
			List<PlannedTest> same = other.tests().stream().filter(o -> tests.size() == subject.tests().size() || tests.stream().anyMatch(t -> t.what().equals(o.what()))).toList();
			return Comparison.rows(prove(other, same, baseline.name()));
		}

		private Proof prove(Subject design, List<PlannedTest> chosen, String name) throws IOException {
			try (ProofProgress progress = new ProofProgress(streams, chosen.size(), design.obstacle().isEmpty())) {
				progress.begin(name);
				Prover prover = new Prover(design, progress);
				return prover.run(chosen, clusters.orElseGet(prover::usualClusters));
			}
		}

		private void deliver(Proof proof, Optional<Comparison> comparison, FindingReport findings) throws UsageException, IOException {
			boolean json = arguments.has("--json");
			if (!json) {
				new ProofPrinter(streams.out()).print(proof, comparison);
				streams.out().flush();
			}
			if (report.isPresent()) {
				Document document = ProofReport.of(proof, comparison);
				source.deliver((format.equals("html") ? document.html() : document.markdown()).getBytes(StandardCharsets.UTF_8), report, streams);
				streams.note("the report is in " + report.get());
			}
			if (arguments.value("--logs").isPresent()) {
				Evidence.save(proof, Path.of(arguments.value("--logs").get()));
			}
			proof.obstacle().ifPresent(why -> streams.complain("nothing was proven, because " + why
					+ subject.otherStack().map(stack -> "; to prove the design on a current stack, add --stack " + stack).orElse("")));
			proof.unserved().forEach(streams::complain);
			List<String> open = proof.tooBusy().stream().map(r -> r.test().number()).toList();
			if (!open.isEmpty()) {
				streams.complain("this machine was too busy to decide every test, which says nothing about the design; try again with --jobs 1 --only " + String.join(" ", open));
			}
			if (json) {
				findings.printJson(streams, writer -> {
					ProofJson.write(proof, comparison, writer);
					FindingReport.texts(writer, "files", report.map(Path::toString).stream().toList());
				});
			}
		}
	}
}
