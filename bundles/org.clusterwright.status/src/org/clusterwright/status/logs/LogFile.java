package org.clusterwright.status.logs;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * One log, wherever it lies.
 *
 * @param name    for people; never a path to open
 * @param written when it was written last: stamps without a year are from before
 * @param last    time of its last line, in the clock of {@link LogLine#time}, as far as that can be known without reading all of it
 * @param host    whose lines they are where they do not say it themselves
 * @param plain   the file that holds just this text, where there is one
 */
public record LogFile(String name, Instant written, long last, String host, Content content, Optional<Path> plain) {
	/** Opens the text, unpacked. */
	@FunctionalInterface
	public interface Content {
		InputStream open() throws IOException;
	}

	/** A log whose text lies nowhere on this machine, or packed. */
	public LogFile(String name, Instant written, long last, String host, Content content) {
		this(name, written, last, host, content, Optional.empty());
	}
}
