package org.clusterwright.core.write;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.model.effective.Secrets;

/** A file of secrets: lines {@code name=value}, and comments that begin with #. It must be its owner's alone. */
public final class SecretFile implements SecretSource {
	private static final int MAX_BYTES = 64 * 1024;
	private static final String MODE = "rw-------";

	private final Map<String, String> values;

	private SecretFile(Map<String, String> values) {
		this.values = values;
	}

	@Override
	public Optional<String> value(String name) {
		return Optional.ofNullable(values.get(name));
	}

	/** @throws IOException with a message for the user when the file is not private, not readable or not understood */
	public static SecretFile read(Path file) throws IOException {
		return new SecretFile(parse(file, text(file)));
	}

	/** Writes a new file that {@link #read} takes, its owner's alone from the first byte on. @throws IOException when there is a file of the name, or a value has a line break */
	public static void create(Path file, Map<String, String> values) throws IOException {
		StringBuilder text = new StringBuilder();
		for (Map.Entry<String, String> secret : values.entrySet()) {
			if (secret.getValue().chars().anyMatch(c -> c == '\n' || c == '\r')) {
				throw new IOException("secret " + secret.getKey() + " contains a line break and cannot be stored in a secrets file");
			}
			text.append(secret.getKey()).append('=').append(secret.getValue()).append('\n');
		}
		Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(MODE)));
		Files.writeString(file, text);
	}

	/** The first line of a file that is its owner's alone: a passphrase. @throws IOException with a message for the user */
	public static String firstLine(Path file) throws IOException {
		return text(file).split("\r?\n", -1)[0];
	}

	/** The text of a file that is its owner's alone: a secret key. @throws IOException with a message for the user */
	public static String text(Path file) throws IOException {
		PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
		if (!attributes.isRegularFile()) {
			throw new IOException(file + " is not a regular file");
		}
		String mode = PosixFilePermissions.toString(attributes.permissions());
		if (!mode.equals(MODE)) {
			throw new IOException(file + " has mode " + mode + "; a secrets file must have mode " + MODE + " (chmod 0600)");
		}
		if (!attributes.owner().getName().equals(owner())) {
			throw new IOException(file + " is owned by " + attributes.owner().getName() + "; a secrets file must be owned by you (" + owner() + ")");
		}
		byte[] bytes;
		try (InputStream in = Files.newInputStream(file)) {
			bytes = in.readNBytes(MAX_BYTES + 1);
		}
		if (bytes.length > MAX_BYTES) {
			throw new IOException(file + " is larger than " + MAX_BYTES + " bytes, too large for a secrets file");
		}
		try {
			return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
		} catch (CharacterCodingException e) {
			throw new IOException(file + " is not valid UTF-8", e);
		}
	}

	/** Who this process is, as owners of files are named. */
	private static String owner() throws IOException {
		Path self = Path.of("/proc/self");
		return Files.exists(self) ? Files.getOwner(self).getName() : System.getProperty("user.name");
	}

	private static Map<String, String> parse(Path file, String text) throws IOException {
		Map<String, String> values = new HashMap<>();
		int number = 0;
		for (String line : text.split("\r?\n", -1)) {
			number++;
			if (line.isBlank() || line.stripLeading().startsWith("#")) {
				continue;
			}
			int equals = line.indexOf('=');
			String name = equals < 0 ? "" : line.substring(0, equals).strip();
			// The line itself is not quoted: it may hold a password.
			if (!Secrets.NAME.matcher(name).matches()) {
				throw new IOException(file + ":" + number + ": expected NAME=VALUE");
			}
			if (values.put(name, line.substring(equals + 1)) != null) {
				throw new IOException(file + ":" + number + ": secret " + name + " is defined twice");
			}
		}
		return values;
	}
}
