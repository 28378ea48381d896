package org.clusterwright.remote.ui.status;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.LinkState;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.incidents.Configuration;
import org.clusterwright.status.incidents.Diagnosis;
import org.clusterwright.status.incidents.EvidenceSet;
import org.clusterwright.status.incidents.IncidentVerdict;
import org.clusterwright.status.incidents.LogEvidence;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.status.logs.EventRules;
import org.clusterwright.status.logs.JournalText;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogFile;
import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.logs.MergedLogs;
import org.eclipse.osgi.util.NLS;

/**
 * The verdicts on the last lines of the nodes' logs.
 *
 * @param nodeEvents the events that are about a node, by the text of their lines
 * @param since      from when on all logs that were read have lines; empty if none was read
 * @param until      the time of the last line
 * @param unread     each node whose log was not read, with the reason
 */
record RecentIncidents(Diagnosis diagnosis, Map<String, LogEvent> nodeEvents, Optional<Long> since, long until,
		List<String> unread) {
	static final RecentIncidents NONE = new RecentIncidents(Diagnosis.NONE, Map.of(), Optional.empty(), 0, List.of());
	/** Whole logs are too much to ask of a cluster in trouble, but a boot must not push the crash out. */
	private static final String TAIL = """
			for f in /var/log/messages /var/log/syslog; do [ ! -f "$f" ] || exec tail -n 5000 "$f"; done
			exec journalctl -q --no-pager -o json -n 5000
			""";
	private static final int MOST_BYTES = 8 << 20;
	private static final Duration PATIENCE = Duration.ofSeconds(10);
	/** What begins so soon after an incident is taken for its side effect. */
	private static final long TOGETHER_MILLIS = 120_000;

	/** Waits for the nodes, but connects to none. @param answering the names of those that are worth asking */
	static RecentIncidents read(List<LiveNode> nodes, List<String> answering, Optional<Cluster> design,
			ClusterStatus status) {
		Instant now = Instant.now();
		List<LogFile> files = nodes.stream().map(node -> new LogFile(node.name(), now, LogMoment.of(now), node.name(),
				() -> tail(node, answering))).toList();
		LogEvidence evidence = new LogEvidence(EventRules.ours(), Long.MAX_VALUE);
		Map<String, LogEvent> nodeEvents = new HashMap<>();
		Map<String, Long> begins = new HashMap<>();
		List<String> unread = new ArrayList<>();
		long until = 0;
		try (MergedLogs lines = new MergedLogs(files, (node, failure) -> unread
				.add(VisibleText.of(NLS.bind(Messages.incident_reason, node, failure.getMessage()))))) {
			while (lines.next()) {
				if (lines.line().hasStamp()) {
					until = lines.line().time();
					begins.putIfAbsent(lines.line().host(), lines.line().time());
				}
				evidence.add(lines.line())
						.filter(event -> event.about().filter(about -> about.kind().equals("node")).isPresent())
						.ifPresent(event -> nodeEvents.put(event.words().get("line"), event));
			}
		}
		// It names the services. Its settings are not shown here, so they need no place.
		Optional<Configuration> configuration = design.map(Stacks::effective).flatMap(Stacks::resources)
				.map(cib -> new Configuration(cib, Optional.empty(), _ -> ""));
		EvidenceSet evidenceSet = new EvidenceSet(evidence, configuration, Long.MIN_VALUE, Long.MAX_VALUE);
		evidenceSet.addStatus(status);
		return new RecentIncidents(evidenceSet.judge(Map.of()), nodeEvents,
				begins.values().stream().max(Long::compare), until, unread);
	}

	private static InputStream tail(LiveNode node, List<String> answering) throws IOException {
		if (!answering.contains(node.name()) || !(node.watch().state() instanceof LinkState.Up)) {
			throw new IOException(Messages.incident_noAnswer);
		}
		try (InputStream text = new JournalText(node.watch().connection().readAsRoot(TAIL, List.of(), PATIENCE))) {
			byte[] lines = text.readNBytes(MOST_BYTES);
			if (lines.length == 0 || lines.length == MOST_BYTES) {
				throw new IOException(lines.length == 0 ? Messages.incident_noLog : Messages.incident_tooLong);
			}
			return new ByteArrayInputStream(lines);
		}
	}

	/** Of the latest verdicts, that on a node, or else one that is still wrong, rather than their side effects. */
	Optional<IncidentVerdict> last() {
		long latest = diagnosis.verdicts().stream().mapToLong(IncidentVerdict::time).max().orElse(0);
		return diagnosis.verdicts().stream().filter(verdict -> verdict.end() >= latest - TOGETHER_MILLIS)
				// A recovery must not stand for trouble that began after it.
				.filter(verdict -> !verdict.isOver()
						|| diagnosis.stillWrong().stream().noneMatch(open -> open.time() > verdict.end()))
				.min(Comparator.comparing((IncidentVerdict verdict) -> quoted(verdict).findAny().isEmpty())
						.thenComparing(IncidentVerdict::isOver).thenComparingLong(verdict -> -verdict.end()));
	}

	/** Whether the node was fenced and has not rejoined since. */
	boolean isFenced(String node) {
		return diagnosis.verdicts().stream().filter(verdict -> !verdict.isOver()).flatMap(this::quoted)
				.anyMatch(event -> event.rule().id().equals("fenced")
						&& LogFilter.isWanted(event.about().orElseThrow().name(), List.of(node)));
	}

	private Stream<LogEvent> quoted(IncidentVerdict verdict) {
		return verdict.lines().stream().filter(nodeEvents::containsKey).map(nodeEvents::get);
	}
}
