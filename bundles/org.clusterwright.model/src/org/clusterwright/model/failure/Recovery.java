package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Failover;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.effective.StorageStart;
import org.clusterwright.model.failure.Fate.Kind;
import org.clusterwright.model.failure.Mirror.Access;
import org.clusterwright.model.failure.Workloads.Load;

/** What becomes of each service and guest once membership, fencing and replication have settled. */
final class Recovery {
	static final String NO_NODE = "no node is left";
	static final String NO_QUORUM = "there is no quorum";
	/** DRBD starts and is promoted, then volumes and file systems follow, one after the other. */
	private static final Span STORAGE_START = Span.typical(5_000, "start of the storage, typically");

	/** Until the cluster sees that DRBD has lost quorum: an estimate of the monitor interval of a Primary. */
	private static final Span DEMOTION = Span.typical(20_000, "DRBD's timeout and monitor, typically");

	private static final String UNMANAGED = "the cluster does not manage it (is-managed or maintenance)";

	private final EffectiveCluster cluster;
	private final Failover failover;
	private final Membership membership;
	private final Mirrors mirrors;
	private final Workloads workloads;
	private final Rack rack;
	private final List<EffectiveNode> busy = new ArrayList<>();
	private final Map<Load, EffectiveNode> moved = new IdentityHashMap<>();
	private final Map<Fate, List<Span>> spans = new IdentityHashMap<>();
	private Optional<Transition> transition = Optional.empty();

	Recovery(EffectiveCluster cluster, Membership membership, Mirrors mirrors, Workloads workloads) {
		this.cluster = cluster;
		this.failover = cluster.failover();
		this.membership = membership;
		this.mirrors = mirrors;
		this.workloads = workloads;
		this.rack = membership.rack();
	}

	/**
	 * @param spans what a fate's time is made of, beyond the cluster's own
	 * @param transition present if a CIB places the services
	 */
	record Result(List<Fate> fates, Map<Fate, List<Span>> spans, Optional<Transition> transition) {
	}

	Result afterFailure() {
		workloads.all().forEach(l -> workloads.home(l).ifPresent(busy::add));
		transition = workloads.schedule().map(known -> new Transition(cluster, workloads, membership, mirrors, false,
				(load, node) -> isExposed(load) && (workloads.home(load).orElse(null) == node
						? access(load, node) == Access.NO_QUORUM : obstacle(load, node).isPresent())));
		List<Fate> fates = new ArrayList<>();
		workloads.all().forEach(l -> fates.add(workloads.home(l)
				.map(home -> Schedule.isRemote(home) ? remote(l, home)
						: rack.isRunning(home) ? running(l, home) : orphaned(l, home)).orElseGet(() -> idle(l))));
		// The connection to a remote node that has failed is not missed.
		membership.lostRemotes().forEach(remote -> fates.removeIf(fate -> fate.name().equals(remote.name().value())));
		transition.ifPresent(known -> fates.addAll(known.clones(membership.now())));
		if (rack.disks().isAnyHit() && fates.stream().noneMatch(fate -> fate.kind() == Kind.DOWN)) {
			workloads.otherClones().stream().filter(this::hasLostItsDisk).forEach(clone -> fates.add(new Fate(
					ConfiguredLoads.standIn(cluster, clone), Kind.DOWN, Optional.empty(), List.of(), 0,
					"its disk is lost")));
		}
		return new Result(withDependencies(fates), spans, transition);
	}

	private boolean hasLostItsDisk(CibResource clone) {
		return clone.primitives().stream().flatMap(primitive -> primitive.parameter("device").stream())
				.anyMatch(device -> cluster.nodes().stream().allMatch(node -> rack.disks().isLost(node, device)));
	}

	Result afterColdStart() {
		transition = workloads.schedule().map(known -> new Transition(cluster, workloads, membership, mirrors, true,
				(load, node) -> isExposed(load) && obstacle(load, node).isPresent()));
		return new Result(withDependencies(workloads.all().stream().map(this::started).toList()), spans, transition);
	}

	/** Whether {@link #obstacle} can find anything that the CIB does not know. It is too slow to ask needlessly. */
	private boolean isExposed(Load load) {
		return load.localData() || !load.replicas().isEmpty() || !load.mounts().isEmpty()
				|| rack.disks().isAnyHit();
	}

	/** Of a service that did not run before. */
	private Fate idle(Load load) {
		if (transition.isEmpty() || load.withDisks().isEmpty()) {
			return fate(load, Kind.DOWN, List.of(), 0, "no node that may run it has its disks");
		}
		return membership.acting().stream().anyMatch(p -> membership.unclean(p.getFirst()).isEmpty()
				&& transition.get().target(load, p).isPresent()) ? start(load, Kind.STARTED, n -> true, Span.NONE, "")
						: fate(load, Kind.UNAFFECTED, List.of(), 0, "");
	}

	private boolean isUnmanaged(Load load) {
		return workloads.schedule().filter(known -> load.primitives().stream().anyMatch(known::isUnmanaged))
				.isPresent();
	}

	/** What the scheduler does to a service whose node is still a member. */
	private Optional<Fate> rescheduled(Load load, EffectiveNode home) {
		List<EffectiveNode> partition = membership.partitionOf(home);
		if (transition.isEmpty() || !transition.get().hasRun(partition) || !membership.unclean(home).isEmpty()) {
			return Optional.empty();
		}
		Optional<EffectiveNode> target = transition.get().target(load, partition);
		Optional<String> restart = transition.get().restart(load, partition);
		if (target.orElse(null) == home && !transition.get().moves(load, partition)) {
			return restart.map(why -> start(load, Kind.MOVED, partition::contains, failover.start(load.service()), why));
		}
		Schedule schedule = workloads.schedule().orElseThrow();
		Optional<Monitors.Alarm> alarm = schedule.monitors.alarm(schedule.healthy, rack, home);
		if (alarm.isPresent()) {
			return Optional.of(start(load, Kind.MOVED, partition::contains, alarm.get().delay(), alarm.get().why()));
		}
		boolean live = restart.isEmpty() && (failover.migratesLive(load.service())
				|| schedule.graph.implied().node(load.name()).isPresent());
		if (mirrors.of(load).stream().anyMatch(mirror -> mirror.isDetached(home))) {
			return Optional.of(start(load, live ? Kind.MIGRATED : Kind.MOVED, partition::contains, DEMOTION,
					"DRBD has lost its disk on " + home.name().value() + ", which lowers its promotion score there"));
		}
		return Optional.of(start(load, live ? Kind.MIGRATED : Kind.MOVED, partition::contains,
				mirrors.promotionScores(schedule.graph).isEmpty() ? Span.NONE : DEMOTION,
				target.isEmpty() ? "" : transition.get().motive(load, partition)));
	}

	private Fate started(Load load) {
		if (membership.acting().isEmpty()) {
			return fate(load, Kind.BLOCKED, List.of(), membership.now(), NO_QUORUM);
		}
		List<EffectiveNode> unclean = membership.unclean(membership.acting().getFirst().getFirst());
		if (!unclean.isEmpty()) {
			return fate(load, Kind.BLOCKED, List.of(), membership.now(), unfenced(unclean));
		}
		List<Optional<Span>> waits = mirrors.of(load).stream().filter(m -> !m.isWhole()).map(m -> failover.peerWait(m.resource)).toList();
		if (waits.contains(Optional.empty())) {
			return fate(load, Kind.BLOCKED, List.of(), membership.now(), "DRBD waits for its peer forever (wfc-timeout 0)");
		}
		if (!failover.startsByItself(load.service())) {
			return fate(load, Kind.UNAFFECTED, List.of(), membership.now(), "autostart is off");
		}
		if (workloads.schedule().filter(known -> known.scheduler.isDisabled(load.primitives().getFirst())).isPresent()) {
			return fate(load, Kind.UNAFFECTED, List.of(), membership.now(), "it is disabled");
		}
		if (workloads.schedule().isPresent() && NeverStarts.waitsForDisabled(cluster, load.primitives().getFirst())) {
			return fate(load, Kind.UNAFFECTED, List.of(), membership.now(), "it waits for a disabled resource");
		}
		if (isUnmanaged(load)) {
			return fate(load, Kind.BLOCKED, List.of(), membership.now(), UNMANAGED);
		}
		Span wait = waits.stream().flatMap(Optional::stream).max(Comparator.comparingLong(Span::millis))
				.orElse(load.replicas().isEmpty() ? Span.NONE : STORAGE_START);
		return start(load, Kind.STARTED, n -> true, wait, "");
	}

	private Fate orphaned(Load load, EffectiveNode home) {
		if (membership.acting().isEmpty()) {
			return fate(load, Kind.DOWN, List.of(), membership.now(), membership.partitions().isEmpty() ? NO_NODE : NO_QUORUM);
		}
		if (isUnmanaged(load)) {
			return fate(load, Kind.BLOCKED, List.of(), membership.now(), UNMANAGED);
		}
		if (!membership.isWrittenOff(home)) {
			return fate(load, Kind.BLOCKED, List.of(), membership.now(), unfenced(List.of(home)));
		}
		return start(load, Kind.MOVED, n -> true, Span.NONE, "");
	}

	/** Of a service on a remote or guest node. It outlasts a move of the connection, but not a restart of the guest. */
	private Fate remote(Load load, EffectiveNode home) {
		Schedule schedule = workloads.schedule().orElseThrow();
		Transition known = transition.orElseThrow();
		EffectiveNode host = schedule.host(schedule.before, home).orElseThrow();
		Fate stays = fate(load, Kind.UNAFFECTED, List.of(home), 0, "");
		boolean alive = known.survives(home, membership.partitionOf(host));
		if (membership.acting().isEmpty()) {
			boolean isLeftAlone = failover.noQuorum() == Failover.NoQuorum.FREEZE || isUnmanaged(load);
			return alive && isLeftAlone && !membership.partitions().isEmpty() ? stays : orphaned(load, host);
		}
		List<EffectiveNode> partition = membership.acting().getFirst();
		if (isUnmanaged(load) || !membership.unclean(partition.getFirst()).isEmpty()) {
			return alive ? stays : fate(load, Kind.BLOCKED, List.of(), membership.now(),
					isUnmanaged(load) ? UNMANAGED : unfenced(membership.unclean(partition.getFirst())));
		}
		Optional<String> why = known.reboot(home, partition).or(() -> known.restart(load, partition));
		return why.isEmpty() && known.target(load, partition).orElse(null) == home ? stays
				: start(load, Kind.MOVED, partition::contains,
						why.isEmpty() ? Span.NONE : failover.start(load.service()),
						why.orElse(""));
	}

	private Fate running(Load load, EffectiveNode home) {
		List<EffectiveNode> partition = membership.partitionOf(home);
		boolean acts = membership.acting().contains(partition);
		boolean stops = !acts && failover.noQuorum() == Failover.NoQuorum.STOP && !isUnmanaged(load);
		boolean othersAct = membership.acting().stream().anyMatch(p -> !p.equals(partition));
		if (othersAct && membership.isWrittenOff(home)) {
			Fate copy = start(load, Kind.MOVED, n -> !partition.contains(n), Span.NONE, "");
			if (stops) {
				return copy;
			}
			if (!copy.on().isEmpty()) {
				return fate(load, Kind.TWICE, List.of(home, copy.on().getFirst()), copy.atMillis(), home.name().value() + " was not switched off");
			}
		}
		if (stops) {
			return othersAct ? fate(load, Kind.BLOCKED, List.of(), membership.now(), "it is stopped without quorum, and " + unfenced(List.of(home)))
					: fate(load, Kind.DOWN, List.of(), membership.now(), NO_QUORUM);
		}
		return storageTrouble(load, home).or(() -> rescheduled(load, home)).or(() -> networkTrouble(load, home)).orElseGet(() -> {
			boolean waited = load.locks() && membership.lostAt().isPresent() || mirrors.of(load).stream().anyMatch(m -> m.freezes() && !m.isWhole());
			long until = membership.now() > 0 ? membership.now() : mirrors.of(load).stream().mapToLong(m -> m.detection().millis()).max().orElse(0);
			return fate(load, waited ? Kind.PAUSED : Kind.UNAFFECTED, List.of(home), waited ? until : 0, "");
		});
	}

	private Optional<Fate> storageTrouble(Load load, EffectiveNode home) {
		if (load.locks() && !membership.unclean(home).isEmpty()) {
			return Optional.of(fate(load, Kind.BLOCKED, List.of(home), membership.now(), "dlm grants no locks while " + unfenced(membership.unclean(home))));
		}
		Optional<String> cutOff = lostServer(load, home);
		if (cutOff.isPresent()) {
			return Optional.of(fate(load, Kind.BLOCKED, List.of(home), 0, cutOff.get() + ", so its I/O hangs"));
		}
		return switch (access(load, home)) {
			case OK, OUTDATED -> Optional.empty();
			case FROZEN -> Optional.of(fate(load, Kind.BLOCKED, List.of(home), membership.now(), "DRBD's I/O is frozen"));
			case NO_QUORUM -> Optional.of(start(load, Kind.MOVED, n -> n != home, DEMOTION, "DRBD has no quorum on " + home.name().value()));
			case IO_ERRORS, NO_DATA -> Optional.of(fate(load, Kind.DOWN, List.of(), membership.now(), "the disk returns I/O errors, which the cluster does not check for"));
		};
	}

	private Optional<Fate> networkTrouble(Load load, EffectiveNode home) {
		return load.networks().entrySet().stream().filter(n -> !rack.isAttached(home, n.getKey())).max(Comparator.comparing(n -> n.getValue().isPresent())).map(network -> {
			String why = Phrases.noLink(home, network.getKey());
			// With a CIB, the scheduler has already moved what it can.
			return network.getValue().filter(check -> transition.isEmpty())
					.map(check -> start(load, Kind.MOVED, n -> n != home, check, why))
					.orElseGet(() -> fate(load, Kind.UNREACHABLE, List.of(home), 0,
							why + (network.getValue().isPresent() ? "" : remedy(load))));
		});
	}

	private String remedy(Load load) {
		if (!load.isOfService() || load.service().isStated()) {
			return ", and no rule moves it for that";
		}
		if (Settings.find(load.service().design(), "ping").isPresent()) {
			return "";
		}
		return load.service().isVm() ? ", which the cluster does not check for" : ", which the cluster checks only with 'monitor-link yes' on the address";
	}

	/** On the best node that can take it, after a wait. */
	private Fate start(Load load, Kind kind, Predicate<EffectiveNode> allowed, Span wait, String why) {
		List<EffectiveNode> members = membership.acting().stream().flatMap(List::stream).filter(allowed).filter(n -> !hasRival(load, n)).toList();
		Optional<List<EffectiveNode>> partition = membership.acting().stream()
				.filter(p -> transition.isPresent() && p.stream().anyMatch(allowed)).findFirst();
		List<EffectiveNode> best = transition.isPresent()
				? partition.flatMap(p -> transition.get().target(load, p)).filter(allowed.or(Schedule::isRemote))
						.filter(n -> n == workloads.home(load).orElse(null) && kind != Kind.STARTED
								|| obstacle(load, n).isEmpty()).stream().toList()
				: Workloads.best(load, n -> members.contains(n) && obstacle(load, n).isEmpty(), busy);
		long at = membership.now() + wait.millis();
		if (best.isEmpty()) {
			Optional<EffectiveNode> next = Workloads.best(load, members::contains, busy).stream().findFirst();
			boolean waits = next.filter(n -> access(load, n) == Access.FROZEN || isLocked(load, n)).isPresent();
			return fate(load, waits ? Kind.BLOCKED : Kind.DOWN, List.of(), at, next.flatMap(n -> obstacle(load, n))
					.or(() -> Optional.of(why).filter(given -> !given.isEmpty()))
					.or(() -> partition.flatMap(p -> transition.get().lack(load, p))).orElse("no other node may run it"));
		}
		busy.add(best.getFirst());
		moved.put(load, best.getFirst());
		Span start = failover.start(load.service());
		Optional<EffectiveNetwork> missing = load.networks().keySet().stream()
				.filter(n -> !Schedule.isRemote(best.getFirst()) && !rack.isAttached(best.getFirst(), n)).findFirst();
		Fate fate = fate(load, missing.isPresent() ? Kind.UNREACHABLE : kind, best, at + start.millis(), missing.map(n -> Phrases.noLink(best.getFirst(), n)).orElse(why));
		spans.put(fate, List.of(wait, start));
		return fate;
	}

	/** Whether a node runs something that this must never share one with. */
	private boolean hasRival(Load load, EffectiveNode node) {
		List<EffectiveService> rivals = transition.isPresent() ? List.of() : cluster.services().rivals(load.service());
		return !rivals.isEmpty() && workloads.all().stream().filter(other -> rivals.stream().anyMatch(rival -> rival == other.service()))
				.anyMatch(other -> moved.getOrDefault(other, workloads.home(other).orElse(null)) == node);
	}

	/** Why a service cannot start on a node. */
	Optional<String> obstacle(Load load, EffectiveNode node) {
		if (Schedule.isRemote(node)) {
			return Optional.empty();
		}
		String name = node.name().value();
		if (!load.withDisks().contains(node) || load.localData() && workloads.home(load).orElse(node) != node) {
			return Optional.of(name + " does not have the disks");
		}
		if (isLocked(load, node)) {
			return Optional.of("dlm grants no locks while " + unfenced(membership.unclean(node)));
		}
		return switch (access(load, node)) {
			case OK -> lostServer(load, node).or(() -> load.networks().entrySet().stream().filter(n -> n.getValue().isPresent() && !rack.isAttached(node, n.getKey())).findFirst()
					.map(n -> Phrases.noLink(node, n.getKey())));
			case FROZEN -> Optional.of("DRBD's I/O is frozen on " + name);
			case NO_QUORUM -> Optional.of("DRBD has no quorum on " + name);
			case OUTDATED -> Optional.of("the copy on " + name + " is outdated");
			case IO_ERRORS, NO_DATA -> Optional.of(name + " has no working copy of the data");
		};
	}

	private Optional<String> lostServer(Load load, EffectiveNode node) {
		return load.mounts().stream().filter(m -> !rack.reaches(node, m.server(cluster))).findFirst().map(m -> node.name().value() + " cannot reach the file server " + m.value("host"));
	}

	/** Starting needs locks also where running does not: to activate a shared volume, or to read a guest's definition. */
	private boolean isLocked(Load load, EffectiveNode node) {
		StorageStart storage = cluster.storageStart();
		return !membership.unclean(node).isEmpty() && (load.locks()
				|| load.isOfService() && storage.neededBy(load.service()).contains(storage.volumeLocks()));
	}

	private Access access(Load load, EffectiveNode node) {
		if (load.devices().stream().anyMatch(d -> rack.disks().isLost(node, d))) {
			return Access.NO_DATA;
		}
		return mirrors.of(load).stream().map(m -> m.access(node)).max(Comparator.naturalOrder()).orElse(Access.OK);
	}

	/** A service goes down and restarts with the one that it depends on, unless the dependency is soft. */
	private List<Fate> withDependencies(List<Fate> fates) {
		List<Fate> all = new ArrayList<>(fates);
		for (boolean changed = true; changed;) {
			changed = false;
			for (int i = 0; i < all.size(); i++) {
				Fate fate = all.get(i);
				Optional<Fate> followed = fate.service().parameter("depend").filter(d -> !fate.on().isEmpty() && !isSoft(fate.service()))
						.flatMap(d -> all.stream().filter(f -> f.service().id().equals(d.value().value())).findFirst()).flatMap(first -> following(fate, first))
						.or(() -> stranded(fate));
				if (followed.isPresent()) {
					all.set(i, followed.get());
					changed = true;
				}
			}
		}
		return List.copyOf(all);
	}

	private Optional<Fate> following(Fate fate, Fate first) {
		String why = "it depends on " + first.name();
		if (transition.isPresent() && first.kind() != Kind.BLOCKED) {
			// The scheduler has seen to it.
			return Optional.empty();
		}
		if (first.on().isEmpty()) {
			return Optional.of(new Fate(fate.service(), first.kind(), fate.from(), List.of(), first.atMillis(), why));
		}
		Span start = failover.start(fate.service());
		boolean bothStart = fate.kind() == first.kind() && (fate.kind() == Kind.MOVED || fate.kind() == Kind.STARTED);
		if (cluster.services().dependsOnItself(fate.service())
				|| (bothStart ? fate.atMillis() >= first.atMillis() + start.millis() : first.kind() != Kind.MOVED || fate.kind().compareTo(Kind.MOVED) >= 0)) {
			return Optional.empty();
		}
		Fate restarted = new Fate(fate.service(), first.kind(), fate.from(), fate.on(), first.atMillis() + start.millis(), why);
		spans.put(restarted, List.of(start));
		return Optional.of(restarted);
	}

	/** Its dependency has no fate of its own if it only starts one node's storage. */
	private Optional<Fate> stranded(Fate fate) {
		return cluster.services().dependency(fate.service()).filter(first -> transition.isEmpty() && !fate.on().isEmpty())
				.filter(first -> cluster.services().dependsOnItself(fate.service()) || !isSoft(fate.service()) && first.nodes().stream().noneMatch(rack::isRunning))
				.map(first -> new Fate(fate.service(), Kind.DOWN, fate.from(), List.of(), fate.atMillis(), "it depends on " + first.name().value()));
	}

	private static boolean isSoft(EffectiveService service) {
		return Settings.text(service.design(), "depend-mode").filter(m -> m.value().equals("soft")).isPresent();
	}

	private static String unfenced(List<EffectiveNode> nodes) {
		return Phrases.nodes(nodes) + Phrases.verb(nodes, "is", "are") + " not fenced";
	}

	private Fate fate(Load load, Kind kind, List<EffectiveNode> on, long at, String why) {
		return new Fate(load.service(), kind, workloads.home(load), on, at, why);
	}
}
