package org.clusterwright.tests.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.clusterwright.remote.SecretRequest;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshConnection;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshProcess;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.remote.TerminalSize;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.TimeLimits;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.Wait;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Against the system's own sshd. */
@Timeout(Wait.TEST_HANG_SECONDS)
class SshConnectionTest {
	@TempDir
	Path directory;

	/** Trusts new keys and writes down what it was asked and told. */
	private static final class User implements SshQuestions {
		final List<String> heard = new ArrayList<>();
		private final Optional<String> secret;

		User(String secret) {
			this.secret = Optional.ofNullable(secret);
		}

		@Override
		public boolean trusts(SshHost host, String keyType, String fingerprint) {
			return heard.add("trust " + keyType + " " + fingerprint);
		}

		@Override
		public Optional<String> secret(SecretRequest asked) {
			heard.add(asked.prompt());
			return secret;
		}

		@Override
		public void warn(String text) {
			heard.add("warning " + text);
		}
	}

	private static String run(SshHost host, SshQuestions questions, String command) throws Exception {
		try (SshConnection connection = new SshConnection(host, questions)) {
			connection.connect();
			return new String(connection.read(command).readAllBytes(), StandardCharsets.UTF_8).strip();
		}
	}

	@Test
	@StartsPrograms
	void aNewKeyIsAskedAboutAndAnotherOneRefused() throws Exception {
		try (Sshd one = Sshd.start(directory)) {
			Path known = Files.writeString(one.home().resolve(".ssh/known_hosts"), "# mine\nother ssh-rsa AAAA broken");
			User user = new User(null);
			assertEquals("hello", run(one.host("node"), user, "echo hello"));
			assertEquals("hello", run(one.host("node"), user, "echo hello"));
			String fingerprint = Tool.run(directory, "ssh-keyscan", "-p", String.valueOf(one.port), "-t", "ed25519", "127.0.0.1").output().lines().filter(l -> l.startsWith("[")).findFirst().orElseThrow();
			String shown = Tool.run(directory, Map.of(), fingerprint + "\n", "ssh-keygen", "-lf", "-").output().split(" ")[1];
			assertEquals(List.of("trust ssh-ed25519 " + shown), user.heard);
			assertEquals("# mine\nother ssh-rsa AAAA broken\n" + fingerprint + "\n", Files.readString(known), "nothing else was touched");
			Files.writeString(known, fingerprint.replaceFirst(" [^ ]+$", " " + Files.readString(one.home().resolve(".ssh/id_ed25519.pub")).split(" ")[1]) + "\n");
			String changed = assertThrows(IOException.class, () -> run(one.host("node"), user, "echo hello")).getMessage();
			assertTrue(changed.contains("has changed") && changed.contains(shown) && changed.contains("ssh-keygen -R '[127.0.0.1]:" + one.port), changed);
			Files.delete(known);
			assertTrue(assertThrows(IOException.class, () -> run(one.host("node"), SshQuestions.NOBODY, "true")).getMessage().contains("is unknown: ssh-ed25519 " + shown));
		}
	}

	@Test
	@StartsPrograms
	void namesAreHiddenWhereTheUsersFileHidesThem() throws Exception {
		try (Sshd sshd = Sshd.start(directory)) {
			Path known = sshd.home().resolve(".ssh/known_hosts");
			Files.writeString(known, "other " + Files.readString(sshd.home().resolve(".ssh/id_ed25519.pub")));
			Tool.run(directory, "ssh-keygen", "-H", "-f", known.toString()).assertOk();
			User user = new User(null);
			assertEquals("hello", run(sshd.host("node"), user, "echo hello"));
			assertEquals("hello", run(sshd.host("node"), user, "echo hello"));
			assertEquals(1, user.heard.size(), "it is known the second time");
			assertTrue(Files.readAllLines(known).stream().allMatch(l -> l.startsWith("|1|")), Files.readString(known));
			assertTrue(Tool.run(directory, "ssh-keygen", "-F", "[127.0.0.1]:" + sshd.port, "-f", known.toString()).output().contains("found: line 2"), "OpenSSH finds it");
		}
	}

	@Test
	@StartsPrograms
	void commandsHaveTheirStreamsAndStatusAndTerminalsTheirSize() throws Exception {
		try (Sshd sshd = Sshd.start(directory); SshConnection connection = new SshConnection(sshd.host("node"), new User(null))) {
			connection.connect();
			ByteArrayOutputStream out = new ByteArrayOutputStream();
			ByteArrayOutputStream error = new ByteArrayOutputStream();
			SshProcess cat = connection.run("cat; echo wrong >&2; exit 7", out, error);
			cat.input().write("given".getBytes(StandardCharsets.UTF_8));
			cat.input().close();
			assertEquals(OptionalInt.of(7), cat.waitFor());
			assertEquals("given wrong\n", out + " " + error);
			ByteArrayOutputStream screen = new ByteArrayOutputStream();
			SshProcess shell = connection.terminal("stty size; read x; stty size; echo $TERM", "xterm-256color", new TerminalSize(100, 30), screen);
			Wait.until("the terminal shows its size", () -> screen.toString().contains("30 100"));
			shell.resize(new TerminalSize(90, 20));
			shell.input().write('\r');
			shell.input().flush();
			assertEquals(OptionalInt.of(0), shell.waitFor());
			assertTrue(screen.toString().contains("20 90\r\nxterm-256color"), screen.toString());
			assertTrue(assertThrows(IOException.class, () -> connection.read("echo half; ls /nowhere").readAllBytes()).getMessage().contains("/nowhere"));
			SshProcess killed = connection.run("kill -9 $$", OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
			assertEquals(OptionalInt.empty(), killed.waitFor());
		}
	}

	@Test
	@StartsPrograms
	void jumpHostsAgentsAndPassphrases() throws Exception {
		try (Sshd bastion = Sshd.start(directory); Sshd inner = Sshd.start(directory)) {
			String user = System.getProperty("user.name");
			User asked = new User("sesame");
			SshHost host = inner.host("node", "Match originalhost node", "ProxyJump " + user + "@127.0.0.1:" + bastion.port);
			assertEquals(1, host.via().size());
			String way = run(host, asked, "echo $SSH_CONNECTION");
			assertTrue(way.endsWith(" 127.0.0.1 " + inner.port), way);
			assertEquals(2, asked.heard.size(), "both keys were asked about: " + asked.heard);
			Path key = inner.home().resolve(".ssh/id_ed25519");
			Tool.run(directory, "ssh-keygen", "-q", "-p", "-N", "sesame", "-f", key.toString()).assertOk();
			assertEquals("in", run(inner.host("node"), asked, "echo in"));
			assertTrue(asked.heard.get(2).contains(key.toString()), asked.heard.toString());
			assertTrue(assertThrows(IOException.class, () -> run(inner.host("node"), SshQuestions.NOBODY, "true")).getMessage().contains("refused the login"));
			Path socket = directory.resolve("agent");
			Process agent = new ProcessBuilder("ssh-agent", "-D", "-a", socket.toString()).redirectErrorStream(true).redirectOutput(directory.resolve("agent.log").toFile()).start();
			try {
				Files.writeString(directory.resolve("askpass"), "#!/bin/sh\necho sesame\n").toFile().setExecutable(true);
				Wait.until("the agent listens", () -> Files.exists(socket));
				Tool.run(directory, Map.of("SSH_AUTH_SOCK", socket.toString(), "SSH_ASKPASS", directory.resolve("askpass").toString(), "SSH_ASKPASS_REQUIRE", "force"), "", "ssh-add", key.toString())
						.assertOk();
				Files.writeString(inner.home().resolve(".ssh/config"), Sshd.PATIENT + "IdentityAgent " + socket
						+ "\nIdentitiesOnly yes\nHostName 127.0.0.1\nPort " + inner.port + "\n");
				SshHost withAgent = SshHost.of("node", new SshHost.Known(Optional.empty(), user), SshConfig.of(inner.home().resolve(".ssh/config"), inner.home()));
				assertEquals("in", run(withAgent, SshQuestions.NOBODY, "echo in"));
			} finally {
				agent.destroy();
			}
		}
	}

	@Test
	@StartsPrograms
	void moreSessionsThanAHostAllowsOnOneConnection() throws Exception {
		try (Sshd sshd = Sshd.start(directory, "MaxSessions 2"); SshConnection connection = new SshConnection(sshd.host("node"), new User(null))) {
			connection.connect();
			List<SshProcess> cats = new ArrayList<>();
			List<ByteArrayOutputStream> written = new ArrayList<>();
			for (int i = 0; i < 5; i++) {
				written.add(new ByteArrayOutputStream());
				cats.add(connection.run("cat", written.get(i), OutputStream.nullOutputStream()));
			}
			for (int i = 0; i < 5; i++) {
				cats.get(i).input().write('0' + i);
				cats.get(i).input().close();
				assertEquals(OptionalInt.of(0), cats.get(i).waitFor());
			}
			assertEquals("[0, 1, 2, 3, 4]", written.toString());
		}
	}

	@Test
	@StartsPrograms
	void passwords() throws Exception {
		try (Sshd sshd = Sshd.withPassword(directory, "sesame", "PasswordAuthentication yes")) {
			User user = new User("sesame");
			assertEquals("in", run(sshd.host("node", "User root"), user, "echo in"));
			assertEquals("Password of root@node (127.0.0.1):" + sshd.port, user.heard.get(1));
			assertEquals(2, user.heard.size(), user.heard.toString());
			User wrong = new User("open");
			assertTrue(assertThrows(IOException.class, () -> run(sshd.host("node", "User root"), wrong, "echo in")).getMessage().contains("refused the login"));
		}
	}

	@Test
	@StartsPrograms
	void oldAlgorithmsAreAllowedOnPurposeAndWarnedOf() throws Exception {
		Path rsa = directory.resolve("rsa");
		Tool.run(directory, "ssh-keygen", "-q", "-t", "rsa", "-b", "2048", "-m", "PEM", "-N", "", "-f", rsa.toString()).assertOk();
		try (Sshd old = Sshd.start(directory, "HostKey " + rsa, "KexAlgorithms diffie-hellman-group14-sha1", "HostKeyAlgorithms ssh-rsa", "Ciphers aes128-cbc", "MACs hmac-sha1")) {
			User user = new User(null);
			assertTrue(assertThrows(IOException.class, () -> run(old.host("node"), user, "true")).getMessage().contains("allow its old algorithms (--el6)"));
			assertEquals("in", run(old.host("node").withEl6(), user, "echo in"));
			assertTrue(user.heard.get(1).contains("offers nothing better than diffie-hellman-group14-sha1, ssh-rsa, aes128-cbc"), user.heard.toString());
			assertEquals("in", run(old.host("node", "KexAlgorithms +diffie-hellman-group14-sha1", "HostKeyAlgorithms +ssh-rsa", "Ciphers aes128-cbc"), user, "echo in"));
		}
	}

	@Test
	void aDeadHostCanBeLeftAtAnyMoment() throws Exception {
		try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
			Files.createDirectories(directory.resolve(".ssh"));
			// Longer than the test may take: only closing can end the attempt.
			String settings = "Port " + silent.getLocalPort() + "\nConnectTimeout 999\n";
			SshHost host = SshHost.of("127.0.0.1", new SshHost.Known(Optional.empty(), "x"),
					SshConfig.of(Files.writeString(directory.resolve("config"), settings), directory));
			SshConnection connection = new SshConnection(host, SshQuestions.NOBODY);
			Thread closer = Thread.ofPlatform().start(() -> {
				try {
					silent.accept();
				} catch (IOException e) {
					throw new UncheckedIOException(e);
				}
				connection.close();
			});
			long begin = System.nanoTime();
			assertEquals("cancelled", assertThrows(IOException.class, connection::connect).getMessage());
			TimeLimits.checkSince("closing a connection to a silent host", begin, Duration.ofSeconds(10));
			closer.join();
			int port = silent.getLocalPort();
			silent.close();
			assertTrue(assertThrows(IOException.class, () -> new SshConnection(host, SshQuestions.NOBODY).connect()).getMessage().endsWith(":" + port + " refuses connections; check that sshd runs there"));
		}
	}

	@Test
	@StartsPrograms
	void aHostMayInsistOnAPostQuantumKeyExchange() throws Exception {
		try (Sshd strict = Sshd.start(directory, "KexAlgorithms sntrup761x25519-sha512@openssh.com")) {
			assertEquals("in", run(strict.host("node"), new User(null), "echo in"));
			String refusal = assertThrows(IOException.class,
					() -> run(strict.host("node", "KexAlgorithms -sntrup*"), new User(null), "true")).getMessage();
			assertTrue(refusal.contains("mlkem1024nistp384") && !refusal.contains("--el6"), refusal);
		}
	}
}
