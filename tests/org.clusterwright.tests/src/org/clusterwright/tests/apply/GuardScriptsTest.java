package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.act.FenceNode;
import org.clusterwright.apply.act.OverrideQuorum;
import org.clusterwright.apply.act.RewriteSbd;
import org.clusterwright.apply.guard.NodeIsSilent;
import org.clusterwright.apply.nodes.NoAnswer;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.SshShell;
import org.clusterwright.apply.plan.KeptBuildSteps;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.NodeScript;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.sbd.SbdHeader;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.remote.Sshd;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The parts of the guards that run on the nodes, with the real programs where a test can have them. */
@StartsPrograms
class GuardScriptsTest {
	@TempDir
	Path directory;

	private Tool.Result shell(String script) {
		return Tool.run(directory, Map.of(), "PATH=$PATH:/usr/sbin:/sbin\n" + script, "sh", "-e");
	}

	@ParameterizedTest
	@CsvSource({ "up, 10.9.0.1, on TCP port 22 of 10.9.0.1", "up, 10.9.0.2, end", "down, 10.9.0.2, no link",
			"up, 10.8.0.2, no link" })
	void silenceCountsOnlyOnALinkThatIsUp(String otherEnd, String address, String firstLine) {
		Tool.require("ip");
		assumeTrue(Tool.run(directory, "unshare", "-rn", "true").exit() == 0, "needs a network namespace");
		Tool.Result result = Tool.run(directory, Map.of(), "PATH=$PATH:/usr/sbin:/sbin; ping() { false; }\n"
				+ "ip link set lo up; ip link add near type veth peer name far; ip address add 10.9.0.1/24 dev near\n"
				+ "ip link set near up; ip link set far " + otherEnd + "; addresses=" + address + "\n"
				+ DataLines.text(NodeIsSilent.class, "paths.sh"), "unshare", "-rn", "sh");
		assertEquals(firstLine, result.output().lines().findFirst().orElseThrow());
	}

	@ParameterizedTest
	@CsvSource({ "1, 1, 1, UpToDate", "1, 1, 0, Consistent", "1, 0, 1, Consistent", "0, 1, 1, Outdated" })
	void aCopyOfDrbd9IsCurrentIfAllPeersAreOutdated(int wasCurrent, int first, int second, String state) {
		Tool.require("drbdmeta");
		Tool.Result result = shell("""
				meta() { drbdmeta --force $3 - v09 disk internal $1 $2 2> /dev/null < /dev/null; }
				truncate -s 8M disk
				{
					meta create-md 2
					meta set-gi 1234:0:0:0:1:%1$d:0:0:1:0:0:0:%2$d --node-id=1
					meta set-gi 1234:0:0:0:1:%1$d:0:0:1:0:0:0:%3$d --node-id=2
				} > /dev/null
				drbdadm() {
					case $1 in
					sh-resources) echo files ;;
					dstate) meta dstate ;;
					get-gi) meta get-gi '' --node-id=1; meta get-gi '' --node-id=2 ;;
					esac
				}
				limited() { "$@"; }
				ask() { $2; }
				""".formatted(wasCurrent, first, second) + OverrideQuorum.QUESTION);
		assertEquals("files " + state, result.output().strip());
	}

	@ParameterizedTest
	@CsvSource({ "UpToDate, node1, 1, true", "Outdated, node1, 1, false", "UpToDate, node3, 1, false",
			"UpToDate, node1, 2, false" })
	void onlyACurrentCopyThatLacksJustTheFencedNodeIsResumed(String disk, String peer, int lost, boolean isResumed)
			throws IOException {
		Files.writeString(directory.resolve("events"), new RecordedCluster("standby", directory).sections("node2")
				.get("storage").replace(" suspended:no", " suspended:fencing")
				.replace(" disk:UpToDate", " disk:" + disk).replaceAll("exists connection .*\n", "$0".repeat(lost)));
		Tool.Result result = shell("peer=" + peer + "\n" + """
				sleep() { :; }
				drbdsetup() { cat events; }
				drbdadm() { if [ $1 = dump-xml ]; then echo '<host name="node1">'; else : > "$1"; fi; }
				""" + DataLines.text(FenceNode.class, "resume-io.sh").replace("/proc/drbd", "events"));
		assertEquals(isResumed, Files.exists(directory.resolve("resume-io")), result.output());
		assertEquals(isResumed, result.exit() == 0);
	}

	/** Installing sbd would tie it to this machine's corosync, so a function answers as sbd 1.5.2 did. */
	@ParameterizedTest
	@CsvSource({ "true, '', true", "mkfs.ext4 -q disk, '', false", "echo label: gpt | sfdisk disk, '', false",
			"true, node1.example.com, true", "true, node1.example.com.au, false" })
	void anSbdDiskMustBeBlankOrThisClusters(String preparation, String slot, boolean isAccepted) {
		List.of("blkid", "mkfs.ext4", "sfdisk").forEach(Tool::require);
		Design design = RecordedCluster.DESIGN;
		Draft draft = new Draft(Draft.Inputs.asFound(design, OfflineState.of(design, design)));
		new RewriteSbd(draft, List.of(new SbdHeader("disk", 30, 60)))
				.addChecks(draft.step(StepKind.CHECK, "Check"), draft.nodes());
		ShellActions.Require check = (ShellActions.Require) draft.steps().getFirst().actions().getLast();
		shell("truncate -s 8M disk\n" + preparation).assertOk();
		String sbd = slot.isEmpty() ? "false" : "printf '0\\t" + slot + "\\tclear\\t\\n'";
		Tool.Result result = shell("sbd() { " + sbd + "; }\n" + check.test());
		assertEquals(isAccepted, result.exit() == 0, result.output());
		String readError = slot.isEmpty() ? "sbd() { false; }; dd() { false; }" : "sbd() { [ $3 = dump ]; }";
		assertEquals(1, shell(readError + "\n" + check.test()).exit(), "a disk that cannot be read is refused");
	}

	@Test
	void aLoginThatHangsIsAnAnswerAndAClosedPortIsNone() throws IOException, InterruptedException {
		SshHost host;
		String user = System.getProperty("user.name");
		try (Sshd server = Sshd.start(directory, "AuthorizedKeysFile none", "AuthorizedKeysCommand /bin/sleep 20",
				"AuthorizedKeysCommandUser " + user)) {
			server.host("slow", "StrictHostKeyChecking accept-new");
			Path config = server.home().resolve(".ssh/config");
			Files.writeString(config, "ConnectTimeout 10\n" + Files.readString(config));
			host = SshHost.of("slow", new SshHost.Known(Optional.empty(), user), SshConfig.of(config, server.home()));
			IOException hang = failure(host);
			assertTrue(!(hang instanceof NoAnswer) && hang.getMessage().contains("within 10 s"), hang.toString());
		}
		assertTrue(failure(host) instanceof NoAnswer);
	}

	private static IOException failure(SshHost host) {
		try (SshShell shell = new SshShell(host, SshQuestions.NOBODY, Optional::empty)) {
			return assertThrows(IOException.class, () -> shell.run("true", Duration.ofMinutes(1), _ -> { }));
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void anUpdateRedoesOnlyTheBuildStepThatItHasUndone(boolean wasDone) throws IOException {
		String shipped = "crm_attribute -p $@\n";
		String before = wasDone ? "crm_attribute -p ${OCF_RESOURCE_INSTANCE} $@\n" : shipped;
		Design design = SimulatedCluster.design(Designs.read("testdata/workloads/replicated-postgresql.cluster"));
		Draft draft = new Draft(Draft.Inputs.asFound(design, OfflineState.of(design, design)));
		String node = design.nodeNames().getFirst();
		KeptBuildSteps kept = new KeptBuildSteps(KeptBuildSteps.of(draft, node).steps().stream()
				.filter(step -> step.test().contains("ocf-shellfuncs")).toList(), node);
		kept.addBefore(draft.step(StepKind.PACKAGES, "Update"));
		kept.addAfter(draft.lastStep());
		Path functions = directory.resolve("functions");
		for (int i = 0; i < 2; i++) {
			Files.writeString(functions, i == 0 ? before : shipped);
			Tool.Result result = shell(((NodeScript) draft.steps().getFirst().actions().get(i)).script()
					.replaceAll("/\\S+/ocf-shellfuncs", "functions").replace(Scripts.STATE, "."));
			assertEquals(0, result.exit(), result.output());
		}
		assertEquals(before, Files.readString(functions));
	}
}
