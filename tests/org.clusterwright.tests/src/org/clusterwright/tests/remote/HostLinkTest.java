package org.clusterwright.tests.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.LinkState;
import org.clusterwright.remote.Obstacle;
import org.clusterwright.remote.SecretRequest;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshConnection;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.TimeLimits;
import org.clusterwright.tests.Wait;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Connections that are kept, to the system's own sshd. */
@Timeout(Wait.TEST_HANG_SECONDS)
class HostLinkTest {
	private static final String TRUSTING = "StrictHostKeyChecking accept-new";

	@TempDir
	Path directory;

	private static <T extends LinkState> T await(HostLink link, Class<T> kind, Predicate<T> more) throws InterruptedException {
		CountDownLatch there = new CountDownLatch(1);
		HostLink.Listener listener = l -> {
			if (kind.isInstance(l.state()) && more.test(kind.cast(l.state()))) {
				there.countDown();
			}
		};
		link.addListener(listener);
		listener.changed(link);
		assertTrue(there.await(Wait.HANG_SECONDS, TimeUnit.SECONDS), () -> "stayed " + link.state());
		link.removeListener(listener);
		return kind.cast(link.state());
	}

	@Test
	@StartsPrograms
	void aLostConnectionComesBackAndLeavesWhenToldTo() throws Exception {
		try (Sshd sshd = Sshd.start(directory); HostLink link = new HostLink(() -> sshd.host("node", TRUSTING), SshQuestions.NOBODY)) {
			assertInstanceOf(LinkState.Off.class, link.state());
			SshConnection first = link.connection();
			assertEquals("in\n", new String(first.read("echo in").readAllBytes()));
			assertSame(first, link.connection());
			Duration latency = await(link, LinkState.Up.class, s -> true).latency();
			assertTrue(latency.toNanos() > 0, latency.toString());
			TimeLimits.check("latency of a link on loopback", latency, Duration.ofSeconds(2));
			sshd.cut();
			assertTrue(await(link, LinkState.Lost.class, s -> true).why().contains("lost"));
			SshConnection second = link.awaitConnection();
			assertNotSame(first, second);
			assertEquals("in\n", new String(second.read("echo in").readAllBytes()));
			link.disconnect();
			assertInstanceOf(LinkState.Off.class, link.state());
			assertThrows(IOException.class, () -> second.read("echo in").readAllBytes());
		}
	}

	@Test
	@StartsPrograms
	void whatOnlyTheUserCanMendIsNotTriedAgain() throws Exception {
		try (Sshd sshd = Sshd.start(directory)) {
			try (HostLink link = new HostLink(() -> sshd.host("node"), SshQuestions.NOBODY)) {
				assertTrue(assertThrows(IOException.class, link::connection).getMessage().contains("is unknown"));
				assertTrue(assertInstanceOf(LinkState.Failed.class, link.state()).why().contains("is unknown"));
				assertEquals(Obstacle.HOST_KEY, ((LinkState.Failed) link.state()).obstacle());
			}
			try (HostLink link = new HostLink(() -> sshd.host("node", TRUSTING, "IdentityFile none"), SshQuestions.NOBODY)) {
				link.connect();
				assertEquals(Obstacle.LOGIN, await(link, LinkState.Failed.class, s -> true).obstacle());
			}
			try (HostLink link = new HostLink(() -> sshd.host("node", TRUSTING).at("no.such.host.invalid"), SshQuestions.NOBODY)) {
				link.connect();
				assertEquals(Obstacle.NAME, await(link, LinkState.Lost.class, s -> true).obstacle());
			}
			Path known = sshd.home().resolve(".ssh/known_hosts");
			String other = Files.readString(sshd.home().resolve(".ssh/id_ed25519.pub")).split(" ")[1];
			String mine = "# mine\nother ssh-ed25519 " + other + "\n";
			Files.writeString(known, "[127.0.0.1]:" + sshd.port + " ssh-ed25519 " + other + "\n" + mine);
			try (HostLink link = new HostLink(() -> sshd.host("node", "StrictHostKeyChecking yes"), SshQuestions.NOBODY)) {
				link.connect();
				LinkState.Failed failed = await(link, LinkState.Failed.class, s -> true);
				assertEquals(1, failed.changedKey().orElseThrow().known().size());
				assertNotEquals(failed.changedKey().get().now(), failed.changedKey().get().known().get(0).key());
				failed.changedKey().get().replaceKnown();
				assertTrue(Files.readString(known).startsWith(mine + "[127.0.0.1]:" + sshd.port), "only the host's line is another");
				assertEquals("in\n", new String(link.connection().read("echo in").readAllBytes()));
			}
		}
	}

	@Test
	@StartsPrograms
	void aServerThatStopsInTheMiddleIsNoticed() throws Exception {
		try (Sshd sshd = Sshd.start(directory); HostLink link = new HostLink(() -> sshd.host("node", TRUSTING, "ServerAliveInterval 1"), SshQuestions.NOBODY)) {
			InputStream tail = link.connection().read("cat /dev/zero | head -c 10; exec cat");
			tail.readNBytes(10);
			List<String> seen = new CopyOnWriteArrayList<>();
			link.addListener(l -> seen.add(l.state() instanceof LinkState.Up up && up.latency().toMillis() >= 1000 ? "waits" : l.state().getClass().getSimpleName()));
			sshd.signal("STOP");
			assertTrue(await(link, LinkState.Lost.class, s -> true).why().matches(".*(stopped responding|was lost)"));
			assertTrue(seen.contains("waits"), seen.toString());
			assertThrows(IOException.class, tail::readAllBytes);
			sshd.signal("CONT");
			assertEquals("in\n", new String(link.awaitConnection().read("echo in").readAllBytes()));
		}
	}

	@Test
	@StartsPrograms
	void whatTheUserRunsOutlastsASilence() throws Exception {
		try (Sshd sshd = Sshd.start(directory); HostLink shells = new HostLink(() -> sshd.host("node", TRUSTING), SshQuestions.NOBODY);
				HostLink watch = new HostLink(() -> sshd.host("node", TRUSTING).givenUpAfter(Duration.ofSeconds(3)), SshQuestions.NOBODY)) {
			Path end = directory.resolve("end");
			InputStream command = shells.connection().read("echo begun; until [ -e " + end + " ]; do sleep 0.1; done; echo ended");
			assertEquals("begun\n", new String(command.readNBytes(6)));
			SshConnection before = shells.connection();
			watch.connection();
			sshd.signal("STOP");
			await(watch, LinkState.Lost.class, s -> true);
			assertTrue(await(shells, LinkState.Up.class, LinkState.Up::isSilent).latency().toSeconds() >= 2);
			sshd.signal("CONT");
			await(shells, LinkState.Up.class, s -> !s.isSilent());
			Files.createFile(end);
			assertEquals("ended\n", new String(command.readAllBytes()));
			assertSame(before, shells.connection());
			CountDownLatch lost = new CountDownLatch(1);
			shells.addListener(l -> {
				if (l.state() instanceof LinkState.Lost) {
					lost.countDown();
				}
			});
			long start = System.nanoTime();
			shells.reconnect();
			assertTrue(lost.await(Wait.HANG_SECONDS, TimeUnit.SECONDS));
			TimeLimits.checkSince("dropping a connection to reconnect", start, Duration.ofSeconds(10));
			assertNotSame(before, shells.awaitConnection());
		}
	}

	@Test
	@StartsPrograms
	void theUsersKeepAliveWins() throws Exception {
		try (Sshd sshd = Sshd.start(directory)) {
			assertTrue(sshd.host("node").silence().toMinutes() >= 5);
			assertEquals(SshHost.SHORT_SILENCE, sshd.host("node").givenUpAfter(SshHost.SHORT_SILENCE).silence());
			SshHost own = sshd.host("node", "ServerAliveInterval 60", "ServerAliveCountMax 2");
			assertEquals(Duration.ofMinutes(2), own.silence());
			assertEquals(Duration.ofMinutes(2), own.givenUpAfter(SshHost.SHORT_SILENCE).silence());
		}
	}

	@Test
	void aSilentHostIsLeftAtOnce() throws Exception {
		try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
			// Longer than the test may take: only disconnecting can end the attempt.
			String settings = "Port " + silent.getLocalPort() + "\nConnectTimeout 999\n";
			SshConfig config = SshConfig.of(Files.writeString(directory.resolve("config"), settings), directory);
			HostLink link = new HostLink(() -> SshHost.of("127.0.0.1", new SshHost.Known(Optional.empty(), "x"), config), SshQuestions.NOBODY);
			CompletableFuture<Throwable> ended = new CompletableFuture<>();
			Thread.ofPlatform().start(() -> ended.complete(assertThrows(IOException.class, link::awaitConnection)));
			silent.accept();
			long start = System.nanoTime();
			link.disconnect();
			assertEquals("cancelled", ended.get(Wait.HANG_SECONDS, TimeUnit.SECONDS).getMessage());
			TimeLimits.checkSince("disconnecting from a silent host", start, Duration.ofSeconds(5));
			assertInstanceOf(LinkState.Off.class, link.state());
			link.close();
		}
	}

	@Test
	@StartsPrograms
	void aQuestionEndsWithTheWishToConnect() throws Exception {
		CountDownLatch asked = new CountDownLatch(1);
		CountDownLatch taken = new CountDownLatch(1);
		SshQuestions user = new SshQuestions() {
			@Override
			public boolean trusts(SshHost host, String keyType, String fingerprint) {
				asked.countDown();
				try {
					// The user never answers.
					new CountDownLatch(1).await();
				} catch (InterruptedException e) {
					taken.countDown();
				}
				return false;
			}

			@Override
			public Optional<String> secret(SecretRequest request) {
				return Optional.empty();
			}

			@Override
			public void warn(String text) {
				// Not here.
			}
		};
		try (Sshd sshd = Sshd.start(directory); HostLink link = new HostLink(() -> sshd.host("node"), user)) {
			link.connect();
			assertTrue(asked.await(Wait.HANG_SECONDS, TimeUnit.SECONDS));
			long start = System.nanoTime();
			link.disconnect();
			assertTrue(taken.await(Wait.HANG_SECONDS, TimeUnit.SECONDS));
			TimeLimits.checkSince("withdrawing a question", start, Duration.ofSeconds(5));
		}
	}
}
