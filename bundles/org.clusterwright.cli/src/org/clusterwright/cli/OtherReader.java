package org.clusterwright.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.core.imports.SavedConfiguration;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.status.incidents.EvidenceSet;
import org.clusterwright.status.logs.LogFiles;

/** Names the command that reads a file which was given to another one. */
final class OtherReader {
	private static final int HEAD_BYTES = 8192;
	private static final Pattern ARCHIVE = Pattern.compile(".*\\.(?:tar|tgz|txz|tbz2?|zip|gz|xz|bz2)");
	private static final Pattern DESIGN = Pattern.compile("(?m)^\\W*cluster\\s[^{]*\\{");

	private OtherReader() {
	}

	/** After a command that takes other files has failed on its first one. */
	static Optional<String> after(String verb, Arguments arguments) {
		List<String> words = arguments.operands();
		boolean mayBeWrong = verb.matches("import|why") || verb.equals("logs") && !arguments.has("--events");
		try {
			// These commands read configuration and archives too.
			return !mayBeWrong || words.isEmpty() || ARCHIVE.matcher(words.getFirst()).matches() ? Optional.empty()
					: Files.isDirectory(Path.of(words.getFirst())) && !verb.equals("logs")
							? Optional.of(logs(words.getFirst()))
							: of(Path.of(words.getFirst()), verb.equals("logs"), !verb.equals("logs"));
		} catch (IOException | InvalidPathException e) {
			return Optional.empty();
		}
	}

	static Optional<String> inPlaceOfDesign(Path file) throws IOException {
		return of(file, true, true).map(advice -> file + " is no design; " + advice);
	}

	private static Optional<String> of(Path file, boolean refusesConfiguration, boolean refusesLogs)
			throws IOException {
		String name = file.toString();
		if (Files.isDirectory(file) && refusesConfiguration && refusesLogs) {
			return Optional.of("a folder is read by \"clusterwright logs " + ShellWords.quote(name) + " --events\" and "
					+ "\"clusterwright import " + ShellWords.quote(name) + "\"");
		} else if (name.endsWith(".cluster") || !Files.isRegularFile(file)) {
			return Optional.empty();
		}
		byte[] bytes;
		try (InputStream in = Files.newInputStream(file)) {
			bytes = in.readNBytes(HEAD_BYTES);
		}
		String head = new String(bytes, StandardCharsets.UTF_8);
		String imports = "to make a design of it, run: clusterwright import " + ShellWords.quote(name);
		if (DESIGN.matcher(head).find()) {
			return Optional.empty();
		} else if (SavedConfiguration.isOne(name, head)) {
			return Optional.of(imports).filter(_ -> refusesConfiguration);
		}
		return ARCHIVE.matcher(name).matches() || new EvidenceSet().wants(name, head)
				|| refusesLogs && LogFiles.isLog(bytes) ? Optional.of(logs(name)) : Optional.empty();
	}

	private static String logs(String name) {
		return "to see what its logs or status show, run: clusterwright logs " + ShellWords.quote(name) + " --events";
	}
}
