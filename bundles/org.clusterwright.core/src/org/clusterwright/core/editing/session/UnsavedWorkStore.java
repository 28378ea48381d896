package org.clusterwright.core.editing.session;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.files.FileReplacement;
import org.clusterwright.remote.local.LocalFiles;

/** Keeps unsaved work in a directory that only the user can read, one file for each design, so that it outlives a crash. May be used by several threads. */
public final class UnsavedWorkStore {
	private static final String ENDING = ".json";

	private final Path directory;
	/** For each design the number of the latest word on it; what was asked for earlier and comes later is stale. */
	private final Map<URI, Long> latest = new HashMap<>();

	public UnsavedWorkStore(Path directory) {
		this.directory = directory;
	}

	/** Announces a word on a design; earlier ones do not count any more. */
	public synchronized long announce(URI file) {
		return latest.merge(file, 1L, Long::sum);
	}

	/** Keeps the work, unless something else was announced for its design since {@code number}. */
	public synchronized void keep(UnsavedWork work, long number) throws IOException {
		if (latest.getOrDefault(work.file(), 0L) != number) {
			return;
		}
		if (work.isNone()) {
			Files.deleteIfExists(path(work.file()));
			return;
		}
		if (!Files.isDirectory(directory)) {
			Files.createDirectories(directory.toAbsolutePath().getParent());
			LocalFiles.of(directory).createPrivateDirectory(directory);
		}
		FileReplacement.put(path(work.file()), work.toJson().getBytes(StandardCharsets.UTF_8));
	}

	/** The user has decided what becomes of the work. */
	public synchronized void forget(URI file) throws IOException {
		announce(file);
		Files.deleteIfExists(path(file));
	}

	public synchronized Optional<UnsavedWork> of(URI file) throws IOException {
		return read(path(file)).filter(w -> w.file().equals(file));
	}

	/** All that a crash has left and that is in no file; the record may be older than the last time that its file was saved. */
	public synchronized List<UnsavedWork> all() throws IOException {
		List<UnsavedWork> found = new ArrayList<>();
		if (Files.isDirectory(directory)) {
			try (Stream<Path> files = Files.list(directory)) {
				for (Path file : files.filter(f -> f.getFileName().toString().endsWith(ENDING)).sorted().toList()) {
					Optional<UnsavedWork> work = read(file);
					if (work.isPresent() && isSaved(work.get())) {
						Files.delete(file);
					} else {
						work.ifPresent(found::add);
					}
				}
			}
		}
		return found;
	}

	private static boolean isSaved(UnsavedWork work) throws IOException {
		if (!"file".equals(work.file().getScheme())) {
			return false;
		}
		Path file = Path.of(work.file());
		return work.edits().isEmpty() && work.values().isEmpty() && Files.isRegularFile(file) && Arrays.equals(work.text().getBytes(StandardCharsets.UTF_8), Files.readAllBytes(file));
	}

	private static Optional<UnsavedWork> read(Path file) throws IOException {
		return Files.isRegularFile(file) ? UnsavedWork.parse(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)) : Optional.empty();
	}

	private Path path(URI file) {
		try {
			// file:/a and file:///a are one place.
			byte[] sum = MessageDigest.getInstance("SHA-256").digest((file.getScheme() + ":" + file.getPath()).getBytes(StandardCharsets.UTF_8));
			return directory.resolve(String.format("%064x", new BigInteger(1, sum)).substring(0, 32) + ENDING);
		} catch (NoSuchAlgorithmException e) {
			throw new IllegalStateException("every Java has SHA-256", e);
		}
	}
}
