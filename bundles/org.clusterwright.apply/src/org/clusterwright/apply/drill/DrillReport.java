package org.clusterwright.apply.drill;

import static org.clusterwright.core.document.RichText.plain;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.apply.drill.DrillTests.Status;
import org.clusterwright.apply.drill.DrillTests.Test;
import org.clusterwright.apply.state.Design;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.JunitSuite;
import org.clusterwright.core.document.JunitSuite.Case;
import org.clusterwright.core.document.JunitSuite.Outcome;
import org.clusterwright.core.files.FileReplacement;
import org.clusterwright.core.files.Sha256;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.status.live.Place;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

/** The record of a drill that has ended: a page for people, JSON, and JUnit XML. */
public final class DrillReport {
	private static final int FORMAT_VERSION = 1;
	private static final DateTimeFormatter IN_NAMES = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT)
			.withZone(ZoneOffset.UTC);
	private static final String NOT_SHOWN = "A drill does not show what happens after a crash under load, or when a "
			+ "cable, a switch, a power feed or the quorum device fails. It tries neither a second fence method, a "
			+ "watchdog nor the routers between the clients and the nodes, and it does not prove that no write is "
			+ "lost.";

	private final Design design;
	private final DrillRecord record;
	private final Place place;
	private final boolean hasDesignFile;
	private final List<Test> moves;
	private final List<Test> restarts;
	private final List<PlannedTest> leftToPeople;

	/** @param hasDesignFile false if the design was only read from the running cluster */
	public DrillReport(Design design, boolean hasDesignFile, DrillRecord record, Place place) {
		this.hasDesignFile = hasDesignFile;
		this.design = design;
		this.record = record;
		this.place = place;
		DrillTests tests = new DrillTests(design, record);
		moves = tests.moves();
		restarts = tests.restarts();
		leftToPeople = tests.leftToPeople();
	}

	/** Before a drill, so that it does not run in vain. */
	public static void prepare(Path folder) throws IOException {
		try {
			Files.delete(Files.createTempFile(Files.createDirectories(folder), ".drill", ""));
		} catch (IOException e) {
			throw new IOException("the drill's report cannot be written to " + folder + "; choose another folder", e);
		}
	}

	/** Returns the page, the JSON and the XML. Their names have the time, so no earlier report is replaced. */
	public List<Path> write(Path folder) throws IOException {
		String name = design.name().replaceAll("[^\\w.-]", "_") + "-drill-" + IN_NAMES.format(record.ended());
		List<Path> files = Stream.of(".html", ".json", ".xml").map(ending -> folder.resolve(name + ending)).toList();
		List<String> texts = List.of(html(),
				new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().serializeNulls().create().toJson(json())
						+ "\n", junit());
		for (int i = 0; i < files.size(); i++) {
			FileReplacement.put(files.get(i), texts.get(i).getBytes(StandardCharsets.UTF_8));
		}
		return files;
	}

	private List<Test> all() {
		return Stream.concat(restarts.stream(), moves.stream()).toList();
	}

	private long count(Status status) {
		return all().stream().filter(test -> test.status() == status).count();
	}

	public DrillOutcome outcome() {
		if (record.isCanceled()) {
			return DrillOutcome.CANCELED;
		} else if (!record.failure().isEmpty() || count(Status.FAILED) > 0) {
			return DrillOutcome.FAILED;
		}
		return gaps().isEmpty() ? DrillOutcome.PASSED : DrillOutcome.INCOMPLETE;
	}

	/** A sentence for each test that has no result. */
	private List<String> unchecked() {
		List<String> sentences = new ArrayList<>();
		for (Test test : all()) {
			if (test.status() == Status.NOT_CHECKED || test.status() == Status.NOT_TRIED) {
				sentences.add(line(test));
			}
		}
		if (moves.isEmpty()) {
			sentences.add("There was no service to test.");
		}
		return sentences;
	}

	private static String line(Test test) {
		return test.title() + ": " + test.status().label() + (test.detail().isEmpty() ? "" : " (" + test.detail() + ")")
				+ ".";
	}

	/** What keeps a drill without a failure from passing, in sentences. */
	public List<String> gaps() {
		return Stream.concat(unchecked().stream(), record.readinessWarnings().stream()).toList();
	}

	/** In sentences. */
	public String summary() {
		List<String> counts = new ArrayList<>();
		for (Status status : Status.values()) {
			if (count(status) > 0 || status == Status.PASSED) {
				counts.add(count(status) + " " + status.label());
			}
		}
		int warnings = record.readinessWarnings().size();
		return "The drill " + outcome().predicate + (place == Place.PRACTICE ? ", on the practice cluster" : "")
				+ ". Its tests: " + String.join(", ", counts) + "."
				+ (warnings == 0 ? "" : " Open readiness warnings: " + warnings + ".");
	}

	private Optional<String> checksum() {
		return hasDesignFile ? Optional.of(Sha256.of(design.textWithoutPasswords().getBytes(StandardCharsets.UTF_8)))
				: Optional.empty();
	}

	private String html() {
		DocumentBuilder out = new DocumentBuilder();
		if (outcome() == DrillOutcome.INCOMPLETE) {
			out.warn("**" + plain(summary()) + "**");
		} else {
			out.verdict(outcome() == DrillOutcome.PASSED, plain(summary()));
		}
		if (!record.failure().isEmpty() && !record.isCanceled()) {
			out.file("It has stopped here:", record.failure());
		}
		out.text(plain(record.who() + " ran \"" + record.job() + "\" from " + record.started() + " to " + record.ended()
				+ "." + checksum().map(sum -> " The design's SHA-256, without its passwords, is " + sum + ".")
						.orElse("")));
		if (outcome() == DrillOutcome.INCOMPLETE && !unchecked().isEmpty()) {
			out.chapter("Not checked").items(unchecked().stream().map(sentence -> plain(sentence)).toList());
		}
		if (!record.readinessWarnings().isEmpty()) {
			out.chapter("Open readiness warnings")
					.items(record.readinessWarnings().stream().map(sentence -> plain(sentence)).toList());
		}
		out.chapter("Services");
		out.text("An outage lasts from the moment that a service's address or port leaves its node, until all of its "
				+ "ports answer another node as they did before. The prediction is that of `what-if`. A test shows no "
				+ "more than its last column says: a port that accepts a connection may still serve nobody.");
		out.table(List.of("Move", "Result", "Outage", "Predicted", "What was seen"), moves.stream()
				.map(test -> List.of(plain(test.title()), "**" + test.status().label() + "**",
						test.result().map(ClientResult::outage).orElse(""), test.predicted().isEmpty() ? ""
								: Math.round(test.predicted().getAsLong() / 1000.0) + " s", plain(test.detail())))
				.toList());
		out.chapter("Nodes");
		if (restarts.isEmpty()) {
			out.text("No node was fenced.");
		}
		out.table(List.of("Test", "Result", "Evidence"), restarts.stream().map(test -> List.of(plain(test.title()),
				"**" + test.status().label() + "**", plain(test.detail()))).toList());
		if (!record.leftOut().isEmpty()) {
			out.chapter("Left out").items(record.leftOut().stream().map(sentence -> plain(sentence)).toList());
		}
		out.chapter("Tests that remain a person's job").text(NOT_SHOWN);
		out.table(List.of("Test", "What you do", "What it proves", "Result"), leftToPeople.stream()
				.map(test -> List.of(plain(test.number()), plain(test.what()), plain(test.aim()), "not yet")).toList());
		out.fields("Accepted by", "Date");
		return out.build("Drill report for " + design.name(), place + ", " + record.ended()).html();
	}

	public JsonObject json() {
		JsonObject json = new JsonObject();
		json.addProperty("formatVersion", FORMAT_VERSION);
		json.addProperty("cluster", design.name());
		json.addProperty("place", place.name().toLowerCase(Locale.ROOT));
		json.addProperty("designSha256", checksum().orElse(null));
		json.addProperty("job", record.job());
		json.addProperty("who", record.who());
		json.addProperty("started", record.started().toString());
		json.addProperty("ended", record.ended().toString());
		json.addProperty("outcome", outcome().id());
		json.addProperty("failure", record.failure());
		json.add("unchecked", new Gson().toJsonTree(unchecked()));
		json.add("readinessWarnings", new Gson().toJsonTree(record.readinessWarnings()));
		json.add("moves", json(moves));
		json.add("nodes", json(restarts));
		json.add("leftOut", new Gson().toJsonTree(record.leftOut()));
		JsonArray manual = new JsonArray();
		for (PlannedTest test : leftToPeople) {
			JsonObject one = new JsonObject();
			one.addProperty("number", test.number());
			one.addProperty("what", test.what());
			one.addProperty("proves", test.aim());
			manual.add(one);
		}
		json.add("leftToPeople", manual);
		return json;
	}

	private static JsonArray json(List<Test> tests) {
		JsonArray array = new JsonArray();
		for (Test test : tests) {
			JsonObject one = test.result().map(ClientResult::json).orElseGet(JsonObject::new);
			one.addProperty("title", test.title());
			one.addProperty("node", test.node());
			one.addProperty("status", test.status().id());
			one.addProperty("detail", test.detail());
			if (!test.service().isEmpty()) {
				one.addProperty("service", test.service());
				one.addProperty("predictedSeconds", test.predicted().isEmpty() ? null
						: test.predicted().getAsLong() / 1000.0);
			}
			array.add(one);
		}
		return array;
	}

	private String junit() {
		List<Case> cases = new ArrayList<>();
		// A failed safety check has no row of its own.
		cases.add(new Case("the drill runs to its end", 0, record.failure().isEmpty() ? Outcome.PASSED
				: record.isCanceled() ? Outcome.ERROR : Outcome.FAILURE, outcome().id(),
				record.failure().lines().findFirst().orElse(""), record.failure()));
		for (Test test : all()) {
			Outcome outcome = test.status() == Status.PASSED ? Outcome.PASSED
					: test.status() == Status.FAILED ? Outcome.FAILURE : Outcome.SKIPPED;
			cases.add(new Case(cases.size() + " " + test.title(),
					test.result().map(result -> Math.round(result.outageSeconds() * 1000)).orElse(0L), outcome, "",
					test.status().label() + (test.detail().isEmpty() ? "" : ": " + test.detail()), ""));
		}
		leftToPeople.forEach(test -> cases.add(new Case(test.number() + " " + test.what(), 0, Outcome.SKIPPED, "",
				"a person's job", "")));
		// A suite whose tests are only skipped would count as green.
		cases.add(new Case("the drill is complete", 0, switch (outcome()) {
		case PASSED -> Outcome.PASSED;
		case INCOMPLETE -> Outcome.ERROR;
		case FAILED, CANCELED -> Outcome.SKIPPED;
		}, outcome() == DrillOutcome.INCOMPLETE ? outcome().id() : "", summary(), String.join("\n", gaps())));
		Map<String, String> properties = new HashMap<>(Map.of("job", record.job(), "outcome", outcome().id()));
		checksum().ifPresent(sum -> properties.put("sha256", sum));
		// A test that has passed can have no message, so only the output says how deep it went.
		List<String> output = new ArrayList<>(List.of(summary()));
		all().forEach(test -> output.add(line(test)));
		output.addAll(record.readinessWarnings());
		output.add(NOT_SHOWN);
		output.addAll(record.leftOut());
		return new JunitSuite(design.name(), record.started(), Duration.between(record.started(), record.ended()),
				properties, cases, String.join("\n", output)).xml();
	}
}
