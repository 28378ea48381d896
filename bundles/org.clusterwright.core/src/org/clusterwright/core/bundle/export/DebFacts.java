package org.clusterwright.core.bundle.export;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.ar.ArArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.tukaani.xz.XZInputStream;

/** The control file of a Debian package, see deb(5). */
record DebFacts(String name, String version, String architecture) implements PackageFacts {
	private static final int MOST_BYTES = 1024 * 1024;
	private static final int MOST_KIB_TO_UNPACK = 128 * 1024;
	private static final Pattern SYSTEM = Pattern.compile("[+~](?:deb|bpo)([0-9]{1,2})|ubuntu");

	/** @throws IOException if the file is not a package, is damaged, or is compressed in a way that Debian does not use */
	static DebFacts of(Path file) throws IOException {
		try (ArArchiveInputStream members = new ArArchiveInputStream(new BufferedInputStream(Files.newInputStream(file)));
				TarArchiveInputStream tar = new TarArchiveInputStream(unpacked(seek(members, "control\\.tar(?:\\.[gx]z)?"), members))) {
			seek(tar, "(?:\\./)?control");
			String control = new String(tar.readNBytes(MOST_BYTES), StandardCharsets.UTF_8);
			return new DebFacts(field(control, "Package"), field(control, "Version"), field(control, "Architecture"));
		}
	}

	private static InputStream unpacked(String name, InputStream in) throws IOException {
		return name.endsWith(".xz") ? new XZInputStream(in, MOST_KIB_TO_UNPACK) : name.endsWith(".gz") ? new GZIPInputStream(in) : in;
	}

	private static String seek(ArchiveInputStream<?> archive, String name) throws IOException {
		for (ArchiveEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
			if (entry.getName().matches(name)) {
				return entry.getName();
			}
		}
		throw new IOException("no control file");
	}

	private static String field(String control, String name) throws IOException {
		return Pattern.compile("(?mi)^" + name + ": *([\\w.+~:-]+)").matcher(control).results().findFirst().orElseThrow(() -> new IOException("no " + name)).group(1);
	}

	@Override
	public boolean isNative() {
		return architecture.equals("amd64") || architecture.equals("all");
	}

	/** A release may still ship a package that was last updated for an older one. */
	@Override
	public Optional<String> unfit(String major) {
		if (!isNative() && !architecture.equals("i386")) {
			return Optional.of("is for " + architecture);
		}
		// Ubuntu, whose releases have a dot, takes packages from several releases of Debian.
		boolean foreign = !major.contains(".") && SYSTEM.matcher(version).results().anyMatch(m -> m.group(1) == null || Integer.parseInt(m.group(1)) > Integer.parseInt(major));
		return foreign ? Optional.of("is for another system (" + version + ")") : Optional.empty();
	}
}
