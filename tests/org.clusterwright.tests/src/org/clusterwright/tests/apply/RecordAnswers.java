package org.clusterwright.tests.apply;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.Design;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.Designs;

/**
 * Saves what real nodes answer to a plan, whole, for {@code RecordedCluster}. The answers hold the nodes' passwords.
 * <p>
 * Usage: RecordAnswers DESIGN FOLDER COMMAND..., where the command gives root's shell on NODE and reads a script.
 */
public final class RecordAnswers {
	static final Pattern MARK = Pattern.compile("section-[0-9a-f-]{36}");
	static final String SAVED_MARK = "=====";

	private RecordAnswers() {
	}

	public static void main(String[] arguments) throws IOException {
		Design design = Design.of(Designs.LANGUAGE.validate(Files.readString(Path.of(arguments[0])))).orElseThrow();
		Path folder = Files.createDirectories(Path.of(arguments[1]));
		Shells.Login login = node -> new Recorder(folder.resolve(node.name() + ".txt"),
				Stream.of(arguments).skip(2).map(word -> word.replace("NODE", node.name())).toList());
		try (ClusterChanges changes = new ClusterChanges(Designs.LANGUAGE, login, Place.SITE, Optional.empty())) {
			changes.survey(design, SecretSource.NONE, false);
		}
	}

	private record Recorder(Path file, List<String> command) implements NodeShell {
		@Override
		public Result run(String script, Duration patience, Consumer<String> lines) throws IOException {
			Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
			try (Writer input = process.outputWriter(StandardCharsets.UTF_8)) {
				input.write("export LC_ALL=C PATH=$PATH:/usr/sbin\nmain() {\n" + script + "\n}\nmain < /dev/null\n");
			}
			String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			Files.writeString(file, MARK.matcher(output).replaceAll(SAVED_MARK));
			return new Result(0, output, "");
		}

		@Override
		public void close() {
			// Each script has a connection of its own.
		}
	}
}
