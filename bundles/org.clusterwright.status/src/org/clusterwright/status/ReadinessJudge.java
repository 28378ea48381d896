package org.clusterwright.status;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.status.Judgement.Thing;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readiness.NodeReadiness;
import org.clusterwright.status.readiness.Readiness;
import org.clusterwright.status.readiness.Readiness.Gap;
import org.clusterwright.status.state.ResourceState;

/** Tells what the nodes' own answers mean for the cluster as it is now, which may be minutes later. */
record ReadinessJudge(ClusterStatus status) {
	/** As the scripts say it. */
	private static final String OTHER_PASSWORD = " another password than on ";

	private record Group(Concern concern, String words) {
	}

	void judge(Judgements found) {
		for (NodeState state : status.nodes()) {
			NodeReadiness answer = status.readiness().nodes().get(state.name());
			if (state.answers() && answer != null && answer.problem().isEmpty()) {
				judge(state.name(), answer, found);
			}
		}
		for (DeadUnit dead : deadUnits()) {
			found.add(Concern.UNIT_DEAD, Thing.SERVICE, dead.id(), Optional.of(dead.node()), "service", dead.id(),
					"words", dead.words());
		}
	}

	private void judge(String node, NodeReadiness answer, Judgements found) {
		Map<Group, List<String>> groups = new LinkedHashMap<>();
		for (NodeReadiness.Entry entry : meantToRun(answer)) {
			for (Group group : groups(entry)) {
				groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(entry.id());
			}
		}
		groups.forEach((group, ids) -> add(found, node, group.concern(), ids, group.words()));
		for (Readiness.Remark remark : answer.machine().remarks()) {
			if (remark.is(Gap.UNASKED)) {
				add(found, node, Concern.START_UNCHECKED, List.of(), remark.words());
			} else {
				add(found, node, remark.is(Gap.LACKS) ? Concern.MACHINE_LACKS : Concern.DIFFERENCE, List.of(),
						remark.words());
			}
		}
		answer.reboot().remarks().stream().filter(remark -> remark.state() == Readiness.State.NOT_READY)
				.forEach(remark -> add(found, node, Concern.BOOT_UNSAFE, List.of(), remark.words()));
	}

	List<NodeReadiness.Entry> meantToRun(NodeReadiness answer) {
		return answer.resources().values().stream().filter(entry -> status.monitor()
				.flatMap(monitor -> monitor.member(entry.id())).filter(now -> !now.isMeantToRun()).isEmpty()).toList();
	}

	/** A fault makes all else that is said of the resource a detail. */
	private static List<Group> groups(NodeReadiness.Entry entry) {
		Readiness readiness = entry.readiness();
		if (readiness.isNotReady()) {
			return List.of(new Group(entry.isFenceDevice() ? Concern.DEVICE_UNUSABLE : Concern.CANNOT_START,
					readiness.words()));
		}
		return Stream.of(Gap.values()).filter(readiness::has).map(gap -> new Group(switch (gap) {
		case LACKS -> hasOnlyOtherPasswords(readiness) ? Concern.PASSWORD_DIFFERS : Concern.START_LACKS;
		case EXPIRES -> Concern.CERTIFICATE_EXPIRES;
		case STAYS -> Concern.ADDRESS_STAYS_STOPPED;
		case SILENT, UNASKED -> Concern.START_UNCHECKED;
		case DIFFERS -> Concern.DIFFERENCE;
		}, readiness.only(gap).words())).toList();
	}

	/** No check logs in, so the node that runs a service may be the one with the wrong password. */
	private static boolean hasOnlyOtherPasswords(Readiness readiness) {
		return readiness.only(Gap.LACKS).remarks().stream().allMatch(remark -> remark.words().contains(OTHER_PASSWORD));
	}

	private static void add(Judgements found, String node, Concern concern, List<String> ids, String words) {
		String resources = ids.isEmpty() ? "the services" : FailoverReasons.some(ids);
		boolean isNote = concern == Concern.DIFFERENCE;
		found.add(concern, Thing.CLUSTER, ids.isEmpty() ? node : ids.getFirst(), Optional.of(node), "resources",
				resources, "words", isNote && !ids.isEmpty() ? resources + ": " + words : words);
		if (isNote) {
			found.add(Concern.NODE_DIFFERS, Thing.CLUSTER, node, Optional.of(node));
		}
	}

	/** A unit that its node has seen dead, and that the cluster still lists as running there. */
	record DeadUnit(String id, String top, String node, String words, boolean isCloned) {
	}

	/** Where the cluster does not manage a resource, somebody may have stopped it on purpose. */
	List<DeadUnit> deadUnits() {
		List<DeadUnit> dead = new ArrayList<>();
		CrmMon report = status.report().filter(known -> !known.isInMaintenance()).orElse(null);
		for (CrmMon.Resource top : report == null ? List.<CrmMon.Resource>of() : report.resources()) {
			for (CrmMon.Instance one : top.instances()) {
				if (!one.isManaged() || one.isChanging() || one.isFailed()) {
					continue;
				}
				for (String node : one.nodes().stream().map(status.design()::called).toList()) {
					Optional.ofNullable(status.readiness().on(node).resources().get(one.id()))
							.flatMap(NodeReadiness.Entry::death).ifPresent(words -> dead.add(new DeadUnit(one.id(),
									top.id(), node, words, top.kind() == CrmMon.Kind.CLONE)));
				}
			}
		}
		return dead;
	}

	/** Judges the starts that would follow a node's death. With more nodes, Pacemaker may try another. */
	void judgeTakeover(String dead, SimulatedDeath death, List<String> members, FailoverReasons reasons) {
		Map<String, Set<String>> unanswered = new LinkedHashMap<>();
		for (MonitorReport.Resource top : death.after().resources()) {
			for (ResourceState resource : top.active().filter(one -> !isFenceDevice(one.id())).toList()) {
				Set<String> before = death.before().member(resource.id()).map(ResourceState::active).orElse(Set.of());
				for (String uname : resource.active()) {
					String node = status.design().called(uname);
					Optional<Readiness> answer = status.readiness().on(node).of(resource.id());
					boolean starts = !before.contains(uname);
					// A copy that runs already may take over the work of the dead node's.
					boolean takesOver = starts || before.contains(status.uname(dead));
					if (starts && answer.filter(Readiness::isNotReady).isPresent()) {
						reasons.ifDead(dead, hasOther(top.id, dead, members) ? FailoverObstacle.FIRST_CHOICE_NOT_READY
								: FailoverObstacle.NOT_READY, "node", node, "resource", resource.id(), "services",
								top.id);
					} else if (takesOver && members.contains(node)
							&& answer.filter(one -> one.has(Gap.SILENT)).isPresent()) {
						unanswered.computeIfAbsent(node, _ -> new LinkedHashSet<>()).add(top.id);
					}
				}
			}
		}
		if (status.asksReadiness()) {
			unanswered.forEach((node, services) -> addSilence(dead, node, List.copyOf(services), reasons));
		}
	}

	private boolean isFenceDevice(String id) {
		return status.monitor().stream().flatMap(monitor -> monitor.fenceDevices().stream())
				.anyMatch(one -> one.id().equals(id));
	}

	private boolean hasOther(String top, String dead, List<String> members) {
		return members.stream().filter(other -> !other.equals(dead))
				.flatMap(other -> status.readiness().on(other).of(top).stream())
				.anyMatch(answer -> !answer.isNotReady());
	}

	private void addSilence(String dead, String node, List<String> services, FailoverReasons reasons) {
		NodeReadiness answer = status.readiness().nodes().get(node);
		if (answer == null) {
			// A node that does not answer at all has a reason of its own.
			status.node(node).filter(NodeState::answers)
					.ifPresent(_ -> reasons.ifDead(dead, FailoverObstacle.NOT_ASKED_YET, "node", node));
		} else {
			reasons.ifDead(dead, FailoverObstacle.START_SILENT, "node", node, "services",
					FailoverReasons.some(services), "why",
					answer.problem().isEmpty() ? "" : " (" + answer.problem() + ")");
		}
	}

	/** Whether no survivor could use a fence device. One node logs in for all. */
	boolean isUnusable(String device, List<String> survivors) {
		List<Readiness> answers = survivors.stream().flatMap(node -> status.readiness().on(node).of(device).stream())
				.toList();
		return !answers.isEmpty() && answers.stream().allMatch(Readiness::isNotReady)
				|| logins(device).anyMatch(login -> login.state() == Readiness.State.NOT_READY);
	}

	/** Whether a login at a fence device was tried, and got no answer in time. */
	boolean isSilent(String device) {
		return logins(device).anyMatch(login -> login.is(Gap.SILENT));
	}

	private Stream<Readiness.Remark> logins(String device) {
		return status.readiness().nodes().values().stream().flatMap(node -> node.of(device).stream())
				.flatMap(answer -> answer.remarks().stream()).filter(remark -> remark.question().equals("login"));
	}
}
