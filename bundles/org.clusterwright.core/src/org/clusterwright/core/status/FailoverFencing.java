package org.clusterwright.core.status;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.state.ResourceState.Trait;
import org.clusterwright.core.state.ResourceState;
import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.sbd.SbdState;
import org.clusterwright.model.stack.Stacks;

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
		// Without a simulation the answer is unknown already.
		Optional<FenceSetup> setup = FenceSetup.of(status);
		if (setup.isEmpty()) {
			return;
		}
		Optional<List<List<String>>> ways = setup.get().ways(uname);
		List<String> broken = ways.map(all -> all.stream().flatMap(List::stream))
				.orElseGet(() -> monitor.fenceDevices().stream().map(ResourceState::id)).distinct()
				.filter(device -> isBroken(monitor, device, dead)).toList();
		String named = FailoverReasons.some(broken.stream().map(d -> d + " (" + state(monitor, d) + ")").toList());
		List<List<String>> working = ways.orElse(List.of()).stream()
				.filter(way -> way.stream().noneMatch(broken::contains)).toList();
		// Behind another way, a broken SBD is only a problem of its own.
		if (working.stream().limit(1).allMatch(way -> way.stream().anyMatch(setup.get()::isSbd))) {
			sbd(setup.get(), dead);
		}
		if (setup.get().hasWatchdog()) {
			return;
		}
		if (ways.isEmpty()) {
			if (!broken.isEmpty()) {
				reasons.ifDead(dead, FailoverObstacle.FENCE_LEVELS_UNKNOWN, "devices", named);
			}
		} else if (ways.get().isEmpty()) {
			reasons.ifDead(dead, FailoverObstacle.NO_FENCE_DEVICE);
		} else if (working.isEmpty()) {
			reasons.ifDead(dead, FailoverObstacle.FENCE_DEVICE_DOWN, "devices", named, "device", broken.getFirst());
		} else if (working.stream().allMatch(way -> way.stream().anyMatch(readiness::isSilent))) {
			reasons.ifDead(dead, FailoverObstacle.FENCE_DEVICE_SILENT, "device",
					working.getFirst().stream().filter(readiness::isSilent).findFirst().orElseThrow());
		} else if (working.stream().allMatch(way -> way.stream().anyMatch(device -> isBmc(monitor, device)))) {
			reasons.note("Not if a node loses all power and only its BMC can fence it: then recovery waits for you.");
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
	private boolean isBroken(MonitorReport monitor, String id, String dead) {
		Optional<ResourceState> device = monitor.member(id);
		if (device.isEmpty() || !device.get().isMeantToRun() || device.get().is(Trait.FAILED)
				|| readiness.isUnusable(id, members.stream().filter(node -> !node.equals(dead)).toList())) {
			return true;
		}
		boolean hasFailed = monitor.failCounts().stream().anyMatch(count -> count.resource().equals(id));
		return hasFailed && device.get().active().isEmpty() || members.stream().filter(node -> !node.equals(dead))
				.map(status::uname).allMatch(node -> isBarred(monitor, id, node));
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

	private boolean isBmc(MonitorReport monitor, String id) {
		return monitor.member(id).map(device -> device.agent().substring(device.agent().indexOf(':') + 1))
				.flatMap(agent -> StackName.of(status.design().stack())
						.flatMap(stack -> Stacks.named(stack).catalog().fenceAgents().of(agent)))
				.filter(FenceAgent::isOfOneMachine).isPresent();
	}
}
