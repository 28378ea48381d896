package org.clusterwright.status.logs;

import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPOutputStream;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.local.LocalFiles;

/**
 * An archive (tar.gz) to give to others: a log for each host, all of them merged, and what happened to the cluster. Passwords and keys are hidden. Lines must come in the order of time.
 */
public final class LogReport implements Closeable {
	private static final String ALL = "all-nodes.log";
	private static final String EVENTS = "events.txt";
	/** More hosts than any cluster has, and fewer than files may be open. */
	private static final int MOST_HOSTS = 200;

	/** One file of the archive, until that is written. */
	private record Part(Path file, Writer text, LogSecrets secrets, UnaryOperator<String> last) {
		void line(String line) throws IOException {
			text.write(last.apply(secrets.hide(line)));
			text.write('\n');
		}
	}

	private final Path archive;
	private final Map<String, Part> parts = new LinkedHashMap<>();
	private final Map<String, Part> hosts = new LinkedHashMap<>();
	private final EventWatch watch = new EventWatch(EventRules.ours());
	private final LogStories stories = new LogStories();
	private UnaryOperator<String> known = UnaryOperator.identity();
	private UnaryOperator<String> knownWords = UnaryOperator.identity();
	private long lines;

	/** @param archive the file to write; replaced when all is done */
	public LogReport(Path archive) throws IOException {
		this.archive = archive;
		part(EVENTS);
		part(ALL);
	}

	/** Writes these lines. Nothing is left when it is cancelled. @return how many there are */
	public static long write(Path archive, LogLines lines, BooleanSupplier cancelled) throws IOException {
		try (LogReport report = new LogReport(archive)) {
			for (int i = 0; i < lines.size() && !cancelled.getAsBoolean(); i++) {
				report.add(lines.line(i));
			}
			return cancelled.getAsBoolean() ? 0 : report.finish();
		}
	}

	private Part part(String name) throws IOException {
		Path file = Files.createTempFile("clusterwright-report", "");
		Part part = new Part(file, new BufferedWriter(Files.newBufferedWriter(file), 1 << 16), new LogSecrets(), line -> knownWords.apply(line));
		parts.put(name, part);
		return part;
	}

	/**
	 * Hides the passwords whose values are known, in the lines that follow.
	 *
	 * @param ofWords for those that are plain words. It comes last, or "password" would take the name from before another.
	 */
	public void maskAlso(UnaryOperator<String> mask, UnaryOperator<String> ofWords) {
		known = mask;
		knownWords = ofWords;
	}

	public void add(LogLine line) throws IOException {
		String text = VisibleText.of(line.bytes(), line.start(), line.end());
		if (line.missingHost() >= 0) {
			text = VisibleText.of(line.bytes(), line.start(), line.missingHost()) + VisibleText.of(line.host()) + " " + VisibleText.of(line.bytes(), line.missingHost(), line.end());
		}
		text = known.apply(text);
		parts.get(ALL).line(text);
		of(line.host()).line(text);
		lines++;
		Optional<LogEvent> event = watch.event(line);
		if (event.isPresent()) {
			stories.add(event.get());
			parts.get(EVENTS).line(LogMoment.text(event.get().time()) + "  " + event.get().host() + "  " + known.apply(event.get().text()));
		}
	}

	/** A host may call itself anything; only harmless characters become a name in the archive. */
	private Part of(String host) throws IOException {
		Part known = hosts.get(host);
		if (known == null && hosts.size() == MOST_HOSTS) {
			return hosts.values().iterator().next();
		}
		if (known == null) {
			String plain = LogStories.shortName(host).replaceAll("[^A-Za-z0-9_-]", "_");
			String name = (plain.isEmpty() ? "unknown" : plain.substring(0, Math.min(plain.length(), 60))) + "/messages";
			known = parts.containsKey(name) ? parts.get(name) : part(name);
			hosts.put(host, known);
		}
		return known;
	}

	/** Writes the archive. @return how many lines it has */
	public long finish() throws IOException {
		Part events = parts.get(EVENTS);
		events.line("");
		for (LogStory story : stories.all()) {
			events.line(known.apply(story.text()));
		}
		Path folder = archive.toAbsolutePath().getParent();
		Path made = LocalFiles.of(archive).createPrivateBeside(archive);
		try {
			try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(made)); TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(out), StandardCharsets.UTF_8.name())) {
				tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
				for (Map.Entry<String, Part> part : parts.entrySet()) {
					part.getValue().text().close();
					TarArchiveEntry entry = new TarArchiveEntry("logs/" + part.getKey());
					entry.setSize(Files.size(part.getValue().file()));
					tar.putArchiveEntry(entry);
					Files.copy(part.getValue().file(), tar);
					tar.closeArchiveEntry();
				}
			}
			LocalFiles.of(archive).rename(made, archive);
		} finally {
			Files.deleteIfExists(made);
		}
		return lines;
	}

	@Override
	public void close() throws IOException {
		for (Part part : parts.values()) {
			part.text().close();
			Files.deleteIfExists(part.file());
		}
	}
}
