package org.clusterwright.remote.ui.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.practice.PracticeState.Power;
import org.clusterwright.remote.ui.practice.Practice;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;

/** Keeps the connections to a practice cluster in step with it: they are made when a node has booted, and end when the cluster does. */
final class PracticeLink {
	private final Practice practice;
	private final LiveCluster cluster;
	private final Runnable moved;
	private Optional<Path> config = Optional.empty();
	private Optional<PlannedCluster> planned = Optional.empty();
	private List<String> booted = List.of();

	/** @param moved told when the nodes are to be reached through another ssh_config, or have another design */
	PracticeLink(Practice practice, LiveCluster cluster, Runnable moved) {
		this.practice = practice;
		this.cluster = cluster;
		this.moved = moved;
	}

	static Optional<Path> config(Practice practice) {
		return practice.running().map(r -> r.cluster().sshConfig());
	}

	void update() {
		Optional<PlannedCluster> before = planned;
		planned = practice.running().map(Practice.Phase.Running::planned);
		if (!config(practice).equals(config)) {
			config = config(practice);
			booted = List.of();
			cluster.disconnect();
			moved.run();
			config.ifPresent(c -> cluster.connect());
		} else if (!planned.equals(before)) {
			moved.run();
		}
		List<String> now = practice.running().map(r -> r.state().nodes(Power.RUNNING)).orElse(List.of());
		// Sooner than the next try of a lost connection.
		cluster.nodes().stream().filter(n -> n.isWanted() && now.contains(n.name()) && !booted.contains(n.name())).forEach(LiveNode::connect);
		booted = now;
	}
}
