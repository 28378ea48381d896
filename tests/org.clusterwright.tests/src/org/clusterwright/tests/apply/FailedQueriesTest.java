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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.apply.act.FenceNode;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.guard.NodeIsSilent;
import org.clusterwright.apply.operate.ResourceList;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.storage.StorageSteps;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.model.text.DataLines;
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
	private static final String SAY = "say() { echo \"$*\"; }\n";

	@TempDir
	Path directory;

	/** Without -e, as the queries run. */
	private Tool.Result shell(String script) {
		return Tool.run(directory, Map.of(), script, "sh");
	}

	/** One function of a script of the product, by the path below its bundle's package. */
	private static String function(String path, String name) {
		Matcher found = Pattern.compile("(?ms)^" + name + "\\(\\) \\{.*?^}\n").matcher(source(path));
		assertTrue(found.find(), name);
		return found.group();
	}

	private static String source(String path) {
		return Designs.read("bundles/org.clusterwright." + path.split("/")[0] + "/src/org/clusterwright/" + path);
	}

	/** @param fault redefines one of the functions that stand in for programs */
	private void assertSaysOnlyWithout(String fault, String words, String functions, String question) {
		String output = shell(functions + question).output();
		assertTrue(output.contains(words), output);
		output = shell(functions + fault + "\n" + question).output();
		assertFalse(output.contains(words), output);
	}

	@Test
	void aDaemonIsNotAbsentBecauseTheProcessesCannotBeRead() {
		assertSaysOnlyWithout("show_processes() { false; }", "absent", """
				limited() { false; }; show_processes() { :; }; absent() { echo absent; }
				""" + function("apply/state/survey.sh", "from_daemon"), "from_daemon corosync corosync-cmapctl");
	}

	@ParameterizedTest
	@ValueSource(strings = { "'neigh show'", "'-o link'", "'-o addr'", "'route get'" })
	void aLoginsPathIsToldWholeOrNotAtAll(String failing) {
		assertSaysOnlyWithout("ip() { [ \"$1 $2\" != " + failing + " ]; }", "whole", source("apply/guard/login-path.sh")
				+ "ssh_connection() { echo 192.0.2.1 40000 192.0.2.2 22; }; ip() { :; }\n",
				"show_login_path; echo whole");
	}

	@Test
	void aCopyWhoseStateIsUnknownIsNotResumed() {
		assertSaysOnlyWithout("drbdsetup() { [ $# = 2 ] && state; }", "resume-io r0", """
				peer=a; sleep() { :; }; drbdadm() { echo '<host name="a">'; }
				state() { echo exists resource name:r0 role:Primary suspended:fencing; }; drbdsetup() { state; }
				""", DataLines.text(FenceNode.class, "resume-io.sh").replace("/proc/drbd", "."));
	}

	@ParameterizedTest
	@ValueSource(strings = { "findmnt", "lsblk", "ls" })
	void aDiskIsNotFreeBecauseItsUsersAreUnknown(String failing) throws IOException {
		Files.createDirectories(directory.resolve("sdz/holders"));
		String probe = DataLines.text(StorageSteps.class, "probe.sh").replace("/sys/class/block/", "")
				.replace(" -b \"", " -n \"") + """
						findmnt() { echo root; }; lsblk() { :; }; blockdev() { echo 1 512; }; disk_tag() { echo -; }
						""";
		assertEquals("disk sdz 1 512 free - - -\n", shell(probe + "disk sdz").output());
		assertTrue(shell(probe + failing + "() { false; }; disk sdz").output().startsWith("failed"));
	}

	@Test
	void aDatabaseIsNotEmptyBecauseItsControlFileCannotBeRead() {
		assertSaysOnlyWithout("recorded() { :; }", "none", """
				has_tables() { false; }; has_database() { :; }; recorded() { echo 13000; }
				""" + function("formats/setup/paf-survey.sh", "content"), "content");
	}

	@ParameterizedTest
	@ValueSource(strings = { "primary_conninfo", "synchronous_standby_names", "synchronous_commit" })
	void commitsAreNotTakenForSynchronousIfASettingCannotBeRead(String setting) throws IOException {
		BuildStep step = BuildSteps.of(Designs.effective(PafNodes.design(3, "no"))).find("paf-orders").orElseThrow();
		Files.createFile(directory.resolve("postgresql.conf"));
		assertSaysOnlyWithout("failing=" + setting, "current", """
				runuser() {
					case $6 in
					"$failing") false ;;
					primary_conninfo) echo application_name=node1 ;;
					synchronous_commit) echo on ;;
					*) echo 'ANY 1 ("node1.example.com", "node2.example.com", "node3.example.com")' ;;
					esac
				}
				""", step.test().replaceAll("/etc/postgresql/\\d+/main", ".") + " && echo current");
	}

	@Test
	void aUnitIsNotMissingBecauseSystemdDoesNotAnswer() {
		assertSaysOnlyWithout("systemctl() { false; }", "missing", SAY + "systemctl() { [ $1 = list-unit-files ]; }\n"
				+ function("core/bundle/export/scripts/parts/pacemaker.sh", "boot_state"), "boot_state drbd");
	}

	@ParameterizedTest
	@ValueSource(strings = { "echo sh 3:off", "echo is not referenced in any runlevel >&2; false" })
	void anInitScriptIsNotOffBecauseChkconfigFails(String answer) {
		assertSaysOnlyWithout("chkconfig() { false; }", "off", SAY + "chkconfig() { " + answer + "; }\n"
				+ function("core/bundle/export/scripts/platforms/rhcs3.sh", "boot_state")
				.replace("/etc/init.d/", "/bin/"),
				"boot_state sh");
	}

	@Test
	void anImageIsNotReplacedBecauseItsEngineDoesNotListIt() {
		assertSaysOnlyWithout("failing=images", "loaded", SAY + """
				die() { exit 1; }; has_image() { false; }; lacks_room() { false; }; image_store() { :; }
				engine() { case $1 in "$failing") false ;; load) echo loaded ;; esac; }
				""" + function("core/bundle/export/scripts/supply.sh", "load_image"), "load_image web engine web.tar");
	}

	@ParameterizedTest
	@CsvSource({ "false, pacemakerd, the cluster runs", "echo reloading, sshd, the cluster runs",
			"false, sshd, goes on" })
	void updatesWaitForAClusterThatSystemdDoesNotTellOf(String answer, String process, String words)
			throws IOException {
		Files.writeString(Files.createDirectories(directory.resolve("77")).resolve("comm"), process + "\n");
		String output = shell("id() { echo 0; }; mktemp() { echo goes on >&2; false; }; systemctl() { " + answer
				+ "; }\n" + source("formats/setup/update-head.sh")
				+ source("formats/setup/update.sh").replace("/proc/", "")).output();
		assertTrue(output.contains(words), output);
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
		String script = DataLines.text(StorageSteps.class, "probe.sh") + question;
		assertFalse(shell(script).output().contains("failed"));
		assertTrue(shell(program + "() { false; }\n" + script).output().startsWith("failed"));
	}

	@Test
	void aDrbdThatDoesNotAnswerIsNotTakenForThawed() {
		assertNotEquals(0, shell("sleep() { :; }; drbdsetup() { return 20; }\n"
				+ DataLines.text(FenceNode.class, "resume-io.sh").replace("/proc/drbd", ".")).exit());
	}

	@ParameterizedTest
	@ValueSource(strings = { "ip() { [ $1 != neigh ]; }", "ip() { [ $1 != route ]; }",
			"ip() { :; }; timeout() { return 127; }" })
	void aNodeIsNotSilentBecauseWeCannotListen(String fault) {
		String output = shell(fault + "\naddresses=\n" + DataLines.text(NodeIsSilent.class, "paths.sh")).output();
		assertFalse(output.contains("end"), output);
	}

	@Test
	void driftGetsNoStateFromAToolThatFails() {
		String functions = NO_LIMIT + DataLines.text(Drift.class, "system.sh");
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
			"cibadmin() { echo '<alert path=\"/bin/sh\"/>'; }; journalctl() { false; }; alerts, 1",
			"cibadmin() { echo '<alert path=\"/bin/sh\"/>'; }; alerts, 0",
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
