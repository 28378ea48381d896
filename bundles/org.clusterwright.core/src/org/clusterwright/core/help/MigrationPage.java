package org.clusterwright.core.help;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import org.clusterwright.core.editing.migrate.Migration;
import org.clusterwright.core.editing.migrate.MigrationNote;
import org.clusterwright.core.editing.migrate.MigrationNote.Kind;
import org.clusterwright.core.editing.migrate.MigrationStep;

/** A migration's report as a page. The target of each link is an offset in the design's text. */
public final class MigrationPage {
	private static final String ID = "migration";

	private MigrationPage() {
	}

	public static HelpPage message(String text) {
		return HelpMarkup.page(ID, List.of(HelpMarkup.escape(text)));
	}

	public static HelpPage of(Migration migration) {
		List<String> lines = new ArrayList<>(List.of("# " + HelpMarkup.escape(migration.title())));
		for (Kind kind : Kind.values()) {
			if (!migration.notes(kind).isEmpty()) {
				lines.addAll(List.of("", "## " + kind.title()));
			}
			for (List<MigrationNote> group : migration.groups(kind)) {
				lines.add("- " + group.stream().map(MigrationPage::topic).collect(Collectors.joining(", ")) + ": " + HelpMarkup.escape(group.getFirst().text()));
			}
		}
		lines.addAll(List.of("", "## Steps"));
		for (MigrationStep step : migration.steps()) {
			lines.addAll(List.of("", "**" + (migration.steps().indexOf(step) + 1) + ". " + step.title() + ".** " + HelpMarkup.escape(step.text()) + " *Way back: " + step.wayBack() + "*", ""));
			if (!step.commands().isEmpty()) {
				lines.add("```sh");
				step.commands().forEach(command -> lines.add(HelpMarkup.escape(command)));
				lines.add("```");
			}
		}
		return HelpMarkup.page(ID, lines);
	}

	private static String topic(MigrationNote note) {
		return "**" + HelpMarkup.escape(note.topic()) + "** ([line " + note.place().line() + "](" + note.place().offset() + "))";
	}
}
