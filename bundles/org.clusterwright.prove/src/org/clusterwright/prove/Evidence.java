package org.clusterwright.prove;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.clusterwright.core.files.FileReplacement;
import org.clusterwright.model.text.VisibleText;

/** Keeps all that was recorded: for each test a directory with the whole log of each node, and {@code recording.json}. */
public final class Evidence {
	private Evidence() {
	}

	public static void save(Proof proof, Path directory) throws IOException {
		for (TestResult result : proof.results()) {
			List<Recording> attempts = result.attempts();
			for (int i = 1; i <= attempts.size(); i++) {
				save(attempts.get(i - 1), Files.createDirectories(directory.resolve(result.test().number() + (i < attempts.size() ? "-attempt" + i : ""))));
			}
		}
	}

	/** The names of the nodes are safe: a practice cluster does not start otherwise. */
	private static void save(Recording recording, Path directory) throws IOException {
		for (Map.Entry<String, List<String>> log : recording.logs().entrySet()) {
			FileReplacement.put(directory.resolve(log.getKey() + ".log"), log.getValue().stream().map(l -> VisibleText.of(l) + "\n").collect(Collectors.joining()).getBytes(StandardCharsets.UTF_8));
		}
		Recording rest = new Recording(recording.begun(), recording.ended(), recording.before(), recording.after(), recording.journal(), Map.of(), recording.stall(), recording.answer(), recording.clients(), recording.faulty());
		FileReplacement.put(directory.resolve("recording.json"), (new Gson().toJson(rest) + "\n").getBytes(StandardCharsets.UTF_8));
	}
}
