package org.clusterwright.model.failure;

import java.util.List;
import java.util.OptionalLong;

import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Failover;
import org.clusterwright.model.effective.ReservationSetup;
import org.clusterwright.model.failure.Step.Topic;
import org.clusterwright.model.text.WordList;

/**
 * What becomes of a running node whose fencing has taken away only its disks.
 *
 * @param rack   before the fencing
 * @param acting the partitions that keep their services
 */
record StorageFencing(EffectiveCluster cluster, Rack rack, Workloads workloads, Timeline timeline,
		List<List<EffectiveNode>> acting) {
	void tell(Attempt attempt) {
		EffectiveNode victim = attempt.victim;
		List<EffectiveFenceCall> calls = attempt.byStorage();
		if (calls.isEmpty() || !attempt.hits.containsKey(victim) || !rack.isRunning(victim)) {
			return;
		}
		String name = victim.name().value();
		long at = attempt.hits.get(victim) + ReservationSetup.RESET_SECONDS * 1000;
		ReservationSetup setup = cluster.reservations();
		boolean isWatched = setup.hasWatchdog() && calls.stream().anyMatch(call -> call.goesThrough("keys"));
		boolean isBlind = !setup.disks().isEmpty()
				&& setup.disks().stream().allMatch(disk -> rack.disks().isLost(victim, disk));
		OptionalLong silence = setup.silenceSeconds(cluster.iscsi());
		if (isWatched && !isBlind) {
			timeline.add(at, Topic.FENCING, "The watchdog of " + name + " finds its key gone, and resets it",
					victim.design());
			return;
		} else if (isWatched && silence.isPresent()) {
			timeline.add(Math.max(at, silence.getAsLong() * 1000), Topic.FENCING, "The watchdog of " + name
					+ " has had no answer from the shared disks, and resets it", victim.design());
			return;
		}
		timeline.add(at, Topic.FENCING, name + " goes on running without its shared disks: no watchdog resets it",
				victim.design());
		boolean isActing = acting.stream().anyMatch(partition -> partition.contains(victim));
		if (!isActing && cluster.failover().noQuorum() == Failover.NoQuorum.STOP) {
			return;
		}
		List<String> services = workloads.all().stream().filter(load -> workloads.home(load).orElse(null) == victim)
				.filter(load -> !load.service().isVm()
						&& load.networks().keySet().stream().anyMatch(network -> rack.isAttached(victim, network)))
				.map(Workloads.Load::name).toList();
		if (!services.isEmpty()) {
			timeline.unknown(name + " goes on running after its fencing, and may keep the floating address of "
					+ WordList.of(services) + ", since no watchdog resets it.");
		}
		if (isActing && cluster.failover().placesByCib() && calls.stream().flatMap(call -> call.device().stream())
				.anyMatch(device -> AgentNeeds.facts(device.agent().value(), "key").contains("generated"))) {
			timeline.unknown(name + " is not reset, and newer versions of fence_scsi let it register its key again "
					+ "and fence the winner.");
		}
	}
}
