package org.clusterwright.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.imports.ImportedFile;
import org.clusterwright.core.imports.ImportedLine;
import org.clusterwright.core.imports.ImportedLine.Outcome;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.stacks.StackChoice;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.WordList;
import org.clusterwright.remote.local.LocalMachine;

import com.google.gson.stream.JsonWriter;

/** Prints the report of an import. {@code file} is where the design was written. */
record ImportPrinter(ImportedDesign design, Optional<Path> file, Streams streams) {
	private static final int NOTES_PER_FILE = 10;
	private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}]");
	private static final List<Outcome> SUMMARY = List.of(Outcome.UNDERSTOOD, Outcome.DERIVED, Outcome.KEPT_RAW, Outcome.LEFT_ALONE, Outcome.CONTRADICTED, Outcome.LEFT_OUT);

	/** Names and values come from other people's files and must not control the terminal. */
	static String printable(String text) {
		return CONTROL.matcher(text).replaceAll("?");
	}

	void text(boolean everyLine, boolean secretsSaved) {
		if (everyLine) {
			// Standard output is free once the design goes to a file.
			everyLine(file.isPresent() ? streams.out() : streams.err());
		} else {
			notes();
		}
		summary();
		if (design.resources().all() > 0) {
			streams.note(design.resources().sentence());
		}
		design.notes().stream().filter(n -> n.kind() == ImportNote.Kind.TRUNCATED).limit(NOTES_PER_FILE)
				.forEach(n -> streams.warn(printable(n.file()) + " is truncated, so the design may be incomplete"));
		design.stack().filter(s -> s.guessed() || s.versions().isPresent())
				.ifPresent(s -> streams.note((s.guessed() ? "guessed" : "chose") + " the stack " + s.name() + ": " + s.reason() + ". To choose another, add --stack NAME"));
		design.missingParts().forEach(message -> streams.note(printable(message)));
		passwords(secretsSaved);
		long errors = design.findings().stream().filter(Finding::isError).count();
		long warnings = design.findings().stream().filter(f -> f.severity() == Severity.WARNING).count();
		if (errors + warnings > 0) {
			streams.note("the design has " + WordList.count(errors, "error") + " and " + WordList.count(warnings, "warning")
					+ file.map(f -> "; to see them: clusterwright validate "
							+ LocalMachine.current().quote(f.toString())).orElse(""));
		}
	}

	private void everyLine(Output out) {
		Stream<String> lines = design.files().stream().flatMap(f -> f.lines().stream().map(l -> line(f.file().name(), l.place(), l.outcome(), l.explanation())));
		Stream.concat(lines, design.notes().stream().map(ImportPrinter::line)).distinct().forEach(out::line);
	}

	private void notes() {
		design.notes().stream().collect(Collectors.groupingBy(ImportNote::file, LinkedHashMap::new, Collectors.toList())).forEach((name, notes) -> {
			List<String> lines = notes.stream().map(ImportPrinter::line).distinct().toList();
			lines.stream().limit(NOTES_PER_FILE).forEach(streams.err()::line);
			if (lines.size() > NOTES_PER_FILE) {
				streams.err().line(printable(name) + ": " + (lines.size() - NOTES_PER_FILE) + " more; --report lists them all");
			}
		});
	}

	private void summary() {
		List<String> counts = new ArrayList<>();
		for (Outcome outcome : SUMMARY) {
			long lines = design.files().stream().mapToLong(f -> f.count(outcome)).sum();
			if (lines > 0) {
				counts.add((counts.isEmpty() ? WordList.count(lines, "line") : lines) + " " + outcome.label());
			}
		}
		streams.note("imported " + WordList.count(design.files().size(), "file") + (counts.isEmpty() ? "" : ": " + String.join(", ", counts)));
	}

	private void passwords(boolean saved) {
		if (!masked().isEmpty()) {
			streams.note(WordList.count(masked().size(), "password") + " masked in the source; you will have to supply " + String.join(", ", masked()));
		}
		if (!design.passwords().isEmpty() && !saved) {
			streams.note(WordList.count(design.passwords().size(), "password") + " kept out of the design; to save passwords, add --secrets FILE");
		}
	}

	private List<String> masked() {
		return design.secrets().keySet().stream().filter(n -> DesignDraft.isMasked(design.secrets().get(n))).toList();
	}

	void json() throws IOException {
		FindingReport report = new FindingReport();
		report.add(file.map(Path::toString).orElse(DesignInput.STANDARD_INPUT), design.findings());
		report.printJson(streams, json -> {
			json.name("notes").beginArray();
			for (ImportNote note : design.notes()) {
				json.beginObject().name("file").value(note.file()).name("line").value(note.place().line()).name("column").value(note.place().column());
				json.name("kind").value(WordList.id(note.kind())).name("message").value(note.text()).endObject();
			}
			json.endArray().name("sources").beginArray();
			for (ImportedFile source : design.files()) {
				json(source, json);
			}
			json.endArray();
			if (design.stack().isPresent()) {
				StackChoice stack = design.stack().get();
				json.name("stack").beginObject().name("name").value(stack.name().toString()).name("guessed").value(stack.guessed());
				json.name("reason").value(stack.reason() + (stack.guessed() ? "; --stack NAME chooses another" : "")).endObject();
			}
			if (file.isEmpty()) {
				json.name("design").value(design.text());
			}
			json.name("resources").value(design.resources().all());
			FindingReport.texts(json, "opaqueResources", design.resources().opaque());
			FindingReport.texts(json, "secrets", List.copyOf(design.secrets().keySet()));
			FindingReport.texts(json, "missingSecrets", masked());
			FindingReport.texts(json, "files", file.stream().map(Path::toString).toList());
		});
	}

	private static void json(ImportedFile source, JsonWriter json) throws IOException {
		json.beginObject().name("file").value(source.file().name()).name("node").value(source.file().node().orElse(null)).name("format").value(source.format());
		json.name("lines").beginArray();
		for (ImportedLine line : source.lines()) {
			json.beginObject().name("line").value(line.place().line()).name("outcome").value(WordList.id(line.outcome())).name("message").value(line.explanation());
			json.name("designLine").value(line.design().map(Place::line).orElse(null)).endObject();
		}
		json.endArray().endObject();
	}

	private static String line(ImportNote note) {
		return line(note.file(), note.place(), note.kind(), note.text());
	}

	private static String line(String name, Place place, Enum<?> kind, String text) {
		return printable(name + ":" + place.line() + ": " + WordList.id(kind) + ": " + text);
	}
}
