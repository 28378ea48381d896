package org.clusterwright.tests.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.clusterwright.remote.FollowedLog;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.LinkState;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Wait;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(Wait.TEST_HANG_SECONDS)
@StartsPrograms
public class FollowedLogTest {
	@TempDir
	Path directory;

	public static final class Count implements FollowedLog.Listener {
		final AtomicInteger lost = new AtomicInteger();
		final AtomicInteger gaps = new AtomicInteger();

		@Override
		public void lost(SshHost host, String reason, int seconds) {
			lost.incrementAndGet();
		}

		@Override
		public void connected(SshHost host) {
			// Every time again.
		}

		@Override
		public void gap(SshHost host) {
			gaps.incrementAndGet();
		}
	}

	private void write(Path log, int from, int to) throws Exception {
		StringBuilder lines = new StringBuilder();
		for (int i = from; i < to; i++) {
			lines.append("line ").append(i).append(i % 100 == 0 ? " \u0001false 1 2" : "").append('\n');
		}
		Files.writeString(log, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
	}

	/** Two rotations while the connection is cut, one while it is there. */
	@Test
	void nothingIsLostOrRepeated() throws Exception {
		Path log = directory.resolve("messages");
		write(log, 0, 500);
		Count count = new Count();
		try (Sshd sshd = Sshd.start(directory);
				HostLink link = new HostLink(() -> sshd.host("node", "StrictHostKeyChecking accept-new"), SshQuestions.NOBODY)) {
			FollowedLog followed = new FollowedLog(link, List.of(directory + "/none", log.toString()), 3, count);
			BufferedReader lines = new BufferedReader(new InputStreamReader(followed, StandardCharsets.UTF_8));
			expect(lines, 497, 500);
			write(log, 500, 700);
			expect(lines, 500, 700);
			sshd.cut();
			write(log, 700, 3000);
			Files.move(log, directory.resolve("messages-1"));
			// Rotated logs are put in order by their times.
			Files.setLastModifiedTime(directory.resolve("messages-1"), FileTime.from(Instant.now().minusSeconds(60)));
			write(log, 3000, 3500);
			Files.move(log, directory.resolve("messages-2"));
			write(log, 3500, 3600);
			expect(lines, 700, 3600);
			assertEquals(1, count.lost.get());
			Files.move(log, directory.resolve("messages-3"));
			write(directory.resolve("messages-3"), 3600, 3700);
			write(log, 3700, 3800);
			expect(lines, 3600, 3800);
			assertEquals(0, count.gaps.get());
			// copytruncate
			Files.writeString(log, "");
			// The gap is reported to whoever reads, so somebody must be reading.
			FutureTask<String> first = new FutureTask<>(lines::readLine);
			Thread.ofPlatform().daemon().start(first);
			Wait.until("the truncation is noticed", () -> count.gaps.get() > 0);
			write(log, 3801, 3810);
			assertEquals("line 3801", first.get());
			expect(lines, 3802, 3810);
			assertEquals(1, count.gaps.get());
			assertTrue(followed.takeGap() && !followed.takeGap());
			followed.close();
			assertEquals(-1, followed.read());
			Wait.until("nothing runs on the host", () -> !left(log));
		}
	}

	@Test
	void aLinkThatOthersUseTooCarriesItAndEndsIt() throws Exception {
		Path log = directory.resolve("messages");
		write(log, 0, 10);
		try (Sshd sshd = Sshd.start(directory)) {
			SshHost host = sshd.host("node", "StrictHostKeyChecking accept-new");
			try (HostLink link = new HostLink(() -> host, SshQuestions.NOBODY)) {
				FollowedLog followed = new FollowedLog(link, List.of(log.toString()), 10, new Count());
				BufferedReader lines = new BufferedReader(new InputStreamReader(followed, StandardCharsets.UTF_8));
				expect(lines, 0, 10);
				sshd.cut();
				write(log, 10, 20);
				expect(lines, 10, 20);
				FollowedLog other = new FollowedLog(link, List.of(log.toString()), 1, new Count());
				assertEquals('l', other.read());
				other.close();
				write(log, 20, 30);
				expect(lines, 20, 30);
				link.disconnect();
				assertEquals(null, lines.readLine());
				assertInstanceOf(LinkState.Off.class, link.state());
			}
		}
	}

	private static boolean left(Path log) {
		return ProcessHandle.allProcesses().anyMatch(p -> p.info().arguments().map(a -> List.of(a).contains(log.toString())).orElse(false));
	}

	private static void expect(BufferedReader lines, int from, int to) throws Exception {
		for (int i = from; i < to; i++) {
			assertEquals("line " + i + (i % 100 == 0 ? " \u0001false 1 2" : ""), lines.readLine());
		}
	}
}
