package org.clusterwright.tests.prove;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import org.clusterwright.prove.Basis;
import org.clusterwright.prove.Proof;
import org.clusterwright.prove.ProofReport;
import org.clusterwright.prove.Subject;
import org.clusterwright.prove.TestResult;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** A test that a stand-in agent decides is not real. */
class StandInsTest {
	private static final String NFS = Designs.read("examples/nfs.cluster");

	private static Subject subject(String design) throws IOException {
		return Subject.of(Designs.LANGUAGE.parse(design), Designs.LANGUAGE);
	}

	private static List<Basis> bases(Subject subject, String numbers) {
		List<Basis> bases = subject.tests().stream().filter(test -> test.number().matches(numbers))
				.map(test -> Basis.of(test.exercise(), subject)).toList();
		assertFalse(bases.isEmpty(), numbers);
		return bases;
	}

	@Test
	void testsThatStartOrStopAServiceNameItsStandIns() throws IOException {
		Subject subject = subject(NFS);
		// L1 takes the clients' network from the node that runs the service, which then moves.
		for (String number : List.of("M1", "S1", "P1", "L1")) {
			Basis basis = bases(subject, number).getFirst();
			assertEquals(Basis.Kind.SIMULATED, basis.kind(), number);
			assertHas(basis.why(), "ocf:heartbeat:nfsserver", "ocf:heartbeat:Filesystem", "ocf:linbit:drbd");
			assertFalse(basis.why().contains("IPaddr2"), basis.why());
		}
		bases(subject, "[FQ].").forEach(basis -> assertEquals(Basis.Kind.REAL, basis.kind()));
	}

	@Test
	void aServiceOfRealAgentsMovesForReal() throws IOException {
		Subject subject = subject(NFS.substring(0, NFS.indexOf("    service files"))
				+ "service vip in prefer_node1 { start ip 192.168.10.77/24 } }");
		bases(subject, "[MS].").forEach(basis -> assertEquals(Basis.Kind.REAL, basis.kind(), basis.why()));
		// The DRBD resource still starts with the cluster.
		assertHas(bases(subject, "P1").getFirst().why(), "ocf:linbit:drbd");
	}

	@Test
	void theReportAndTheDesktopNameTheStandIns() throws IOException {
		Recorded recorded = Recorded.of("no-delay", "F1").as("S1");
		TestResult result = recorded.result();
		assertEquals(TestResult.Status.NO_FAULT, result.status());
		assertHas(result.explanation(), "Stand-ins start and stop in place of", "ocf:heartbeat:VirtualDomain");
		Proof proof = Proof.of(recorded.subject(), Instant.EPOCH, Duration.ZERO, List.of(result));
		String report = ProofReport.of(proof, Optional.empty()).markdown().replaceAll("\\s+", " ");
		assertHas(report, "0 passed", "No test shows that the real agents start or stop", "VirtualDomain");
	}
}
