package org.clusterwright.status.live;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.FollowedLog;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SshConnection;
import org.clusterwright.remote.SshHost;
import org.clusterwright.status.logs.JournalText;
import org.clusterwright.status.logs.LogFile;
import org.clusterwright.status.logs.LogMoment;

/** The system logs of running nodes. */
public final class NodeLogs implements AutoCloseable {
	/** Where EL6 writes it, and where Debian does. */
	private static final List<String> FILES = List.of("/var/log/messages", "/var/log/syslog");
	private static final String LOOKED = "Looked for " + String.join(", ", FILES) + " and the systemd journal. Check that one of them is written and that this user may read it.";
	/** Clocks differ, and so may the last line of a log and the time at which it was written. */
	private static final Duration SLACK = Duration.ofHours(1);
	private static final String READ = """
			cd /var/log || exit; for n in messages syslog; do
			  [ -f "$n" ] || continue
			  find . -maxdepth 1 -type f \\( -name "$n" -o -name "$n[-.]*" \\) -mmin -%1$d -exec ls -tr {} + | while IFS= read -r f; do
			    case $f in *.gz) gzip -cd "$f" ;; *.xz) xz -cd "$f" ;; *.bz2) bzip2 -cd "$f" ;; *) cat "$f" ;; esac || exit
			  done
			  exit
			done
			exec journalctl --no-pager -o json --since "-%1$d min"
			""";

	private final List<HostLink> own = Collections.synchronizedList(new ArrayList<>());

	/** The same over connections that somebody else keeps, by the nodes' names. */
	public static List<LogFile> since(Duration back, Map<String, HostLink> links,
			BiConsumer<String, IOException> failed) throws InterruptedException {
		String script = READ.formatted(back.plus(SLACK).toMinutes());
		List<LogFile> logs = Collections.synchronizedList(new ArrayList<>());
		List<Thread> asking = new ArrayList<>();
		links.forEach((node, link) -> asking.add(Thread.ofPlatform().daemon().name("log in to " + node).start(() -> {
			try {
				SshConnection connection = link.connection();
				logs.add(log(node, () -> new JournalText(
						some(node, connection.readAsRoot(script, List.of(), Duration.ofMinutes(1))))));
			} catch (IOException e) {
				failed.accept(node, e);
			}
		})));
		for (Thread thread : asking) {
			thread.join();
		}
		return List.copyOf(logs);
	}

	/** No lines at all are not good news: either there is no log, or nobody writes it. */
	private static InputStream some(String node, InputStream text) throws IOException {
		PushbackInputStream some = new PushbackInputStream(text);
		int first = some.read();
		if (first < 0) {
			throw new IOException(node + ": no log lines found for this time. " + LOOKED);
		}
		some.unread(first);
		return some;
	}

	/** What to tell of a host that has no log. */
	public static String missing(String host) {
		return "No log found on " + host + ". " + LOOKED;
	}

	/** The same over connections that somebody else keeps, by the nodes' names. */
	public static List<LogFile> followed(int lines, Map<String, HostLink> links, FollowedLog.Listener listener) {
		return links.entrySet().stream().map(node -> log(node.getKey(), () -> {
			// A node that cannot be reached at the start is reported, and not waited for.
			node.getValue().connection();
			return new JournalText(new FollowedLog(node.getValue(), FILES, lines, listener));
		})).toList();
	}

	/**
	 * The log of a node from now on, after its last lines, over its {@link LiveNode#watch}.
	 *
	 * @param trouble is told on the reading thread why nothing can be read; nothing when it is read again
	 */
	public static LogFile followed(int lines, LiveNode node, Consumer<String> trouble) {
		Instant now = Instant.now();
		return new LogFile(node.name(), now, LogMoment.of(now), node.name(), () -> new JournalText(new FollowedLog(node.watch(), FILES, lines, new Troubles(node.name(), trouble))));
	}

	private record Troubles(String node, Consumer<String> trouble) implements FollowedLog.Listener {
		@Override
		public void lost(SshHost host, String reason, int seconds) {
			trouble.accept("Cannot read the log of " + node + ": " + VisibleText.of(String.valueOf(reason)));
		}

		@Override
		public void connected(SshHost host) {
			// It still has to find the log.
		}

		@Override
		public void gap(SshHost host) {
			// A line says so.
		}

		@Override
		public void found(SshHost host, boolean log) {
			trouble.accept(log ? "" : missing(node));
		}
	}

	/**
	 * By how many milliseconds the node's clock is ahead of this machine's, for {@link org.clusterwright.status.logs.LogIndex#setClock}; 0 where the difference is less than the time that asking takes.
	 * Waits for the node.
	 */
	public static long clock(LiveNode node) throws IOException {
		SshConnection connection = node.watch().connection();
		long ahead = 0;
		long shortest = Long.MAX_VALUE;
		for (int i = 0; i < 3; i++) {
			long asked = System.currentTimeMillis();
			String said;
			try (InputStream in = connection.read("date +%s%N")) {
				said = new String(in.readNBytes(40), StandardCharsets.US_ASCII).strip();
			}
			long took = System.currentTimeMillis() - asked;
			if (!said.matches("\\d{16,19}")) {
				throw new IOException(node.name() + " did not report its time");
			}
			if (took < shortest) {
				shortest = took;
				ahead = Long.parseLong(said) / 1_000_000 - asked - took / 2;
			}
		}
		return Math.abs(ahead) <= shortest ? 0 : ahead;
	}

	private static LogFile log(String node, LogFile.Content content) {
		Instant now = Instant.now();
		return new LogFile(node, now, LogMoment.of(now), node, content);
	}

	@Override
	public void close() {
		List.copyOf(own).forEach(HostLink::close);
	}
}
