package org.clusterwright.practice;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.core.files.Sha256;

/** The root file system of the nodes: a tar archive in the user's cache, built once for all designs. */
record NodeImage(Path file) {
	/** As the runbook calls it. */
	static final String SYSTEM = "Debian 12";
	/** Each of about 320 packages is downloaded, unpacked and set up. */
	private static final int EXPECTED_STEPS = 3 * 320;
	private static final Pattern STEP = Pattern.compile("Get:|Unpacking |Setting up ");
	private static final String BUILDING = "Building the node image, first start only (130 MB from Debian)";

	static NodeImage ofUser() throws IOException {
		Optional<Path> given = variable("CLUSTERWRIGHT_PRACTICE_IMAGE");
		if (given.isPresent() && !Files.isRegularFile(given.get())) {
			throw new PracticeException("CLUSTERWRIGHT_PRACTICE_IMAGE names " + given.get() + ", which is not a file");
		}
		Path cache = variable("XDG_CACHE_HOME").orElse(variable("HOME").orElse(Path.of(System.getProperty("user.home"))).resolve(".cache"));
		String version = Sha256.of(LabDirectory.resource("host/packages.txt").getBytes(StandardCharsets.UTF_8)).substring(0, 12);
		return new NodeImage(given.orElse(cache.resolve("clusterwright/practice/image-" + version + ".tar")));
	}

	/** Whether the user names an image, instead of having one built. */
	static boolean isGiven() {
		return variable("CLUSTERWRIGHT_PRACTICE_IMAGE").isPresent();
	}

	/** Whether it is built with this package. */
	static boolean has(String name) {
		try {
			return LabDirectory.resource("host/packages.txt").lines().filter(line -> !line.startsWith("#"))
					.anyMatch(line -> List.of(line.split(" ")).contains(name));
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}

	private static Optional<Path> variable(String name) {
		return Optional.ofNullable(System.getenv(name)).filter(v -> !v.isEmpty()).map(v -> Path.of(v).toAbsolutePath());
	}

	boolean exists() {
		return Files.isRegularFile(file);
	}

	/** If another process is building it, this waits for that one. */
	void build(LabDirectory lab, Progress progress) throws IOException {
		Files.createDirectories(file.getParent());
		progress.report(BUILDING, 0);
		Script script = lab.start("image.sh", List.of(file.toString()));
		try {
			int steps = 0;
			for (Optional<String> line = script.nextLine(); line.isPresent(); line = script.nextLine()) {
				if (STEP.matcher(line.get()).lookingAt()) {
					progress.report(BUILDING, Math.min(100, 100 * ++steps / EXPECTED_STEPS));
				}
			}
		} finally {
			script.stop();
		}
		if (!exists()) {
			throw new PracticeException("the nodes' image could not be built. It needs a Debian mirror; set CLUSTERWRIGHT_MIRROR to use another one.\n" + script.lastLines());
		}
	}
}
