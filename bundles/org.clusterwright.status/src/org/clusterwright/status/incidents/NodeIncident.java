package org.clusterwright.status.incidents;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node that was lost or fenced.
 *
 * @param mirrors the outages of the other nodes as only this one saw them, because it was cut off or had stalled
 */
record NodeIncident(IncidentTimeline timeline, Outage outage, List<Outage> mirrors) {
	private static final long TOGETHER_MILLIS = 120_000;
	private static final long AT_ONCE_MILLIS = 10_000;
	private static final int MOST_TOGETHER = 64;

	/** Nodes that lose each other are one incident. It is about the one that was fenced, or else the suspect. */
	static List<NodeIncident> of(IncidentTimeline timeline, List<Outage> outages) {
		List<NodeIncident> incidents = new ArrayList<>();
		List<Outage> together = new ArrayList<>();
		for (Outage outage : outages.stream().filter(Outage::isIncident).toList()) {
			if (together.size() == MOST_TOGETHER || together.stream().noneMatch(other -> outage.begin()
					<= Math.min(other.begin() + TOGETHER_MILLIS, other.endOfRun()))) {
				incidents.addAll(ofOneTime(timeline, together));
				together = new ArrayList<>();
			}
			together.add(outage);
		}
		incidents.addAll(ofOneTime(timeline, together));
		return incidents;
	}

	private static List<NodeIncident> ofOneTime(IncidentTimeline timeline, List<Outage> together) {
		List<Outage> rest = new ArrayList<>(together);
		rest.removeIf(outage -> NodeNames.isOnlyId(outage.node) && together.stream().anyMatch(other -> !NodeNames
				.isOnlyId(other.node) && !outage.observers().contains(other.node)));
		isolated(timeline, rest).ifPresent(rest::addFirst);
		rest.sort(Comparator.comparing((Outage outage) -> !outage.isFenced())
				.thenComparing(outage -> !outage.isCrash() && !outage.has("sbd-reset", "expelled"))
				.thenComparing(outage -> -rest.stream().filter(each -> each.observers().contains(outage.node)).count())
				.thenComparing(outage -> timeline.by(outage.node, outage.begin() - AT_ONCE_MILLIS,
						outage.begin() + TOGETHER_MILLIS, "node-stalled").findAny().isEmpty()));
		List<NodeIncident> incidents = new ArrayList<>();
		Set<String> cutOff = new HashSet<>();
		Split.of(rest).map(split -> rest.stream().filter(split::has).toList()).ifPresent(sides -> {
			rest.removeAll(sides);
			// A fencing that has failed must not go untold.
			Outage lead = sides.stream().filter(each -> each.has("fence-failed", "no-fence-device") && !each.isFenced())
					.findFirst().orElse(sides.getFirst());
			incidents.add(new NodeIncident(timeline, lead, sides.stream().filter(each -> each != lead).toList()));
		});
		while (!rest.isEmpty()) {
			Outage outage = rest.removeFirst();
			cutOff.add(outage.node);
			List<Outage> mirrors = rest.stream().filter(other -> other.observers().contains(outage.node)
					&& (cutOff.containsAll(other.observers()) || outage.observers().contains(other.node))
					&& other.begin() <= outage.endOfRun()
					&& (!outage.isCrash() || other.has("peer-silent") || other.has(Outage.LOSS))).toList();
			rest.removeAll(mirrors);
			incidents.add(new NodeIncident(timeline, outage, mirrors));
		}
		return incidents;
	}

	/** A node that loses all its peers at once is the suspect, although no log says that it was lost. */
	private static Optional<Outage> isolated(IncidentTimeline timeline, List<Outage> together) {
		Set<String> observers = together.stream().flatMap(each -> each.observers().stream())
				.collect(Collectors.toSet());
		if (together.size() < 2 || observers.size() != 1 || together.stream().anyMatch(each -> each.isFenced()
				|| observers.contains(each.node) || !each.has(Outage.LOSS)
				|| each.begin() - together.getFirst().begin() > AT_ONCE_MILLIS)) {
			return Optional.empty();
		}
		Outage first = together.getFirst();
		Outage own = new Outage(observers.iterator().next());
		own.add(first.first());
		own.add(first.first(Outage.LOSS).orElseThrow());
		first.back().ifPresent(own::setBack);
		return Optional.of(own)
				.filter(_ -> timeline.by(own.node, own.lastSign(), own.lastSign() + IncidentTimeline.MOMENT,
				"members").limit(1).allMatch(members -> members.ids().size() == 1));
	}

	List<Outage> outages() {
		return Stream.concat(Stream.of(outage), mirrors.stream()).toList();
	}

	String node() {
		return outage.node;
	}

	long begin() {
		return mirrors.stream().mapToLong(Outage::begin).reduce(outage.begin(), Math::min);
	}

	Logged first() {
		return Stream.concat(Stream.of(outage), mirrors.stream()).map(Outage::first).min(Logged.ORDER).orElseThrow();
	}

	/** Whether it was missed before anybody wanted it fenced. */
	boolean wasMissed() {
		return first().is("peer-silent") || first().is(Outage.LOSS) || first().is("fencing-decided")
				&& first().word("reason").matches(".*(?:no longer part of|expectedly down).*");
	}

	/** Whether it had several peers, and kept none. */
	boolean wasAlone() {
		return mirrors.size() > 1 && timeline.by(node(), begin(), begin() + TOGETHER_MILLIS, "members").limit(1)
				.allMatch(members -> members.ids().size() == 1);
	}

	/** Whether the others lost each other too. */
	boolean hasFallenApart() {
		return wasAlone() && mirrors.stream().allMatch(other -> other.observers().size() > 1);
	}

	/** Its boot, if it neither shut down nor is known to have been fenced, as when its watchdog resets it. */
	private Optional<Logged> reset() {
		return outage.restart().filter(boot -> boot.is("booted") && !outage.isFenced() && !outage.isCrash()
				&& !outage.has("sbd-reset") && timeline.by(node(), begin() - TOGETHER_MILLIS, boot.time(), "shutdown",
						"system-stopping", "corosync-stopping").findAny().isEmpty());
	}

	/** Such as "was fenced". */
	String fate() {
		if (outage.isFenced()) {
			return outage.has("fence-confirmed") ? "was confirmed as off by an administrator" : "was fenced";
		} else if (outage.has("sbd-reset")) {
			return "was reset by SBD";
		} else if (outage.isCrash()) {
			return "restarted without shutting down";
		} else if (outage.has("fenced-but-alive")) {
			return "was reported fenced";
		}
		return outage.has(Outage.UNFENCED) ? "could not be fenced"
				: outage.has(Outage.REQUEST) || outage.has("fence-device-failed") ? "was to be fenced"
				: quorumLoss().filter(line -> line.host().equals(node())).isPresent() ? "lost its quorum"
				: "left the cluster";
	}

	private Optional<Logged> quorumLoss() {
		return timeline.between(begin(), Math.min(outage.endOfRun(), outage.lastSign() + AT_ONCE_MILLIS), "quorum-lost")
				.min(Comparator.comparing(line -> !line.host().equals(node())));
	}

	IncidentVerdict verdict(String what, Cause cause, IncidentVerdict.Subject subject) {
		long begin = cause.lines().stream().mapToLong(Logged::time).reduce(begin(), Math::min);
		// A quiet node may have run for long after its last line.
		begin = outage.isCrash() && first().time() - begin > LogEvidence.BEFORE_MILLIS ? first().time() : begin;
		Optional<Logged> lastWords = reset().flatMap(_ -> timeline.by(node(), begin(), outage.endOfRun())
				.max(Logged.ORDER));
		return cause.verdict(what + ".", subject, course().from(begin), Stream.of(Optional.of(first()), lastWords,
				outage.first(Outage.FENCED).or(() -> outage.first("sbd-reset", "expelled", "booted")))
				.flatMap(Optional::stream));
	}

	IncidentVerdict.Course course() {
		List<String> parts = new ArrayList<>();
		quorumLoss().filter(line -> !line.host().equals(node()))
				.ifPresent(line -> parts.add(line.host() + " lost its quorum"));
		reset().ifPresent(boot -> parts.add(node() + " booted at " + IncidentTimeline.clock(boot.time())
				+ " without having shut down"));
		// If all devices failed, that has a verdict of its own.
		outage.first("fenced").filter(_ -> !outage.has(Outage.UNFENCED))
				.flatMap(fenced -> outage.first("fence-device-failed").filter(failed -> failed.isBefore(fenced))
						.map(failed -> failed.text() + ", so fencing ended only after "
								+ IncidentTimeline.duration(fenced.time() - begin()))).ifPresent(parts::add);
		new ServiceRecovery(this).text().ifPresent(parts::add);
		boolean isOver = outage.end() < IncidentTimeline.NEVER;
		parts.add(outage.back().isPresent() ? node() + " rejoined " + (outage.isCrash() ? "at "
				+ IncidentTimeline.clock(outage.end()) : "after " + IncidentTimeline.duration(outage.end() - begin()))
				: isOver && outage.waived().isPresent() ? "The cluster went on without " + node()
				: isOver ? node() + " was lost again later" : node() + " has not rejoined in these logs");
		return new IncidentVerdict.Course(begin(), outage.lastSign(), outage.end(), String.join("; ", parts) + ".", 1);
	}
}
