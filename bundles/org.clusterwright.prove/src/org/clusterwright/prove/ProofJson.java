package org.clusterwright.prove;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.clusterwright.model.text.WordList;
import org.clusterwright.prove.TestResult.Status;
import org.clusterwright.prove.trial.TestRun.Moment;

/** A proof for machines, and for comparing with a later one. */
public final class ProofJson {
	private record Saved(List<SavedTest> tests) {
	}

	private record SavedTest(String number, String what, String aim, String result, List<SavedFault> faults, Outcome measured, Outcome predicted) {
	}

	private record SavedFault(String text) {
	}

	private record Outcome(String summary, Double seconds, boolean busy) {
	}

	private final JsonWriter json;

	private ProofJson(JsonWriter json) {
		this.json = json;
	}

	/** Adds its names and values to an open object. */
	public static void write(Proof proof, Optional<Comparison> comparison, JsonWriter json) throws IOException {
		ProofJson out = new ProofJson(json);
		json.name("cluster").value(proof.cluster()).name("stack").value(proof.stack()).name("sha256").value(proof.checksum());
		json.name("begun").value(proof.begun().toString()).name("seconds").value(proof.took().toSeconds());
		json.name("passed").value(proof.with(Status.PASSED).size()).name("failed").value(proof.with(Status.FAILED).size());
		out.texts("limits", Stream.concat(proof.warnings().stream(), proof.limits().stream()).toList());
		json.name("tests").beginArray();
		for (TestResult result : proof.results()) {
			out.test(result);
		}
		json.endArray();
		if (comparison.isPresent()) {
			out.texts("changes", comparison.get().changes());
		}
	}

	private void test(TestResult result) throws IOException {
		json.beginObject().name("number").value(result.test().number()).name("what").value(result.test().what()).name("aim").value(result.test().aim());
		json.name("basis").value(WordList.id(result.basis().kind())).name("why").value(result.basis().why()).name("result").value(WordList.id(result.status()));
		json.name("faults").beginArray();
		for (Fault fault : result.faults()) {
			json.beginObject().name("kind").value(WordList.id(fault.kind())).name("text").value(fault.text()).endObject();
		}
		json.endArray();
		if (result.forecast().isPresent()) {
			json.name("predicted").beginObject();
			outcome(result.forecast().get().summary(), result.forecast().get().times());
			json.endObject();
		}
		if (result.recording().isPresent()) {
			measured(result.account(), result.recording().get().isSlow());
		}
		texts("differences", result.differences());
		texts("notes", Stream.concat(result.caveat().stream(), result.notes().stream()).toList());
		json.endObject();
	}

	private void measured(Account account, boolean busy) throws IOException {
		json.name("measured").beginObject();
		outcome(account.summary(), account.times());
		json.name("busy").value(busy);
		texts("poweredOff", account.poweredOff());
		json.name("services").beginArray();
		for (Account.Whereabouts service : account.services()) {
			json.beginObject().name("name").value(service.name());
			texts("before", service.before());
			texts("after", service.after());
			json.endObject();
		}
		json.endArray().name("timeline").beginArray();
		for (Moment moment : account.moments()) {
			json.beginObject().name("seconds").value(moment.seconds()).name("what").value(moment.what()).endObject();
		}
		json.endArray();
		texts("log", account.log());
		json.endObject();
	}

	private void outcome(String summary, Times times) throws IOException {
		json.name("summary").value(summary);
		seconds("lost", times.lost());
		seconds("fenced", times.fenced());
		seconds("recovered", times.recovered());
		seconds("seconds", times.total());
	}

	private void seconds(String name, OptionalLong millis) throws IOException {
		if (millis.isPresent()) {
			json.name(name).value(Math.round(millis.getAsLong() / 100.0) / 10.0);
		}
	}

	private void texts(String name, List<String> texts) throws IOException {
		json.name(name).beginArray();
		for (String text : texts) {
			json.value(text);
		}
		json.endArray();
	}

	/** What {@link #write} wrote; absent if the text is anything else. */
	public static Optional<List<Comparison.Row>> read(String text) {
		Saved saved;
		try {
			saved = new Gson().fromJson(text, Saved.class);
		} catch (JsonParseException | NumberFormatException e) {
			return Optional.empty();
		}
		if (saved == null || saved.tests() == null) {
			return Optional.empty();
		}
		List<Comparison.Row> rows = new ArrayList<>();
		saved.tests().forEach(test -> row(test).ifPresent(rows::add));
		return rows.size() == saved.tests().size() ? Optional.of(rows) : Optional.empty();
	}

	private static Optional<Comparison.Row> row(SavedTest test) {
		if (test == null || test.number() == null || test.what() == null || test.aim() == null || test.faults() == null || test.faults().contains(null)) {
			return Optional.empty();
		}
		return List.of(Status.values()).stream().filter(s -> WordList.id(s).equals(test.result())).findFirst().map(status -> {
			Optional<Outcome> outcome = Optional.ofNullable(status == Status.NOT_RUN ? test.predicted() : test.measured());
			Optional<String> text = status == Status.NOT_RUN ? outcome.map(Outcome::summary) : test.faults().stream().findFirst().map(SavedFault::text);
			OptionalLong millis = outcome.map(Outcome::seconds).map(s -> OptionalLong.of(Math.round(s * 1000))).orElse(OptionalLong.empty());
			return new Comparison.Row(test.number(), test.what(), test.aim(), status, text.orElse(""), millis, outcome.filter(Outcome::busy).isPresent());
		});
	}
}
