package org.clusterwright.status.incidents;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.text.WordList;

/** Which services came back elsewhere after the loss of a node, and how long that took. */
final class ServiceRecovery {
	private static final long LONGEST_GAP_MILLIS = 60_000;

	private final NodeIncident incident;
	private final IncidentTimeline timeline;
	private final Outage outage;
	/** When the node was out of the way. */
	private final long from;

	ServiceRecovery(NodeIncident incident) {
		this.incident = incident;
		timeline = incident.timeline();
		outage = incident.outage();
		from = outage.first(outage.isFenced() || outage.has(Outage.REQUEST) ? Outage.FENCED : Outage.LOSS)
				.map(Logged::time).orElse(IncidentTimeline.NEVER);
	}

	/** What started in one go. */
	Optional<String> text() {
		long last = from;
		Map<String, Long> started = new LinkedHashMap<>();
		for (Logged line : startedSince(from).filter(this::isRecovery).toList()) {
			if (line.time() - last <= LONGEST_GAP_MILLIS) {
				last = line.time();
				timeline.configuration().map(known -> known.serviceUpWith(line.resource()))
						.orElse(Optional.of(line.resource())).ifPresent(name -> started.putIfAbsent(name, line.time()));
			}
		}
		return started.isEmpty() ? Optional.empty() : Optional.of((started.size() > 3 ? started.size() + " resources"
				: WordList.of(started.keySet())) + (started.size() == 1 ? " was" : " were") + " back "
				+ when(Collections.max(started.values())));
	}

	Stream<ResourceStart> starts() {
		return from == IncidentTimeline.NEVER ? Stream.empty() : startedSince(incident.begin())
				.map(line -> new ResourceStart(outage.node, line.line(),
						isRecovery(line) ? Optional.of(when(line.time())) : Optional.empty()));
	}

	/** Services wait for the fencing. Fence devices do not, which gives them away where the CIB is unknown. */
	private boolean isRecovery(Logged start) {
		return start.time() >= from && !timeline.isFenceDevice(start.resource());
	}

	private Stream<Logged> startedSince(long time) {
		return timeline.between(time, Math.min(outage.end(), from + RankedLines.WINDOW), "service-started")
				.filter(line -> !line.node().equals(outage.node));
	}

	/** Since when the node's services were away. */
	long begin() {
		return delayAsMember().map(ServiceRecovery::end).orElse(incident.begin());
	}

	private String when(long time) {
		return delayAsMember().map(delay -> IncidentTimeline.duration(time - end(delay)) + " after the fence delay of "
				+ IncidentTimeline.duration(end(delay) - delay.time()))
				.orElseGet(() -> "after " + IncidentTimeline.duration(time - incident.begin()));
	}

	/** A member that is fenced on request runs its services until the delay is over, so that is no downtime. */
	private Optional<Logged> delayAsMember() {
		return outage.first("fence-delayed").filter(delay -> incident.first().is("fencing-requested")
				&& delay.word("time").matches("[0-9]{1,6}s") && end(delay) <= from
				&& outage.lines().stream().noneMatch(line -> line.time() < end(delay)
						&& (line.is(Outage.LOSS) || line.is("peer-silent", "fencing-decided"))));
	}

	private static long end(Logged delay) {
		return delay.time() + 1000 * Long.parseLong(delay.word("time").replace("s", ""));
	}
}
