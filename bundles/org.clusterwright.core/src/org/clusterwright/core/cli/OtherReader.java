package org.clusterwright.core.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.core.imports.SavedConfiguration;
import org.clusterwright.core.incidents.Inquiry;
import org.clusterwright.core.logs.LogFiles;
import org.clusterwright.formats.ShellWords;

/** Names the command that reads a file which was given in place of a design. */
final class OtherReader {
	private static final int HEAD_BYTES = 8192;
	private static final Pattern ARCHIVE = Pattern.compile(".*\\.(?:tar|tgz|txz|tbz2?|zip|gz|xz|bz2)");
	private static final Pattern DESIGN = Pattern.compile("(?m)^\\W*cluster\\s[^{]*\\{");

	private OtherReader() {
	}

	static Optional<String> of(Path file) throws IOException {
		String name = file.toString();
		if (name.endsWith(".cluster") || !Files.isRegularFile(file)) {
			return Optional.empty();
		}
		byte[] bytes;
		try (InputStream in = Files.newInputStream(file)) {
			bytes = in.readNBytes(HEAD_BYTES);
		}
		String head = new String(bytes, StandardCharsets.UTF_8);
		String imports = "to make one of it, run: clusterwright import " + ShellWords.quote(name);
		String logs = "to see what it shows, run: clusterwright logs " + ShellWords.quote(name) + " --events";
		if (DESIGN.matcher(head).find()) {
			return Optional.empty();
		} else if (SavedConfiguration.isOne(name, head)) {
			return Optional.of(name + " is no design; " + imports);
		}
		return ARCHIVE.matcher(name).matches() || Inquiry.open().wants(name, head) || LogFiles.isLog(bytes)
				? Optional.of(name + " is no design; " + logs) : Optional.empty();
	}
}
