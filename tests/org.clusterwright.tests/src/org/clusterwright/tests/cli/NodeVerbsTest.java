package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.remote.Sshd;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verbs that talk to running nodes, against the system's own sshd. */
@StartsPrograms
class NodeVerbsTest {
	@TempDir
	Path directory;

	/** A host whose /var/log is a folder of the test. */
	private Sshd node(String name) throws Exception {
		Path log = Files.createDirectories(directory.resolve(name));
		Path moved = Files.writeString(directory.resolve(name + ".sh"), "eval \"$(printf %s \"$SSH_ORIGINAL_COMMAND\" | sed 's#/var/log#" + log + "#g')\"\n");
		return Sshd.start(directory, "ForceCommand sh " + moved);
	}

	private CommandLine run(Map<String, Integer> ports, String input, String... words) throws IOException {
		StringBuilder config = new StringBuilder();
		ports.forEach((name, port) -> config.append("Host " + name + "\n Port " + port + "\n"));
		config.append("Host *\n HostName 127.0.0.1\n User " + System.getProperty("user.name") + "\n IdentityAgent none\n StrictHostKeyChecking accept-new\n IdentityFile " + directory
				+ "/home/.ssh/id_ed25519\n UserKnownHostsFile " + directory + "/known\n");
		config.append(Sshd.PATIENT);
		List<String> all = new ArrayList<>(List.of(words));
		all.addAll(1, List.of("-F", Files.writeString(directory.resolve("config"), config).toString()));
		return CommandLine.with(Map.of(), input, all.toArray(String[]::new));
	}

	@Test
	void aCommandRunsOnANode() throws Exception {
		String design = Files.writeString(directory.resolve("d.cluster"), Designs.tutorial()).toString();
		try (Sshd one = Sshd.start(directory)) {
			Map<String, Integer> ports = Map.of("an-node01", one.port, "an-node02", 1);
			CommandLine run = run(ports, "given", "ssh", design, "an-node01", "cat;", "echo", "wrong", ">&2;", "exit", "7");
			assertEquals("7 given wrong\n", run.exit() + " " + run.out() + " " + run.err());
			assertEquals("shell\n", run(ports, "echo shell\n", "ssh", design, "an-node01").out());
			assertEquals("--stack\n", run(ports, "", "ssh", design, "an-node01", "--", "echo", "--stack").out());
			CommandLine dead = run(ports, "", "ssh", design, "an-node02", "true");
			assertEquals(255, dead.exit());
			assertTrue(dead.err().contains("an-node02 (127.0.0.1):1 refuses connections"), dead.err());
			assertTrue(run(ports, "", "ssh", design, "an-node03").err().contains("the nodes are an-node01, an-node02"));
			assertTrue(run(ports, "", "ssh", "--network", "xn", design, "an-node01").err().contains("the networks are bcn, sn, ifn"));
		}
	}

	@Test
	void theLogsOfRunningNodesAreMerged() throws Exception {
		String design = Files.writeString(directory.resolve("d.cluster"), Designs.tutorial()).toString();
		try (Sshd one = node("an-node01"); Sshd two = node("an-node02")) {
			Map<String, Integer> ports = Map.of("an-node01", one.port, "an-node02", two.port);
			DateTimeFormatter stamp = DateTimeFormatter.ofPattern("MMM ppd HH:mm:ss", Locale.ENGLISH);
			LocalDateTime now = LocalDateTime.now().minusMinutes(10);
			Files.writeString(directory.resolve("an-node01/messages-20110918"), stamp.format(now.minusDays(3)) + " an-node01 x: long ago\n" + stamp.format(now) + " an-node01 fenced[1]: fencing node an-node02\n");
			Files.writeString(directory.resolve("an-node01/messages"), stamp.format(now.plusSeconds(14)) + " an-node01 fenced[1]: fence an-node02 success\n");
			Files.writeString(directory.resolve("an-node02/messages"), stamp.format(now.plusSeconds(5)) + " an-node02 x: last words\n");
			CommandLine all = run(ports, "", "logs", design);
			assertEquals(0, all.exit(), all.err());
			assertEquals(List.of("fencing node an-node02", "last words", "fence an-node02 success"), all.out().lines().map(l -> l.replaceFirst(".*?: ", "")).toList());
			assertTrue(run(ports, "", "logs", design, "--events").out().contains("an-node02 was fenced (took 14 s)"));
			CommandLine half = run(Map.of("an-node01", 1, "an-node02", two.port), "", "logs", design);
			assertEquals(2, half.exit());
			assertTrue(half.out().endsWith("last words\n") && half.err().contains("an-node01 (127.0.0.1):1 refuses connections"), half.err());
			assertEquals(0, run(Map.of("an-node01", 1, "an-node02", two.port), "", "logs", design, "--host", "an-node02").exit(), "the other one is not asked");
			Files.writeString(directory.resolve("an-node02/messages"), stamp.format(now) + " an-node02 x: passwd=S3cret\n");
			assertTrue(run(ports, "", "logs", design).out().contains("x: passwd=*****\n"));
			assertTrue(run(ports, "", "logs", design, "--json").out().contains("x: passwd=*****\""));
			Files.delete(directory.resolve("an-node02/messages"));
			CommandLine none = run(ports, "", "logs", design, "--events", "--host", "an-node02");
			assertEquals(2, none.exit());
			assertTrue(none.err().contains("an-node02: no log lines found") && none.err().contains("/var/log/syslog and the systemd journal"), none.err());
			assertEquals("no log lines read\n", none.out());
			assertTrue(run(ports, "", "logs", directory.resolve("an-node01").toString(), "--follow").err().contains("--follow works only for the nodes of a design"));
		}
	}

	@Test
	void thePasswordFileIsNotSentToAJumpHost() throws Exception {
		try (Sshd sshd = Sshd.withPassword(directory, "sesame", "PasswordAuthentication yes")) {
			Path config = Files.writeString(directory.resolve("config"), """
					Host an-node02
					  ProxyJump bastion
					Host *
					  HostName 127.0.0.1
					  Port %d
					  User root
					  StrictHostKeyChecking accept-new
					  UserKnownHostsFile %s
					""".formatted(sshd.port, directory.resolve("known_hosts")));
			Path password = Files.writeString(directory.resolve("password"), "sesame\n");
			Files.setPosixFilePermissions(password, PosixFilePermissions.fromString("rw-------"));
			String tutorial = Designs.root().resolve("examples/an-clusterA.cluster").toString();
			assertEquals(0, CommandLine.run("ssh", "-F", config.toString(), "--password-file", password.toString(), tutorial, "an-node01", "true").exit());
			CommandLine jumped = CommandLine.run("ssh", "-F", config.toString(), "--password-file", password.toString(), tutorial, "an-node02", "true");
			assertTrue(jumped.err().contains("bastion") && jumped.err().contains("refused the login"), jumped.err());
		}
	}
}
