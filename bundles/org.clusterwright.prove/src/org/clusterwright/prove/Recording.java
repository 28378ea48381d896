package org.clusterwright.prove;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.practice.Event;

/**
 * Everything that is known about one test after it ran. It is plain data, so it can be saved and judged again.
 *
 * @param begun   when the fault was injected, in milliseconds since 1970
 * @param journal what the simulated hardware did since
 * @param logs    what each node logged since
 * @param stall   the longest time that this machine kept the test waiting, in milliseconds
 * @param answer  how long a node took on average to answer a query, in milliseconds; under 100 on an idle machine
 * @param clients what the client check found at the end; empty if it was not made
 * @param faulty  in place of that, for the services that answer with the same error as before the test
 */
public record Recording(long begun, long ended, Snapshot before, Snapshot after, List<Event> journal, Map<String, List<String>> logs, long stall, long answer,
		List<ClientResult> clients, List<ClientResult> faulty) {
	static final long STALL_MILLIS = 2_000;
	private static final long SLOW_ANSWER_MILLIS = 400;

	/** A saved recording may lack the clients. */
	public Recording {
		clients = clients == null ? List.of() : clients;
		faulty = faulty == null ? List.of() : faulty;
	}

	/** @param later the longest stall until the clients had been asked */
	public Recording with(List<ClientResult> results, Predicate<ClientResult> isFaulty, long later) {
		return new Recording(begun, ended, before, after, journal, logs, Math.max(stall, later), answer,
				results.stream().filter(isFaulty.negate()).toList(), results.stream().filter(isFaulty).toList());
	}

	/** Whether this machine was too busy for timeouts and times to mean anything. */
	boolean isSlow() {
		return stall >= STALL_MILLIS || answer >= SLOW_ANSWER_MILLIS;
	}

	List<Event> events(Event.Kind kind) {
		return journal.stream().filter(e -> e.kind() == kind).toList();
	}

	/** When a fence device took a node's power. */
	List<Event> powerCuts() {
		return events(Event.Kind.POWER_OFF).stream().filter(e -> !e.subject().isEmpty()).toList();
	}

	/** The nodes whose power a fence device took. */
	List<String> poweredOff() {
		return powerCuts().stream().map(Event::node).distinct().toList();
	}
}
