package org.clusterwright.tests.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.clusterwright.remote.FollowedLog;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.status.logs.JournalText;
import org.clusterwright.status.logs.LogFile;
import org.clusterwright.status.logs.LogIndex;
import org.clusterwright.status.logs.LogLines;
import org.clusterwright.status.logs.Severity;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Wait;
import org.clusterwright.tests.remote.FollowedLogTest;
import org.clusterwright.tests.remote.Sshd;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@StartsPrograms
class LiveTailTest {
	/** Writes as many entries as the file beside it says, as they come. */
	private static final String JOURNALCTL = """
			#!/bin/sh
			i=0; f=; for a; do case $a in -f) f=1 ;; --after-cursor=*) i=${a#*=} ;; esac; done
			while :; do
			  n=$(cat "$0.count")
			  while [ "$i" -lt "$n" ]; do
			    i=$((i + 1)); echo "{\\"__CURSOR\\":\\"$i\\",\\"__REALTIME_TIMESTAMP\\":\\"$((1797536095000000 + i))\\",\\"PRIORITY\\":\\"4\\",\\"_HOSTNAME\\":\\"node\\",\\"SYSLOG_IDENTIFIER\\":\\"x\\",\\"MESSAGE\\":\\"line $i\\"}"
			  done
			  [ -n "$f" ] || exit 0
			  sleep 0.1
			done
			""";
	@TempDir
	Path directory;

	private static void waitFor(LogIndex index, int lines) {
		Wait.until(lines + " lines are read", () -> index.lines().size() >= lines);
		assertEquals(lines, index.lines().size());
	}

	private static void follow(LogIndex index, HostLink link, String file) {
		index.follow(new LogFile("node", Instant.now(), 0, "node", () -> new JournalText(new FollowedLog(link, List.of(file), 100, new FollowedLogTest.Count()))));
	}

	@Test
	void aHostWithoutLogFilesHasAJournal() throws Exception {
		Path program = Files.writeString(directory.resolve("journalctl"), JOURNALCTL);
		Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
		Path count = Files.writeString(directory.resolve("journalctl.count"), "50");
		try (Sshd sshd = Sshd.start(directory, "SetEnv HOME=" + directory.resolve("home") + " PATH=" + directory + ":/usr/bin:/bin"); LogIndex index = new LogIndex()) {
			SshHost host = sshd.host("node", "StrictHostKeyChecking accept-new");
			try (HostLink link = new HostLink(() -> host, SshQuestions.NOBODY)) {
				follow(index, link, directory + "/none");
				waitFor(index, 50);
				sshd.cut();
				Files.writeString(count, "70");
				waitFor(index, 70);
				LogLines lines = index.lines();
				assertTrue(IntStream.range(0, 70).allMatch(i -> lines.line(i).text().endsWith(" node x: line " + (i + 1))), "each once, in order");
				assertEquals(Severity.WARNING, lines.severity(0));
			}
		}
	}

	@Test
	void aHostWithoutAnyLogIsToldAndWaitedFor() throws Exception {
		Path program = Files.writeString(directory.resolve("journalctl"), "#!/bin/sh\necho 'No journal files were found.' >&2\n");
		Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
		BlockingQueue<Boolean> told = new LinkedBlockingQueue<>();
		FollowedLog.Listener listener = new FollowedLog.Listener() {
			@Override
			public void lost(SshHost host, String reason, int seconds) {
				throw new AssertionError(reason);
			}

			@Override
			public void connected(SshHost host) {
				// Says nothing of the log.
			}

			@Override
			public void gap(SshHost host) {
				throw new AssertionError("a gap");
			}

			@Override
			public void found(SshHost host, boolean log) {
				told.add(log);
			}
		};
		try (Sshd sshd = Sshd.start(directory, "SetEnv HOME=" + directory.resolve("home") + " PATH=" + directory + ":/usr/bin:/bin"); LogIndex index = new LogIndex()) {
			SshHost host = sshd.host("node", "StrictHostKeyChecking accept-new");
			try (HostLink link = new HostLink(() -> host, SshQuestions.NOBODY)) {
				index.follow(new LogFile("node", Instant.now(), 0, "node", () -> new JournalText(new FollowedLog(link, List.of(directory + "/late"), 100, listener))));
				assertEquals(false, told.poll(Wait.HANG_SECONDS, TimeUnit.SECONDS));
				Files.writeString(directory.resolve("late"), "Sep 15 15:26:19 node x: 1\n");
				assertEquals(true, told.poll(Wait.HANG_SECONDS, TimeUnit.SECONDS));
				waitFor(index, 1);
			}
		}
	}

	@Test
	void whereLinesMayBeMissingALineSaysSo() throws Exception {
		Path log = Files.writeString(directory.resolve("messages"), "Sep 15 15:26:19 node x: 1\nSep 15 15:26:20 node x: 2\n");
		try (Sshd sshd = Sshd.start(directory); LogIndex index = new LogIndex()) {
			SshHost host = sshd.host("node", "StrictHostKeyChecking accept-new");
			try (HostLink link = new HostLink(() -> host, SshQuestions.NOBODY)) {
				follow(index, link, log.toString());
				waitFor(index, 2);
				Files.writeString(log, "Sep 15 15:26:21 node x: 3\n");
				waitFor(index, 4);
				LogLines lines = index.lines();
				assertEquals(List.of(false, false, true, false), IntStream.range(0, 4).mapToObj(lines::isGap).toList());
				assertTrue(lines.line(2).text().contains(" node clusterwright: warning: lines may be missing here"), lines.line(2).text());
				assertEquals(Severity.WARNING, lines.severity(2));
				assertEquals("node", lines.host(2));
			}
		}
	}
}
