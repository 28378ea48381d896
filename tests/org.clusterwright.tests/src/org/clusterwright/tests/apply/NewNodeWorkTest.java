package org.clusterwright.tests.apply;

import static org.clusterwright.tests.Sample.assertHas;
import static org.clusterwright.tests.apply.Refusals.accepted;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What apply sets up across hosts: certificates, root's logins, SBD and journals. */
@StartsPrograms
class NewNodeWorkTest {
	private static final String CERTIFICATE = "certutil -L -a -n 'Cluster Cert' -d /etc/corosync/qdevice/net/nssdb";

	@TempDir
	Path root;

	private static Design design(String name) {
		return SimulatedCluster.design(Designs.read("testdata/machines/" + name + ".cluster"));
	}

	private static void install(PrivateNode node, String path) throws IOException {
		Path program = Tool.file(Designs.root().resolve(".build/oracles").resolve(path));
		node.write("/var/program", Files.readString(program));
		node.standIn(program.getFileName().toString(), "exec bash /var/program \"$@\"");
	}

	@Test
	void theArbiterSignsOneCertificateForAllNodes() throws IOException {
		Tool.require("certutil");
		Design design = design("qnetd");
		ChangePlan plan = BuildCoverageTest.build(design, Map.of());
		PrivateSite site = new PrivateSite(root, design, "node1", "node2", "qnetd");
		install(site.node("node1"), "usr/sbin/corosync-qdevice-net-certutil");
		install(site.node("qnetd"), "usr/bin/corosync-qnetd-certutil");
		site.node("qnetd").standIn("corosync-qnetd-tool", "exit 1");
		assertHas(assertThrows(Refusal.class, () -> site.perform(plan, "certificates")).getMessage(),
				"the qnetd host qnetd cannot sign");
		site.run("node1", "test ! -e /etc/corosync -a ! -e /var/lib");

		site.node("qnetd").standIn("corosync-qnetd-tool", "exit 0");
		site.run("qnetd", "corosync-qnetd-certutil -i");
		site.node("node1").write("/etc/corosync/qdevice/net/nssdb/cert9.db", "of an interrupted run");
		site.perform(plan, "certificates");
		assertEquals(site.node("node1").run(CERTIFICATE).assertOk().output(),
				site.node("node2").run(CERTIFICATE).assertOk().output());
		site.run("node2", "certutil -K -d /etc/corosync/qdevice/net/nssdb | grep 'Cluster Cert'");
	}

	@Test
	void loginsKeepOtherKeysAndForgetAnEarlierMachine() throws IOException {
		Tool.require("ssh-keygen");
		Design design = design("gfs2");
		ChangePlan plan = BuildCoverageTest.build(design, Map.of());
		PrivateSite site = new PrivateSite(root, design, "node1", "node2");
		for (String node : design.nodeNames()) {
			site.run(node, "mkdir /etc/ssh; ssh-keygen -q -t ed25519 -N '' -f /etc/ssh/ssh_host_ed25519_key");
			site.node(node).standIn("ssh", node.equals("node1") ? "exit 0" : "exit 255");
		}
		site.node("node1").write("/var/.ssh/authorized_keys", "a line without its end");
		site.run("node1", "echo node2.example.com $(cat /etc/ssh/*.pub) > /root/.ssh/known_hosts");
		site.perform(plan, "live migration");
		site.perform(plan, "live migration");

		List<String> keys = site.query("node1", "cat /root/.ssh/authorized_keys").output().lines().toList();
		assertEquals(3, keys.size());
		assertEquals("a line without its end", keys.getFirst());
		assertHas(site.query("node2", "cat /root/.ssh/id_rsa.pub").output(), keys.getLast());
		assertEquals(site.query("node2", "cut -d ' ' -f 2 /etc/ssh/*.pub").output(), site
				.query("node1", "ssh-keygen -q -f /root/.ssh/known_hosts -F node2.example.com | cut -d ' ' -f 3")
				.output());
		assertHas(site.warnings.getFirst(), "root on node2 cannot log in to node1");
	}

	@Test
	void sbdIsNotEnabledWithoutItsWatchdogAndDisk() throws IOException {
		Design design = design("gfs2");
		ChangePlan plan = BuildCoverageTest.build(design, Map.of());
		PrivateSite site = new PrivateSite(root, design, "node1", "node2");
		for (String watchdog : List.of("/dev/none", "/dev/null")) {
			for (String node : design.nodeNames()) {
				site.node(node).write("/etc/default/sbd", "SBD_OPTS=\nSBD_WATCHDOG_DEV=" + watchdog);
			}
			assertHas(assertThrows(Refusal.class, () -> site.perform(plan, "SBD")).getMessage(),
					watchdog.equals("/dev/none") ? "SBD needs a watchdog" : "Attach the SBD disk");
		}
		assertEquals("""
				SBD_WATCHDOG_DEV=/dev/null
				SBD_DEVICE="/dev/disk/by-id/virtio-sbd"
				SBD_OPTS="-n node2.example.com"
				""", site.query("node2", "grep . /etc/default/sbd").output());
	}

	/** The names are those of Debian 13's dlm-controld 4.3.0-3 and Pacemaker 3.0.0. */
	@Test
	void theLockManagerGetsTheLibraryThatItAsksFor() throws IOException {
		Design design = design("gfs2");
		BuildStep step = BuildSteps.of(design.cluster()).find("dlm-fencing").orElseThrow();
		String test = step.test().replace("/usr/", "/var/");
		String link = step.commands().getFirst().replace("/usr/", "/var/");
		PrivateNode node = new PrivateNode(root, design);
		assertEquals(1, node.run(test).exit());
		node.write("/var/lib/x86_64-linux-gnu/libstonithd.so.56", "Pacemaker 3");
		node.write("/var/sbin/dlm_stonith", "\0libstonithd.so.56\0");
		assertEquals(0, node.run(test).exit());
		node.write("/var/sbin/dlm_stonith", "\0libstonithd.so.26\0");
		assertEquals(1, node.run(test).exit());
		node.run("set -e\n" + link + "\n" + link + "\n" + test).assertOk();
		assertEquals("Pacemaker 3", node.run("cat /var/lib/*/libstonithd.so.26").output());
	}

	@Test
	void workThatNoAnswerShowsIsResumedButNotReadBack() throws IOException {
		Design grown = design("gfs2-grown");
		Draft.Inputs joined = new Draft.Inputs(grown, Optional.of(design("gfs2")), OfflineState.of(grown, grown),
				SecretSource.NONE, true, false);
		for (Draft.Inputs inputs : List.of(joined, joined.asReadBack())) {
			ChangePlan plan = accepted(ChangePlanner.plan(inputs, Optional.empty()).plan());
			Answers.assertAccepted(plan);
			assertEquals(inputs.isReadBack() ? 0 : 2,
					plan.steps().stream().filter(step -> step.title().matches(".*(journals|live migration)")).count());
		}
	}

	/** gfs2_jadd checks the size before it looks for the file system, which is not there. */
	@Test
	void aNewJournalHasASizeThatGfs2Accepts() throws IOException {
		Tool.require("gfs2_jadd");
		ChangePlan plan = Answers.offline(design("gfs2"), design("gfs2-grown"));
		PrivateSite site = new PrivateSite(root, design("gfs2"), "node1");
		site.node("node1").standIn("unshare", "echo 8388608 8388608");
		assertHas(assertThrows(IOException.class, () -> site.perform(plan, "journals")).getMessage(),
				"Error looking up mount");
	}

	@Test
	void aNodeWithoutTheSharedDiskDoesNotJoin() throws IOException {
		ChangePlan plan = Answers.offline(design("gfs2"), design("gfs2-grown"));
		PrivateSite site = new PrivateSite(root, design("gfs2-grown"), "node3");
		assertHas(assertThrows(Refusal.class, () -> site.perform(plan, "shared disks")).getMessage(),
				"Attach /dev/disk/by-id/virtio-data to node3");
	}

	@Test
	void aProcedureShowsTheSettingsOfAPatchAndNotItsProgram() throws IOException {
		String diffs = Answers.offline(design("gfs2"), design("gfs2-grown")).steps().stream().map(Step::diff).toList()
				.toString();
		assertHas(diffs, "global/use_lvmlockd");
		assertFalse(diffs.contains("+function "));
	}

	@Test
	void aGuestWithALargerDiskIsNamed() throws IOException {
		assertHas(Answers.offline(design("qnetd"), design("qnetd-grown")).notes().toString(), "vm1 is not told");
	}

	@Test
	void aThirdNodeGetsAJournalBeforeItJoinsAndLeavesTheSbdDiskAlone() throws IOException {
		ChangePlan plan = Answers.offline(design("gfs2"), design("gfs2-grown"));
		Answers.assertAccepted(plan);
		List<String> titles = plan.steps().stream().map(Step::title).toList();
		int joins = plan.steps().stream().map(Step::kind).toList().lastIndexOf(StepKind.ADD_NODE);
		assertTrue(titles.subList(0, joins).containsAll(List.of("Set up SBD on node3", "Give /shared 3 journals",
				"Check that node3 has the shared disks")), titles.toString());
		assertTrue(plan.steps().stream().noneMatch(step -> step.effect() == Effect.DESTROYS_DATA), titles.toString());
	}

	@Test
	void thePasswordOfPcsPassesAStrictPolicy() throws IOException {
		Design design = design("gfs2");
		PrivateSite site = new PrivateSite(root, design, "node1", "node2");
		for (String node : design.nodeNames()) {
			site.node(node).standIn("systemctl", "exit 0");
			site.node(node).standIn("chpasswd", "cut -d : -f 2 | grep '[[:upper:]]' | grep '[[:lower:]]' | grep '[0-9]'"
					+ " | grep '[[:punct:]]' | grep -v '\\(.\\)\\1' | grep -qE '.{32}'");
			site.node(node).standIn("pcs", "echo password accepted; exit 1");
		}
		assertHas(assertThrows(IOException.class, () -> site.perform(BuildCoverageTest.build(design, Map.of()),
				"Authenticate")).getMessage(), "password accepted");
	}
}
