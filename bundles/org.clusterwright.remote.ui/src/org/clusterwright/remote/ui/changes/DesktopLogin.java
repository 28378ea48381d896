package org.clusterwright.remote.ui.changes;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.nodes.SshShell;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.LinkState;
import org.clusterwright.remote.SecretRequest;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.eclipse.osgi.util.NLS;

/** Logs in as the other views do, and asks once for all nodes if sudo wants a password. */
final class DesktopLogin implements Shells.Login {
	private final LiveCluster cluster;
	private final Map<LiveNode, NodeShell> watching = new ConcurrentHashMap<>();
	private final ReentrantLock asking = new ReentrantLock();
	/** Null until the user was asked; empty if the question was canceled. */
	private volatile Optional<String> sudoPassword;

	DesktopLogin(LiveCluster cluster) {
		this.cluster = cluster;
	}

	@Override
	public NodeShell open(DesignNode node) throws IOException {
		SshHost host = cluster.login().host(node);
		SshQuestions questions = cluster.questions();
		return new SshShell(host, questions, () -> sudoPassword(host, questions));
	}

	/** Over the connection that the status is read on. It is kept, so that sudo is not tried twice each time. */
	NodeShell watching(LiveNode node) throws IOException {
		NodeShell shell = watching.get(node);
		if (shell == null) {
			SshHost host = node.host();
			// It asks no question of its own: a user who has declined the status's would be asked a second time.
			shell = new SshShell(host, node.watch(),
					() -> accepted(host).or(() -> Objects.requireNonNullElse(sudoPassword, Optional.empty())));
			watching.put(node, shell);
		}
		return shell;
	}

	private Optional<String> sudoPassword(SshHost host, SshQuestions questions) {
		asking.lock();
		try {
			Optional<String> known = sudoPassword;
			if (known == null && accepted(host).isPresent()) {
				return accepted(host);
			}
			if (known == null) {
				known = questions.secret(new SecretRequest(host, SecretRequest.Kind.OTHER,
						NLS.bind(Messages.sudoPrompt, host.user()), false));
				sudoPassword = known;
			}
			return known;
		} finally {
			asking.unlock();
		}
	}

	/** What the user has typed for the status already. */
	private Optional<String> accepted(SshHost host) {
		Optional<HostLink> link = cluster.node(host.name()).map(LiveNode::watch)
				.filter(watch -> watch.state() instanceof LinkState.Up);
		try {
			return link.isPresent() ? link.get().connection().sudoPassword() : Optional.empty();
		} catch (IOException e) {
			return Optional.empty();
		}
	}

	/** The next login asks again. */
	void forget() {
		sudoPassword = null;
		watching.clear();
	}
}
