package org.clusterwright.core.bundle.export;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.io.file.PathUtils;
import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.ReadFiles;
import org.clusterwright.core.files.Sha256;
import org.clusterwright.remote.local.LocalFiles;

/**
 * The command line for Linux on x86-64 as one archive, which an export takes to the site. It is packed from this
 * installation once, and then kept in a cache.
 *
 * @param home laid out like a release, with bin, cli and perhaps runtime. On Windows, linux has what differs.
 */
public record CarriedProgram(Path home) {
	static final String FILE = "program.tgz";
	private static final List<String> PARTS = List.of("bin/clusterwright", "cli/clusterwright.jar", "cli/openpgp.jar",
			"cli/java.sh", "LICENSE", "COPYRIGHT");
	private static final int BUFFER = 64 * 1024;

	/** Empty where the classes run from a developer's workspace, which has no jars to carry. */
	static Optional<CarriedProgram> find(Map<String, String> environment) {
		if (environment.containsKey("CLUSTERWRIGHT_HOME")) {
			return Optional.of(new CarriedProgram(Path.of(environment.get("CLUSTERWRIGHT_HOME"))));
		}
		try {
			Path code = Path.of(CarriedProgram.class.getProtectionDomain().getCodeSource().getLocation().toURI());
			// That is cli/clusterwright.jar, or a jar in desktop/plugins.
			return Stream.of("../..", "../../..").map(up -> code.resolve(up).normalize())
					.filter(home -> Files.isRegularFile(home.resolve("cli/clusterwright.jar"))).findFirst()
					.map(CarriedProgram::new);
		} catch (URISyntaxException e) {
			// Equinox leaves a space in a path unescaped.
			return Optional.of(new CarriedProgram(Path.of(System.getProperty("java.home")).getParent()));
		}
	}

	private Path part(String name) {
		Path forLinux = home.resolve("linux").resolve(name);
		return Files.exists(forLinux) ? forLinux : home.resolve(name);
	}

	/** The installation's own runtime, or else the Java that runs now. Empty if neither is for the nodes. */
	private Optional<Path> runtime() {
		if (Files.isRegularFile(part("runtime").resolve("bin/java"))) {
			return Optional.of(part("runtime"));
		}
		Path running = Path.of(System.getProperty("java.home"));
		try {
			List<String> release = Files.readAllLines(running.resolve("release"), StandardCharsets.ISO_8859_1);
			return Optional.of(running).filter(_ -> release.contains("OS_NAME=\"Linux\"")
					&& release.contains("OS_ARCH=\"x86_64\"") && !release.contains("LIBC=\"musl\""));
		} catch (IOException e) {
			// Such a Java is no ordinary one, and so is not taken along.
			return Optional.empty();
		}
	}

	boolean hasRuntime() {
		return runtime().isPresent();
	}

	BundleEntry entry(ReadFiles read) throws IOException {
		// A clone has a cache of its own. The JVM knows the user's home by the account, also under sudo.
		Path cache = Files.isDirectory(home.resolve("cache")) ? home.resolve("cache")
				: Path.of(System.getProperty("user.home"), ".cache", "clusterwright", "carried");
		Files.createDirectories(cache);
		Path archive = cache.resolve(version() + ".tgz");
		if (!Files.isRegularFile(archive)) {
			pack(archive);
		}
		return read.read(FILE, BundleContents.FILE, archive);
	}

	private String version() throws IOException {
		StringBuilder facts = new StringBuilder();
		for (Path file : Stream.concat(PARTS.stream().map(this::part), runtime().map(java -> java.resolve("release"))
				.stream()).filter(Files::exists).toList()) {
			facts.append(file).append(Files.size(file)).append(Files.getLastModifiedTime(file));
		}
		return Sha256.of(facts.toString().getBytes(StandardCharsets.UTF_8)).substring(0, 16);
	}

	private void pack(Path archive) throws IOException {
		Path work = Files.createTempDirectory(archive.getParent(), "work");
		try {
			SortedMap<String, Path> files = new TreeMap<>();
			PARTS.stream().filter(name -> !name.equals("COPYRIGHT") || Files.exists(part(name)))
					.forEach(name -> files.put(name, part(name)));
			if (hasRuntime()) {
				addRuntime(reduced(runtime().orElseThrow(), work), files);
			}
			Path part = work.resolve(FILE);
			write(files, part);
			LocalFiles.of(part).flush(part);
			try (Stream<Path> earlier = Files.list(archive.getParent())) {
				for (Path old : earlier.filter(one -> one.toString().endsWith(".tgz") && !one.equals(archive))
						.toList()) {
					Files.deleteIfExists(old);
				}
			}
			LocalFiles.of(archive).rename(part, archive);
		} finally {
			PathUtils.deleteDirectory(work);
		}
	}

	/** A whole JDK is three times as large as the modules that are needed. */
	private Path reduced(Path java, Path work) throws IOException {
		Path jlink = java.resolve("bin/jlink");
		if (!Files.isExecutable(jlink)) {
			return java;
		}
		Path linked = work.resolve("runtime");
		Process process = new ProcessBuilder(jlink.toString(), "--add-modules",
				Files.readString(part("cli/modules")).strip(), "--no-header-files", "--no-man-pages", "--output",
				linked.toString()).redirectErrorStream(true).start();
		String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
		try {
			if (process.waitFor() != 0) {
				throw new IOException("jlink cannot make a Java for the site: " + said + ". Use a package of "
						+ "Clusterwright, or --no-program");
			}
		} catch (InterruptedException e) {
			throw new InterruptedIOException("cancelled");
		}
		return linked;
	}

	/** Debian's package has a link to the system's FreeType, which may lead nowhere. Only pictures need that. */
	private static void addRuntime(Path runtime, SortedMap<String, Path> files) throws IOException {
		Path real = runtime.toRealPath();
		try (Stream<Path> all = Files.walk(real)) {
			all.filter(Files::isRegularFile)
					.forEach(file -> files.put("runtime/" + LocalFiles.withSlashes(real.relativize(file)), file));
		}
	}

	/** Windows keeps no modes, so the path tells a program. */
	private static void write(SortedMap<String, Path> files, Path archive) throws IOException {
		try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(archive), BUFFER);
				TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(out, BUFFER), BUFFER)) {
			tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
			for (Map.Entry<String, Path> file : files.entrySet()) {
				TarArchiveEntry header = new TarArchiveEntry(file.getKey(), TarConstants.LF_NORMAL);
				header.setMode(file.getKey().matches("(runtime/)?bin/.*|.*/jspawnhelper") ? 0755 : 0644);
				header.setSize(Files.size(file.getValue()));
				header.setModTime(FileTime.fromMillis(0));
				tar.putArchiveEntry(header);
				Files.copy(file.getValue(), tar);
				tar.closeArchiveEntry();
			}
		}
	}
}
