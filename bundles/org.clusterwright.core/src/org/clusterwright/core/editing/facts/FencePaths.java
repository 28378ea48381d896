package org.clusterwright.core.editing.facts;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceCall;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.failure.FencePath;

/** In words, how a node is fenced: its methods in the order in which they are tried, each with what it calls and over which switch. */
public final class FencePaths {
	private final EffectiveCluster cluster;

	public FencePaths(EffectiveCluster cluster) {
		this.cluster = cluster;
	}

	public List<String> of(EffectiveNode node) {
		List<String> paths = new ArrayList<>();
		for (EffectiveFenceMethod method : cluster.fencing().allMethods(node)) {
			// What is switched off and on again is told once.
			Map<String, String> calls = new LinkedHashMap<>();
			for (EffectiveFenceCall call : method.calls()) {
				FencePath path = FencePath.of(cluster, call);
				call.device().ifPresent(d -> calls.putIfAbsent(target(path), over(path)));
			}
			List<String> told = new ArrayList<>();
			calls.forEach((target, over) -> told.add(target + over));
			paths.add((paths.size() + 1) + ". " + method.name().value() + ": " + (told.isEmpty() ? "no calls" : String.join(" and ", told)));
		}
		return paths;
	}

	private static String target(FencePath path) {
		return path.device().map(device -> device instanceof Bmc bmc ? "BMC " + bmc.getAddress()
				: path.name() + path.call().plug().map(p -> " outlet " + p.value().value()).orElse("")).orElse(path.name());
	}

	private static String over(FencePath path) {
		return path.device().map(p -> p.getSwitch() == null ? " (switch not specified)" : " over " + p.getSwitch().getName()).orElse("");
	}
}
