package org.clusterwright.tests.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;

import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.TracedSpan;
import org.clusterwright.formats.TracedText;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** The generated files as practice nodes have them. */
class PracticeFilesTest {
	private static PracticePlan plan(String example, String from, String to) throws IOException {
		String design = Designs.read("examples/" + example + ".cluster");
		assertTrue(design.contains(from), from);
		return PracticePlan.of(Designs.LANGUAGE.parse(design.replace(from, to)));
	}

	private static String text(PracticePlan plan, String path) {
		TracedText content = plan.files().trees().getFirst().file(path).orElseThrow().content();
		int end = 0;
		for (TracedSpan span : content.spans()) {
			assertEquals(end, span.start());
			end = span.end();
		}
		assertEquals(content.text().length(), end, "every character has an origin");
		return content.text();
	}

	@Test
	void corosyncNeedsNeitherPrivilegesNorCertificates() throws IOException {
		String conf = text(plan("qnetd", "{ host qnetd }", "{ host qnetd  tls required }"),
				"/etc/corosync/corosync.conf");
		assertTrue(conf.endsWith("}\n\nsystem {\n    allow_knet_handle_fallback: yes\n}\n"), conf);
		assertTrue(conf.contains("        net {\n            tls: off\n"), conf);
		assertFalse(conf.contains("required"), conf);
	}

	@Test
	void theCipherIsThatOfTheSimulatedBmcsAndPlaceholdersStay() throws IOException {
		String cib = text(plan("qnetd", "cipher 3", "cipher 17"), "/etc/pacemaker/cib.xml");
		assertTrue(cib.contains("name=\"cipher\" value=\"3\"") && !cib.contains("\"17\""), cib);
		assertTrue(cib.contains("@SECRET(pdu)@"), cib);
	}

	@Test
	void patchesAreLeftOut() throws IOException {
		for (NodeTree tree : plan("gfs2", "cluster", "cluster").files().trees()) {
			assertFalse(tree.files().stream().anyMatch(NativeFile.Patch.class::isInstance));
			assertTrue(tree.files().stream().anyMatch(NativeFile.Step.class::isInstance));
		}
	}

	@Test
	void thePreparationNamesStorageAndAgents() throws IOException {
		String script = plan("qnetd", "qnetd", "qnetd").preparation("node1");
		assertTrue(script.contains("device:/dev/drbd0 files\n") && script.contains(" 'ocf:linbit:drbd'"), script);
		assertFalse(script.contains("IPaddr2"), script);
	}
}
