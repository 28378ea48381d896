package org.clusterwright.core.editing.migrate;

import java.util.List;

/** A step of the migration on the machines. {@code wayBack} says how to return to the old cluster from there. */
public record MigrationStep(String title, String text, List<String> commands, String wayBack) {
	public MigrationStep {
		commands = List.copyOf(commands);
	}
}
