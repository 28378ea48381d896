package org.clusterwright.prove.trial;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.files.FileReplacement;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.prove.trial.TestRun.Moment;
import org.clusterwright.prove.trial.TestRun.Verdict;

/** All test runs of a cluster, kept beside its design in {@code NAME.tests.json}, and as a document for people in {@code NAME.tests.html}: the table of the test plan with results, then each run with its times and log. */
public final class TestReport {
	private static final Gson GSON = new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();
	private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneId.systemDefault());

	/** As it is written; gson knows no {@link Instant}. */
	private record Kept(String number, String what, String aim, String place, String begun, String by, String verdict, List<String> reasons, List<Moment> moments, List<String> log) {
		static Kept of(TestRun run) {
			return new Kept(run.number(), run.what(), run.aim(), run.place(), run.begun().toString(), run.by(), run.verdict().name(), run.reasons(), run.moments(), run.log());
		}

		TestRun run() {
			return new TestRun(number, what, aim, place, Instant.parse(begun), by, Verdict.valueOf(verdict), reasons, moments, log);
		}
	}

	private record All(String cluster, List<Kept> runs) {
	}

	private final Path data;
	private final Path document;

	public TestReport(Path design) {
		String name = design.getFileName().toString().replaceFirst("\\.cluster$", "");
		data = design.resolveSibling(name + ".tests.json");
		document = design.resolveSibling(name + ".tests.html");
	}

	/** What people read. */
	public Path document() {
		return document;
	}

	/** @throws IOException also when the file is none of ours: it is not replaced then */
	public List<TestRun> runs() throws IOException {
		if (!Files.exists(data)) {
			return List.of();
		}
		try {
			All all = GSON.fromJson(Files.readString(data), All.class);
			return all.runs().stream().map(Kept::run).toList();
		} catch (JsonParseException | IllegalArgumentException | NullPointerException | DateTimeException e) {
			throw new IOException(data + " is not a test report; move it aside and try again", e);
		}
	}

	/** Adds a run, and writes the report anew. */
	public void add(String cluster, List<PlannedTest> plan, TestRun run) throws IOException {
		List<TestRun> all = new ArrayList<>(runs());
		all.add(run);
		FileReplacement.put(data, (GSON.toJson(new All(cluster, all.stream().map(Kept::of).toList())) + "\n").getBytes(StandardCharsets.UTF_8));
		FileReplacement.put(document, of(cluster, plan, all).html().getBytes(StandardCharsets.UTF_8));
	}

	/** The report of these runs. */
	public static Document of(String cluster, List<PlannedTest> plan, List<TestRun> runs) {
		DocumentBuilder out = new DocumentBuilder();
		out.chapter("Results");
		out.table(List.of("Test", "What was done", "What it proves", "Result", "When"), Stream.concat(plan.stream(), runs.stream().filter(r -> plan.stream().noneMatch(p -> p.number().equals(r.number())))
				.map(r -> new PlannedTest(r.number(), r.what(), r.aim(), Optional.empty())).distinct()).map(t -> row(t, last(t, runs))).toList());
		out.chapter("Details");
		runs.stream().sorted(Comparator.comparing(TestRun::begun).reversed()).forEach(r -> run(out, r));
		return out.build("Test report for " + cluster, runs.size() + (runs.size() == 1 ? " test" : " tests"));
	}

	private static Optional<TestRun> last(PlannedTest test, List<TestRun> runs) {
		return runs.stream().filter(r -> r.number().equals(test.number())).max(Comparator.comparing(TestRun::begun));
	}

	private static List<String> row(PlannedTest test, Optional<TestRun> run) {
		return List.of(RichText.plain(test.number()), RichText.plain(test.what()), RichText.plain(test.aim()), run.map(r -> "**" + word(r) + "**").orElse("not yet"), run.map(r -> DAY.format(r.begun())).orElse(""));
	}

	private static String word(TestRun run) {
		return (run.verdict() == Verdict.UNPROVEN ? "not proven" : run.verdict().name().toLowerCase(Locale.ROOT)) + (run.place().equals("SITE") ? "" : ", on the practice cluster");
	}

	private static void run(DocumentBuilder out, TestRun run) {
		out.section(run.number() + ": " + run.what() + ", " + DAY.format(run.begun()));
		out.text("**" + word(run) + "**. Run by " + RichText.plain(run.by()) + ". Expected: " + RichText.plain(run.aim()) + ".");
		out.items(run.reasons().stream().map(RichText::plain).toList());
		evidence(out, run);
	}

	/** What happened in a run, and what the nodes logged. */
	public static void evidence(DocumentBuilder out, TestRun run) {
		out.table(List.of("After", "What happened"), run.moments().stream().map(m -> List.of(m.seconds() + "\u00a0s", RichText.plain(m.what()))).toList());
		if (!run.log().isEmpty()) {
			out.file("The nodes logged:", String.join("\n", run.log()));
		}
	}
}
