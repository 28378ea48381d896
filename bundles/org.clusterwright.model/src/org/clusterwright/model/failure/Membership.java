package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Failover;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.effective.Votes;
import org.clusterwright.model.failure.Step.Topic;

/** The cluster's own reaction: new memberships, quorum and fencing, round after round, since fencing the wrong node is a failure in its turn. */
final class Membership {
	/** Two fence commands closer than this may both arrive: the time that power takes to go, and a second for nodes that do not start at the same instant. */
	static final long RACE_WINDOW = Attempt.POWER_OFF + 1_000;

	private final EffectiveCluster cluster;
	private final Failover failover;
	private final Votes votes;
	private final Workloads workloads;
	private final Timeline timeline;
	private final List<Fence> fences = new ArrayList<>();
	private final Set<EffectiveNode> race = new LinkedHashSet<>();
	private final Map<EffectiveNode, Long> writtenOff = new IdentityHashMap<>();
	/** By partition; cleared whenever a node is written off. */
	private final Map<List<EffectiveNode>, List<EffectiveNode>> unclean = new IdentityHashMap<>();
	private final Set<EffectiveNode> victims = new LinkedHashSet<>();
	private List<EffectiveNode> lostRemotes = List.of();
	private Rack rack;
	private List<List<EffectiveNode>> partitions;
	private List<List<EffectiveNode>> quorate;
	private OptionalLong lostAt = OptionalLong.empty();
	private long lastLoss;
	private long now;

	Membership(EffectiveCluster cluster, Rack rack, Workloads workloads, Timeline timeline) {
		this.cluster = cluster;
		this.failover = cluster.failover();
		this.votes = Votes.of(cluster);
		this.rack = rack;
		this.workloads = workloads;
		this.timeline = timeline;
		partitions = List.of(cluster.nodes());
		quorate = ballot().withQuorum(partitions);
		votes.missingProvider().ifPresent(block -> timeline.add(0, Topic.QUORUM,
				"corosync.conf has no quorum provider, so Pacemaker does not run", block));
	}

	Rack rack() {
		return rack;
	}

	long now() {
		return now;
	}

	OptionalLong lostAt() {
		return lostAt;
	}

	List<Fence> fences() {
		return List.copyOf(fences);
	}

	/** The nodes that anyone has set out to fence, also the winner of a race. */
	Set<EffectiveNode> victims() {
		return victims;
	}

	List<EffectiveNode> race() {
		return List.copyOf(race);
	}

	List<List<EffectiveNode>> partitions() {
		return partitions;
	}

	List<EffectiveNode> quorate() {
		return quorate.stream().flatMap(List::stream).toList();
	}

	/** The partitions that fence and recover. */
	List<List<EffectiveNode>> acting() {
		return failover.noQuorum() == Failover.NoQuorum.IGNORE ? partitions : quorate;
	}

	/** Empty for a node that is not running. */
	List<EffectiveNode> partitionOf(EffectiveNode node) {
		for (List<EffectiveNode> partition : partitions) {
			if (partition.contains(node)) {
				return partition;
			}
		}
		return List.of();
	}

	/** Whether the others take a node to be off, rightly or not. */
	boolean isWrittenOff(EffectiveNode node) {
		return writtenOff.containsKey(node);
	}

	/** The nodes that a member has lost and that are not fenced. */
	List<EffectiveNode> unclean(EffectiveNode member) {
		List<EffectiveNode> partition = partitionOf(member);
		return partition.size() == cluster.nodes().size() && lostRemotes.isEmpty() ? List.of()
				: unclean.computeIfAbsent(partition,
						same -> Stream.concat(cluster.nodes().stream(), lostRemotes.stream())
						.filter(n -> !isWrittenOff(n) && !partition.contains(n)).toList());
	}

	/** Plays the failure through until the membership is stable. */
	void settle() {
		for (List<List<EffectiveNode>> seen = rack.partitions(); !seen.equals(partitions); seen = rack.partitions()) {
			partitions = seen;
			quorate = ballot().withQuorum(seen);
			if (seen.isEmpty()) {
				timeline.add(Math.max(now, lastLoss), Topic.QUORUM, "No node is left", cluster.design());
				return;
			}
			reform();
			fenceTheLost(this::beforeFencing);
		}
		workloads.schedule().filter(known -> !known.lostRemotes(rack).isEmpty()).ifPresent(this::loseRemotes);
	}

	List<EffectiveNode> lostRemotes() {
		return lostRemotes;
	}

	/** A remote node has no vote, but is fenced like a member. */
	private void loseRemotes(Schedule schedule) {
		lostRemotes = schedule.lostRemotes(rack);
		unclean.clear();
		for (EffectiveNode remote : lostRemotes) {
			String connection = "The connection to " + remote.name().value();
			schedule.detection(remote).ifPresentOrElse(span -> {
				now = Math.max(now, span.millis());
				timeline.add(Timeline.step(span.millis(), Topic.SERVICES, connection + " fails", List.of(span),
						remote.name().origin().element()));
			}, () -> timeline.unknown(connection + " has no monitor, so the failure may go unnoticed."));
		}
		fenceTheLost((partition, victim) -> Span.NONE);
	}

	private Span beforeFencing(List<EffectiveNode> partition, EffectiveNode victim) {
		Failover.Placement placement = workloads.placement();
		// The wait decides only a race; against a dead node it just takes time.
		if (rack.isRunning(victim) && acting().size() > 1 && failover.isWaitUncertain(partition, placement)) {
			timeline.unknown("Which node has the highest priority depends on where Pacemaker runs the fence devices.");
		}
		return failover.beforeFencing(victim, partition, placement)
				.orElseGet(() -> failover.beforeFencing(workloads.on(victim), workloads.notOn(victim)));
	}

	/** The cluster software starts on all running nodes at once. */
	void start() {
		partitions = rack.partitions();
		boolean whole = partitions.equals(List.of(cluster.nodes()));
		quorate = whole || !failover.waitsForAll() ? ballot().withQuorum(partitions) : List.of();
		now = failover.forming().millis();
		if (!whole && failover.waitsForAll()) {
			timeline.add(now, Topic.QUORUM, "There is no quorum until all nodes have been seen (wait-for-all)", cluster.design(), failover.forming());
			return;
		}
		partitions.forEach(p -> timeline.add(now, Topic.QUORUM, votes(p), cluster.design(), failover.forming()));
		failover.startupFencing().ifPresentOrElse(wait -> fenceTheLost((partition, victim) -> wait),
				() -> writeOff("startup fencing is off"));
		settle();
	}

	/** Each partition fences its victims from a given time on. {@code undecided} says that it was chance which of them came to do it. */
	void fence(Map<List<EffectiveNode>, List<EffectiveNode>> victims, long start, boolean undecided) {
		if (undecided) {
			victims.forEach((partition, lost) -> Stream.concat(partition.stream(), lost.stream()).forEach(race::add));
		}
		List<Attempt> attempts = new ArrayList<>();
		victims.forEach((partition, lost) -> lost.forEach(v -> attempts.add(new Attempt(cluster, rack, partition, v, start))));
		play(attempts);
		settle();
	}

	private void reform() {
		List<EffectiveNode> gone = cluster.nodes().stream().filter(n -> !rack.isRunning(n)).toList();
		long token = lastLoss + failover.token().millis();
		String lost = partitions.size() > 1 ? "The token is lost: the cluster splits into " + partitions.size() + " partitions" : "The token is lost: " + Phrases.nodes(gone)
				+ Phrases.verb(gone, "is", "are") + " silent";
		timeline.add(token, Topic.QUORUM, lost, cluster.design(), failover.token());
		long formed = token + failover.consensus().millis();
		lostAt = lostAt.isPresent() ? lostAt : OptionalLong.of(formed);
		Span wait = failover.consensus();
		long decided = lastLoss + failover.quorumDevice().millis();
		if (!gone.isEmpty() && decided > formed && partitions.stream().anyMatch(ballot()::reachesDevice)) {
			timeline.add(formed, Topic.QUORUM, "The new membership waits for the quorum device", cluster.design(), wait);
			wait = failover.quorumDevice();
			formed = decided;
		}
		// Inquorate nodes are alike; in a big cluster they would fill the timeline.
		List<List<EffectiveNode>> told = partitions.size() > 3 ? quorate : partitions;
		for (List<EffectiveNode> partition : told) {
			timeline.add(formed, Topic.QUORUM, votes(partition), cluster.design(), wait);
		}
		if (told.isEmpty()) {
			timeline.add(formed, Topic.QUORUM, "No partition has quorum", cluster.design(), wait);
		}
		votes.device().flatMap(Votes.Device::heuristics).filter(tests -> partitions.size() > 1).ifPresent(tests -> timeline
				.doubt(new Doubt("the heuristics of the quorum device", tests, "which decide which partition survives")));
		now = Math.max(now, formed);
	}

	private String votes(List<EffectiveNode> partition) {
		String who = Phrases.nodes(partition) + Phrases.verb(partition, "has ", "have ");
		String count = ballot().count(partition, partitions) + " of " + votes.total() + " votes";
		if (!quorate.contains(partition)) {
			return who + "no quorum: " + count;
		}
		return who + "quorum: " + count + (votes.twoNode() && partition.size() == 1 ? ", which is enough with two nodes" : "");
	}

	private Ballot ballot() {
		return new Ballot(failover, votes, rack);
	}

	private void fenceTheLost(BiFunction<List<EffectiveNode>, EffectiveNode, Span> wait) {
		if (failover.isInMaintenance()) {
			timeline.add(now, Topic.FENCING, "Nothing is fenced or recovered: the cluster is in maintenance mode",
					cluster.design());
			return;
		}
		if (!failover.fences()) {
			writeOff("fencing is off");
			return;
		}
		List<Attempt> attempts = new ArrayList<>();
		for (List<EffectiveNode> partition : acting()) {
			for (EffectiveNode victim : unclean(partition.getFirst())) {
				Span span = wait.apply(partition, victim);
				Attempt attempt = new Attempt(cluster, rack, partition, victim, now + span.millis());
				if (span.millis() > 0) {
					String text = Phrases.nodes(partition) + Phrases.verb(partition, "starts", "start") + " to fence " + victim.name().value();
					attempt.steps.addFirst(Timeline.step(now + span.millis(), Topic.FENCING, text, List.of(span), victim.design()));
				}
				attempts.add(attempt);
			}
		}
		play(attempts);
	}

	private void writeOff(String because) {
		for (EffectiveNode lost : acting().stream().flatMap(p -> unclean(p.getFirst()).stream()).distinct().toList()) {
			writtenOff.put(lost, now);
			unclean.clear();
			timeline.add(now, Topic.FENCING, lost.name().value() + " is assumed to be off without being fenced: " + because, lost.design());
		}
	}

	/** The earliest shot goes first; whoever is dead before their own never fires it. */
	private void play(List<Attempt> attempts) {
		Map<EffectiveNode, Long> doomed = new LinkedHashMap<>();
		attempts.forEach(attempt -> victims.add(attempt.victim));
		List<Attempt> done = new ArrayList<>();
		for (Attempt attempt : attempts.stream().sorted(Comparator.comparingLong(Attempt::shot)).toList()) {
			Optional<Attempt> killer = done.stream().filter(d -> d.partition != attempt.partition && attempt.partition.stream().anyMatch(d.hits::containsKey)).findFirst();
			if (killer.isPresent() && doomed.keySet().containsAll(attempt.partition)) {
				lose(attempt, killer.get());
			} else {
				done.add(attempt);
				attempt.hits.forEach(doomed::putIfAbsent);
				finish(attempt);
			}
		}
		doomed.forEach((node, at) -> lastLoss = rack.isRunning(node) ? Math.max(lastLoss, at + Attempt.POWER_OFF) : lastLoss);
		done.forEach(new StorageFencing(cluster, rack, workloads, timeline, acting())::tell);
		List<List<EffectiveNode>> before = partitions;
		rack = rack.and(doomed.keySet().stream().flatMap(n -> Parts.of(cluster).of(Part.Kind.NODE, n.design()).stream()).toList());
		// Nobody notices the end of a partition that they had already lost.
		partitions = before.stream().filter(p -> p.stream().anyMatch(rack::isRunning) || done.stream().anyMatch(d -> d.partition == p)).toList();
		quorate = quorate.stream().filter(partitions::contains).toList();
	}

	private void finish(Attempt attempt) {
		Fence fence = attempt.fence();
		fences.removeIf(f -> f.result() == Fence.Result.FAILED && f.victim() == fence.victim());
		fences.add(fence);
		attempt.steps.forEach(timeline::add);
		attempt.unknowns.forEach(timeline::unknown);
		attempt.assumptions.forEach(timeline::assume);
		now = Math.max(now, attempt.end());
		fence.method().ifPresent(m -> writtenOff.put(attempt.victim, attempt.end()));
		unclean.clear();
	}

	private void lose(Attempt loser, Attempt winner) {
		long dead = winner.shot() + Attempt.POWER_OFF;
		loser.steps.stream().limit(loser.steps.size() - 1).filter(s -> s.atMillis() <= dead).forEach(timeline::add);
		String names = Phrases.nodes(loser.partition);
		String what = winner.byStorage().isEmpty() ? "power" : "the shared disks";
		if (loser.hits.isEmpty()) {
			timeline.add(dead, Topic.FENCING, names + " loses " + what + "; it could not have fenced " + loser.victim.name().value(), loser.victim.design());
		} else if (loser.shot() - winner.shot() < RACE_WINDOW + winner.chance()) {
			race.addAll(winner.partition);
			race.addAll(loser.partition);
			String risk = winner.chance() + loser.chance() > 0 ? "A random delay decides who survives" : "Either may lose " + what + ", or both";
			timeline.add(winner.shot(), Topic.FENCING, Phrases.nodes(cluster.nodes().stream().filter(race::contains).toList()) + " fence each other. " + risk + "; from here on, "
					+ Phrases.nodes(winner.partition) + " is assumed to win", loser.victim.design());
		} else {
			timeline.add(dead, Topic.FENCING, names + " loses " + what + " " + Phrases.seconds(loser.shot() - dead) + " before it would have fenced " + loser.victim.name().value(),
					loser.victim.design());
		}
	}
}
