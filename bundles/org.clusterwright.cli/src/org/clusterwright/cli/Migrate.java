package org.clusterwright.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import org.clusterwright.core.editing.migrate.Migration;
import org.clusterwright.core.editing.migrate.MigrationNote;
import org.clusterwright.core.editing.migrate.MigrationNote.Kind;
import org.clusterwright.core.editing.migrate.MigrationStep;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.text.VisibleText;

import com.google.gson.stream.JsonWriter;

/** Reports what changes when a design moves to another stack. */
final class Migrate extends Verb {
	private static final String INDENT = "      ";

	Migrate() {
		super("migrate", "show what changes when a design moves to another stack");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE --stack NAME [-o NEW.cluster] [--json]")
				.operand(Choices.DESIGN)
				.text("Lists what the design gains, loses and leaves for you to decide, with line numbers, and then "
						+ "the steps of the migration, each with a way back. FILE itself is never changed.")
				.option("-o", "NEW.cluster", "also write the migrated design; anything without an equivalent stays in "
						+ "it")
				.flag("--json", "print the report as JSON")
				.text("The exit code is 1 if the design has errors on the new stack, or a node could not be fenced "
						+ "there.");
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		if (arguments.operands().size() != 1 || arguments.stack().isEmpty()) {
			throw new UsageException("specify one design and the new stack: --stack " + String.join("|", StackName.withSystem().stream().map(StackName::toString).toList()));
		}
		DesignInput source = DesignInput.read(arguments.operands().getFirst(), streams);
		ParsedDesign design = source.validate(Invocation.languageAsWritten());
		Migration migration;
		try {
			migration = Migration.of(Invocation.languageAsWritten(), design, arguments.stack().get());
		} catch (RefusedEdit e) {
			throw new IOException(source.name() + ": " + VisibleText.of(e.getMessage()), e);
		}
		if (arguments.file().isPresent()) {
			source.deliver(Replacement.apply(design.text(), migration.edits()).getBytes(StandardCharsets.UTF_8), arguments.file(), streams);
		}
		if (arguments.has("--json")) {
			new FindingReport().printJson(streams, json -> write(migration, json));
		} else {
			lines(migration).stream().map(VisibleText::of).forEach(streams.out()::line);
		}
		return migration.notes(Kind.BLOCKER).isEmpty() ? OK : FINDINGS;
	}

	private static List<String> lines(Migration migration) {
		List<String> lines = new ArrayList<>(List.of(migration.title()));
		for (Kind kind : Kind.values()) {
			if (!migration.notes(kind).isEmpty()) {
				lines.addAll(List.of("", kind.title()));
			}
			for (List<MigrationNote> group : migration.groups(kind)) {
				group.forEach(note -> lines.add("  line " + note.place().line() + ": " + note.topic()));
				lines.addAll(Paragraph.lines(group.getFirst().text(), INDENT));
			}
		}
		lines.addAll(List.of("", "Steps"));
		for (MigrationStep step : migration.steps()) {
			lines.add("  " + (migration.steps().indexOf(step) + 1) + ". " + step.title());
			lines.addAll(Paragraph.lines(step.text(), INDENT));
			step.commands().forEach(command -> lines.add(INDENT + "    " + command));
			lines.addAll(Paragraph.lines("Way back: " + step.wayBack(), INDENT));
		}
		return lines;
	}

	private static void write(Migration migration, JsonWriter json) throws IOException {
		json.name("from").value(migration.from().toString()).name("to").value(migration.to().toString()).name("notes").beginArray();
		for (MigrationNote note : migration.notes()) {
			json.beginObject().name("kind").value(note.kind().name().toLowerCase(Locale.ROOT)).name("line").value(note.place().line());
			json.name("column").value(note.place().column()).name("topic").value(note.topic()).name("text").value(note.text()).endObject();
		}
		json.endArray().name("steps").beginArray();
		for (MigrationStep step : migration.steps()) {
			json.beginObject().name("title").value(step.title()).name("text").value(step.text());
			FindingReport.texts(json, "commands", step.commands());
			json.name("wayBack").value(step.wayBack()).endObject();
		}
		json.endArray();
	}
}
