package org.clusterwright.status.incidents;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The faults of a node's own network cards and disks, which explain what fails above them just afterward. */
record LowerFaults(IncidentTimeline timeline, String node, long time) {
	private static final long NEAR_MILLIS = 60_000;
	/** From the kernel's dev_watchdog, and from Intel's drivers. */
	private static final Pattern HANG = Pattern
			.compile("NETDEV WATCHDOG: .*transmit (?:queue [0-9]+ )?timed out|Detected (?:Tx|Hardware) Unit Hang");

	private Stream<Logged> before(String... kinds) {
		return timeline.by(node, time - NEAR_MILLIS, time, kinds);
	}

	Optional<Cause> below(Logged symptom, String kind) {
		return switch (symptom.kind()) {
			case "qdevice-lost" -> hungCard(kind).or(() -> known(kind, "nic-down", "bond-dead", "interface-down"));
			case "knet-link-down", "ring-faulty", "retransmits", "peer-silent", "token-late", "drbd-lost",
					"drbd-quorum-lost", "remote-lost", "quorum-lost" -> hungCard(kind);
			case "hung-task", "remounted-read-only", "drbd-disk-failed", "gfs2-withdraw" ->
				known(kind, "paths-lost", "io-error", "reservation-conflict");
			default -> Optional.empty();
		};
	}

	Optional<Cause> hungCard(String kind) {
		return before().filter(line -> line.program().equals("kernel") && HANG.matcher(line.message()).find())
				.findFirst().map(line -> Cause.suggested(kind, "Just before, a network card of " + node + " hung: "
						+ line.message(), "Begin on " + node + ": check that card, its driver and its firmware.",
						List.of(line)));
	}

	private Optional<Cause> known(String kind, String... faults) {
		return before(faults).findFirst().map(line -> justBefore(line, kind));
	}

	/** A fault of a disk has a verdict of its own, with its advice. */
	static Cause justBefore(Logged fault, String kind) {
		return Cause.suggested(kind, "Just before, on " + fault.host() + ": " + EventRole.explain(fault),
				fault.is("io-error", "paths-lost") ? "First repair " + fault.word("disk") + "." : fault.advice(),
				List.of(fault));
	}

	/** A program that cannot write often cannot log that either, but another one does. */
	Optional<Logged> fullDisk() {
		return before().filter(line -> line.message().contains("No space left on device")).findFirst();
	}
}
