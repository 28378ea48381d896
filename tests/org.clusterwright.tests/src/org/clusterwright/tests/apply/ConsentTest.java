package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.RecordedCluster.NODES;
import static org.clusterwright.tests.apply.RecordedCluster.TEXT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.apply.step.Marks;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.remote.Sshd;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command line's consents, over SSH. The nodes replay their answers, and fail at the first change: the lock. */
@StartsPrograms
class ConsentTest {
	private static final String AGREED = "got as far as the lock";
	private static final String NODE = """
			script=$(cat)
			mark=$(echo "$script" | sed -n 's/^section_mark=//p')
			echo clusterwright-script-started
			case $script in *"neighbor()"*) echo end; exit ;; esac
			[ -n "$mark" ] || { echo %s; exit 1; }
			sed "s/^%s /$mark /" "$1"
			""".formatted(AGREED, RecordAnswers.SAVED_MARK);

	@TempDir
	Path directory;
	private final List<Sshd> servers = new ArrayList<>();

	@BeforeEach
	void start() throws IOException, InterruptedException {
		Path script = Files.writeString(directory.resolve("node.sh"), NODE);
		StringBuilder config = new StringBuilder();
		for (String node : NODES) {
			servers.add(Sshd.start(directory, "ForceCommand sh " + script + " " + directory.resolve(node)));
			config.append("Host " + node + "\n Port " + servers.getLast().port + "\n");
		}
		Files.writeString(directory.resolve("config"),
				config + "Host *\n HostName 127.0.0.1\n IdentityAgent none\n User "
				+ System.getProperty("user.name") + "\n StrictHostKeyChecking accept-new\n " + Sshd.PATIENT
				+ " IdentityFile " + directory.resolve("home/.ssh/id_ed25519") + "\n UserKnownHostsFile "
				+ directory.resolve("known_hosts") + "\n");
		Files.writeString(directory.resolve("files.cluster"), TEXT);
	}

	@AfterEach
	void stop() {
		servers.forEach(Sshd::close);
	}

	private void serve(RecordedCluster cluster) throws IOException {
		for (String node : NODES) {
			Files.writeString(directory.resolve(node), cluster.jobAnswers(node, RecordAnswers.SAVED_MARK)
					+ cluster.output(node, RecordAnswers.SAVED_MARK));
		}
	}

	private Cli run(String command, String... more) {
		return run(1, command, more);
	}

	private Cli run(int exit, String command, String... more) {
		return Cli.run(Stream.concat(Stream.of(command, directory.resolve("files.cluster").toString(), "-F",
				directory.resolve("config").toString()), Stream.of(more)).toArray(String[]::new)).assertExit(exit);
	}

	@Test
	void confirmingAFencingAndStartingAloneNeedTheirOwnFlags() throws IOException {
		RecordedCluster cluster = new RecordedCluster("built", directory);
		cluster.loseFirstNode();
		serve(cluster);
		servers.removeFirst().close();
		run("operate", "confirm-fenced", "node1", "--yes", "--allow-outage").assertSays("needs --node-is-off");
		run("operate", "confirm-fenced", "node1", "--yes", "--node-is-off").assertSays(AGREED);
		run("operate", "fence", "node1", "--yes").assertSays("needs --allow-outage");
		cluster.become("built");
		cluster.stopEverywhere();
		serve(cluster);
		run("operate", "start", "--yes", "--allow-outage").assertSays("needs --alone");
		run("operate", "start", "--yes", "--alone").assertSays(AGREED);
	}

	@Test
	void formattingNeedsItsOwnFlag() throws IOException {
		serve(new RecordedCluster("blank", directory));
		String secrets = Files.setPosixFilePermissions(Files.writeString(directory.resolve("secrets"),
				"bmc=Secret-1\n"),
				PosixFilePermissions.fromString("rw-------")).toString();
		run(3, "plan").assertSays("Applying it destroys data, which needs --destroy-data, or the cluster's name");
		run("apply", "--yes", "--destroy-data").assertSays("no value for the secret bmc; use --secrets");
		run("apply", "--secrets", secrets, "--yes", "--allow-outage").assertSays("needs --destroy-data");
		run("apply", "--secrets", secrets, "--destroy-data").assertSays("use --yes. Nothing was changed");
		run("apply", "--secrets", secrets, "--yes", "--destroy-data").assertSays(AGREED);
		run("rollback", "--yes").assertSays("no earlier design");
		run("apply", "--secrets", secrets).assertSays("build the cluster on node1 and node2")
				.assertSays("reboots node1 and node2").assertSays("corosync.conf on node1 and node2 (");
		run("apply", "--secrets", secrets, "--diff").assertSays("| +totem {");
	}

	@Test
	void aDesignUndoesAHandEditOnlyWithItsOwnFlag() throws IOException {
		RecordedCluster cluster = new RecordedCluster("built", directory);
		cluster.edit("node2", "file /etc/hosts", "192.168.10.50", "192.168.10.55");
		// These nodes have no simulator, and a stopped cluster needs none.
		cluster.stopEverywhere();
		NODES.forEach(node -> cluster.answer(node, "marks", Marks.STOPPED + "\n"));
		serve(cluster);
		run("apply", "--yes", "--allow-outage").assertSays("undoes another's change, which needs --allow-undo");
		run("apply", "--yes", "--allow-outage", "--allow-undo").assertSays(AGREED);
		Files.writeString(directory.resolve("files.cluster"), TEXT.replace("protect yes", ""));
		run("apply", "--yes", "--allow-outage").assertSays("undoes another's change, which needs --allow-undo");
		Files.writeString(directory.resolve("files.cluster"), TEXT.replace("protect yes", "protect no"));
		run("apply", "--yes", "--allow-outage").assertSays("Undoes an edit of /etc/hosts on node2, last modified at ")
				.assertSays(AGREED);
	}

	@Test
	void anOutageNeedsItsOwnFlag() throws IOException {
		RecordedCluster cluster = new RecordedCluster("built", directory);
		cluster.stopEverywhere();
		serve(cluster);
		run("plan").assertSays("Problem: The cluster is not running on node1 and node2");
		NODES.forEach(node -> cluster.answer(node, "marks", Marks.STOPPED + "\n"));
		serve(cluster);
		run("apply", "--yes", "--destroy-data").assertSays("needs --allow-outage");
		run("apply", "--yes", "--allow-outage").assertSays(AGREED);
	}
}
