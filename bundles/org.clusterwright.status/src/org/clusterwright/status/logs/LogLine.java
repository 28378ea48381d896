package org.clusterwright.status.logs;

import java.nio.charset.StandardCharsets;

import org.clusterwright.model.text.VisibleText;

/** A line of a log, taken apart. */
public interface LogLine {
	/** Wall clock of the cluster, in milliseconds since 1970 as if its zone were UTC; of the line before where this one has no stamp. */
	long time();

	boolean hasStamp();

	String host();

	String program();

	/** As the line says, or the log keeps it; else guessed by its words. */
	Severity severity();

	/** The line is {@code bytes()[start()]} to {@code bytes()[end() - 1]}. */
	byte[] bytes();

	int start();

	int end();

	/** Where the message begins, behind host and program. */
	int message();

	/** Where the host belongs in a line that has a stamp but does not name its host; -1 in all others. */
	int missingHost();

	/** The line as it is written, which is no text to show: see {@link VisibleText}. */
	default String text() {
		return new String(bytes(), start(), end() - start(), StandardCharsets.UTF_8);
	}
}
