package org.clusterwright.status.incidents;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A node that went down just as it fenced another one, as when two fence devices have each other's address.
 *
 * @param target  the outage of the node that was to be fenced
 * @param restart the first line of the fencing node's next start
 */
record SelfFencing(IncidentTimeline timeline, Outage target, Logged request, Logged restart) {
	static final String KIND = "fenced-itself";
	/** Enough for a fence delay and a slow device. */
	private static final long FENCING_MILLIS = 45_000;
	private static final long BOOT_MILLIS = 5000;

	static Optional<SelfFencing> of(IncidentTimeline timeline, NodeHistory nodes, Outage target) {
		Logged request = target.first("fencing").orElse(null);
		if (request == null || request.host().equals(target.node)) {
			return Optional.empty();
		}
		String node = request.host();
		Logged restart = timeline.by(node, request.time() + BOOT_MILLIS, IncidentTimeline.NEVER, "booted",
				"corosync-started")
				.findFirst().orElse(null);
		if (restart == null || nodes.isStopping(node, request.time() + BOOT_MILLIS)) {
			return Optional.empty();
		}
		boolean wentOn = timeline.by(node, request.time(), restart.time() - BOOT_MILLIS).anyMatch(line ->
				line.is(Outage.FENCED) || line.is(Outage.UNFENCED) || DaemonExit.isOne(line)
						|| line.is("sbd-reset", "panic", "shutdown", "system-stopping", "fence-device-failed")
						|| line.isOfCluster() && line.time() > request.time() + FENCING_MILLIS);
		// A target that was running may have won a race.
		long end = Math.min(target.endOfRun(), request.time() + FENCING_MILLIS);
		boolean targetRan = timeline.between(target.begin(), end).anyMatch(line -> line.host().equals(target.node)
				&& (line.node().equals(node) || line.is("peer-silent")));
		return wentOn || targetRan ? Optional.empty()
				: Optional.of(new SelfFencing(timeline, target, request, restart));
	}

	/** Without a later start, a node that is still off looks like a log that was cut. So this is only advice. */
	static String doubt(IncidentTimeline timeline, Outage target) {
		return target.first("fencing").filter(request -> !request.host().equals(target.node) && !target.isFenced()
				&& !target.has(Outage.UNFENCED)
				&& !timeline.hasLogged(request.host(), request.time() + BOOT_MILLIS, IncidentTimeline.NEVER))
				.map(request -> " The log of " + request.host() + " ends as it fences " + target.node + ". If it went "
						+ "down then, it may have fenced itself: check that the devices' addresses are not swapped.")
				.orElse("");
	}

	/** Without the target's log, it may as well have been the quicker one. */
	boolean isLikely() {
		return timeline.hasLogged(target.node, -IncidentTimeline.NEVER / 2, request.time())
				&& timeline.hasLogged(target.node, request.time() + BOOT_MILLIS, IncidentTimeline.NEVER);
	}

	/** Whether this is the crash of the fencing node, which then needs no other verdict. */
	boolean explains(Outage outage) {
		return outage.isCrash() && outage.first().equals(restart);
	}

	IncidentVerdict verdict() {
		String node = request.host();
		String wrong = "the fence device of " + target.node + " switches the wrong machine, and " + node
				+ " fenced itself.";
		String check = "Before anything is fenced again, check which machine each device's address and plug belong "
				+ "to, and correct them if they are swapped.";
		Cause cause = isLikely()
				? Cause.suggested(KIND, "Its log breaks off at the request, and " + target.node + " logs none of its "
						+ "own. So probably " + wrong, check, List.of())
				: Cause.unknown("unknown", "Its log breaks off at the request. Either " + target.node + " was running "
						+ "and fenced it first, or " + wrong, "Add the whole log of " + target.node + ". " + check);
		// That both are back repairs no device.
		Optional<Logged> proof = timeline.by(node, restart.time(), IncidentTimeline.NEVER, "fenced")
				.filter(line -> line.node().equals(target.node)).findFirst();
		IncidentVerdict.Course course = new IncidentVerdict.Course(request.time(), restart.time(),
				proof.map(Logged::time).orElse(IncidentTimeline.NEVER), proof.isPresent() ? "A later fencing worked."
						: "These logs show no later fencing of " + target.node + " that worked.", 1);
		return cause.verdict(node + " went down as it fenced " + target.node + ".",
				new IncidentVerdict.Subject(node, "", "", !isLikely()), course, Stream.of(request, restart));
	}
}
