package org.clusterwright.core.output.write;

import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.text.TextBytes;
import org.clusterwright.model.values.Spelling;
import org.clusterwright.remote.local.LocalFiles;

/** A file of secrets: lines {@code name=value}, and comments that begin with #. Values are taken verbatim. It must be its owner's alone. */
public final class SecretFile implements SecretSource {
	private static final int MAX_BYTES = 1 << 20;
	/** Followed by a name, says that its value is meant as it is written. Older releases take it for a comment. */
	private static final String VERBATIM = "# verbatim ";
	private static final String LINE_END = "\r*+\n|\r";

	private final Map<String, String> values = new HashMap<>();
	private final List<String> warnings = new ArrayList<>();

	private SecretFile() {
	}

	/** For each name that no secret of a design has, but that is close to one without a value, a message. */
	public List<String> misspelled(Set<String> used) {
		List<String> lacking = used.stream().filter(name -> !values.containsKey(name)).sorted().toList();
		return values.keySet().stream().filter(name -> !used.contains(name)).sorted().flatMap(name -> lacking.stream()
				.filter(meant -> Spelling.distance(name.toLowerCase(Locale.ROOT), meant.toLowerCase(Locale.ROOT)) <= 2).limit(1)
				.map(meant -> "the design has no secret " + name + ", and " + meant + " has no value in the file; did you mean that?")).toList();
	}

	/** For each value that looks mistyped, a message with its file, line and name. Show them before the values are used. */
	public List<String> warnings() {
		return List.copyOf(warnings);
	}

	@Override
	public Optional<String> value(String name) {
		return Optional.ofNullable(values.get(name));
	}

	/** @throws IOException with a message for the user when the file is not private, not readable or not understood */
	public static SecretFile read(Path file) throws IOException {
		return of(file, text(file));
	}

	/** @param file names the text in messages */
	public static SecretFile of(Path file, String text) throws IOException {
		SecretFile secrets = new SecretFile();
		secrets.parse(file, text);
		return secrets;
	}

	public Map<String, String> values() {
		return Map.copyOf(values);
	}

	/** As {@link #read(Path)}, and hands over the {@link #warnings}. */
	public static SecretFile read(Path file, Consumer<String> warn) throws IOException {
		SecretFile secrets = read(file);
		secrets.warnings.forEach(warn);
		return secrets;
	}

	/** For the value of an option, where {@code -} is standard input. A pipe from the shell is private too. */
	public static SecretFile read(String name, InputStream standardInput, Consumer<String> warn) throws IOException {
		Path file = Path.of(name);
		boolean isPipe = LocalFiles.of(file).isShellPipe(name);
		if (!isPipe && !name.equals("-")) {
			return read(file, warn);
		}
		SecretFile secrets = new SecretFile();
		try (InputStream pipe = isPipe ? new FileInputStream(name) : InputStream.nullInputStream()) {
			secrets.parse(file, text(file, new BufferedInputStream(isPipe ? pipe : standardInput)));
		}
		secrets.warnings.forEach(warn);
		return secrets;
	}

	/** Writes a new file that {@link #read} takes, its owner's alone from the first byte on. @throws IOException when there is a file of the name, or a value has a line break */
	public static void create(Path file, Map<String, String> values) throws IOException {
		String text = format(values);
		try (Writer out = Channels.newWriter(LocalFiles.of(file).create(file, LocalFiles.PRIVATE),
				StandardCharsets.UTF_8)) {
			out.append(text);
		}
	}

	/** The text of a file with these values. */
	public static String format(Map<String, String> values) throws IOException {
		StringBuilder text = new StringBuilder();
		for (Map.Entry<String, String> secret : values.entrySet()) {
			if (secret.getValue().chars().anyMatch(c -> c == '\n' || c == '\r')) {
				throw new IOException("secret " + secret.getKey() + " contains a line break and cannot be stored in a secrets file");
			}
			if (secret.getValue().isEmpty()) {
				text.append("# ").append(secret.getKey()).append(" has no value\n");
				continue;
			}
			DoubtfulValue.of(secret.getValue()).ifPresent(doubt -> text.append(VERBATIM).append(secret.getKey()).append('\n'));
			text.append(secret.getKey()).append('=').append(secret.getValue()).append('\n');
		}
		return text.toString();
	}

	/** The first line of a file that is its owner's alone: a passphrase. @throws IOException with a message for the user */
	public static String firstLine(Path file) throws IOException {
		return text(file).split(LINE_END, -1)[0];
	}

	/** The text of a file that is its owner's alone: a secret key. @throws IOException with a message for the user */
	public static String text(Path file) throws IOException {
		if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
			throw new IOException(file + " is not a regular file");
		}
		LocalFiles.of(file).requirePrivate(file);
		try (InputStream in = Files.newInputStream(file)) {
			return text(file, in);
		}
	}

	private static String text(Path file, InputStream in) throws IOException {
		byte[] bytes = in.readNBytes(MAX_BYTES + 1);
		if (bytes.length > MAX_BYTES) {
			throw new IOException(file + " is larger than " + MAX_BYTES + " bytes, too large for a secrets file");
		}
		try {
			String text = TextBytes.of(bytes).utf8();
			if (text.indexOf('\0') >= 0) {
				throw new IOException(file + " has NUL bytes, as in UTF-16; save it as UTF-8");
			}
			return text;
		} catch (TextBytes.NotText e) {
			// The byte is a part of a password.
			throw new IOException(file + (e.before().isEmpty() && TextBytes.of(bytes).isMarked() ? " is in UTF-16" : " is not valid UTF-8 in line " + e.before().split(LINE_END, -1).length) + "; save it as UTF-8");
		}
	}

	private static String withoutMark(String text) {
		return text.startsWith("\uFEFF") ? text.substring(1) : text;
	}

	private void parse(Path file, String text) throws IOException {
		Set<String> verbatim = new HashSet<>();
		int number = 0;
		for (String written : text.split(LINE_END, -1)) {
			number++;
			// Files that were joined with cat have a byte order mark each.
			String line = withoutMark(written);
			if (line.startsWith(VERBATIM)) {
				verbatim.add(line.substring(VERBATIM.length()));
			}
			if (line.isBlank() || line.stripLeading().startsWith("#")) {
				continue;
			}
			int equals = line.indexOf('=');
			String name = equals < 0 ? "" : line.substring(0, equals).strip();
			// The line itself is not quoted: it may hold a password.
			if (!Secrets.NAME.matcher(name).matches()) {
				throw new IOException(file + ":" + number + ": expected NAME=VALUE" + (name.startsWith("export ") ? ", without 'export'" : ""));
			}
			String value = line.substring(equals + 1);
			if (values.put(name, value) != null) {
				throw new IOException(file + ":" + number + ": secret " + name + " is defined twice");
			}
			String place = file + ":" + number + ": ";
			if (value.isEmpty()) {
				warnings.add(place + "the secret " + name + " has no value; if the password is empty, write that in the design");
			}
			DoubtfulValue.of(value).filter(doubt -> !verbatim.contains(name)).ifPresent(doubt -> warnings.add(place + "the value of the secret " + name + " " + doubt
					+ ", and is used exactly as written; if that is right, put \"" + VERBATIM + name + "\" above it"));
		}
	}
}
