package org.clusterwright.model.failure;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.failure.Step.Topic;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.values.Counts;
import org.eclipse.emf.ecore.EObject;

/**
 * Predicts what a cluster does when parts fail, from its design alone. Before the failure all nodes are up, each bond is on its first link, and every service runs that the
 * CIB does not disable. Like its cluster, it is for one thread.
 */
public final class WhatIf {
	/** Setting up and handing over a live migration, apart from the memory. */
	private static final Span HANDOVER = Span.typical(2_000, "handover of a guest, typically");
	private static final Span EMPTY_HANDOVER = Span.typical(100, "handover of a stand-in, typically");
	private static final long USUAL_MEGABITS = 1_000;

	/** A verdict that does not tell degraded from no effect, and the nodes that anyone may have tried to fence. */
	private record Gist(Verdict verdict, Set<EffectiveNode> victims) {
	}

	private final EffectiveCluster cluster;
	private final Map<String, EffectiveNode> placed;
	private final boolean realStorage;
	private final boolean allStarted;
	private final Function<EObject, OptionalInt> lines;
	private final boolean shared;
	private final Rack healthy;
	private final Recoveries recoveries;
	private final Map<Part, Gist> alone = new HashMap<>();
	private Workloads workloads;
	private StoppedServices stopped;

	private WhatIf(EffectiveCluster cluster, Map<String, EffectiveNode> placed, boolean realStorage,
			boolean allStarted, Function<EObject, OptionalInt> lines) {
		this.cluster = cluster;
		this.placed = Map.copyOf(placed);
		this.realStorage = realStorage;
		this.allStarted = allStarted;
		this.lines = lines;
		shared = cluster.volumes().groups().stream().anyMatch(g -> g.clustered().value())
				|| cluster.volumes().all().stream().anyMatch(v -> v.gfs2().isPresent());
		healthy = Rack.of(cluster, List.of());
		recoveries = new Recoveries(cluster);
	}

	/** For a cluster with at least one node. */
	public static WhatIf of(EffectiveCluster cluster) {
		return cluster.theme(WhatIf.class,
				() -> new WhatIf(cluster, Map.of(), true, false, statement -> OptionalInt.empty()));
	}

	/**
	 * As on the practice cluster, where DRBD neither replicates nor fences, guests have no memory to copy, and all
	 * services have been started.
	 */
	public WhatIf withSimulatedStorage() {
		return new WhatIf(cluster, placed, false, true, lines);
	}

	/** After an administrator has started the services with {@code autostart no}. */
	public WhatIf withAllStarted() {
		return new WhatIf(cluster, placed, realStorage, true, lines);
	}

	/** With services, by their names, on other nodes than their preferred ones. */
	public WhatIf runningOn(Map<String, EffectiveNode> nodes) {
		return new WhatIf(cluster, nodes, realStorage, allStarted, lines);
	}

	/** Names a statement that makes an outcome unknown with its line, counted from 1. */
	public WhatIf withLines(Function<EObject, OptionalInt> lineOf) {
		return new WhatIf(cluster, placed, realStorage, allStarted, lineOf);
	}

	/** The services and guests that predictions are about. */
	public List<EffectiveService> services() {
		return workloads().all().stream().map(Workloads.Load::service).toList();
	}

	/** The parts fail at the same moment. */
	public Prediction failure(Collection<Part> parts) {
		return predict(parts, rack -> play(rack, false, stopped()));
	}

	/**
	 * The prediction for two parts, if it is worse than degraded, and worse than for either part alone. It is much
	 * quicker for the other pairs, because it does not put them into words.
	 */
	public Optional<Prediction> worseTogether(Part one, Part other) {
		Gist first = alone.computeIfAbsent(one, part -> gist(List.of(part)));
		Gist second = alone.computeIfAbsent(other, part -> gist(List.of(part)));
		Bystanders bystanders = cluster.theme(Bystanders.class, () -> new Bystanders(cluster, healthy));
		if (bystanders.isBystander(one, other, second.victims()) || bystanders.isBystander(other, one, first.victims())) {
			return Optional.empty();
		}
		Verdict both = gist(List.of(one, other)).verdict();
		return Stream.of(Verdict.DEGRADED, first.verdict(), second.verdict()).allMatch(both::isWorseThan)
				? Optional.of(failure(List.of(one, other))) : Optional.empty();
	}

	private Gist gist(List<Part> parts) {
		Rack rack = Rack.of(cluster, parts);
		if (open(rack).isPresent() || Damage.mayDoubt(cluster, rack)
				|| UnknownFencing.of(cluster).missing().isPresent() || !UnknownPaths.of(cluster).isEmpty()) {
			// A service that never starts would hide what a pair does to the others.
			StoppedServices none = new StoppedServices(cluster, workloads(), List.of());
			return new Gist(predict(parts, broken -> play(broken, false, none)).verdict(), Set.copyOf(cluster.nodes()));
		}
		Timeline timeline = new Timeline(lines);
		Membership membership = new Membership(cluster, rack, workloads(), timeline);
		Mirrors mirrors = mirrors(membership, timeline);
		settle(membership, mirrors);
		Recoveries.Digest digest = recoveries.digest(membership, mirrors, workloads);
		Verdict verdict = new Outcome(cluster, workloads, membership, timeline, digest.fates(),
				mirrors.end(digest.fates()), List.of()).verdict();
		boolean doubted = digest.doubted() || !timeline.unknowns().isEmpty();
		return new Gist(doubted && Verdict.UNKNOWN.isWorseThan(verdict) ? Verdict.UNKNOWN : verdict,
				membership.victims());
	}

	/** After a full stop, the cluster software starts on all nodes at once, while some parts are broken. */
	public Prediction coldStart(Collection<Part> missing) {
		return predict(missing, rack -> play(rack, true, stopped()));
	}

	/** An administrator moves a service or guest to a node. */
	public Prediction migration(EffectiveService service, EffectiveNode to) {
		Timeline timeline = new Timeline(lines);
		Membership membership = new Membership(cluster, healthy, workloads(), timeline);
		Mirrors mirrors = mirrors(membership, timeline);
		Recovery recovery = new Recovery(cluster, membership, mirrors, workloads);
		List<Span> spans = cluster.failover().migratesLive(service) ? List.of(realStorage ? HANDOVER : EMPTY_HANDOVER, copying(service, to)) : List.of(cluster.failover().start(service));
		timeline.add(0, Topic.SERVICES, service.name().value() + " is told to move to " + to.name().value(), service.design());
		List<String> together = cluster.services().all().stream().filter(EffectiveService::isStated)
				.map(whole -> cluster.stack().resourceIds(cluster, whole))
				.filter(ids -> ids.contains(service.name().value())).flatMap(Collection::stream).toList();
		List<Fate> fates = workloads.all().stream().map(load -> {
			Optional<EffectiveNode> home = workloads.home(load);
			Optional<String> neverStarts = stopped().obstacle(load.service());
			if (neverStarts.isPresent()) {
				return new Fate(load.service(), Fate.Kind.DOWN, Optional.empty(), List.of(), 0, neverStarts.get());
			}
			boolean stays = load.service() != service && !together.contains(load.name()) || home.orElse(null) == to;
			Optional<String> obstacle = stays ? Optional.of("") : service.nodes().contains(to) ? recovery.obstacle(load, to) : Optional.of("it may not run on " + to.name().value());
			Fate.Kind kind = cluster.failover().migratesLive(service) ? Fate.Kind.MIGRATED : Fate.Kind.MOVED;
			return obstacle.map(why -> new Fate(load.service(), Fate.Kind.UNAFFECTED, home, home.stream().toList(), 0, why))
					.orElseGet(() -> new Fate(load.service(), kind, home, List.of(to), spans.stream().mapToLong(Span::millis).sum(), ""));
		}).toList();
		return new Outcome(cluster, workloads, membership, timeline, fates, mirrors.end(fates), List.of())
				.prediction(List.of(), f -> f.atMillis() > 0 ? spans : List.of(), List.of());
	}

	/** Once over the migration network; a busy guest needs several passes. */
	private Span copying(EffectiveService service, EffectiveNode to) {
		Optional<EffectiveGuest> guest = realStorage ? cluster.guests().runBy(service) : Optional.empty();
		long megabits = cluster.networks().migrationNetwork().or(cluster.networks()::clusterNetwork).stream().flatMap(n -> healthy.activeLinks(to, n).stream())
				.flatMap(nic -> Settings.parsed(nic, "speed", Counts::parse).stream()).map(Effective::value).filter(s -> s > 0).findFirst().orElse(USUAL_MEGABITS);
		return guest.map(g -> new Span(g.memory().value().bytes() / (megabits * 125), "its memory at " + megabits + " Mbit/s", Optional.of(g.design()))).orElse(Span.NONE);
	}

	/** Plays the failure a second time with everything that the design leaves open turning out badly. If that ends differently, the outcome is unknown. */
	private Prediction predict(Collection<Part> parts, Function<Rack, Prediction> play) {
		Rack rack = Rack.of(cluster, parts);
		Prediction played = ImportAssumptions.of(cluster).addTo(play.apply(rack));
		Prediction expected = UnknownPaths.of(cluster).limit(rack, UnknownFencing.of(cluster).limit(played));
		if (rack.has(Part.Kind.PDU, cluster.design()) && !Wiring.of(cluster).pdus().isEmpty()) {
			return expected.doubted("It depends on which PDU fails. The fence devices switch "
					+ WordList.of(Wiring.of(cluster).pdus().stream().map(Pdu::getName).toList()) + ".");
		}
		Optional<String> open = open(rack);
		if (open.isPresent()) {
			Prediction worst = UnknownFencing.of(cluster).limit(play.apply(rack.worstCase()));
			if (worst.verdict().isWorseThan(expected.verdict()) || !worst.unfenceable().equals(expected.unfenceable())) {
				return expected.doubted(open.get() + " At worst: " + worst.summary());
			}
		}
		return expected;
	}

	private Optional<String> open(Rack rack) {
		Wiring wiring = Wiring.of(cluster);
		Stream<Optional<String>> open = Stream.of(Part.Kind.SWITCH, Part.Kind.PDU, Part.Kind.RAID_MEMBER).filter(rack::has).map(kind -> switch (kind) {
			case SWITCH -> wiring.switchGap();
			case PDU -> wiring.powerGap();
			default -> Optional.of("It depends on which drives mirror each other.");
		});
		return open.flatMap(Optional::stream).findFirst();
	}

	private Prediction play(Rack rack, boolean cold, StoppedServices neverStarted) {
		Timeline timeline = new Timeline(lines);
		Damage damage = new Damage(cluster, healthy, timeline);
		damage.atOnce(rack);
		Membership membership = new Membership(cluster, rack, workloads(), timeline);
		Mirrors mirrors = mirrors(membership, timeline);
		Recovery.Result result = cold ? start(membership, mirrors, timeline) : react(membership, mirrors, timeline);
		List<Replica> replicas = cold ? List.of() : mirrors.end(result.fates());
		List<EffectiveNode> unfenceable = damage.afterwards(membership.rack(), membership.acting());
		if (result.transition().filter(Transition::hasRun).isPresent() && !cold) {
			workloads().schedule().orElseThrow().assumptions().forEach(timeline::assume);
		}
		List<PlacedResource> resources = result.transition().map(Transition::resources).orElse(List.of());
		Outcome outcome = new Outcome(cluster, workloads(), membership, timeline,
				neverStarted.correct(result.fates(), resources), replicas, unfenceable);
		return neverStarted.limit(outcome.prediction(List.copyOf(rack.failed()),
				fate -> result.spans().getOrDefault(fate, List.of()), resources));
	}

	/** Once an administrator has started or moved services, the first start no longer tells what runs. */
	private StoppedServices stopped() {
		if (stopped == null) {
			stopped = new StoppedServices(cluster, workloads(),
					allStarted || !placed.isEmpty() ? List.of() : NeverStarts.stopped(cluster));
		}
		return stopped;
	}

	private Recovery.Result start(Membership membership, Mirrors mirrors, Timeline timeline) {
		timeline.add(0, Topic.QUORUM, "The cluster software starts on every running node", cluster.design());
		membership.start();
		Recovery.Result result = new Recovery(cluster, membership, mirrors, workloads()).afterColdStart();
		result.transition().ifPresent(transition -> transition.doubts().forEach(timeline::doubt));
		return result;
	}

	private Recovery.Result react(Membership membership, Mirrors mirrors, Timeline timeline) {
		settle(membership, mirrors);
		locks(membership, timeline);
		Recovery.Result result = new Recovery(cluster, membership, mirrors, workloads()).afterFailure();
		result.transition().ifPresent(transition -> transition.doubts().forEach(timeline::doubt));
		return result;
	}

	private static void settle(Membership membership, Mirrors mirrors) {
		mirrors.begin();
		membership.settle();
		mirrors.fencePeers();
	}

	private Workloads workloads() {
		if (workloads == null) {
			workloads = new Workloads(cluster, placed, allStarted);
		}
		return workloads;
	}

	private void locks(Membership membership, Timeline timeline) {
		if (!realStorage || !shared || membership.lostAt().isEmpty() || membership.partitions().isEmpty()) {
			return;
		}
		timeline.add(membership.lostAt().getAsLong(), Topic.STORAGE, "dlm grants no locks until the lost nodes are fenced: GFS2 and shared volume groups wait", cluster.design());
		if (membership.acting().stream().anyMatch(p -> membership.unclean(p.getFirst()).isEmpty())) {
			timeline.add(membership.now(), Topic.STORAGE, "dlm recovers its locks", cluster.design());
		}
	}

	private Mirrors mirrors(Membership membership, Timeline timeline) {
		return new Mirrors(cluster, realStorage ? cluster.replication().resources() : List.of(), membership, workloads, timeline);
	}
}
