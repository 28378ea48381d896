package org.clusterwright.status.incidents;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.model.text.WordList;
import org.clusterwright.model.why.BlockKind;
import org.clusterwright.model.why.Explanation;
import org.clusterwright.status.Concern;
import org.clusterwright.status.Judgement;
import org.clusterwright.status.saved.SavedStatus;
import org.clusterwright.status.state.Condition;
import org.clusterwright.status.state.NodeCondition;
import org.clusterwright.status.state.ResourceState;

/**
 * How things stand at the end of all evidence. The newest source that shows something decides, and what none shows is
 * unknown. Whether an incident is over follows from this.
 */
final class LastState {
	private static final long COUNTING_MILLIS = 30_000;
	private static final String SPLIT_BRAIN = "split-brain";
	private static final String SOUND_REPLICA = "DRBD's status shows it connected and up to date";
	private static final String OF_REPLICAS = "replication|split-brain|drbd-(?:unrelated|secret|quorum)";

	private final LoggedResources logged;
	/** The newest first. */
	private final List<StatusSnapshot> snapshots;
	private final IncidentTimeline timeline;
	private final NodeHistory history;
	private final Map<String, LoggedNode> loggedNodes;
	private final long until;
	private final long end;
	private final EvidenceSet evidenceSet;
	private final Map<String, Optional<Condition>> conditions = new HashMap<>();

	LastState(EvidenceSet evidenceSet, IncidentTimeline timeline, NodeHistory history, long until) {
		this.evidenceSet = evidenceSet;
		this.timeline = timeline;
		this.history = history;
		this.until = until;
		loggedNodes = history.statesAt(until);
		end = timeline.end(until).orElse(0);
		logged = new LoggedResources(timeline, loggedNodes, until);
		snapshots = Stream.concat(evidenceSet.live.map(StatusSnapshot::of).stream(), evidenceSet.statuses.stream()
				.filter(status -> !status.state().resources().isEmpty())
				.map(status -> StatusSnapshot.of(status, timeline)))
				.sorted(Comparator.comparingLong(StatusSnapshot::time).reversed()).toList();
	}

	/** Only the logs tell a node that was fenced from one that was stopped. */
	Map<String, NodeCondition> nodes() {
		Map<String, NodeCondition> nodes = new TreeMap<>();
		loggedNodes.forEach((node, state) -> nodes.put(node, state.condition));
		snapshots.stream().limit(1).forEach(last -> last.state().nodes().forEach((uname, shown) -> nodes.merge(
				timeline.names().of(uname), shown, (known, _) -> !last.follows(end)
						|| known == NodeCondition.FENCED && shown == NodeCondition.STOPPED ? known : shown)));
		if (snapshots.stream().anyMatch(status -> status.follows(end))) {
			// The status has that node under its name.
			nodes.keySet().removeIf(NodeNames::isOnlyId);
		}
		return nodes;
	}

	/** A practice cluster has nothing behind such a fence device, so its failures mean nothing. */
	boolean isUnsimulated(String id) {
		return evidenceSet.live.stream().flatMap(live -> live.judgements().stream()).anyMatch(found -> found
				.concern() == Concern.UNCHECKED && found.thing() == Judgement.Thing.SERVICE && found.name().equals(id));
	}

	/** The resources in one condition. */
	List<String> in(Condition condition) {
		return Stream.concat(logged.ids().stream(), snapshots.stream()
				.flatMap(one -> one.state().resources().keySet().stream()))
				.distinct().filter(id -> condition(id).equals(Optional.of(condition))).toList();
	}

	Optional<Condition> condition(String id) {
		return conditions.computeIfAbsent(id, this::byNewestSource);
	}

	private Optional<Condition> byNewestSource(String id) {
		Optional<Condition> ofLogs = logged.condition(id);
		long changed = logged.get(id).changed;
		return snapshots.stream().filter(one -> changed == 0 || one.follows(changed - IncidentTimeline.MOMENT))
				.flatMap(one -> one.state().condition(id).stream()).findFirst()
				.or(() -> ofLogs.filter(Condition.STOPPED::equals).flatMap(_ -> byCib(id))).or(() -> ofLogs);
	}

	/** A CIB does not say when it was saved, so it only tells whether a stop was meant. */
	private Optional<Condition> byCib(String id) {
		return evidenceSet.cib().flatMap(cib -> {
			Optional<Explanation> why = cib.why(id, Optional.empty());
			return why.isEmpty() ? Optional.of(Condition.DELETED) : why.filter(known -> known.chains().stream()
					.anyMatch(chain -> chain.links().isEmpty() && chain.cause().kind() == BlockKind.DISABLED))
					.map(_ -> Condition.DISABLED);
		});
	}

	/** The line with which it went out of service, if the logs leave it so. */
	Optional<Logged> stoppedBy(String id) {
		return logged.condition(id).filter(EnumSet.of(Condition.DOWN, Condition.STOPPED)::contains)
				.map(_ -> logged.get(id).stopped);
	}

	/**
	 * Whether all evidence is from nodes that have lost the rest of the cluster.
	 *
	 * @param isCutOff whether the logs end with nodes that have lost each other
	 */
	boolean seesOnlyMinority(boolean isCutOff) {
		return snapshots.stream().findFirst().filter(last -> end == 0 || last.follows(end))
				.map(last -> !last.state().hasQuorum() && last.state().nodes().containsValue(NodeCondition.LOST))
				.orElse(isCutOff && !loggedNodes.containsValue(LoggedNode.MEMBER));
	}

	boolean waitsForFencing(String id) {
		return logged.get(id).waitsForFencing;
	}

	/** A failure that is over still needs a cleanup, unless the logs show one on every node. */
	IncidentVerdict withoutDoneCleanup(IncidentVerdict verdict) {
		String id = verdict.subject().resource();
		LoggedResources.Resource one = logged.get(id);
		boolean isDone = one.cleaned != null && one.cleaned.time() > verdict.end()
				&& one.counted.values().stream().allMatch(since -> since >= one.cleaned.time())
				|| one.deleted != null && one.running.isEmpty();
		return verdict.isOver() && isDone
				? verdict.withAdvice(verdict.advice().replace(SavedStatus.cleanup(id), "").strip()) : verdict;
	}

	/** Says so if the failure bars every node, and puts the quickest way back before the repair. */
	IncidentVerdict withFatalFailure(IncidentVerdict verdict) {
		String id = verdict.subject().resource();
		LoggedResources.Resource one = logged.get(id);
		Logged fatal = one.fatal.get(verdict.subject().node());
		if (fatal == null || verdict.isOver() || !verdict.kind().equals(ResourceFailure.action(fatal) + "-failed")) {
			return verdict;
		}
		IncidentVerdict told = ended(verdict, IncidentTimeline.NEVER, SavedStatus.FATAL);
		Map<String, NodeCondition> others = nodes();
		others.remove(fatal.node());
		boolean mayRunElsewhere = others.isEmpty() || others.keySet().stream()
				.anyMatch(node -> others.get(node) == NodeCondition.MEMBER && !one.barred.containsKey(node));
		if (!mayRunElsewhere || one.fatal.size() > 1 || !verdict.kind().equals("start-failed")
				|| timeline.isFenceDevice(id)) {
			return told;
		}
		return told.withAdvice(SavedStatus.wayBack(id, fatal.word("node")) + " "
				+ verdict.advice().replace(SavedStatus.cleanup(id), SavedStatus.liftBan(id)));
	}

	/** Whether a status from after the logs lists all resources. */
	boolean hasFullStatus() {
		return snapshots.stream().anyMatch(one -> one.follows(end) && one.state().listsStopped() && one.isSettled());
	}

	IncidentVerdict revised(IncidentVerdict verdict) {
		IncidentVerdict ofLogs = verdict.subject().resource().isEmpty() || verdict.subject().isMembership() ? verdict
				: byLogs(verdict, verdict.subject().resource());
		if (!ofLogs.isOver()) {
			Optional<IncidentVerdict> ended = bySoundStatus(verdict).or(() -> asOldFailure(verdict, ofLogs));
			if (ended.isPresent()) {
				return ended.get();
			}
		}
		return snapshots.stream().limit(1).filter(last -> !ofLogs.isOver() && last.follows(verdict.end())
				&& refutes(last, verdict)).findFirst().map(last -> verdict.isOver() ? verdict : ended(verdict,
						last.time() == IncidentTimeline.NEVER ? verdict.end() : last.time(),
						last.title() + " shows that it is over.")).orElseGet(() -> withUndatedStatus(ofLogs));
	}

	/** The quorum tools and DRBD list no resources of the cluster, so their outputs are no snapshots. */
	private Optional<IncidentVerdict> bySoundStatus(IncidentVerdict verdict) {
		for (SavedStatus status : evidenceSet.statuses) {
			StatusSnapshot saved = StatusSnapshot.of(status, timeline);
			if ((saved.time() == 0 ? !verdict.kind().equals(SPLIT_BRAIN) : saved.follows(verdict.end()))
					&& isSound(verdict, status)) {
				// DRBD's status has no date. It is saved to show the present, and its problems count as that too.
				return Optional.of(ended(verdict, Math.max(saved.time(), verdict.end()), SOUND_REPLICA
						+ (saved.time() == 0 ? "; that output has no date." : ".")));
			} else if (status.sound().hasAllVotes() && saved.follows(verdict.end()) && saved.isSettled()
					&& verdict.subject().isMembership() && !verdict.kind().equals(Verdicts.FENCE_LOOP)
					&& (verdict.kind().equals("quorum-lost") || listsAsMember(status, verdict))
					&& loggedNodes.get(verdict.subject().node()) != LoggedNode.NO_PACEMAKER) {
				return Optional.of(ended(verdict, saved.time(), saved.title() + " has the votes of all nodes."));
			}
		}
		return Optional.empty();
	}

	/** The expected votes can be lowered, so their count shows only that there is quorum. */
	private boolean listsAsMember(SavedStatus status, IncidentVerdict verdict) {
		String node = verdict.subject().node();
		return status.sound().members().entrySet().stream().anyMatch(member -> node
				.equals(timeline.names().of(member.getValue())) || node.equals(timeline.names().ofId(member.getKey())));
	}

	/** One verdict tells of all replicas that fail together, so the status must show each of them. */
	private boolean isSound(IncidentVerdict verdict, SavedStatus status) {
		if (!verdict.kind().matches(OF_REPLICAS) || status.sound().replicas().isEmpty()) {
			return false;
		}
		List<Logged> faults = timeline.between(verdict.time(), verdict.time() + Simultaneous.NEAR_MILLIS)
				.filter(line -> EventRole.of(line).filter(fault -> fault.kind().equals(verdict.kind())).isPresent()
						&& !EventRole.has(line, EventRole.Trait.MINOR)).toList();
		return !faults.isEmpty() && faults.stream().allMatch(fault -> isSound(fault, faults, status.sound()))
				&& evidenceSet.statuses.stream().flatMap(any -> any.problems().stream())
				.noneMatch(problem -> problem.kind()
						.matches("replication|drbd-quorum|disk") && (problem.resource().isEmpty() || faults.stream()
								.map(LoggedReplicas::resource).anyMatch(problem.resource()::equals)));
	}

	private boolean isSound(Logged fault, List<Logged> faults, SavedStatus.Sound sound) {
		String resource = LoggedReplicas.resource(fault);
		String peer = LoggedReplicas.peer(fault);
		if (LoggedReplicas.isMinor(resource)) {
			return sound.replicas().containsKey(resource.replace("drbd", "minor "));
		} else if (peer.isEmpty()) {
			// /proc/drbd has every resource, but not its name.
			return sound.replicas().containsKey(resource) || sound.hasAllMinors();
		}
		NodeNames names = timeline.names();
		List<String> peers = sound.replicas().getOrDefault(resource, Set.of()).stream().map(names::of).toList();
		// A status does not say whose it is. That of the other end names this host, and that of a third node both.
		return peers.contains(names.of(peer)) ? !peers.contains(fault.host()) : peers.contains(fault.host())
				&& faults.stream().anyMatch(other -> other.host().equals(names.of(peer))
						&& names.of(LoggedReplicas.peer(other)).equals(fault.host()));
	}

	/** An output without a date may be from before the split brain, and to miss one costs data. */
	private IncidentVerdict withUndatedStatus(IncidentVerdict verdict) {
		boolean isShown = !verdict.isOver() && verdict.kind().equals(SPLIT_BRAIN) && evidenceSet.statuses.stream()
				.anyMatch(status -> status.time().isEmpty() && isSound(verdict, status));
		return !isShown ? verdict
				: ended(verdict, IncidentTimeline.NEVER, verdict.course().outcome() + " " + SOUND_REPLICA
				+ ", but that output has no date, and may be older.");
	}

	/**
	 * The scheduler's repeat of an old failure says nothing of the present. A failed check was the event of a moment,
	 * but a failed action left the resource in the wrong state, so only a statement on that state ends it.
	 */
	private Optional<IncidentVerdict> asOldFailure(IncidentVerdict verdict, IncidentVerdict ofLogs) {
		String id = verdict.subject().resource();
		boolean isRepeat = verdict.end() - verdict.time() > ResourceHistory.OLD_MILLIS && verdict.course().times() == 1
				&& timeline.between(verdict.end(), verdict.end(), "failure-recorded")
						.anyMatch(line -> line.resource().equals(id));
		if (!isRepeat || !ofLogs.equals(verdict)) {
			return Optional.empty();
		}
		String outcome = verdict.course().outcome();
		if (condition(id).isEmpty()) {
			return Optional.of(ended(verdict, verdict.kind().equals("monitor-failed") ? verdict.time()
					: IncidentTimeline.NEVER,
					outcome + " These logs do not show whether it runs now."));
		} else if (verdict.kind().equals("promote-failed") && logged.get(id).promoted.isEmpty()
				&& snapshots.stream().allMatch(one -> one.state().condition(id).isEmpty())) {
			return Optional.of(ended(verdict, IncidentTimeline.NEVER,
					outcome + " These logs do not show whether it is promoted now."));
		}
		return condition(id).filter(Condition.RUNNING::equals).map(_ -> ended(verdict, verdict.time(), outcome));
	}

	/** Whether a line from after a status states that what it had found wrong is well. */
	boolean hasEnded(SavedStatus.Problem problem, SavedStatus status) {
		long time = timeline.inYearOfLogs(status.time().orElse(IncidentTimeline.NEVER));
		if (problem.kind().matches("node-lost|quorum-lost|fencing-pending")) {
			List<String> absent = status.state().nodes().keySet().stream()
					.filter(node -> status.state().nodes().get(node) != NodeCondition.MEMBER).toList();
			return !absent.isEmpty() && absent.stream().allMatch(node -> history
					.seenAsMember(timeline.names().of(node), until).filter(line -> line.time() > time).isPresent());
		}
		return problem.kind().matches("stopped|not-promoted|(?:monitor|promote)-failed")
				&& Stream.concat(Stream.of(problem.resource()), problem.stopped().stream())
						.allMatch(id -> logged.get(id).changed > time
								&& (!problem.kind().contains("promote") || !logged.get(id).promoted.isEmpty())
								&& condition(id).equals(Optional.of(Condition.RUNNING)));
	}

	private IncidentVerdict byLogs(IncidentVerdict verdict, String id) {
		LoggedResources.Resource one = logged.get(id);
		List<String> barred = one.barred.entrySet().stream().filter(bar -> bar.getValue().is("failures-counted")
				? bar.getValue().time() <= verdict.end() + COUNTING_MILLIS
						&& bar.getValue().time() >= verdict.time() - IncidentTimeline.MOMENT
						&& verdict.kind().equals(bar.getValue().word("operation").replace("_0", "-failed"))
				: bar.getKey().equals(verdict.subject().node())).map(Map.Entry::getKey).toList();
		boolean isCleaned = one.cleaned != null && one.cleaned.time() > verdict.end()
				&& (one.barred.isEmpty() || one.cleaned.node().equals(verdict.subject().node()));
		if (one.deleted != null && one.running.isEmpty()) {
			return verdict.isOver() ? verdict : ended(verdict, one.deleted.time(), "It was deleted at "
					+ IncidentTimeline.clock(one.deleted.time()) + ".");
		} else if (isCleaned && barred.isEmpty() && !verdict.isOver()) {
			return ended(verdict, one.cleaned.time(), "It was cleaned up at "
					+ IncidentTimeline.clock(one.cleaned.time())
					+ ".");
		}
		return barred.isEmpty() ? verdict : ended(verdict, IncidentTimeline.NEVER, verdict.course().outcome()
				+ " It cannot run on " + WordList.of(barred) + " until it is cleaned up.");
	}

	private boolean refutes(StatusSnapshot status, IncidentVerdict verdict) {
		if (verdict.kind().equals(Verdicts.FENCE_LOOP)) {
			// All looks well between two fencings.
			return false;
		} else if (!status.isUnderstood()) {
			return false;
		} else if (verdict.kind().equals(FailedProbes.KIND)) {
			// Pacemaker 2.1.5 does not list such a probe as a failure.
			ResourceState shown = status.state().resources().get(verdict.subject().resource());
			return shown == null ? status.state().condition(verdict.subject().resource()).isPresent()
					: shown.running().stream().map(timeline.names()::of).anyMatch(verdict.subject().node()::equals);
		} else if (!verdict.subject().resource().isEmpty()) {
			return status.state().condition(verdict.subject().resource())
					.filter(EnumSet.of(Condition.RUNNING, Condition.DELETED)::contains).isPresent();
		} else if (verdict.subject().isMembership()) {
			return endsAbsence(status, verdict);
		}
		return verdict.kind().matches(OF_REPLICAS) && status.hasSoundReplicas();
	}

	private boolean endsAbsence(StatusSnapshot status, IncidentVerdict verdict) {
		Map<String, NodeCondition> shown = new HashMap<>();
		status.state().nodes().forEach((uname, condition) -> shown.put(timeline.names().of(uname), condition));
		String subject = timeline.names().of(verdict.subject().node());
		boolean isMember = shown.get(subject) == NodeCondition.MEMBER;
		if (verdict.kind().equals("quorum-lost") && isMember && status.state().hasQuorum()) {
			return true;
		}
		// Another node that somebody has stopped, or that has no part in the incident, does not keep it open.
		List<String> words = List.of((verdict.what() + " " + verdict.cause()).split("[ ,.:]+"));
		return status.isSettled() && (verdict.kind().matches("fencing-failed|no-fence-device")
				|| shown.keySet().stream().filter(node -> shown.get(node) != NodeCondition.MEMBER)
						.allMatch(node -> !node.equals(subject) && (loggedNodes.get(node) == LoggedNode.STOPPED
								|| isMember && !words.contains(node))));
	}

	private static IncidentVerdict ended(IncidentVerdict verdict, long time, String outcome) {
		return verdict.with(new IncidentVerdict.Course(verdict.time(), verdict.end(), time, outcome, verdict.course()
				.times()));
	}
}
