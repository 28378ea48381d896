package org.clusterwright.remote.ui.terminal.session;

import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import org.clusterwright.remote.local.LocalFiles;

/** What a host writes, as text in a file. What was typed at a password prompt is left out, also where the program showed it. */
final class SessionLog implements Closeable {
	private final Path file;
	private final BufferedWriter out;
	private final Consumer<String> failed;
	/** Those of which the line has not been written yet. */
	private final List<Secret> secrets = new ArrayList<>();
	private boolean closed;

	/**
	 * @param node   for the first line
	 * @param failed told once when the file cannot be written any more
	 */
	SessionLog(Path file, String node, Consumer<String> failed) throws IOException {
		this.file = file;
		this.failed = failed;
		if (!Files.exists(file)) {
			// Nobody else is to read what hosts say to an administrator.
			LocalFiles.of(file).create(file, LocalFiles.PRIVATE).close();
		}
		out = Files.newBufferedWriter(file, StandardOpenOption.APPEND);
		out.write("--- " + node + " " + OffsetDateTime.now().truncatedTo(ChronoUnit.SECONDS).format(DateTimeFormatter.ISO_OFFSET_DATE_TIME) + " ---\n");
		out.flush();
	}

	Path file() {
		return file;
	}

	/** Something is typed, perhaps at a password prompt. */
	synchronized void typed(String keys, Optional<String> prompt) {
		if (secrets.isEmpty() || secrets.getLast().isEnded()) {
			prompt.ifPresent(p -> secrets.add(new Secret(p)));
		}
		if (!secrets.isEmpty()) {
			secrets.getLast().type(keys);
		}
	}

	/** Takes whole lines, on the thread that reads from the host. */
	synchronized void write(String text) {
		if (closed) {
			return;
		}
		try {
			out.write(secrets.isEmpty() ? text : text.lines().map(this::withoutSecret).reduce("", (all, line) -> all + line + "\n"));
			out.flush();
		} catch (IOException e) {
			close();
			failed.accept(e.getMessage());
		}
	}

	private String withoutSecret(String line) {
		List<Secret> here = secrets.stream().filter(s -> s.isIn(line)).toList();
		String left = line;
		for (Secret secret : here) {
			left = secret.removeFrom(left);
		}
		secrets.removeAll(here);
		return left;
	}

	@Override
	public synchronized void close() {
		closed = true;
		try {
			out.close();
		} catch (IOException e) {
			failed.accept(e.getMessage());
		}
	}
}
