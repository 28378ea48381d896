package org.clusterwright.model.failure;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

import org.clusterwright.model.effective.EffectiveNode;

/**
 * What is expected to happen, up to the moment when the cluster has settled and before any fenced node is back. Times are milliseconds from the failure.
 *
 * @param failed the parts that fail
 * @param rack the hardware in the end; fenced nodes are not running in it
 * @param quorate the nodes that run with quorum in the end
 * @param lostAt when the first new membership forms
 * @param race the nodes of which either, or all, may be fenced. Everything else shows the case that the first survives.
 * @param unfenceable running nodes that no method could fence any more
 * @param services without those that only run a node's own storage
 * @param unknowns what the outcome depends on and the design does not say, as sentences
 * @param assumptions what the prediction takes for granted, as sentences
 * @param resources on the Pacemaker stacks, every primitive of the CIB; empty for a planned move
 */
public record Prediction(List<Part> failed, Verdict verdict, String summary, Rack rack, List<EffectiveNode> quorate, OptionalLong lostAt, List<Fence> fences,
		List<EffectiveNode> race, List<EffectiveNode> unfenceable, List<Replica> replicas, List<Fate> services, List<Step> timeline, List<String> unknowns,
		List<String> assumptions, List<PlacedResource> resources) {
	/** Until the last thing has happened. */
	public long millis() {
		return timeline.isEmpty() ? 0 : timeline.getLast().atMillis();
	}

	/** Whether the times are only the earliest: a cloud is slow, and corosync can outlive its system disk. */
	public boolean mayTakeLonger() {
		return fences.stream().flatMap(fence -> Attempt.methods(rack.cluster(), fence.victim()).stream())
				.flatMap(method -> method.calls().stream()).anyMatch(call -> call.goesThrough("cloud"))
				|| failed.stream().flatMap(p -> p.node().stream()).anyMatch(rack.disks()::isSystemLost);
	}

	/** Whether it says nothing of fencing, DRBD and services, because the import lacked the file that has fencing. */
	public boolean isFencingUnknown() {
		return verdict == Verdict.UNKNOWN && UnknownFencing.of(rack.cluster()).missing().isPresent();
	}

	public Optional<Fate> fate(String service) {
		return services.stream().filter(f -> f.name().equals(service)).findFirst();
	}

	/** With something more that the design leaves open. Only a bad outcome stays certain then. */
	Prediction doubted(String unknown) {
		boolean certain = verdict.isWorseThan(Verdict.UNKNOWN);
		return new Prediction(failed, certain ? verdict : Verdict.UNKNOWN, certain || verdict == Verdict.UNKNOWN ? summary : unknown, rack, quorate, lostAt, fences, race,
				unfenceable, replicas, services, timeline, Stream.concat(unknowns.stream(), Stream.of(unknown)).toList(),
				assumptions, resources);
	}

	/** @param why a sentence to follow the summary */
	Prediction asOutage(String why) {
		return new Prediction(failed, Verdict.OUTAGE, summary + " " + why, rack, quorate, lostAt, fences, race,
				unfenceable, replicas, services, timeline, unknowns, assumptions, resources);
	}

	Prediction assuming(List<String> more) {
		return new Prediction(failed, verdict, summary, rack, quorate, lostAt, fences, race, unfenceable, replicas,
				services, timeline, unknowns, Stream.concat(assumptions.stream(), more.stream()).toList(), resources);
	}

	/** Ends it before a topic, from which on not even a bad outcome is certain. */
	Prediction unknownFrom(Step.Topic topic, String why) {
		List<Step> known = timeline.stream().filter(step -> step.topic().compareTo(topic) < 0).toList();
		return new Prediction(failed, Verdict.UNKNOWN, why, rack, quorate, lostAt, List.of(), List.of(), List.of(), List.of(), List.of(), known, List.of(why), List.of(), List.of());
	}
}
