package org.clusterwright.tests.prove;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.clusterwright.prove.Comparison;
import org.clusterwright.prove.Proof;
import org.clusterwright.prove.ProofJson;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.released.JsonFields;
import org.junit.jupiter.api.Test;

/** A proof that release 1.0.0 saved can still be compared with, and today's proofs have all its fields. */
class ReleasedProofTest {
	private final String released = Designs.read("testdata/released/proof.json");

	private static Proof proof(String design) throws IOException {
		Recorded hang = Recorded.of(design, "F1");
		Recorded cut = Recorded.of(design, "Q1");
		return Proof.of(hang.subject(), Instant.EPOCH, Duration.ofSeconds(75), List.of(hang.result(), cut.result()));
	}

	@Test
	void savedProofIsComparedWithNewOne() throws IOException {
		List<Comparison.Row> saved = ProofJson.read(released).orElseThrow();
		assertEquals(List.of(), Comparison.of("saved", saved, proof("no-delay")).changes());
		assertEquals(
				List.of("F1 (hang an-node01): failover grows from 11 to 30 s",
						"Q1 (cut off a running node): no longer fails"),
				Comparison.of("saved", saved, proof("sound")).changes());
	}

	@Test
	void measuredResultsKeepTheirFields() throws IOException {
		Proof proof = proof("no-delay");
		Comparison comparison = Comparison.of("sound", Comparison.rows(proof("sound")), proof);
		StringWriter text = new StringWriter();
		try (JsonWriter json = new JsonWriter(text)) {
			ProofJson.write(proof, Optional.of(comparison), json.beginObject());
			json.endObject();
		}
		JsonFields.assertHas(JsonFields.of(released), text.toString());
	}
}
