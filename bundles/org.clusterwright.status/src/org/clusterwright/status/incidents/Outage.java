package org.clusterwright.status.incidents;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A stretch in which a node is away or to be fenced, as the lines that tell of it. It may be an orderly one. */
final class Outage {
	static final String[] LOSS = { "node-lost", "left-silently", "members-left", "members", "evicted" };
	static final String[] REQUEST = { "fencing", "fencing-decided", "fencing-requested", "drbd-fences" };
	static final String[] FENCED = { "fenced", "fence-confirmed" };
	static final String[] UNFENCED = { "fence-failed", "no-fence-device", "cannot-fence" };
	/** Programs tell of one loss within this time, even if the node is back at once. */
	private static final long ECHO_MILLIS = 5000;
	/** All nodes report one fencing within this time. */
	private static final long FENCED_MILLIS = 45_000;
	private static final long PENDING_MILLIS = 180_000;
	/** An attempt that is under way goes on through all its devices and retries, even once the node is fenced. */
	private static final long ATTEMPT_MILLIS = 900_000;

	final String node;
	/** The first line of each kind. */
	private final Map<String, Logged> firsts = new LinkedHashMap<>();
	private final Set<String> observers = new TreeSet<>();
	private final Set<String> requesters = new HashSet<>();
	private Logged last;
	private Logged back;
	private Logged restart;
	private Logged waived;
	private long begin = IncidentTimeline.NEVER;
	private long next = IncidentTimeline.NEVER;
	private boolean isCrash;

	Outage(String node) {
		this.node = node;
	}

	/** Only the node's own log tells of it, by breaking off. */
	static Outage ofCrash(Logged boot, long lastLogged) {
		Outage outage = new Outage(boot.host());
		outage.add(boot);
		outage.begin = lastLogged;
		outage.isCrash = true;
		return outage;
	}

	void add(Logged line) {
		if (line.is(LOSS) || line.is("fenced-but-alive") || line.is(FENCED) && !isFenced()) {
			back = null;
		}
		if ((line.is(LOSS) || line.is(REQUEST)) && !line.host().equals(node)) {
			observers.add(line.host());
		}
		if (line.is(REQUEST)) {
			requesters.add(line.host());
		}
		firsts.putIfAbsent(line.kind(), line);
		begin = Math.min(begin, line.time());
		last = line;
	}

	/** Whether a line about the node belongs to this stretch, and begins no other. */
	boolean takes(Logged line) {
		long pause = line.time() - last.time();
		// The fencer tells the results again when a node joins.
		if (line.is("fenced", "fence-failed", "fenced-but-alive") && isIncident()
				&& line.time() - Math.max(last.time(), back == null ? 0 : back.time()) <= PENDING_MILLIS) {
			return true;
		} else if (back != null) {
			return pause <= ECHO_MILLIS && !isFenced() || isPending() && pause <= PENDING_MILLIS;
		} else if (isFenced()) {
			long since = line.time() - first(FENCED).orElseThrow().time();
			return since <= FENCED_MILLIS || line.is(LOSS) && !has("node-lost") && since <= PENDING_MILLIS
					|| line.is("fence-failed", "fence-device-failed") && restart == null && since <= ATTEMPT_MILLIS;
		}
		return !isCrash && (pause <= PENDING_MILLIS || isIncident() && !line.is("left-silently", "node-lost"));
	}

	/** A node that comes back meanwhile is still fenced. */
	private boolean isPending() {
		return !requesters.isEmpty() && !isFenced();
	}

	/** What a node asked for ends with that node. */
	void dropRequestsOf(String host) {
		requesters.remove(host);
	}

	void setBack(Logged line) {
		// A node that is told of its own fencing has only just joined, and leaves again.
		if (back == null
				&& first("fenced-but-alive").filter(told -> line.time() - told.time() <= ECHO_MILLIS).isEmpty()) {
			back = line;
		}
	}

	void setRestarted(Logged line) {
		restart = restart == null && (back == null || isPending()) ? line : restart;
	}

	/** It was lost again, so it must have been back. */
	void setNext(long time) {
		next = time;
	}

	/** The cluster works on, and no longer wants it fenced. If it was never a member, nothing is missing. */
	void setWaived(Logged line) {
		waived = line;
		next = has(LOSS) ? next : line.time();
	}

	Optional<Logged> waived() {
		return Optional.ofNullable(waived);
	}

	Optional<Logged> first(String... kinds) {
		return Stream.of(kinds).map(firsts::get).filter(Objects::nonNull).min(Logged.ORDER);
	}

	Logged first() {
		return Collections.min(firsts.values(), Logged.ORDER);
	}

	Collection<Logged> lines() {
		return firsts.values();
	}

	boolean has(String... kinds) {
		return first(kinds).isPresent();
	}

	boolean isFenced() {
		return has(FENCED);
	}

	boolean isCrash() {
		return isCrash;
	}

	/** A cluster that starts cannot fence the nodes that it has not met yet, and says so. */
	boolean isIncident() {
		return isCrash || has(REQUEST) || has(FENCED) || has("cannot-fence") && back == null
				|| has("peer-silent", "left-silently", "evicted", "fence-failed", "no-fence-device",
						"fence-device-failed", "fenced-but-alive", "sbd-reset", "expelled");
	}

	/** The nodes that lost it, or wanted it fenced. */
	Set<String> observers() {
		return observers;
	}

	long begin() {
		return begin;
	}

	long lastSign() {
		return last.time();
	}

	Optional<Logged> back() {
		return Optional.ofNullable(back);
	}

	/** Its boot, or else the start of its corosync. */
	Optional<Logged> restart() {
		return Optional.ofNullable(restart);
	}

	/** {@link IncidentTimeline#NEVER} if it is not over. */
	long end() {
		return back != null ? back.time() : next;
	}

	/** Until then, the node's lines are those of the run in which it was lost. */
	long endOfRun() {
		return Math.min(restart == null ? IncidentTimeline.NEVER : restart.time() - ECHO_MILLIS, end() + ECHO_MILLIS);
	}
}
