package org.clusterwright.remote.ui.logs;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.status.live.NodeLogs;
import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.LogIndex;
import org.eclipse.core.runtime.ILog;

/** Corrects the clocks of hosts: those of running nodes are asked, others are guessed by what all hosts log at the same moment. What the user has said himself stays. */
final class Clocks {
	/** Most logs have whole seconds. */
	private static final long LEAST_MILLIS = 1000;

	private final LogIndex index;
	private final Runnable changed;
	/** By the names of nodes. */
	private final Map<String, Long> ahead = new ConcurrentHashMap<>();
	private final Set<LiveNode> asked = ConcurrentHashMap.newKeySet();
	/** Hosts that were corrected once. */
	private final Set<String> corrected = new HashSet<>();

	/** @param changed is told from any thread when a clock was asked */
	Clocks(LogIndex index, Runnable changed) {
		this.index = index;
		this.changed = changed;
	}

	/** The node is connected. */
	void ask(LiveNode node) {
		if (asked.add(node)) {
			Thread.ofVirtual().name("asks the time of " + node.name()).start(() -> {
				try {
					ahead.put(node.name(), NodeLogs.clock(node));
					changed.run();
				} catch (IOException e) {
					// It is gone again; then its clock does not matter.
					ILog.of(Clocks.class).info("the clock of " + node.name() + " is not known: " + e.getMessage());
				}
			});
		}
	}

	/** For the UI thread. @param guessed by the events of the logs */
	void correct(List<String> hosts, Map<String, Long> guessed) {
		for (String host : hosts) {
			Long off = off(ahead, host);
			off = off == null && asked.isEmpty() ? off(guessed, host) : off;
			if (off != null && Math.abs(off) >= LEAST_MILLIS && corrected.add(host)) {
				index.setClock(host, Math.round(off / 1000.0) * 1000);
			}
		}
	}

	private static Long off(Map<String, Long> clocks, String host) {
		return clocks.entrySet().stream().filter(c -> LogFilter.isWanted(host, List.of(c.getKey()))).map(Map.Entry::getValue).findFirst().orElse(null);
	}

	/** The user knows better. */
	void set(String host, long millis) {
		corrected.add(host);
		index.setClock(host, millis);
	}
}
