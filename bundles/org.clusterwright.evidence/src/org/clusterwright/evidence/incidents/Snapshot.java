package org.clusterwright.evidence.incidents;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.core.logs.LogMoment;
import org.clusterwright.core.status.ClusterStatus;
import org.clusterwright.core.status.Judgement;
import org.clusterwright.evidence.saved.Condition;
import org.clusterwright.evidence.saved.SavedStatus;
import org.clusterwright.model.findings.Severity;

/**
 * What a saved or a live status shows, in the same terms.
 *
 * @param time      0 if it has none
 * @param unlisted  the condition of a resource that it does not list
 * @param soundness the other parts of the cluster that it shows to be in order
 */
record Snapshot(String title, long time, Map<String, Condition> resources, Optional<Condition> unlisted,
		Set<Part> soundness) {
	enum Part {
		MEMBERS, FENCING, REPLICAS,
		/** All of them, whether or not it names each. */
		RESOURCES
	}

	static Snapshot of(SavedStatus status) {
		List<SavedStatus.Problem> open = status.problems().stream().filter(each -> !each.isOver()).toList();
		Set<String> kinds = open.stream().map(SavedStatus.Problem::kind).collect(Collectors.toSet());
		Set<Part> sound = EnumSet.noneOf(Part.class);
		if (Collections.disjoint(kinds, Set.of("quorum-lost", "no-controller", "not-running", "network",
				"fencing-failed", "fencing-pending"))) {
			sound.add(Part.FENCING);
			if (Collections.disjoint(kinds, Set.of("node-lost", "node-pending"))) {
				sound.add(Part.MEMBERS);
			}
			if (status.listsStopped() && open.stream().allMatch(each -> each.resource().isEmpty())) {
				sound.add(Part.RESOURCES);
			}
		}
		long time = status.time().orElse(0);
		return new Snapshot("The status of " + LogMoment.text(time), time, status.resources(),
				Optional.of(Condition.DELETED).filter(gone -> status.listsAll()), sound);
	}

	static Snapshot of(ClusterStatus status) {
		Set<Part> sound = EnumSet.noneOf(Part.class);
		if (isWell(status, Judgement.Thing.NODE)) {
			sound.addAll(Set.of(Part.MEMBERS, Part.FENCING));
			if (!status.isPractice() && !status.design().replicas().isEmpty()
					&& isWell(status, Judgement.Thing.REPLICA)) {
				sound.add(Part.REPLICAS);
			}
		}
		Optional<Snapshot> listed = status.report().flatMap(SavedStatus::of).map(Snapshot::of);
		// In maintenance, crm_mon leaves out the groups of a dead node.
		Optional<Snapshot> whole = listed.filter(all -> all.soundness.contains(Part.FENCING));
		whole.filter(all -> all.soundness.contains(Part.RESOURCES)).ifPresent(all -> sound.add(Part.RESOURCES));
		return new Snapshot("The cluster's status", Timeline.NEVER, listed.map(Snapshot::resources).orElse(Map.of()),
				whole.flatMap(Snapshot::unlisted), sound);
	}

	private static boolean isWell(ClusterStatus status, Judgement.Thing thing) {
		return status.isCertain() && status.judgements().stream()
				.noneMatch(found -> found.thing() == thing && found.severity() != Severity.INFO);
	}

	Optional<Condition> condition(String id) {
		return Optional.ofNullable(resources.get(id)).or(() -> unlisted)
				.or(() -> Optional.of(Condition.RUNNING).filter(well -> soundness.contains(Part.RESOURCES)));
	}

	/** Whether it was made afterward. A line without a date is older than a live status only. */
	boolean follows(long line) {
		return time == Timeline.NEVER || line != 0 && time > line;
	}
}
