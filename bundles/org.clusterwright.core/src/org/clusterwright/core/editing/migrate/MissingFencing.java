package org.clusterwright.core.editing.migrate;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceMethod;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;

/** The fence agents that the new stack does not package, and without which a node has no method left. */
final class MissingFencing {
	private MissingFencing() {
	}

	/** By the problem that reports the missing package. */
	static Map<Finding, String> agents(ParsedDesign migrated) {
		EffectiveCluster cluster = Stacks.effective(migrated.root().orElseThrow());
		Map<Finding, String> missing = new HashMap<>();
		for (Finding finding : migrated.findings()) {
			if (finding.code() == Code.NO_EQUIVALENT) {
				cluster.fencing().devices().stream().map(device -> device.agent().value())
						.filter(agent -> finding.args().getFirst().equals("The package of " + agent)).findFirst()
						.ifPresent(agent -> missing.put(finding, agent));
			}
		}
		Set<String> needed = new HashSet<>();
		for (EffectiveNode node : cluster.nodes()) {
			List<EffectiveFenceMethod> methods = cluster.fencing().methods(node);
			if (methods.stream().allMatch(method -> agents(method).anyMatch(missing::containsValue))) {
				methods.stream().flatMap(MissingFencing::agents).forEach(needed::add);
			}
		}
		missing.values().retainAll(needed);
		return missing;
	}

	private static Stream<String> agents(EffectiveFenceMethod method) {
		return method.calls().stream().flatMap(call -> call.device().stream()).map(device -> device.agent().value());
	}
}
