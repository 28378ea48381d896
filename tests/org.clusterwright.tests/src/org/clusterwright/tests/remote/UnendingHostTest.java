package org.clusterwright.tests.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.clusterwright.apply.nodes.SshShell;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshConnection;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshProcess;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.status.logs.JournalText;
import org.clusterwright.status.logs.LiveLogs;
import org.clusterwright.status.logs.LogFile;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Wait;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Hosts that never answer, or never end a line. Where a wait has no limit, these tests hang. */
@Timeout(Wait.TEST_HANG_SECONDS)
@StartsPrograms
class UnendingHostTest {
	private static final String TRUSTING = "StrictHostKeyChecking accept-new";
	private static final String ENDLESS = "tr '\\0' x < /dev/zero";

	@TempDir
	Path directory;

	private static SshHost behind(Sshd jump, int port, String setting) throws IOException {
		jump.host("jump", TRUSTING);
		SshConfig config = SshConfig.of(jump.home().resolve(".ssh/config"), jump.home());
		String[] words = setting.split(" ");
		return SshHost.of("node", new SshHost.Known(Optional.empty(), System.getProperty("user.name")), config.with(
				Map.of("Port", String.valueOf(port), "ProxyJump", "jump", "ServerAliveCountMax", "1", words[0],
				words[1])));
	}

	@Test
	void aLoginBehindAJumpHostTimesOut() throws Exception {
		try (Sshd jump = Sshd.start(directory);
				ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
				SshConnection connection = new SshConnection(behind(jump, silent.getLocalPort(), "ConnectTimeout 1"),
						SshQuestions.NOBODY)) {
			String failure = assertThrows(IOException.class, connection::connect).getMessage();
			assertTrue(failure.endsWith("did not answer within 1 s"), failure);
		}
	}

	@Test
	void behindAJumpHostAQuietCommandGoesOnAndAHungHostIsGivenUp() throws Exception {
		try (Sshd jump = Sshd.start(directory); Sshd inner = Sshd.start(directory);
				SshConnection connection = new SshConnection(behind(jump, inner.port, "ServerAliveInterval 2"),
						SshQuestions.NOBODY)) {
			connection.connect();
			assertEquals(1_000_000, connection.read("sleep 2.2; head -c 1000000 /dev/zero").readAllBytes().length);
			SshProcess cat = connection.run("cat", OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
			inner.signal("STOP");
			try {
				assertEquals(OptionalInt.empty(), cat.waitFor());
			} finally {
				inner.signal("CONT");
			}
		}
	}

	@Test
	void aScriptThatPrintsOutlastsItsLimitOfSilence() throws Exception {
		Assumptions.assumeTrue(System.getProperty("user.name").equals("root"), "scripts run as root");
		Duration limit = Duration.ofSeconds(6);
		try (Sshd sshd = Sshd.start(directory);
				SshShell shell = new SshShell(sshd.host("node", TRUSTING), SshQuestions.NOBODY, Optional::empty)) {
			assertTrue(shell.runUntilSilent("for i in $(seq 35); do echo $i >&2; sleep 0.2; done", limit, _ -> { })
					.isOk());
			String failure = assertThrows(IOException.class,
					() -> shell.runUntilSilent("echo once; exec sleep 15", limit, _ -> { })).getMessage();
			assertTrue(failure.endsWith("did not answer within 6 s"), failure);
		}
	}

	@Test
	void anEndlessLineIsCut() throws Exception {
		try (Sshd sshd = Sshd.start(directory);
				SshConnection connection = new SshConnection(sshd.host("node", TRUSTING), SshQuestions.NOBODY);
				SshShell shell = new SshShell(sshd.host("node", TRUSTING), SshQuestions.NOBODY, Optional::empty)) {
			connection.connect();
			try (InputStream tail = connection.read("printf 'Jan  1 00:00:00 node x: '; " + ENDLESS, Duration.ZERO);
					LiveLogs lines = new LiveLogs(List.of(new LogFile("node", Instant.now(), 0, "node",
							() -> new JournalText(tail))), (_, _) -> { })) {
				assertEquals(1 << 16, lines.next().text().length());
			}
			try (InputStream journal = new JournalText(connection.read("printf '{\"MESSAGE\":\"'; " + ENDLESS))) {
				assertEquals("a line was cut after 16 MiB, and the rest was not read",
						assertThrows(IOException.class, journal::readAllBytes).getMessage());
			}
			Assumptions.assumeTrue(System.getProperty("user.name").equals("root"), "scripts run as root");
			assertEquals("a node printed a line of more than 16 MiB",
					assertThrows(IOException.class, () -> shell.run(ENDLESS, Duration.ofDays(1), _ -> { }))
					.getMessage());
		}
	}
}
