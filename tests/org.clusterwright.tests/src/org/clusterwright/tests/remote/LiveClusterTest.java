package org.clusterwright.tests.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.clusterwright.remote.LinkState;
import org.clusterwright.remote.SecretRequest;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshConnection;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.status.live.ClusterLogin;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.status.live.LoginChoices;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.Wait;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(Wait.TEST_HANG_SECONDS)
class LiveClusterTest {
	@TempDir
	Path directory;

	private static DesignNode node(String name, String address) {
		return new DesignNode(name, Optional.of(address), Map.of("bcn", address, "sn", address.replace("10.20", "10.10")));
	}

	@Test
	@StartsPrograms
	void whatRunsStaysWhenTheDesignChanges() throws Exception {
		try (Sshd sshd = Sshd.start(directory)) {
			sshd.host("", "StrictHostKeyChecking accept-new", "User " + System.getProperty("user.name"));
			ClusterLogin login = new ClusterLogin(Place.SITE, SshConfig.of(sshd.home().resolve(".ssh/config"), sshd.home()));
			try (LiveCluster cluster = new LiveCluster("a", login, SshQuestions.NOBODY)) {
				cluster.follow(List.of(node("one", "10.20.0.1"), node("two", "10.20.0.2")));
				LiveNode one = cluster.node("one").orElseThrow();
				LiveNode two = cluster.node("two").orElseThrow();
				SshConnection shells = one.shells().connection();
				Wait.until("the terminal has connected the whole node",
						() -> one.watch().state() instanceof LinkState.Up);
				assertNotSame(shells, one.watch().connection());
				assertTrue(shells.host().silence().toMinutes() >= 5, "commands of the user run there");
				assertEquals(SshHost.SHORT_SILENCE, one.watch().connection().host().silence());
				cluster.follow(List.of(node("new", "10.20.0.3"), node("first", "10.20.0.1")));
				assertEquals(List.of("new", "first"), cluster.nodes().stream().map(LiveNode::name).toList());
				assertSame(one, cluster.node("first").orElseThrow(), "renamed");
				assertSame(shells, one.shells().connection());
				cluster.follow(List.of(node("two", "10.20.0.2")));
				assertEquals(List.of("two", "first"), cluster.nodes().stream().map(LiveNode::name).toList(), "still connected");
				assertFalse(one.isInDesign());
				assertNotSame(two, cluster.node("two").orElseThrow());
				cluster.dismiss("two");
				assertEquals(2, cluster.nodes().size(), "a node of the design stays");
				cluster.dismiss("first");
				assertInstanceOf(LinkState.Off.class, one.shells().state());
				assertEquals(1, cluster.nodes().size());
				cluster.disconnect();
				cluster.follow(List.of(node("two", "10.20.0.2")));
				assertEquals(1, cluster.nodes().size());
			}
		}
	}

	@Test
	void aRenamedPracticeNodeIsAnotherMachine() throws Exception {
		ClusterLogin login = new ClusterLogin(Place.PRACTICE, SshConfig.of(directory.resolve("config"), directory));
		try (LiveCluster cluster = new LiveCluster("a", login, SshQuestions.NOBODY)) {
			cluster.follow(List.of(node("node4", "10.20.0.4")));
			LiveNode before = cluster.node("node4").orElseThrow();
			cluster.follow(List.of(node("arbiter", "10.20.0.4")));
			assertNotSame(before, cluster.node("arbiter").orElseThrow());
		}
	}

	@Test
	void thePracticeClusterIsNeverTheSite() throws Exception {
		Files.createDirectories(directory.resolve(".ssh"));
		for (String key : List.of("id_ed25519", ".ssh/id_ed25519", "known_hosts")) {
			Files.writeString(directory.resolve(key), "");
		}
		Path config = Files.writeString(directory.resolve("ssh_config"), "Host one\n HostName 127.0.0.11\n Port 2222\n IdentityFile " + directory + "/id_ed25519\n UserKnownHostsFile " + directory + "/known_hosts\n");
		ClusterLogin login = new ClusterLogin(Place.PRACTICE, SshConfig.alone(config), Optional.of("sn"), Map.of(), List.of());
		SshHost one = login.host(node("one", "10.20.0.1"));
		assertEquals("root@one (127.0.0.11):2222", one.toString(), "the network of the design is the site's");
		assertEquals(List.of(directory.resolve("id_ed25519")), one.keys());
		assertEquals(List.of(directory.resolve("known_hosts")), one.knownHosts());
		assertEquals(Optional.empty(), one.agent());
		assertTrue(assertThrows(IOException.class, () -> login.host(node("two", "10.20.0.2"))).getMessage().contains("has no node two"));
	}

	@Test
	@StartsPrograms
	void theUserIsAskedOnceForAllThatNeedIt() throws Exception {
		AtomicInteger asked = new AtomicInteger();
		SshQuestions user = new SshQuestions() {
			@Override
			public boolean trusts(SshHost host, String keyType, String fingerprint) {
				return asked.incrementAndGet() > 0;
			}

			@Override
			public Optional<String> secret(SecretRequest request) {
				// Wrong the first time.
				return Optional.of(asked.incrementAndGet() < 3 ? "open" : "sesame");
			}

			@Override
			public void warn(String text) {
				// Not here.
			}
		};
		try (Sshd sshd = Sshd.start(directory)) {
			Tool.run(directory, "ssh-keygen", "-q", "-p", "-N", "sesame", "-f", sshd.home().resolve(".ssh/id_ed25519").toString()).assertOk();
			sshd.host("");
			ClusterLogin login = new ClusterLogin(Place.SITE, SshConfig.of(sshd.home().resolve(".ssh/config"), sshd.home()), Optional.empty(),
					Map.of("one", new LoginChoices(Optional.empty(), Optional.of(System.getProperty("user.name")), Optional.empty(), Optional.empty(), Optional.empty(), false)), List.of());
			try (LiveCluster cluster = new LiveCluster("a", login, user)) {
				cluster.follow(List.of(node("one", "10.20.0.1")));
				LiveNode one = cluster.nodes().get(0);
				one.shells().connect();
				one.watch().connect();
				for (Function<LiveNode, SshConnection> both : List.<Function<LiveNode, SshConnection>>of(n -> connection(n, true), n -> connection(n, false))) {
					assertEquals("in\n", new String(both.apply(one).read("echo in").readAllBytes()));
				}
				assertEquals(3, asked.get(), "the host's key, a wrong passphrase and the right one");
				sshd.cut();
				one.shells().awaitConnection();
				assertEquals(3, asked.get());
			}
		}
	}

	private static SshConnection connection(LiveNode node, boolean shells) {
		try {
			return (shells ? node.shells() : node.watch()).connection();
		} catch (IOException e) {
			throw new AssertionError(e);
		}
	}
}
