package org.clusterwright.model.failure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.design.Psu;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Failover;
import org.clusterwright.model.effective.Failover.Action;
import org.clusterwright.model.effective.Failover.Run;
import org.clusterwright.model.effective.Hypervisors;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.failure.Step.Topic;
import org.clusterwright.model.fencing.FenceEffect;
import org.clusterwright.model.fencing.SharedTargets;
import org.clusterwright.model.stack.Stacks;

/** One partition's try at fencing one node: its methods in order, played through as if nobody else were fencing. */
final class Attempt {
	/** From the start of an agent until the device has accepted its command. */
	private static final long LOGIN = 1_000;
	/** From then until the power is gone. */
	static final long POWER_OFF = 2_000;

	final List<EffectiveNode> partition;
	final EffectiveNode victim;
	final List<Step> steps = new ArrayList<>();
	final List<String> unknowns = new ArrayList<>();
	final List<String> assumptions = new ArrayList<>();
	/** The nodes that it takes away, each with the time at which the device accepts the command. */
	final Map<EffectiveNode, Long> hits = new LinkedHashMap<>();

	private final EffectiveCluster cluster;
	private final Failover failover;
	private final Rack rack;
	private final List<EffectiveNode> fencers;
	private final List<String> failed = new ArrayList<>();
	private Optional<String> succeeded = Optional.empty();
	private EffectiveNode by;
	private long now;
	private long chance;
	private long waited;
	private Optional<EffectiveFenceCall> delayed = Optional.empty();
	private boolean isByWatchdog;
	private final List<EffectiveFenceCall> hitting = new ArrayList<>();

	Attempt(EffectiveCluster cluster, Rack rack, List<EffectiveNode> partition, EffectiveNode victim, long start) {
		this.cluster = cluster;
		this.failover = cluster.failover();
		this.rack = rack;
		this.partition = partition;
		this.victim = victim;
		fencers = failover.fencers(partition);
		by = fencers.getFirst();
		now = start;
		for (EffectiveFenceMethod method : worstOrder()) {
			if (succeeded.isEmpty()) {
				play(method);
			}
		}
		if (succeeded.isEmpty()) {
			giveUp();
		}
	}

	/** Where chance picks the device, the prediction must not count on luck. */
	private List<EffectiveFenceMethod> worstOrder() {
		List<EffectiveFenceMethod> methods = methods(cluster, victim);
		return failover.triesMethodsInOrder(victim) ? methods : methods.stream().sorted(Comparator.comparing(
				method -> method.calls().stream().noneMatch(call -> cluster.fenceTargets().isMisdirected(call) || effect(call) == FenceEffect.PRETENDED
						|| effect(call) == FenceEffect.UNKNOWN))).toList();
	}

	static FenceEffect effect(EffectiveFenceCall call) {
		return call.device().map(device -> FenceEffect.of(device.agent().value())).orElse(FenceEffect.NONE);
	}

	/** With {@code configure} applied. */
	static List<EffectiveFenceMethod> methods(EffectiveCluster cluster, EffectiveNode node) {
		return cluster.failover().methods(node).orElseGet(() -> cluster.fencing().methods(node));
	}

	/** Whether a partition could carry out a method. */
	static boolean works(EffectiveCluster cluster, Rack rack, List<EffectiveNode> partition, EffectiveFenceMethod method) {
		List<EffectiveNode> fencers = cluster.failover().fencers(partition);
		return !method.calls().isEmpty() && method.calls().stream().map(c -> FencePath.of(cluster, c)).allMatch(p -> fencers.stream().anyMatch(n -> p.works(rack, n)
				&& cluster.failover().mayCall(n, p.call())));
	}

	long end() {
		return now;
	}

	/** When the first node is doomed. */
	long shot() {
		return hits.values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
	}

	/** By how much random delays may put that off. */
	long chance() {
		return chance;
	}

	/** The sum of the fixed delays before the shot, in milliseconds. */
	long waited() {
		return waited;
	}

	/** The last call that has such a delay. */
	Optional<EffectiveFenceCall> delayed() {
		return delayed;
	}

	boolean isByWatchdog() {
		return isByWatchdog;
	}

	/** The calls that have hit, if all of them only take away disks. */
	List<EffectiveFenceCall> byStorage() {
		return !hits.isEmpty() && !isByWatchdog && hitting.stream().allMatch(EffectiveFenceCall::cutsStorage) ? hitting : List.of();
	}

	Fence fence() {
		Fence.Result result;
		if (hits.keySet().stream().anyMatch(n -> n != victim)) {
			result = Fence.Result.WRONG_NODE;
		} else if (succeeded.isEmpty()) {
			result = Fence.Result.FAILED;
		} else {
			result = hits.isEmpty() && rack.isPowered(victim) ? Fence.Result.NOT_OFF : Fence.Result.FENCED;
		}
		return new Fence(victim, by, succeeded, List.copyOf(failed), List.copyOf(hits.keySet()), result, now);
	}

	private void play(EffectiveFenceMethod method) {
		List<Run> runs = failover.runs(method);
		if (runs.isEmpty()) {
			return;
		}
		String name = method.name().value();
		Set<Psu> off = new HashSet<>();
		List<Span> spent = new ArrayList<>();
		for (Run run : runs) {
			FencePath path = FencePath.of(cluster, run.call());
			if (fencers.stream().noneMatch(n -> failover.mayCall(n, run.call()))) {
				// No fencer has registered the device, so nothing waits for it.
				steps.add(Timeline.step(now, Topic.FENCING, by.name().value() + " does not use " + name + ": "
						+ obstacle(path), spent, method.design()));
				failed.add(name);
				return;
			}
			delay(run);
			Optional<EffectiveNode> able = fencers.stream().filter(n -> path.works(rack, n) && failover.mayCall(n, run.call()))
					.findFirst();
			if (able.isEmpty()) {
				Span lost = failover.unanswered(run.call());
				now += lost.millis();
				spent.add(lost);
				long check = failover.checkInTheWay(run.call()).millis();
				String later = check > 0 ? "; up to " + Phrases.seconds(check) + " later if the device is being monitored just then" : "";
				steps.add(Timeline.step(now, Topic.FENCING, by.name().value() + " fails to fence " + victim.name().value() + " by " + name + ": " + obstacle(path) + later, spent, method.design()));
				failed.add(name);
				return;
			}
			by = able.get();
			carryOut(run.action(), path, off);
			spent.add(failover.answered(run));
			now += spent.getLast().millis();
		}
		succeeded = Optional.of(name);
		steps.add(Timeline.step(now, Topic.FENCING, outcome(name), spent, method.design()));
	}

	private String obstacle(FencePath path) {
		return failover.mayCall(by, path.call()) ? path.obstacle(rack, by)
				: "a location constraint bans the device from " + by.name().value();
	}

	private void delay(Run run) {
		if (run.action() == Action.ON) {
			return;
		}
		Span fixed = failover.delay(run.call());
		Span random = failover.randomDelay(run.call());
		chance += random.millis();
		if (fixed.millis() > 0 && hits.isEmpty()) {
			waited += fixed.millis();
			delayed = Optional.of(run.call());
		}
		if (fixed.millis() + random.millis() > 0) {
			now += fixed.millis();
			String most = random.millis() > 0 ? ", and may wait up to " + Phrases.seconds(random.millis()) + " more" : "";
			steps.add(Timeline.step(now, Topic.FENCING, by.name().value() + " finishes its delay before fencing " + victim.name().value() + most, List.of(fixed), run.call().design()));
		}
		if (failover.confirmsTooEarly(run.call())) {
			unknowns.add("SBD's msgwait is so short that " + victim.name().value()
					+ " may count as fenced before its watchdog has fired.");
		}
		Hazards.lateCall(cluster, run).ifPresent(timeout -> unknowns.add("Fencing " + victim.name().value() + " takes longer than " + timeout.source() + " ("
				+ Phrases.seconds(timeout.millis()) + ") and may time out."));
	}

	private void carryOut(Action action, FencePath path, Set<Psu> off) {
		if (PingedTargets.isSilent(rack, by, path.call())) {
			if (action != Action.ON) {
				steps.add(Timeline.step(now, Topic.FENCING, victim.name().value() + " does not answer ping, so "
						+ path.name() + " takes it to be off", List.of(), path.call().design()));
			}
			return;
		}
		if (action == Action.OFF || action == Action.REBOOT) {
			off.addAll(path.supplies());
			Stream<EffectiveNode> dark = path.supplies().stream().flatMap(s -> Wiring.of(cluster).owner(s).stream())
					.filter(n -> Wiring.of(cluster).feeds(n).stream().allMatch(s -> off.contains(s) || !rack.feeds(s)));
			Stream.concat(path.node().stream(), dark).filter(rack::isPowered).forEach(n -> hits.putIfAbsent(n, now + LOGIN));
			hitting.add(path.call());
			Optional<EffectiveNode> sharer = SharedTargets.of(cluster).otherUser(path.call());
			if (sharer.isPresent()) {
				unknowns.add("The fence calls for " + victim.name().value() + " and " + sharer.get().name().value()
						+ " have the same target, so " + path.name() + " may switch off the wrong machine.");
			} else if (PingedTargets.isPinged(path.call())) {
				assumptions.add("The fence device " + path.name() + " can log in to " + victim.name().value()
						+ " and reboot it.");
			} else if (rack.mayLackPath(by, path.call())) {
				unknowns.add("Some versions of the agent of " + path.name() + " cannot fence while a path to a disk is down.");
			} else if (path.call().goesThrough("keys")) {
				assumptions.add("The shared disks support SCSI-3 persistent reservations, and have the nodes' keys.");
			} else if (path.call().goesThrough("cloud")) {
				assumptions.add("The cloud's API answers, and stops " + victim.name().value()
						+ ". That can take minutes.");
			} else if (path.assumed() && Hypervisors.isAsked(path.call())) {
				assumptions.add("The fence device " + path.name() + " stops " + victim.name().value() + "."
						+ path.call().plug().map(p -> " Check that its virtual machine is " + p.value().value() + ".").orElse(""));
			} else if (path.assumed() && failover.placesByCib() && Wiring.of(cluster).supplies(victim).isEmpty()) {
				assumptions.add("The fence device " + path.name() + " stops " + victim.name().value()
						+ ". To have that checked, describe the node's BMC and power supplies.");
			} else if (path.assumed()) {
				unknowns.add("The design does not show that the call of " + path.name() + " stops " + victim.name().value() + ". Describe its BMC and power supplies.");
			}
		}
		if (action == Action.ON || action == Action.REBOOT) {
			path.supplies().forEach(off::remove);
		}
	}

	private String outcome(String method) {
		String name = victim.name().value();
		List<EffectiveNode> others = hits.keySet().stream().filter(n -> n != victim).toList();
		return switch (fence().result()) {
			case WRONG_NODE -> "Fencing " + name + " by " + method + (hits.containsKey(victim) ? " also" : "") + " switches off " + Phrases.nodes(others);
			case NOT_OFF -> "Fencing " + name + " by " + method + " reports success, but " + name + " never loses power";
			default -> by.name().value() + " has fenced " + name + " by " + method + (byStorage().isEmpty() ? "" : ", which takes away its shared disks");
		};
	}

	private void giveUp() {
		String name = victim.name().value();
		Optional<Span> watchdog = failover.watchdog().filter(wait -> failed.isEmpty()
				&& Stacks.resources(cluster).orElseThrow().fencing().waitsForWatchdog(victim.uname().value()));
		if (watchdog.isPresent()) {
			assumptions.add("SBD runs on " + name + ", and its watchdog resets it.");
			succeeded = Optional.of("watchdog");
			isByWatchdog = true;
			hits.put(victim, now);
			now += watchdog.get().millis();
			steps.add(Timeline.step(now, Topic.FENCING, name + " has been reset by its watchdog",
					List.of(watchdog.get()), victim.design()));
			return;
		}
		String text = failed.isEmpty() ? name + " has no fence method" : "No method is left to fence " + name + "; " + by.name().value() + " keeps trying";
		steps.add(Timeline.step(now, Topic.FENCING, text, List.of(), victim.design()));
	}
}
