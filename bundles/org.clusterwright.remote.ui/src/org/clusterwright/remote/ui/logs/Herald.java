package org.clusterwright.remote.ui.logs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;

import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.cluster.Places;
import org.clusterwright.remote.ui.logs.History.Mark;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.status.logs.EventRule.Tone;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.LogStory;
import org.eclipse.swt.widgets.Control;
import org.eclipse.ui.IViewSite;

/** Tells of trouble that running nodes have just logged while nobody sees the logs. */
final class Herald {
	/** What a host has logged before it was followed comes at once. */
	private static final long OLD_NANOS = 5_000_000_000L;

	private final Control logs;
	private final IntConsumer open;
	private final Notice notice;
	private final StatusLineNotice inWindow;
	private final Set<String> told = new HashSet<>();
	private final Map<String, Long> heard = new HashMap<>();
	private final Set<Integer> known = new HashSet<>();
	private int line = -1;
	/** The cluster of the window's design. */
	private Optional<LiveCluster> shown = Optional.empty();
	/** The cluster whose logs are followed. */
	private Optional<LiveCluster> source = Optional.empty();

	/**
	 * @param logs what shows them
	 * @param open is told the number of a line that somebody wants to see
	 */
	Herald(Control logs, IViewSite site, IntConsumer open) {
		this.logs = logs;
		this.open = open;
		notice = new Notice(logs, () -> this.open.accept(line));
		inWindow = new StatusLineNotice(site, () -> this.open.accept(line));
		logs.addDisposeListener(e -> inWindow.close());
	}

	/** What was said beside one design does not stay beside the next. */
	void turnTo(Optional<LiveCluster> next) {
		shown = next;
		withdraw();
	}

	private void withdraw() {
		inWindow.close();
		notice.close();
	}

	/** Nothing is left to say once the user has disconnected, or has stopped the practice cluster. */
	void listen(Tails tails) {
		List<String> nodes = tails.connected();
		source = tails.cluster().filter(any -> tails.nodes().stream().anyMatch(LiveNode::isWanted));
		if (source.isEmpty()) {
			withdraw();
		}
		heard.keySet().retainAll(nodes);
		nodes.forEach(n -> heard.putIfAbsent(n, System.nanoTime()));
	}

	void tell(History history) {
		long now = System.nanoTime();
		List<LogEvent> news = new ArrayList<>();
		for (Mark mark : history.marks()) {
			LogEvent event = mark.event();
			if (known.add(event.line()) && event.rule().tone() == Tone.BAD && heard.entrySet().stream().anyMatch(h -> now - h.getValue() > OLD_NANOS && LogFilter.isWanted(event.host(), List.of(h.getKey())))) {
				news.add(event);
			}
		}
		if (!news.isEmpty() && !isSeen() && source.filter(c -> !LiveClusters.isPracticeOfOther(c, shown)).isPresent()) {
			// When a node is lost, other things are lost with it.
			show(news.stream().map(history::story).flatMap(Optional::stream).filter(s -> s.about().kind().equals("node")).findFirst().or(() -> history.story(news.getLast())), news.getLast());
		}
	}

	private boolean isSeen() {
		return logs.isVisible() && !logs.getShell().getMinimized() && logs.getDisplay().getActiveShell() != null;
	}

	private void show(Optional<LogStory> story, LogEvent last) {
		LogEvent event = story.map(s -> s.steps().get(0).event()).orElse(last);
		String title = story.map(s -> s.steps().get(0).text()).orElse(event.text());
		// Each later line of a story would bring its beginning back.
		if (told.add(event.time() + title)) {
			line = event.line();
			LiveCluster cluster = source.orElseThrow();
			String named = source.equals(shown) ? title : cluster.name() + ": " + title;
			inWindow.show(cluster.place(), named, event.rule().meaning());
			if (logs.getShell().getMinimized()) {
				notice.show(Places.name(cluster.place()) + " " + named, event.rule().meaning());
			}
		}
	}
}
