package org.clusterwright.tests.prove;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.clusterwright.cli.Main;
import org.clusterwright.prove.Fault;
import org.clusterwright.prove.Proof;
import org.clusterwright.prove.ProofJunit;
import org.clusterwright.prove.TestResult;
import org.clusterwright.prove.TestResult.Status;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

/** {@code prove --junit}. */
class JunitTest {
	@TempDir
	Path directory;

	/** The outcome of each test. Checks on the way that the suite's counts agree. */
	private static List<String> outcomes(String xml) throws Exception {
		Element suite = (Element) DocumentBuilderFactory.newInstance().newDocumentBuilder()
				.parse(new InputSource(new StringReader(xml))).getElementsByTagName("testsuite").item(0);
		List<String> outcomes = new ArrayList<>();
		NodeList tests = suite.getElementsByTagName("testcase");
		for (int i = 0; i < tests.getLength(); i++) {
			NodeList inside = ((Element) tests.item(i)).getElementsByTagName("*");
			outcomes.add(inside.getLength() == 0 ? "passed" : inside.item(0).getNodeName());
		}
		assertEquals(String.valueOf(outcomes.size()), suite.getAttribute("tests"));
		Map.of("failures", "failure", "errors", "error", "skipped", "skipped").forEach((count, outcome) -> assertEquals(
				String.valueOf(Collections.frequency(outcomes, outcome)), suite.getAttribute(count)));
		return outcomes;
	}

	private int prove(String design, String... more) {
		Stream<String> words = Stream.of("prove", Designs.root().resolve(design).toString(), "--junit", results() + "");
		return Main.run(Stream.concat(words, Stream.of(more)).toArray(String[]::new), InputStream.nullInputStream(),
				OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
	}

	private Path results() {
		return directory.resolve("results.xml");
	}

	@Test
	void onlyARealTestThatPassedIsPassed() throws Exception {
		Recorded recorded = Recorded.of("sound", "F1");
		TestResult real = recorded.result();
		List<Fault> faults = List.of(new Fault(Fault.Kind.NOT_FENCED, "<a> & \"b\" ]]> \u001b\uFFFF", true));
		List<TestResult> results = Stream
				.of(Status.PASSED, Status.FAILED, Status.NO_FAULT, Status.NOT_RUN, Status.INCONCLUSIVE)
				.map(status -> new TestResult(real.test(), real.basis(), status,
						status == Status.FAILED ? faults : List.of(), real.account(), real.forecast(), real.attempts(),
						List.of()))
				.toList();
		String xml = ProofJunit.of(Proof.of(recorded.subject(), Instant.EPOCH, Duration.ofSeconds(90), results));
		assertEquals(List.of("passed", "failure", "skipped", "skipped", "error"), outcomes(xml));
		assertTrue(xml.contains("type=\"not-fenced\" message=\"&lt;a&gt; &amp; &quot;b&quot; ]]&gt; &lt;1B&gt;"), xml);
		assertTrue(xml.contains("time=\"90.000\" timestamp=\"1970-01-01T00:00:00\""), xml);
	}

	@Test
	void isWrittenHoweverTheRunFails() throws Exception {
		assertEquals(2, prove("examples/an-clusterA.cluster", "--only", "F1", "F2"));
		assertEquals(List.of("error", "skipped", "skipped"), outcomes(Files.readString(results())));
		assertEquals(1, prove("testdata/prove/swapped-outlets.cluster"));
		assertEquals(List.of("failure"), outcomes(Files.readString(results())));
		assertTrue(Files.readString(results()).contains("error outlet-of-other"));
		assertEquals(2, prove("missing.cluster"));
		assertEquals(List.of("error"), outcomes(Files.readString(results())));
	}

	@Test
	void overwritesNoOtherFileOfTheRun() throws Exception {
		Files.writeString(results(), "mine");
		assertEquals(2, prove(results().toString()));
		assertEquals(2, prove("examples/an-clusterA.cluster", "--compare", results().toString()));
		assertEquals(2, prove("examples/an-clusterA.cluster", "--format", "md", "-o", results().toString()));
		assertEquals("mine", Files.readString(results()));
	}
}
