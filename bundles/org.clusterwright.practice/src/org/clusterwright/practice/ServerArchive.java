package org.clusterwright.practice;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What some servers add to the nodes' image: a tar archive beside it, built when a design first needs them. There is
 * one for each combination, because packages share files such as /etc/passwd.
 */
final class ServerArchive {
	private static final String SWITCH = "CLUSTERWRIGHT_PRACTICE_APPLICATIONS";

	private final NodeImage image;
	private final List<Server> servers;

	private ServerArchive(NodeImage image, List<Server> servers) {
		this.image = image;
		this.servers = servers;
	}

	/** The archive for a design's servers. If it cannot be had, they become stand-ins. */
	static Optional<Path> obtain(PracticePlan plan, NodeImage image, LabDirectory lab, Progress progress)
			throws IOException {
		Applications applications = plan.applications();
		if ("stand-ins".equals(System.getenv(SWITCH))) {
			applications.real().forEach(each -> applications.replace(each.agent(), SWITCH + " says so"));
		}
		List<Server> servers = new ArrayList<>(applications.servers());
		if (plan.room().watchdogSeconds() > 0) {
			servers.add(Server.SBD);
		}
		ServerArchive archive = new ServerArchive(image, servers);
		if (archive.servers.isEmpty()) {
			return Optional.empty();
		}
		if (Files.isRegularFile(archive.file())) {
			return Optional.of(archive.file());
		}
		// Whoever gives an image has no mirror, or does not want it used.
		Optional<String> obstacle = NodeImage.isGiven()
				? Optional.of("CLUSTERWRIGHT_PRACTICE_IMAGE is set, and there is no " + archive.file())
				: archive.build(lab, progress);
		obstacle.ifPresent(applications::replaceServers);
		return obstacle.isPresent() ? Optional.empty() : Optional.of(archive.file());
	}

	/** Its name matches what image.sh removes along with an old image. */
	private Path file() {
		return image.file().resolveSibling(image.file().getFileName().toString().replaceFirst("\\.tar$", "")
				+ servers.stream().map(server -> "+" + server.unit()).collect(Collectors.joining()) + ".tar");
	}

	/** Returns why it failed, if it did. */
	private Optional<String> build(LabDirectory lab, Progress progress) throws IOException {
		List<String> packages = servers.stream().flatMap(server -> server.packages().stream()).toList();
		progress.report("Fetching " + String.join(", ", packages) + " from Debian, first start only", 0);
		Script script = lab.start("servers.sh",
				Stream.concat(Stream.of(image.file(), file()).map(Path::toString), packages.stream()).toList());
		Optional<String> error = Optional.empty();
		try {
			for (Optional<String> line = script.nextLine(); line.isPresent(); line = script.nextLine()) {
				if (error.isEmpty()) {
					error = line.filter(text -> text.startsWith("E: "));
				}
			}
		} finally {
			script.stop();
		}
		String detail = error.orElse(script.lastLines().lines().reduce("", (_, second) -> second));
		return Files.isRegularFile(file()) ? Optional.empty()
				: Optional.of("its packages could not be installed from Debian (" + detail + ")");
	}
}
