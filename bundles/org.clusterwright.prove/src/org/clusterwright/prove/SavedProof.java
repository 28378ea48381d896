package org.clusterwright.prove;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.files.FileReplacement;

import com.google.gson.stream.JsonWriter;

/** A proof's results in a file, to compare a later proof with. {@code prove --compare} reads the same files. */
public final class SavedProof {
	private SavedProof() {
	}

	/** Replaces the file in one step. */
	public static void write(Proof proof, Path file) throws IOException {
		StringWriter text = new StringWriter();
		try (JsonWriter json = new JsonWriter(text)) {
			json.setIndent("  ");
			json.beginObject();
			ProofJson.write(proof, Optional.empty(), json);
			json.endObject();
		}
		FileReplacement.put(file, (text + "\n").getBytes(StandardCharsets.UTF_8));
	}

	/**
	 * What has changed from the saved results to a proof.
	 *
	 * @throws IOException also if the file holds anything else
	 */
	public static Comparison compare(Path file, Proof proof) throws IOException {
		List<Comparison.Row> before = ProofJson.read(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
				.orElseThrow(() -> new IOException(file + " does not hold the results of a proof"));
		return Comparison.of(file.getFileName().toString(), before, proof);
	}
}
