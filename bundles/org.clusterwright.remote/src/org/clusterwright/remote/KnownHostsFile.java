package org.clusterwright.remote;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import org.clusterwright.remote.local.LocalFiles;

/** A file of known hosts, as sshd(8) describes it. What is no entry stays as it is. */
final class KnownHostsFile {
	private static final Pattern LINE = Pattern.compile("(?:@(\\S+)\\s+)?([^\\s#]\\S*)\\s+(\\S+)\\s+([A-Za-z0-9+/=]+)(?:\\s.*)?");
	private static final String HASHED = "|1|";
	private static final int SALT = 20;
	private static final String REVOKED = "revoked";
	/** Keys of authorities vouch for certificates, not for hosts. */
	private static final String AUTHORITY = "cert-authority";

	/** @param names as written: patterns, or a hash */
	record Entry(String marker, String names, String type, byte[] key, String line) {
		boolean isRevoked() {
			return REVOKED.equals(marker);
		}

		boolean isAuthority() {
			return AUTHORITY.equals(marker);
		}

		boolean isFor(String name) {
			return names.startsWith(HASHED) ? isHashOf(name) : SshPattern.matchesHost(List.of(names.split(",")), name);
		}

		private boolean isHashOf(String name) {
			String[] parts = names.split("\\|");
			try {
				return names.equals(hashed(name, Base64.getDecoder().decode(parts[2])));
			} catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
				// Not a hash that anybody can read.
				return false;
			}
		}
	}

	private static String hashed(String name, byte[] salt) {
		try {
			Mac mac = Mac.getInstance("HmacSHA1");
			mac.init(new SecretKeySpec(salt, "HmacSHA1"));
			Base64.Encoder text = Base64.getEncoder();
			return HASHED + text.encodeToString(salt) + "|" + text.encodeToString(mac.doFinal(name.toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8)));
		} catch (GeneralSecurityException e) {
			throw new IllegalStateException("every Java has HmacSHA1", e);
		}
	}

	private final Path path;

	KnownHostsFile(Path path) {
		this.path = path;
	}

	Path path() {
		return path;
	}

	/** Those for any of the names. */
	List<Entry> entries(List<String> names) {
		if (!Files.isReadable(path)) {
			return List.of();
		}
		try {
			return lines().stream().flatMap(l -> entry(l).stream()).filter(e -> names.stream().anyMatch(e::isFor)).toList();
		} catch (IOException e) {
			return List.of();
		}
	}

	private List<String> lines() throws IOException {
		return Files.readString(path, StandardCharsets.ISO_8859_1).lines().toList();
	}

	private static Optional<Entry> entry(String line) {
		Matcher parts = LINE.matcher(line.strip());
		try {
			return parts.matches() ? Optional.of(new Entry(parts.group(1), parts.group(2), parts.group(3), Base64.getDecoder().decode(parts.group(4)), line)) : Optional.empty();
		} catch (IllegalArgumentException e) {
			return Optional.empty();
		}
	}

	/** Adds a line and touches no other. In a file that hides its names this one is hidden too. */
	void add(String name, HostKey key, boolean hidden) throws IOException {
		if (!Files.isDirectory(path.getParent())) {
			LocalFiles.of(path).createPrivateDirectory(path.getParent());
		}
		String before = Files.exists(path) ? Files.readString(path, StandardCharsets.ISO_8859_1) : "";
		byte[] salt = new byte[SALT];
		new SecureRandom().nextBytes(salt);
		String written = hidden || before.lines().anyMatch(l -> l.startsWith(HASHED)) ? hashed(name, salt) : name;
		String line = (before.isEmpty() || before.endsWith("\n") ? "" : "\n") + written + " " + key.type() + " " + key.encoded() + "\n";
		Files.writeString(path, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
	}

	/** Takes out entries, and leaves what was there beside it with {@code .old} at its end, as ssh-keygen does. */
	void remove(Set<String> lines) throws IOException {
		Path real = path.toRealPath();
		List<String> kept = new ArrayList<>(lines());
		kept.removeIf(lines::contains);
		Path old = real.resolveSibling(real.getFileName() + ".old");
		Files.copy(real, old, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
		Path next = Files.createTempFile(real.getParent(), "known", null);
		try {
			Files.copy(real, next, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
			Files.writeString(next, kept.stream().map(l -> l + "\n").collect(Collectors.joining()), StandardCharsets.ISO_8859_1);
			LocalFiles.of(real).rename(next, real);
		} finally {
			Files.deleteIfExists(next);
		}
	}
}
