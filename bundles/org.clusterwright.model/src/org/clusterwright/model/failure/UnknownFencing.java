package org.clusterwright.model.failure;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.fencing.FenceEffect;
import org.clusterwright.model.fencing.FenceWays;
import org.clusterwright.model.fencing.StonithDevice;
import org.clusterwright.model.stack.Stacks;

/** Where fencing was not imported, is raw text or is not understood, nothing tells what follows a node's loss. */
record UnknownFencing(Optional<String> missing) {
	/** Once the design fences a node, the file was merged in or its content written by hand. */
	static UnknownFencing of(EffectiveCluster cluster) {
		return cluster.theme(UnknownFencing.class, () -> new UnknownFencing(Stream
				.of(Unimported.CIB, Unimported.CLUSTER_CONF).filter(cluster::lacks)
				.filter(_ -> cluster.nodes().stream().allMatch(node -> cluster.fencing().methods(node).isEmpty()
						&& !cluster.stack().hasConfiguredFencing(cluster, node))).findFirst().map(Unimported::advice)
				.or(() -> cluster.nodes().stream().filter(cluster.stack()::hasRawFencing).findFirst()
						.map(node -> "The fence methods of " + node.name().value() + " are raw text"))));
	}

	/** Ends a prediction at the new membership. What nodes do without quorum is in the missing file, too. */
	Prediction limit(Prediction played) {
		if (played.rack().partitions().isEmpty() || played.lostAt().isEmpty() && played.fences().isEmpty()) {
			return played;
		}
		return missing.or(() -> played.fences().stream()
				.flatMap(fence -> doubt(played.rack().cluster(), fence).stream()).findFirst())
				.map(why -> played.unknownFrom(Step.Topic.FENCING, why + ".")).orElse(played);
	}

	private static Optional<String> doubtfulSetting(EffectiveCluster cluster, FenceWays ways, String node) {
		List<StonithDevice> devices = ways.of(node).stream().flatMap(List::stream).toList();
		for (StonithDevice device : devices) {
			if (device.otherAction().isPresent()) {
				return Optional.of("With " + device.otherAction().get() + ", " + device
						+ " may report success and leave the node running");
			}
		}
		if (devices.isEmpty() && ways.waitsForWatchdog(node) && !cluster.lacks(Unimported.SBD)
				&& cluster.failover().watchdogDistrustsQuorum()) {
			return Optional.of("SBD's timeout is below the quorum device's sync timeout, so sbd never trusts quorum");
		}
		return Optional.empty();
	}

	private static Optional<String> doubt(EffectiveCluster cluster, Fence fence) {
		String name = fence.victim().name().value();
		String uname = fence.victim().uname().value();
		FenceWays ways = Stacks.resources(cluster).map(ResourceGraph::fencing).orElse(null);
		if (ways != null && ways.isAmbiguous(uname)
				&& (!fence.failedMethods().isEmpty() || ways.effect(uname, ways.of(uname)) == FenceEffect.UNKNOWN)) {
			return Optional.of("The fencing levels of several targets match " + name + ", and Pacemaker takes those of "
					+ "one by chance");
		} else if (ways != null && !ways.unreadTimes(uname).isEmpty()) {
			return Optional.of("The setting " + ways.unreadTimes(uname).getFirst());
		}
		Optional<String> ofSettings = Optional.ofNullable(ways).filter(_ -> fence.method().isPresent())
				.flatMap(known -> doubtfulSetting(cluster, known, uname));
		if (ofSettings.isPresent()) {
			return ofSettings;
		}
		for (EffectiveFenceMethod method : Attempt.methods(cluster, fence.victim())) {
			if (!fence.method().equals(Optional.of(method.name().value()))) {
				continue;
			}
			for (EffectiveFenceCall call : method.calls()) {
				String agent = call.device().map(device -> device.agent().value()).orElse("");
				if (Attempt.effect(call) == FenceEffect.UNKNOWN) {
					return Optional.of("It is not known whether and how the agent " + agent + " fences " + name);
				} else if (call.goesThrough("target") && !PingedTargets.isPinged(call)) {
					return Optional.of("The agent " + agent + " fences " + name + " only if it still reaches it");
				}
			}
		}
		return Optional.empty();
	}
}
