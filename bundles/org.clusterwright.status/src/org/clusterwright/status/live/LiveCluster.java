package org.clusterwright.status.live;

import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.clusterwright.remote.SharedAnswers;
import org.clusterwright.remote.SshQuestions;

/** The running nodes of a design at one {@link Place}. It follows the design without dropping what runs. For any thread. */
public final class LiveCluster implements Closeable {
	private final SharedAnswers answers;
	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
	private final String name;
	private final Place place;
	private volatile ClusterLogin login;
	private volatile List<LiveNode> nodes = List.of();
	private List<DesignNode> design = List.of();
	private volatile boolean known;
	/** Somebody wanted the nodes before they were known. */
	private boolean eager;

	/**
	 * @param name      for people
	 * @param questions asked once for all connections that need the same answer, on threads that are interrupted when nobody wants it any more
	 */
	public LiveCluster(String name, ClusterLogin login, SshQuestions questions) {
		this.name = name;
		this.login = login;
		this.place = login.place();
		this.answers = new SharedAnswers(questions);
	}

	public String name() {
		return name;
	}

	public Place place() {
		return place;
	}

	public ClusterLogin login() {
		return login;
	}

	/** For one further connection to a node. It shares the user's answers with the others. */
	public SshQuestions questions() {
		return answers.forLink();
	}

	/** Those of the design in its order, then others. */
	public List<LiveNode> nodes() {
		return nodes;
	}

	public Optional<LiveNode> node(String name) {
		return nodes.stream().filter(n -> n.name().equals(name)).findFirst();
	}

	/** Told on any thread when the nodes or the state of a connection are others than before; must not keep it. */
	public void addListener(Runnable listener) {
		listeners.add(listener);
	}

	public void removeListener(Runnable listener) {
		listeners.remove(listener);
	}

	/** How hosts are reached from now on; what is connected stays so. */
	public void use(ClusterLogin next) {
		if (next.place() != place) {
			throw new IllegalArgumentException("a cluster stays at its place");
		}
		login = next;
		if (known) {
			arrange(design);
		}
		changed();
	}

	/** Whether the design has been read, so that no nodes means that it has none. */
	public boolean isKnown() {
		return known;
	}

	/** The design is another now. */
	public void follow(List<DesignNode> next) {
		if (arrange(next)) {
			changed();
		}
		boolean wanted;
		synchronized (this) {
			wanted = eager;
			eager = false;
		}
		if (wanted) {
			nodes.forEach(LiveNode::connect);
		}
	}

	private synchronized boolean arrange(List<DesignNode> next) {
		boolean same = known && next.equals(design);
		known = true;
		design = List.copyOf(next);
		List<DesignNode> wanted = Stream.concat(next.stream(),
				login.others().stream().filter(o -> next.stream().noneMatch(n -> n.name().equals(o))).map(o -> new DesignNode(o, Optional.empty(), Map.of()))).toList();
		List<LiveNode> before = new ArrayList<>(nodes);
		List<LiveNode> now = new ArrayList<>();
		for (DesignNode node : wanted) {
			boolean designed = now.size() < next.size();
			LiveNode live = before.stream().filter(n -> n.name().equals(node.name())).findFirst()
					.or(() -> place == Place.PRACTICE ? Optional.empty() : renamed(node, before, wanted)).orElse(null);
			if (live == null) {
				live = new LiveNode(this, node, designed, answers);
				live.shells().addListener(l -> changed());
				live.watch().addListener(l -> changed());
			} else {
				before.remove(live);
				live.become(node, designed);
			}
			now.add(live);
		}
		for (LiveNode gone : before) {
			gone.become(gone.node(), false);
			if (gone.isWanted()) {
				now.add(gone);
			}
		}
		same &= now.equals(nodes);
		nodes = List.copyOf(now);
		return !same;
	}

	/** Disconnects and drops a node that has left the design, unless a terminal or a copy still uses it. */
	public void dismiss(String node) {
		node(node).filter(n -> !n.isInDesign() && n.shells().sessions() == 0 && !login.others().contains(node))
				.ifPresent(gone -> {
					gone.disconnect();
					use(login);
				});
	}

	/** A node that has left with the same address. A practice cluster boots another machine for another name. */
	private static Optional<LiveNode> renamed(DesignNode node, List<LiveNode> before, List<DesignNode> wanted) {
		return before.stream().filter(n -> node.address().isPresent() && node.address().equals(n.node().address()) && wanted.stream().noneMatch(w -> w.name().equals(n.name()))).findFirst();
	}

	private void changed() {
		listeners.forEach(Runnable::run);
	}

	/** Wants all nodes to be connected, those of a design that is still being read as soon as they are known. */
	public void connect() {
		synchronized (this) {
			eager = !known;
		}
		nodes.forEach(LiveNode::connect);
	}

	/** Ends all connections and forgets what the user was asked for. */
	public void disconnect() {
		nodes.forEach(LiveNode::disconnect);
		answers.forget();
	}

	@Override
	public void close() {
		disconnect();
	}
}
