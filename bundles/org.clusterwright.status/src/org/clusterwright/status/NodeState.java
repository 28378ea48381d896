package org.clusterwright.status;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.clusterwright.remote.Obstacle;

/**
 * A node of the design, as it is known at a moment.
 *
 * @param name  in the design
 * @param obstacle what keeps us from it; present where it is lost
 * @param why   the same in full; empty where nothing does
 * @param facts the last ones, also when it answers no more
 * @param heard when each probe last said something
 * @param begun when the node first said anything over this connection; where it never did, when it was found lost; else absent
 */
public record NodeState(String name, Contact contact, Optional<Obstacle> obstacle, String why, Facts facts, Map<Probe, Instant> heard, Optional<Instant> begun) {
	/** Whether we reach the node, which says nothing about its health: the others may. */
	public enum Contact {
		/** Nobody has tried, or the user has disconnected it. */
		OFF,
		/** For the first time. */
		CONNECTING, ANSWERS,
		/** There is no connection, for whatever reason. */
		LOST
	}

	public NodeState {
		Objects.requireNonNull(contact);
		Objects.requireNonNull(why);
		Objects.requireNonNull(facts);
		heard = Map.copyOf(heard);
	}

	public static NodeState off(String name) {
		return new NodeState(name, Contact.OFF, Optional.empty(), "", Facts.NONE, Map.of(), Optional.empty());
	}

	public boolean answers() {
		return contact == Contact.ANSWERS;
	}

	/** It was asked and says nothing; not where we only cannot log in. */
	public boolean isSilent() {
		return obstacle.filter(o -> o == Obstacle.SILENT).isPresent();
	}

	/** When it last said anything. */
	public Optional<Instant> lastHeard() {
		return heard.values().stream().max(Comparator.naturalOrder());
	}

	/** Since when nothing is known of it. */
	Optional<Instant> silentSince() {
		return lastHeard().or(() -> begun);
	}

	/** Each probe has been answered, except perhaps the slow ones that only Pacemaker needs. */
	public boolean isComplete() {
		return facts.answered().containsAll(EnumSet.complementOf(EnumSet.of(Probe.FAILOVER, Probe.ALERTS, Probe.APPLY)));
	}

	/** Each probe has been answered; there is nothing more to wait for. */
	public boolean hasSaidAll() {
		return facts.answered().size() == Probe.values().length;
	}

	/** For how long a program on the node has not come back to us; empty where it is as quick as it should be. */
	Optional<Duration> hanging(Probe probe, Instant now) {
		// What has never answered was asked when the first one did.
		Optional<Instant> asked = Optional.ofNullable(heard.get(probe)).or(() -> begun);
		return asked.map(h -> Duration.between(h, now)).filter(d -> answers() && d.compareTo(probe.limit()) > 0);
	}
}
