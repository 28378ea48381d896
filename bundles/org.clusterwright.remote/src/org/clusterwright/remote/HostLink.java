package org.clusterwright.remote;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A connection to a host that is kept: made when it is wanted, looked after, and made again when it was lost, at growing distances. Each link has a thread of its own, so a dead host keeps nobody else
 * waiting. {@link #disconnect} ends it at any moment, also while a question to the user is open: the thread that asks is interrupted.
 */
public final class HostLink implements Closeable {
	/** Told on any thread, and must not keep it. */
	@FunctionalInterface
	public interface Listener {
		void changed(HostLink link);
	}

	private final HostSource source;
	private final SshQuestions user;
	private final List<String> warnings = new CopyOnWriteArrayList<>();
	private final List<Listener> listeners = new CopyOnWriteArrayList<>();
	private volatile LinkState state = new LinkState.Off();
	/** Null while the link is off or has failed. */
	private LinkKeeper keeper;
	private volatile SshHost host;

	/** @param questions asked on the link's own thread */
	public HostLink(HostSource source, SshQuestions questions) {
		this.user = questions;
		this.source = source;
	}

	public LinkState state() {
		return state;
	}

	/** Where the last attempt went; absent before the first. */
	public Optional<SshHost> host() {
		return Optional.ofNullable(host);
	}

	/** How many commands and shells run over it. */
	public int sessions() {
		LinkKeeper present;
		synchronized (this) {
			present = keeper;
		}
		return present == null ? 0 : present.sessions();
	}

	/** What is to be known of the present connection, as that the host has only old algorithms. It may quote the host. */
	public List<String> warnings() {
		return List.copyOf(warnings);
	}

	public void addListener(Listener listener) {
		listeners.add(listener);
	}

	public void removeListener(Listener listener) {
		listeners.remove(listener);
	}

	/** Wants the connection, and returns at once. A lost one is tried again now. */
	public void connect() {
		wanted().hurry();
	}

	/** Gives up the connection and all that runs over it, and makes another one: for the user who does not want to wait for a silent host any longer. */
	public void reconnect() {
		LinkKeeper present = wanted();
		present.renew();
		present.hurry();
	}

	/**
	 * The connection, which is made when there is none; waits for one attempt.
	 *
	 * @throws IOException when that failed, with the reason in plain words; the link goes on trying where that can help
	 */
	public SshConnection connection() throws IOException {
		LinkKeeper present = wanted();
		present.hurry();
		return present.connection(false);
	}

	/** As {@link #connection}, but waits until a lost host is back, however long that takes. Ends when the link is disconnected. */
	public SshConnection awaitConnection() throws IOException {
		return wanted().connection(true);
	}

	private synchronized LinkKeeper wanted() {
		if (keeper == null) {
			keeper = new LinkKeeper(this::find, new Asking(user), this::publish);
			keeper.start();
		}
		return keeper;
	}

	private SshHost find() throws IOException {
		warnings.clear();
		host = source.host();
		return host;
	}

	/** Ends the connection and all that runs over it, or the attempt to make it; returns at once. */
	public void disconnect() {
		LinkKeeper ending;
		synchronized (this) {
			ending = keeper;
			keeper = null;
			state = new LinkState.Off();
		}
		if (ending != null) {
			ending.end();
		}
		tell();
	}

	/** What a keeper says counts only while it is the present one. */
	private void publish(LinkKeeper by, LinkState next) {
		synchronized (this) {
			if (keeper != by) {
				return;
			}
			state = next;
			if (next instanceof LinkState.Failed) {
				keeper = null;
			}
		}
		tell();
	}

	private void tell() {
		listeners.forEach(l -> l.changed(this));
	}

	@Override
	public void close() {
		disconnect();
	}

	@Override
	public String toString() {
		return host + ": " + state;
	}

	/** Keeps what nobody needs to answer. */
	private final class Asking implements SshQuestions {
		private final SshQuestions answering;

		Asking(SshQuestions answering) {
			this.answering = answering;
		}

		@Override
		public SshQuestions forJumpHost() {
			return new Asking(answering.forJumpHost());
		}

		@Override
		public boolean trusts(SshHost of, String keyType, String fingerprint) {
			return answering.trusts(of, keyType, fingerprint);
		}

		@Override
		public Optional<String> secret(SecretRequest asked) {
			return answering.secret(asked);
		}

		@Override
		public void warn(String text) {
			warnings.add(text);
			answering.warn(text);
		}
	}
}
