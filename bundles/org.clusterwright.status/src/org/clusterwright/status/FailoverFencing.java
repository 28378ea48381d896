package org.clusterwright.status;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.fencing.FenceEffect;
import org.clusterwright.model.fencing.FenceWays;
import org.clusterwright.model.fencing.StonithDevice;
import org.clusterwright.model.sbd.SbdReliance;
import org.clusterwright.model.sbd.SbdState;
import org.clusterwright.status.state.ResourceState;
import org.clusterwright.status.state.ResourceState.Trait;

/** Decides whether a dead node could be fenced. Nothing is recovered before that. */
final class FailoverFencing {
	private final ClusterStatus status;
	private final FailoverReasons reasons;
	private final List<String> members;
	private final ReadinessJudge readiness;

	FailoverFencing(ClusterStatus status, FailoverReasons reasons, List<String> members) {
		this.status = status;
		this.reasons = reasons;
		this.members = members;
		readiness = new ReadinessJudge(status);
	}

	void judge(String dead) {
		status.monitor().ifPresentOrElse(monitor -> pacemaker(monitor, dead), () -> fenceDomain(dead));
	}

	/** fenced watches only the members of its domain, and only they fence. */
	private void fenceDomain(String dead) {
		List<String> outside = status.nodes().stream()
				.filter(node -> node.answers() && node.facts().failover().outsideFenceDomain).map(NodeState::name)
				.filter(members::contains).toList();
		if (outside.contains(dead) || outside.size() == members.size() - 1) {
			reasons.ifDead(dead, FailoverObstacle.NO_FENCE_DOMAIN, "node",
					outside.contains(dead) ? dead : outside.getFirst());
		}
		reasons.note("This stack does not monitor its fence devices, so only a test shows that they work.");
	}

	private void pacemaker(MonitorReport monitor, String dead) {
		String uname = status.uname(dead);
		List<FenceEvent> history = status.fenceHistory();
		if (history.stream().anyMatch(e -> e.target().equals(dead) && !e.isUnfencing() && e.isOpenFailure(history))) {
			reasons.ifDead(dead, FailoverObstacle.FENCING_FAILED, "uname", uname);
		}
		Optional<FenceSetup> setup = FenceSetup.of(status);
		if (setup.isPresent()) {
			devices(monitor, setup.get(), dead);
		} else if (status.node(dead).flatMap(node -> node.facts().failover().death).isPresent()) {
			// Without a simulation the answer is unknown already.
			reasons.ifDead(dead, FailoverObstacle.NOT_SIMULATED, "why", " (its CIB is incomplete)");
		}
	}

	private void devices(MonitorReport monitor, FenceSetup setup, String dead) {
		String uname = status.uname(dead);
		FenceWays fencing = setup.cib().fencing();
		List<List<StonithDevice>> ways = fencing.configured(uname);
		List<String> broken = ways.stream().flatMap(List::stream).map(StonithDevice::id).distinct()
				.filter(id -> isBroken(monitor, setup, id, dead)).toList();
		String named = FailoverReasons.some(broken.stream().map(d -> d + " (" + state(monitor, d) + ")").toList());
		List<List<StonithDevice>> working = ways.stream()
				.filter(way -> way.stream().noneMatch(device -> broken.contains(device.id()))).toList();
		List<List<StonithDevice>> real = working.stream().filter(way -> FenceEffect.of(way) != FenceEffect.NONE)
				.toList();
		// Behind another way, a broken SBD is only a problem of its own.
		if (real.isEmpty() || real.getFirst().stream().anyMatch(device -> SbdReliance.isAgent(device.agent()))) {
			sbd(setup, dead);
		}
		FenceEffect effect = fencing.effect(uname, working);
		if (effect == FenceEffect.UNKNOWN && fencing.isAmbiguous(uname)) {
			reasons.ifDead(dead, FailoverObstacle.FENCE_LEVELS_UNKNOWN, "devices",
					broken.isEmpty() ? "which of several targets' levels Pacemaker takes" : named);
		} else if (effect == FenceEffect.UNKNOWN) {
			reasons.ifDead(dead, FailoverObstacle.FENCE_AGENT_UNKNOWN, "agents", FenceWays.doubtful(real));
		} else if (effect != FenceEffect.PRETENDED && setup.hasWatchdog(uname)) {
			return;
		} else if (ways.isEmpty()) {
			reasons.ifDead(dead, FailoverObstacle.NO_FENCE_DEVICE);
		} else if (effect == FenceEffect.NONE && !broken.isEmpty()) {
			reasons.ifDead(dead, FailoverObstacle.FENCE_DEVICE_DOWN, "devices", named, "device", broken.getFirst());
		} else if (effect != FenceEffect.FENCED) {
			reasons.ifDead(dead, FailoverObstacle.NO_REAL_FENCING, "agents", FenceWays.doubtful(working));
		} else {
			doubts(real, dead);
		}
	}

	private void doubts(List<List<StonithDevice>> ways, String dead) {
		if (ways.stream().allMatch(way -> way.stream().map(StonithDevice::id).anyMatch(readiness::isSilent))) {
			reasons.ifDead(dead, FailoverObstacle.FENCE_DEVICE_SILENT, "device", ways.getFirst().stream()
					.map(StonithDevice::id).filter(readiness::isSilent).findFirst().orElseThrow());
		} else if (ways.stream().allMatch(way -> way.stream().map(StonithDevice::agent)
				.anyMatch(agent -> AgentNeeds.fencesThrough(agent, "bmc")))) {
			reasons.lastingException("not after a power loss",
					"Not if a node loses all power and only its BMC can fence it: then recovery waits for you.");
		}
		if (ways.stream().allMatch(way -> way.stream()
				.anyMatch(device -> device.isAsked() && !SbdReliance.isAgent(device.agent())))) {
			reasons.note("Not checked: whether a fence device without a host list knows the nodes.");
		}
	}

	/** One of two nodes has to write the message itself, and lives on its disks alone. */
	private void sbd(FenceSetup setup, String dead) {
		for (String node : members) {
			if (node.equals(dead) || members.size() == 2 && status.node(node)
					.flatMap(other -> other.facts().failover().sbd).filter(SbdState::hasLostDisks).isPresent()) {
				setup.sbdFaults(status, node).stream().filter(SbdState.Fault::isFatal).limit(1).forEach(fault -> reasons
						.ifDead(dead, FailoverObstacle.SBD_BROKEN, "why", fault.text(), "advice", fault.advice()));
			}
		}
	}

	/**
	 * The fencer also uses a device that is merely stopped, as on a node in standby. It cannot use one that is
	 * disabled, or banned from all survivors, and one that has failed is not going to work.
	 */
	private boolean isBroken(MonitorReport monitor, FenceSetup setup, String id, String dead) {
		Optional<ResourceState> device = monitor.member(id);
		if (device.isEmpty() || !device.get().isMeantToRun() || device.get().is(Trait.FAILED)
				|| readiness.isUnusable(id, members.stream().filter(node -> !node.equals(dead)).toList())) {
			return true;
		}
		boolean hasFailed = monitor.failCounts().stream().anyMatch(count -> count.resource().equals(id));
		return hasFailed && device.get().active().isEmpty() || members.stream().filter(node -> !node.equals(dead))
				.map(status::uname).allMatch(node -> isBarred(monitor, id, node) || !setup.users().mayUse(node, id));
	}

	private static boolean isBarred(MonitorReport monitor, String id, String uname) {
		return monitor.bans().stream().anyMatch(ban -> ban.resource().equals(id) && ban.node().equals(uname))
				|| monitor.member(id).filter(device -> device.barred().contains(uname)).isPresent();
	}

	private String state(MonitorReport monitor, String id) {
		boolean hasFailed = monitor.failCounts().stream().anyMatch(count -> count.resource().equals(id))
				|| members.stream().anyMatch(node -> readiness.isUnusable(id, List.of(node)));
		return monitor.member(id).map(d -> !d.isMeantToRun() ? "disabled" : d.is(Trait.FAILED) || hasFailed
				? "failed" : "banned")
				.orElse("missing");
	}
}
