package org.clusterwright.core.editing.migrate;

import org.clusterwright.model.findings.Place;

/**
 * One consequence of a migration.
 *
 * @param place in the text before the migration
 * @param topic what it is about, in a few words
 */
public record MigrationNote(Kind kind, Place place, String topic, String text) {
	/** In the order of the report. */
	public enum Kind {
		BLOCKER("Must be fixed"), DECISION("Decide"), LOSS("No equivalent"), CHANGE("Works differently"), GAIN("Gains"), EDIT("Edits to the design");

		private final String title;

		Kind(String title) {
			this.title = title;
		}

		public String title() {
			return title;
		}
	}
}
