package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.act.Fencing;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.guard.NodeIsSilent;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.operate.ResourceList;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.storage.StorageSteps;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.status.ProbedCib;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A query that has failed on a node never reads as "there is none". */
@StartsPrograms
class FailedQueriesTest {
	private static final String NO_LIMIT = "timeout() { shift; \"$@\"; }; section() { echo \"[$1]\"; }\n";

	@TempDir
	Path directory;

	/** Without -e, as the queries run. */
	private Tool.Result shell(String script) {
		return Tool.run(directory, Map.of(), script, "sh");
	}

	@Test
	void aPlanNamesWhatANewNodeHasNotTold() throws IOException {
		PrivateNode node = new PrivateNode(directory, SimulatedCluster.design(Designs.read("examples/guests.cluster")));
		node.standIn("systemctl", "echo Failed to connect to bus >&2; exit 1");
		node.standIn("sshd", "exit 255");
		String warnings = node.plan(Skip.PACKAGES).warnings().toString();
		for (String words : List.of("a unit that", "another firewall", "sshd lets root in")) {
			assertTrue(warnings.contains("not checked whether " + words), warnings);
		}
		node.standIn("systemctl", "[ $1 = show ] || { echo disabled; exit 1; }");
		node.standIn("sshd", "echo permitrootlogin yes");
		assertFalse(node.plan(Skip.PACKAGES).warnings().toString().contains("it was not checked"));
	}

	@ParameterizedTest
	@CsvSource({ "sh-resources, 20, 1", "sh-ll-dev, 20, 1", "-d, 137, 1", "sh-resources, 10, 0", "-d, 10, 0" })
	void drbdHasNoDisksOnlyIfItRejectsItsFiles(String command, int exit, int expected) {
		assertEquals(expected, shell("drbdadm() { [ $1 != " + command + " ] || return " + exit + "; echo r; }\n"
				+ NodeStorage.FUNCTIONS + "backing_disks").exit());
	}

	@ParameterizedTest
	@CsvSource({ "findmnt, mounted /nonexistent", "findmnt, below_root || echo failed",
			"find, touch mounted-a; expired_marks ." })
	void theStorageProbeSaysWhatHasFailed(String program, String question) {
		String script = Scripts.resource(StorageSteps.class, "probe.sh") + question;
		assertFalse(shell(script).output().contains("failed"));
		assertTrue(shell(program + "() { false; }\n" + script).output().startsWith("failed"));
	}

	@Test
	void aDrbdThatDoesNotAnswerIsNotTakenForThawed() {
		assertNotEquals(0, shell("sleep() { :; }; drbdsetup() { return 20; }\n"
				+ Scripts.resource(Fencing.class, "resume-io.sh").replace("/proc/drbd", ".")).exit());
	}

	@ParameterizedTest
	@ValueSource(strings = { "ip() { [ $1 != neigh ]; }", "ip() { :; }; timeout() { return 127; }" })
	void aNodeIsNotSilentBecauseWeCannotListen(String fault) {
		String output = shell(fault + "\naddresses=\n" + Scripts.resource(NodeIsSilent.class, "paths.sh")).output();
		assertFalse(output.contains("end"), output);
	}

	@Test
	void driftGetsNoStateFromAToolThatFails() {
		String functions = NO_LIMIT + Scripts.resource(Drift.class, "system.sh");
		assertEquals("[chkconfig]\nb off\n", shell(functions + """
				chkconfig() { [ $2 = a ] || echo "error reading information on $2: No such file or directory"; false; }
				ask_chkconfig a b
				""").output());
		String firewalld = "timeout() { case $3 in --info*) return %d ;; esac; }; ask_firewalld /zones/a";
		assertFalse(shell(functions + firewalld.formatted(124)).output().contains("[running"));
		assertTrue(shell(functions + firewalld.formatted(112)).output().contains("[running"));
	}

	@Test
	void resourcesAreNotListedWithoutTheirBans() {
		String script = NO_LIMIT + "crm_mon() { :; }; clustat() { :; }\n" + ResourceList.SCRIPT;
		assertTrue(shell("cibadmin() { :; }\n" + script).output().contains("[monitor]"));
		assertFalse(shell("cibadmin() { false; }\n" + script).output().contains("[monitor]"));
	}

	@ParameterizedTest
	@CsvSource({ "cibadmin() { return 124; }; alerts, 1", "cibadmin() { return 105; }; alerts, 0",
			"ps() { return 127; }; system, 1", "ps() { return 1; }; system, 0" })
	void statusTellsAFailureFromNothing(String question, int code) throws IOException {
		assertEquals(code, ProbedCib.probe(directory, question).code());
	}

	@Test
	void anAgentsWordsAreHiddenIfThePasswordsCannotBeRead() throws IOException {
		Files.writeString(directory.resolve("report"), "<failure exitreason=\"tried Zq81x\" task=\"start\"/>\n");
		String text = ProbedCib.probe(directory,
				"cibadmin() { false; }; crm_mon() { cat report; }; replica_states() { :; }; services").text();
		assertEquals("<failure exitreason=\"(hidden)\" task=\"start\"/>", text.strip());
	}
}
