package org.clusterwright.status.live;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.LinkState;
import org.clusterwright.remote.SharedAnswers;
import org.clusterwright.remote.SshHost;

/**
 * A running node. It has two connections, so that a flood in a terminal keeps neither logs nor status waiting. It stays the same object when the design gives it another name or address; connections that are
 * up stay where they are.
 */
public final class LiveNode {
	private final LiveCluster cluster;
	private final HostLink shells;
	private final HostLink watch;
	private volatile DesignNode node;
	private volatile boolean inDesign;

	LiveNode(LiveCluster cluster, DesignNode node, boolean inDesign, SharedAnswers answers) {
		this.cluster = cluster;
		this.node = node;
		this.inDesign = inDesign;
		shells = new HostLink(this::host, answers.forLink());
		watch = new HostLink(() -> host().givenUpAfter(SshHost.SHORT_SILENCE), answers.forLink());
		// Who connects it from a terminal wants to see how it is, too.
		shells.addListener(l -> {
			if (l.state() instanceof LinkState.Up && watch.state() instanceof LinkState.Off) {
				watch.connect();
			}
		});
	}

	void become(DesignNode next, boolean now) {
		node = next;
		inDesign = now;
	}

	DesignNode node() {
		return node;
	}

	public String name() {
		return node.name();
	}

	/** In the design, by the name of the network. */
	public Map<String, String> addresses() {
		return node.addresses();
	}

	public LiveCluster cluster() {
		return cluster;
	}

	/** False for a host that the user has added, and for a node that has left the design while it was connected. */
	public boolean isInDesign() {
		return inDesign;
	}

	/** How it would be reached now. Reads the user's configuration of ssh. */
	public SshHost host() throws IOException {
		return host(cluster.login());
	}

	/** How it would be reached with another login. */
	public SshHost host(ClusterLogin login) throws IOException {
		return login.host(node);
	}

	/** For terminals and copies of files. It outlasts minutes of silence, since what the user runs ends with it. */
	public HostLink shells() {
		return shells;
	}

	/** For logs and status. It is given up soon, and made again. */
	public HostLink watch() {
		return watch;
	}

	/** Whether somebody wants to be connected. */
	public boolean isWanted() {
		return !(shells.state() instanceof LinkState.Off && watch.state() instanceof LinkState.Off);
	}

	/** Of the connection that most needs the user, for a node as a whole. */
	public LinkState state() {
		return Stream.of(watch, shells).map(HostLink::state).max(Comparator.comparingInt(LiveNode::urgency)).orElseThrow();
	}

	private static int urgency(LinkState state) {
		return switch (state) {
			case LinkState.Off off -> 0;
			case LinkState.Up up -> 1;
			case LinkState.Connecting connecting -> 2;
			case LinkState.Lost lost -> 3;
			case LinkState.Failed failed -> 4;
		};
	}

	/** How many commands and shells run on it for this program. */
	public int sessions() {
		return shells.sessions() + watch.sessions();
	}

	/** What is to be known of its connections; it may quote the host. */
	public List<String> warnings() {
		return Stream.of(watch, shells).flatMap(l -> l.warnings().stream()).distinct().toList();
	}

	/** Wants it to be watched, as it also is once a terminal is connected; a terminal makes its own connection. */
	public void connect() {
		watch.connect();
		if (!(shells.state() instanceof LinkState.Off)) {
			shells.connect();
		}
	}

	public void disconnect() {
		shells.disconnect();
		watch.disconnect();
	}

	@Override
	public String toString() {
		return name();
	}
}
