package org.clusterwright.status;

import java.io.Closeable;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import org.clusterwright.core.probes.PasswordScripts;
import org.clusterwright.model.sbd.SbdState;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.LinkState;
import org.clusterwright.remote.Obstacle;
import org.clusterwright.remote.SshProcess;
import org.clusterwright.status.NodeState.Contact;
import org.clusterwright.status.readers.DatabaseReplica;
import org.clusterwright.status.readers.QueryLimits;
import org.clusterwright.status.readiness.ReadinessCheck;
import org.clusterwright.status.readiness.ServedRecord;

/**
 * Asks a node how it is for as long as its link is up. {@code probe.sh} is sent with the command; nothing is installed on the node or left there, and what runs there ends with the connection. Whether the node is
 * connected others decide.
 */
public final class NodeWatch implements Closeable {
	/** A node says something every two seconds; SSH itself notices much later that it is dead. */
	private static final Duration SILENCE = Duration.ofSeconds(8L * ReadinessCheck.PATIENCE);
	private static final String SCRIPT = QueryLimits.prelude(QueryLimits.SECONDS * ReadinessCheck.PATIENCE) + script();

	private record Lost(Obstacle obstacle, String why) {
	}

	private final Supplier<String> name;
	private final HostLink link;
	private final Runnable changed;
	private final Clock clock;
	private final HostLink.Listener listener = l -> follow();
	private ProbeReader reader;
	private SshProcess process;
	/** Why the link was lost; null while it is up or was never tried. It stays so during the next attempts. */
	private Lost lost;
	private Instant since;
	/** When the node was first asked what it has not answered yet. */
	private Instant asked;
	private boolean wasUp;
	private boolean asking;
	private boolean closed;

	/**
	 * @param name    in the design, which may give it another
	 * @param changed called on any thread when the node says something new or its link changes; must not keep it
	 */
	public NodeWatch(Supplier<String> name, HostLink link, Clock clock, Runnable changed) {
		this.name = name;
		this.link = link;
		this.clock = clock;
		this.changed = changed;
		this.reader = new ProbeReader(clock, changed);
		link.addListener(listener);
		follow();
	}

	private static String script() {
		return DataLines.text(NodeWatch.class, "probe.sh").replace("# NodeWatch defines sbd_state, replica_states, show_served and password_names.",
				PasswordScripts.shell() + DatabaseReplica.FUNCTIONS + ServedRecord.FUNCTIONS + "sbd_state() {\n" + SbdState.POLL_COMMAND + "}");
	}

	/** The link says every few seconds that it is up, so a question that was ended on the node is asked again. */
	private void follow() {
		boolean begin;
		boolean onlyLatency;
		synchronized (this) {
			boolean up = link.state() instanceof LinkState.Up;
			onlyLatency = up && wasUp;
			wasUp = up;
			asked = up ? asked : null;
			lost = switch (link.state()) {
				case LinkState.Lost state -> new Lost(state.obstacle(), state.why());
				case LinkState.Failed state -> new Lost(state.obstacle(), state.why());
				case LinkState.Connecting state -> lost;
				default -> null;
			};
			since = lost == null ? null : since == null ? clock.instant() : since;
			begin = !asking && !closed && up;
			asking |= begin;
		}
		if (begin) {
			Thread.ofPlatform().daemon().name("status of " + name.get()).start(this::ask);
		}
		if (!onlyLatency) {
			changed.run();
		}
	}

	private void ask() {
		try {
			ProbeReader fresh = new ProbeReader(clock, changed);
			SshProcess running = link.connection().runAsRoot(SCRIPT, List.of("probe"), fresh);
			boolean late;
			synchronized (this) {
				asked = asked == null || reader.hasHeard() ? clock.instant() : asked;
				reader = fresh;
				process = running;
				late = closed;
			}
			if (late) {
				running.close();
			}
			running.waitFor();
		} catch (IOException e) {
			// The link knows why, and says so.
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
		} finally {
			synchronized (this) {
				asking = false;
			}
		}
	}

	public synchronized NodeState state() {
		return switch (link.state()) {
			case LinkState.Off off -> NodeState.off(name.get());
			case LinkState.Connecting connecting -> lost == null ? reader.state(name.get(), Contact.CONNECTING) : lost(lost);
			case LinkState.Lost state -> lost(new Lost(state.obstacle(), state.why()));
			case LinkState.Failed state -> lost(new Lost(state.obstacle(), state.why()));
			case LinkState.Up up -> {
				NodeState said = reader.state(name.get(), reader.hasHeard() ? Contact.ANSWERS : Contact.CONNECTING);
				Instant now = clock.instant();
				if (!reader.hasHeard() && asked != null && now.isAfter(asked.plus(SILENCE))) {
					yield new NodeState(said.name(), Contact.LOST, Optional.of(Obstacle.SILENT), "logged in, but no response", said.facts(), said.heard(), Optional.of(asked));
				}
				Optional<Duration> silence = said.lastHeard().map(h -> Duration.between(h, now)).filter(d -> d.compareTo(SILENCE) > 0);
				yield silence.isEmpty() ? said : reader.lost(name.get(), Obstacle.SILENT, "no response");
			}
		};
	}

	/** The links of the nodes that answer, by their names. None while one is still connecting for the first time. */
	static Map<String, HostLink> answering(Collection<NodeWatch> watches) {
		Map<String, HostLink> links = new LinkedHashMap<>();
		for (NodeWatch watch : watches) {
			NodeState state = watch.state();
			if (state.contact() == Contact.CONNECTING) {
				return Map.of();
			} else if (state.answers()) {
				links.put(state.name(), watch.link);
			}
		}
		return links;
	}

	private NodeState lost(Lost how) {
		NodeState said = reader.lost(name.get(), how.obstacle(), how.why());
		return said.begun().isPresent() ? said : new NodeState(said.name(), said.contact(), said.obstacle(), said.why(), said.facts(), said.heard(), Optional.ofNullable(since));
	}

	/** Ends the question on the node; the link stays as it is. */
	@Override
	public void close() {
		link.removeListener(listener);
		SshProcess ending;
		synchronized (this) {
			closed = true;
			ending = process;
		}
		if (ending != null) {
			ending.close();
		}
	}
}
