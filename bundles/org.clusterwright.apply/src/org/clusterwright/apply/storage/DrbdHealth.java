package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.step.Precondition;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.text.WordList;

/** Whether the DRBD resources that Pacemaker runs are in sync, and agree with their files. */
record DrbdHealth(StorageSite site) {
	/** How many of its hosts have a disk. */
	static long copies(ReplicatedResource resource) {
		return resource.hosts().stream().filter(host -> !host.isDiskless()).count();
	}

	/** A shell test. drbdadm prints the states of all hosts, and DUnknown for one that is not connected. */
	static String isInSync(ReplicatedResource resource) {
		String states = "states=$(drbdadm dstate " + quote(resource.name().value()) + ") && ";
		String each = "echo \"$states\" | tr / '\\n' | grep ";
		// A host that has lost its disk is Diskless like a tiebreaker, so the copies are counted.
		return states + "! " + each + "-Evx " + (copies(resource) == resource.hosts().size() ? "UpToDate"
				: "'UpToDate|Diskless' && [ \"$(" + each + "-cx UpToDate)\" = "
						+ copies(resource) * resource.volumes().size() + " ]");
	}

	/** That the resources can do without a host. One that has stopped them already takes nothing away. */
	List<Precondition> otherCopiesAreCurrent(String uname, boolean runsCluster) {
		List<Precondition> conditions = new ArrayList<>();
		for (ReplicatedResource resource : running()) {
			Optional<DrbdMove> move = site.moves().stream().filter(one -> one.resource() == resource).findFirst();
			List<ReplicaHost> hosts = move.map(DrbdMove::staying).orElse(resource.hosts());
			boolean isHost = move.filter(one -> one.gone().contains(uname)).isPresent() || hosts.stream()
					.anyMatch(host -> is(host, uname)
							&& (runsCluster || site.on(host.node()).drbd().isUp(resource.name().value())));
			if (isHost) {
				conditions.add(otherCopiesAreCurrent(resource.name().value(), hosts, uname));
			}
		}
		return conditions;
	}

	private static boolean is(ReplicaHost host, String uname) {
		return host.node().uname().value().equals(uname);
	}

	private static Precondition otherCopiesAreCurrent(String name, List<ReplicaHost> hosts, String uname) {
		List<String> others = DrbdMove.names(hosts.stream().filter(host -> !is(host, uname)).toList());
		List<String> diskless = DrbdMove.names(hosts.stream().filter(ReplicaHost::isDiskless).toList());
		return new StorageCondition("the DRBD resource " + name + " is current on " + WordList.of(others),
				DrbdMove.names(hosts), (node, storage) -> {
					NodeDrbd drbd = storage.drbd();
					String state;
					if (!others.contains(node.name())) {
						// Without a connection, each side may call its own copy up to date.
						state = drbd.isUp(name) && !drbd.isConnected(name) ? "not connected" : "";
					} else if (!drbd.isUp(name)) {
						state = "down";
					} else {
						state = drbd.isUpToDate(name) || diskless.contains(node.name()) && !diskless.containsAll(others)
								? "" : "not up to date";
					}
					return Optional.of("The DRBD resource " + name + " is " + state + " on " + node.name() + ", so "
							+ uname + " may have the only current copy. End any standby, wait until it is in sync, "
							+ "and apply again.").filter(sentence -> !state.isEmpty());
				});
	}

	/** Those that are up on any node. One that is stopped everywhere has nothing to keep in sync. */
	List<ReplicatedResource> running() {
		return site.runbook().replicated().stream().filter(resource -> site.managed().hasDrbd(resource.name().value())
				&& DrbdLayer.nodes(resource).stream().anyMatch(n -> site.on(n).drbd().isUp(resource.name().value())))
				.toList();
	}

	boolean hasStandAlone() {
		return running().stream().anyMatch(resource -> DrbdLayer.nodes(resource).stream()
				.anyMatch(node -> site.on(node).drbd().isStandAlone(resource.name().value())));
	}

	/** A sentence for each resource that is not in sync. */
	List<String> faults() {
		List<String> faults = new ArrayList<>();
		// DrbdMoveCheck judges the others, whose new copy cannot be in sync yet.
		for (ReplicatedResource resource : running().stream().filter(other -> !site.isMoving(other)).toList()) {
			String name = resource.name().value();
			List<String> states = new ArrayList<>();
			for (ReplicaHost host : resource.hosts()) {
				NodeDrbd drbd = site.on(host.node()).drbd();
				String state = !drbd.isUp(name) ? "down" : drbd.isStandAlone(name) ? "StandAlone"
						: !drbd.isConnected(name) ? "not connected"
								: host.isDiskless() || drbd.isUpToDate(name) ? "" : "not up to date";
				if (!state.isEmpty()) {
					states.add(state + " on " + StorageSite.name(host.node()));
				}
			}
			if (!states.isEmpty()) {
				faults.add("The DRBD resource " + name + " is " + String.join(" and ", states) + ".");
			}
		}
		return faults;
	}

	/** A sentence for each resource and node where the kernel has other settings than the files. */
	List<String> differences() {
		List<String> differences = new ArrayList<>();
		for (ReplicatedResource resource : site.runbook().replicated()) {
			String name = resource.name().value();
			for (EffectiveNode node : DrbdLayer.nodes(resource)) {
				NodeDrbd drbd = site.on(node).drbd();
				if (drbd.isUp(name) && !drbd.adjustments(name).isEmpty()) {
					differences.add("On " + StorageSite.name(node) + ", the DRBD resource " + name + " runs with other "
							+ "settings than its files have (" + String.join(", ", drbd.adjustments(name)) + ").");
				}
			}
		}
		return differences;
	}
}
