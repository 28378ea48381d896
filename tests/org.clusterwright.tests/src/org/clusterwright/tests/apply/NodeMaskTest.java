package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.status.readers.NodeMask;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No password that a node quotes is shown, whether or not the user has given it. */
@StartsPrograms
class NodeMaskTest {
	private static final String FILE = "/etc/drbd.d/files.res";
	private static final String IN_CIB = "rack-Secret-1";
	/** Too short to be guessed from its name. Only its place in the design tells. */
	private static final String IN_FILE = "Zq 7x";
	private static final Design DESIGN = RecordedCluster.changed("port 7789",
			"port 7789  net { cram-hmac-alg sha256  shared-secret secret drbd }");

	@TempDir
	Path directory;
	private RecordedCluster cluster;

	@BeforeEach
	void start() {
		cluster = new RecordedCluster("built", directory);
		RecordedCluster.NODES.forEach(node -> cluster.answer(node, "file " + FILE, file(IN_FILE)));
	}

	private static String file(String secret) {
		return SimulatedCluster.edited(DESIGN.text("node1", FILE), "@SECRET(drbd)@", secret);
	}

	/** The failure of an apply in which a command and a unit's journal both say this. */
	private String failure(SecretSource secrets, String said) throws IOException {
		cluster.edit("node1", "file /etc/hosts", "192.168.10.50", "192.168.10.51");
		Proposal proposal = cluster.plan(DESIGN, secrets);
		cluster.reply("sh install.sh", 1, "command: " + said);
		cluster.reply("The journal of", 0, "journal: " + said);
		return cluster.changes.apply(proposal, Set.of(), ApplyGuardsTest.SILENT).failure().orElseThrow();
	}

	@Test
	void aFailedStepHidesWhatOnlyTheNodesKnow() throws IOException {
		String shown = "bad '(hidden)', -P(hidden), db_password=*****";
		assertHas(failure(SecretSource.NONE, "bad '" + IN_FILE + "', -P" + IN_CIB + ", db_password=unheard-of"),
				"command: " + shown, "journal: " + shown);
	}

	@Test
	void aRotationHidesBothValues() throws IOException {
		assertHas(failure(name -> Optional.of("New-value").filter(_ -> name.equals("drbd")),
				IN_FILE + " is not New-value"), "journal: (hidden) is not (hidden)");
	}

	@Test
	void aQueryHidesTheValuesOfAnInterruptedRotationAndOfAnEditByHand() throws IOException {
		cluster.answer("node2", "before active" + FILE, file("o\\\"ld"));
		cluster.answer("node2", "file /etc/drbd.d/own.res", "net {\n\tshared-secret \"Typed-in\";\n}\n");
		cluster.changes.survey(DESIGN, SecretSource.NONE, false);
		cluster.reply("complain", 1, "o\"ld or Typed-in");
		assertEquals("(hidden) or (hidden)", cluster.shells().query("node1", "complain").lastWords());
	}

	@Test
	void theFirstSurveyIsMaskedWithWhatItFinds() throws IOException {
		cluster.sections("node1").put("status of storage", "1\nparse error near " + IN_FILE + "\n");
		cluster.editAll("monitor", "<status code", "<failures><failure op_key=\"files_fs_start_0\" node=\"node1\" "
				+ "task=\"start\" exitreason=\"&lt;" + IN_CIB + "&gt; passwd=x\"/></failures>$0");
		SurveyedNode node = cluster.changes.survey(DESIGN, SecretSource.NONE, false).state().nodes().getFirst();
		assertHas(node.unknowns().get("storage"), "parse error near (hidden)");
		assertEquals("<(hidden)> passwd=*****", node.monitor().orElseThrow().report().failures().getFirst().reason());
		assertEquals(Optional.of(file(IN_FILE)), node.file(FILE));
	}

	@ParameterizedTest
	@ValueSource(strings = { "Could not open /etc/corosync/authkey: No such file or directory",
			"Host key verification failed.", "sudo: a password is required",
			"the administrator uses --secrets FILE\n" })
	void aComplaintWithoutAPasswordStaysWhole(String complaint) {
		NodeMask mask = new NodeMask();
		mask.add("admin");
		assertEquals(complaint, mask.hide(complaint));
	}
}
