package org.clusterwright.core.status;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.core.readiness.NodeReadiness;
import org.clusterwright.core.readiness.Readiness;
import org.clusterwright.core.state.ResourceState;

/** Tells what the nodes' own answers mean for the cluster as it is now, which may be minutes later. */
record ReadinessJudge(ClusterStatus status) {
	private record Group(Concern concern, String words) {
	}

	void judge(Judgements found) {
		for (NodeState state : status.nodes()) {
			if (state.answers() && status.readiness().on(state.name()).problem().isEmpty()) {
				judge(state.name(), status.readiness().on(state.name()), found);
			}
		}
	}

	private void judge(String node, NodeReadiness answer, Judgements found) {
		Map<Group, List<String>> groups = new LinkedHashMap<>();
		for (NodeReadiness.Entry entry : answer.resources().values()) {
			Optional<ResourceState> now = status.monitor().flatMap(monitor -> monitor.member(entry.id()));
			if (now.filter(resource -> !resource.isMeantToRun()).isPresent()) {
				continue;
			}
			Concern concern = !entry.readiness().isNotReady() ? Concern.START_UNCHECKED
					: entry.isFenceDevice() ? Concern.DEVICE_UNUSABLE : Concern.CANNOT_START;
			if (entry.readiness().state() != Readiness.State.READY) {
				groups.computeIfAbsent(new Group(concern, entry.readiness().words()), same -> new ArrayList<>())
						.add(entry.id());
			}
		}
		groups.forEach((group, ids) -> found.add(group.concern(), Judgement.Thing.CLUSTER, ids.getFirst(),
				Optional.of(node), "resources", FailoverReasons.some(ids), "words", group.words()));
		answer.reboot().remarks().stream().filter(remark -> remark.state() == Readiness.State.NOT_READY)
				.forEach(remark -> found.add(Concern.BOOT_UNSAFE, Judgement.Thing.CLUSTER, node, Optional.of(node),
						"words", remark.words()));
	}

	/** Judges the starts that would follow a node's death. With more nodes, Pacemaker may try another. */
	void judgeTakeover(String dead, SimulatedDeath death, List<String> members, FailoverReasons reasons) {
		for (MonitorReport.Resource top : death.after().resources()) {
			for (ResourceState resource : top.active().toList()) {
				Set<String> before = death.before().member(resource.id()).map(ResourceState::active).orElse(Set.of());
				for (String uname : resource.active()) {
					String node = status.design().called(uname);
					if (!before.contains(uname) && isNotReady(node, resource.id())) {
						boolean hasOther = members.stream().filter(other -> !other.equals(dead))
								.flatMap(other -> status.readiness().on(other).of(top.id).stream())
								.anyMatch(answer -> !answer.isNotReady());
						reasons.ifDead(dead, hasOther ? FailoverObstacle.FIRST_CHOICE_NOT_READY
								: FailoverObstacle.NOT_READY, "node", node, "resource", resource.id(), "services",
								top.id);
					}
				}
			}
		}
	}

	private boolean isNotReady(String node, String id) {
		return status.readiness().on(node).of(id).filter(Readiness::isNotReady).isPresent();
	}

	/** Whether no survivor could use a fence device. One node logs in for all. */
	boolean isUnusable(String device, List<String> survivors) {
		List<Readiness> answers = survivors.stream().flatMap(node -> status.readiness().on(node).of(device).stream())
				.toList();
		return !answers.isEmpty() && answers.stream().allMatch(Readiness::isNotReady)
				|| logins(device).anyMatch(Readiness.State.NOT_READY::equals);
	}

	/** Whether a login at a fence device was tried, and got no answer in time. */
	boolean isSilent(String device) {
		return logins(device).anyMatch(Readiness.State.NOT_CHECKED::equals);
	}

	private Stream<Readiness.State> logins(String device) {
		return status.readiness().nodes().values().stream().flatMap(node -> node.of(device).stream())
				.flatMap(answer -> answer.remarks().stream()).filter(remark -> remark.question().equals("login"))
				.map(Readiness.Remark::state);
	}
}
