package org.clusterwright.prove.trial;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.LinkState;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.status.logs.EventRules;
import org.clusterwright.status.logs.EventWatch;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogFile;
import org.clusterwright.status.logs.LogLine;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.logs.MergedLogs;

/** What the nodes log about the cluster during a test. It goes by the size that their logs had at its beginning, or for a journal by the node's own time, since clocks differ. */
public final class TestLog {
	private static final int MOST_LINES = 500;
	private static final String SIZE = "for f in /var/log/messages /var/log/syslog; do [ ! -r $f ] || { stat -Lc %s $f; exit; }; done; date +@%s";
	/** From there on; all of a log that is new since. */
	private static final String REST = "for f in /var/log/messages /var/log/syslog; do [ ! -r $f ] || { [ $(stat -Lc %%s $f) -ge %1$d ] || { cat $f; break; }; tail -c +$((%1$d + 1)) $f; break; }; done";
	private static final String JOURNAL = "exec journalctl -q --no-pager -o short-iso-precise --since ";

	private final LiveCluster cluster;
	/** For each node, the command that prints what it has logged since. */
	private final Map<LiveNode, String> commands = new ConcurrentHashMap<>();

	/** Asks the nodes that are connected; blocks for as long as that takes. */
	public TestLog(LiveCluster cluster) {
		this.cluster = cluster;
		for (LiveNode node : connected()) {
			try {
				command(node).ifPresent(c -> commands.put(node, c));
			} catch (IOException e) {
				// A node that is lost now has nothing to tell of the time before.
			}
		}
	}

	private List<LiveNode> connected() {
		return cluster.nodes().stream().filter(n -> n.watch().state() instanceof LinkState.Up).toList();
	}

	private static Optional<String> command(LiveNode node) throws IOException {
		try (InputStream answer = read(node, SIZE)) {
			String text = new String(answer.readNBytes(100), StandardCharsets.US_ASCII).strip();
			return Optional.of(text).filter(t -> t.matches("@?[0-9]{1,18}"))
					.map(t -> t.startsWith("@") ? JOURNAL + t : REST.formatted(Long.parseLong(t)));
		}
	}

	private static InputStream read(LiveNode node, String script) throws IOException {
		return node.watch().connection().readAsRoot(script, List.of(), Duration.ofMinutes(1));
	}

	/** The lines that tell of the cluster, merged by time; blocks. Nodes that are not back yet are left out. */
	public List<String> lines() {
		Instant now = Instant.now();
		List<LogFile> logs = new ArrayList<>();
		for (LiveNode node : connected()) {
			String command = commands.get(node);
			if (command != null) {
				logs.add(new LogFile(node.name(), now, LogMoment.of(now), node.name(), () -> read(node, command)));
			}
		}
		List<String> lines = new ArrayList<>();
		EventWatch events = new EventWatch(EventRules.ours());
		try (MergedLogs merged = new MergedLogs(logs, (name, failure) -> lines.add(VisibleText.of(name + ": " + failure.getMessage())))) {
			while (merged.next() && lines.size() < 2 * MOST_LINES) {
				LogLine line = merged.line();
				// The verdict depends on the fencer's lines, so chatter must not crowd them out.
				if (lines.size() >= MOST_LINES && !LoggedFencing.isFencers(line.text())) {
					continue;
				}
				events.event(line).ifPresentOrElse(e -> lines.add(VisibleText.of(line.text()) + took(e)), () -> {
					if (FenceTry.of(line.text()).isPresent() || LoggedFencing.isByHand(line.text())) {
						lines.add(VisibleText.of(line.text()));
					}
				});
			}
		}
		return List.copyOf(lines);
	}

	private static String took(LogEvent event) {
		return event.seconds().isPresent() ? "   (took " + event.seconds().getAsLong() + " s)" : "";
	}
}
