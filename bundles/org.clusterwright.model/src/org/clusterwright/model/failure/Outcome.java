package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.model.data.ReplicatedDatabase;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.failure.Fate.Kind;
import org.clusterwright.model.failure.Step.Topic;

/** Turns the state in which a cluster ends up into a {@link Prediction}: the verdict, the summary, and the services' lines of the timeline. */
record Outcome(EffectiveCluster cluster, Workloads workloads, Membership membership, Timeline timeline, List<Fate> fates,
		List<Replica> replicas, List<EffectiveNode> unfenceable) {
	Prediction prediction(List<Part> failed, Function<Fate, List<Span>> spans, List<PlacedResource> resources) {
		Map<String, List<Fate>> alike = new LinkedHashMap<>();
		fates.stream().filter(f -> f.kind() != Kind.UNAFFECTED || !f.why().isEmpty())
				.forEach(f -> alike.computeIfAbsent(f.atMillis() + " " + news(List.of(f)), k -> new ArrayList<>()).add(f));
		alike.values().forEach(same -> timeline.add(Timeline.step(same.getFirst().atMillis(), Topic.SERVICES, names(same) + news(same), spans.apply(same.getFirst()),
				same.getFirst().service().design())));
		fates.stream().filter(f -> f.kind() == Kind.MOVED && f.service().all().stream().anyMatch(r -> r.type().matches("nfsserver|nfsexport|exportfs"))).forEach(f -> timeline.add(
				f.atMillis(), Topic.SERVICES, "NFS clients of " + f.name() + " wait for the grace period, usually 90 s more, before they can open or lock files", f.service().design()));
		Verdict verdict = verdict();
		// In a planned move, the primary hands over all that it has.
		List<Fate> lossy = failed.isEmpty() ? List.of() : fates.stream().filter(this::mayLoseWrites).toList();
		lossy.forEach(f -> timeline.add(f.atMillis(), Topic.SERVICES, lostWrites(List.of(f)), f.service().design()));
		String summary = summary(verdict, alike.values()) + (lossy.isEmpty() ? "" : " " + lostWrites(lossy) + ".");
		Prediction prediction = new Prediction(failed, verdict, summary, membership.rack(), membership.quorate(), membership.lostAt(), membership.fences(),
				membership.race(), unfenceable, replicas, fates, timeline.steps(), List.of(), timeline.assumptions(), resources);
		for (String unknown : timeline.unknowns()) {
			prediction = prediction.doubted(unknown);
		}
		return prediction;
	}

	Verdict verdict() {
		Rack rack = membership.rack();
		boolean paused = cluster.failover().isInMaintenance() && membership.lostAt().isPresent();
		if (has(Kind.TWICE) || has(Replica.State.SPLIT_BRAIN) || has(Replica.State.LOST) || !undead().isEmpty()) {
			return Verdict.DATA_AT_RISK;
		}
		if (paused || has(Kind.BLOCKED) || has(Replica.State.FROZEN) && !has(Kind.DOWN) || membership.fences().stream().anyMatch(f -> f.result() == Fence.Result.FAILED)) {
			return Verdict.BLOCKED;
		}
		if (has(Kind.DOWN) || has(Kind.UNREACHABLE) || membership.acting().isEmpty() || membership.fences().stream().anyMatch(f -> f.result() == Fence.Result.WRONG_NODE)) {
			return Verdict.OUTAGE;
		}
		if (!membership.race().isEmpty()) {
			return Verdict.RACE;
		}
		if (has(Kind.MOVED) || !membership.lostRemotes().isEmpty()
				|| !cluster.nodes().stream().allMatch(rack::isRunning)) {
			return Verdict.FAILOVER;
		}
		return timeline.weaknesses().isEmpty() && membership.partitions().size() == 1 ? Verdict.NO_EFFECT : Verdict.DEGRADED;
	}

	/** The nodes that the cluster takes to be off although they never lost power: they run on, or may wake up. */
	private List<EffectiveNode> undead() {
		return Stream.concat(cluster.nodes().stream(), membership.lostRemotes().stream())
				.filter(n -> membership.isWrittenOff(n) && membership.rack().isPowered(n)
						&& !membership.acting().isEmpty()
				&& membership.fences().stream().noneMatch(f -> f.hit().contains(n))).toList();
	}

	private String summary(Verdict verdict, Collection<List<Fate>> alike) {
		List<String> clauses = new ArrayList<>(fencing());
		List<Fate> told = toldOf(alike);
		if (membership.quorate().isEmpty() && told.stream().noneMatch(f -> f.why().contains(Recovery.NO_NODE) || f.why().contains(Recovery.NO_QUORUM))) {
			clauses.add(membership.partitions().isEmpty() ? Recovery.NO_NODE : Recovery.NO_QUORUM);
		}
		Stream.of(Replica.State.SPLIT_BRAIN, Replica.State.LOST).filter(this::has).forEach(s -> clauses.add(s == Replica.State.LOST ? "DRBD has no copy left" : "DRBD has a split brain"));
		if (verdict == Verdict.DEGRADED) {
			clauses.addAll(unfenceable.isEmpty() ? timeline.weaknesses().stream().limit(1).toList() : List.of(Phrases.nodes(unfenceable) + " can no longer be fenced at all"));
		}
		String assumed = membership.race().isEmpty() ? "" : "if " + membership.race().getFirst().name().value() + " wins, ";
		told.stream().collect(Collectors.groupingBy(f -> 2 * f.kind().ordinal() + (isPromotion(f) ? 0 : 1), TreeMap::new,
				Collectors.toList())).values().forEach(same -> clauses.add(assumed + names(same) + news(same)));
		if (verdict == Verdict.BLOCKED && told.isEmpty()) {
			clauses.add("nothing is started or recovered in the meantime");
		}
		return clauses.isEmpty() ? "Nothing changes." : Phrases.capital(String.join("; ", clauses)) + ".";
	}

	/** All services that do not recover; if there are none, those that are hit hardest. */
	private static List<Fate> toldOf(Collection<List<Fate>> alike) {
		List<Fate> all = alike.stream().flatMap(List::stream).toList();
		Kind worst = all.stream().map(Fate::kind).max(Comparator.naturalOrder()).orElse(Kind.UNAFFECTED);
		return all.stream().filter(f -> f.kind() == worst || f.kind().compareTo(Kind.MOVED) > 0).toList();
	}

	private List<String> fencing() {
		if (!membership.race().isEmpty()) {
			return List.of(Phrases.nodes(cluster.nodes().stream().filter(membership.race()::contains).toList()) + " race, and either or both may be fenced");
		}
		Map<String, List<EffectiveNode>> alike = new LinkedHashMap<>();
		membership.fences().forEach(f -> alike.computeIfAbsent(switch (f.result()) {
			case FENCED -> "%1$s %2$s fenced by " + f.method().orElseThrow().replace("%", "%%");
			case FAILED -> "%1$s cannot be fenced";
			case NOT_OFF -> "%1$s %2$s reported as fenced without losing power";
			case WRONG_NODE -> "fencing %1$s switches off " + Phrases.nodes(f.hit()).replace("%", "%%");
		}, k -> new ArrayList<>()).add(f.victim()));
		if (alike.isEmpty() && !undead().isEmpty()) {
			alike.put("%1$s %2$s not fenced", undead());
		}
		return alike.entrySet().stream().map(e -> e.getKey().formatted(Phrases.nodes(e.getValue()), e.getValue().size() == 1 ? "is" : "are")).toList();
	}

	/** Of services with the same kind of fate, without their names. */
	private String news(List<Fate> same) {
		Fate first = same.getFirst();
		String where = first.kind() == Kind.TWICE ? Phrases.nodes(first.on()) : Phrases.nodes(same.stream().flatMap(f -> f.on().stream().limit(1)).toList());
		String text = isPromotion(first) ? Phrases.verb(same, "is", "are") + " promoted on " + where : switch (first.kind()) {
			case UNAFFECTED -> first.on().isEmpty() ? Phrases.verb(same, "is", "are") + " not started" : Phrases.verb(same, "stays", "stay") + " on " + where;
			case STARTED -> Phrases.verb(same, "starts", "start") + " on " + where;
			case MIGRATED -> Phrases.verb(same, "runs", "run") + " on " + where + " without a restart";
			case PAUSED -> Phrases.verb(same, "resumes", "resume") + " after a pause in I/O";
			case MOVED -> Phrases.verb(same, "restarts", "restart") + " on " + where + (same.stream().anyMatch(f -> f.on().size() > 1) ? " or another node" : "");
			case UNREACHABLE -> Phrases.verb(same, "is", "are") + " running but unreachable";
			case DOWN -> Phrases.verb(same, "is", "are") + " down";
			case BLOCKED -> Phrases.verb(same, "is", "are") + " blocked";
			case TWICE -> Phrases.verb(same, "runs", "run") + " twice";
		};
		return text + (first.why().isEmpty() || same.stream().anyMatch(f -> !f.why().equals(first.why())) ? "" : ": " + first.why());
	}

	/** Whether a standby takes over that may lack some of what its primary has acknowledged. */
	private boolean mayLoseWrites(Fate fate) {
		return fate.kind() == Kind.MOVED && isPromotion(fate) && ReplicatedDatabase.all(cluster).stream()
				.anyMatch(database -> database.loss() != ReplicatedDatabase.Loss.NONE && database.isIn(fate.service()));
	}

	private static String lostWrites(List<Fate> lossy) {
		return "The last writes to " + names(lossy) + " may be lost";
	}

	private boolean isPromotion(Fate fate) {
		return (fate.kind() == Kind.MOVED || fate.kind() == Kind.STARTED) && workloads.isRole(fate.service());
	}

	private static String names(List<Fate> fates) {
		return Phrases.listed(fates.stream().map(Fate::name));
	}

	private boolean has(Kind kind) {
		return fates.stream().anyMatch(f -> f.kind() == kind);
	}

	private boolean has(Replica.State state) {
		return replicas.stream().anyMatch(r -> r.state() == state);
	}
}
