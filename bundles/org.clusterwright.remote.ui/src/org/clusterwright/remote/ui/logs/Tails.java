package org.clusterwright.remote.ui.logs;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.LinkState;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.status.live.NodeLogs;
import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.LogIndex;
import org.clusterwright.status.logs.LogSource;
import org.eclipse.core.runtime.ILog;
import org.eclipse.osgi.util.NLS;

/** The logs of running nodes that are followed. For the UI thread, but for what it is told of connections. */
final class Tails implements Closeable {
	/** Of each log, from before it is followed. More than the Status view reads, whose incident must be among them. */
	private static final int LINES = 10_000;

	/**
	 * How a node is, for people.
	 *
	 * @param why what is wrong; empty where nothing is
	 */
	record State(String text, String why) {
	}

	private final LogIndex index;
	private final Clocks clocks;
	private final Runnable changed;
	private final Map<LiveNode, LogSource> followed = new LinkedHashMap<>();
	private final Map<HostLink, State> told = new HashMap<>();
	/** Why nothing is read of a node whose connection is there. */
	private final Map<LiveNode, String> troubles = new ConcurrentHashMap<>();
	private final HostLink.Listener links = this::linkChanged;
	private Optional<LiveCluster> source = Optional.empty();

	/** @param changed is told from any thread when the state of a node is another */
	Tails(LogIndex index, Clocks clocks, Runnable changed) {
		this.index = index;
		this.clocks = clocks;
		this.changed = changed;
	}

	void follow(List<LiveNode> nodes) {
		for (LiveNode node : nodes) {
			source = Optional.of(node.cluster());
			if (!followed.containsKey(node) || followed.get(node).state() != LogSource.State.READING) {
				node.watch().removeListener(links);
				node.watch().addListener(links);
				followed.put(node, index.follow(NodeLogs.followed(LINES, node, trouble -> {
					troubles.put(node, trouble);
					changed.run();
				})));
			}
		}
		changed.run();
	}

	/** A link also tells how quickly its host answers, which changes nothing here. */
	private void linkChanged(HostLink link) {
		State now = state(link);
		synchronized (told) {
			if (now.equals(told.put(link, now))) {
				return;
			}
		}
		changed.run();
	}

	private State state(LiveNode node) {
		State state = state(node.watch());
		String trouble = followed.get(node).problem().orElse(troubles.getOrDefault(node, ""));
		return node.watch().state() instanceof LinkState.Up && !trouble.isEmpty() ? new State(Messages.tail_noLog, trouble) : state;
	}

	/** What is not read, in sentences: nobody knows what happened there. */
	List<String> unread(List<String> hosts) {
		List<String> unread = new ArrayList<>();
		for (LiveNode node : followed.keySet()) {
			State state = state(node);
			if (state.text().equals(Messages.tail_noLog)) {
				unread.add(state.why());
			} else if (!state.text().equals(Messages.tail_live)) {
				unread.add(NLS.bind(Messages.tail_unread, node.name(), state.why().isEmpty() ? state.text() : state.why()));
			} else if (hosts.stream().noneMatch(h -> LogFilter.isNamed(node.name(), h))) {
				unread.add(NLS.bind(Messages.tail_noLines, node.name()));
			}
		}
		return unread;
	}

	private static State state(HostLink link) {
		return switch (link.state()) {
			case LinkState.Off off -> new State(Messages.tail_off, "");
			case LinkState.Connecting connecting -> new State(Messages.tail_connecting, "");
			case LinkState.Up up -> new State(Messages.tail_live, "");
			case LinkState.Lost lost -> new State(Messages.tail_lost, VisibleText.of(lost.why()));
			case LinkState.Failed failed -> new State(Messages.tail_failed, VisibleText.of(failed.why()));
		};
	}

	boolean isEmpty() {
		return followed.isEmpty();
	}

	List<LiveNode> nodes() {
		return List.copyOf(followed.keySet());
	}

	/** The names of the nodes whose logs are being read. */
	List<String> connected() {
		return followed.keySet().stream().filter(n -> n.watch().state() instanceof LinkState.Up).peek(clocks::ask).map(LiveNode::name).toList();
	}

	/** The cluster whose lines were read, even after following has stopped. */
	Optional<LiveCluster> source() {
		return source;
	}

	/** The cluster that is being followed. */
	Optional<LiveCluster> cluster() {
		return followed.keySet().stream().findFirst().map(LiveNode::cluster);
	}

	/** The state of the node that logs under this name; absent where none is followed. */
	Optional<State> state(String host) {
		return followed.keySet().stream().filter(n -> LogFilter.isWanted(host, List.of(n.name()))).findFirst().map(this::state);
	}

	/** Ends following; the lines stay. */
	void stop() {
		List<LogSource> ending = new ArrayList<>(followed.values());
		followed.keySet().forEach(n -> n.watch().removeListener(links));
		followed.clear();
		// Hosts are told, which may take a moment.
		Thread.ofPlatform().daemon().name("ends following logs").start(() -> ending.forEach(Tails::close));
		changed.run();
	}

	private static void close(LogSource source) {
		try {
			source.close();
		} catch (IOException e) {
			ILog.of(Tails.class).warn("a log was not closed", e);
		}
	}

	@Override
	public void close() {
		followed.keySet().forEach(n -> n.watch().removeListener(links));
	}
}
