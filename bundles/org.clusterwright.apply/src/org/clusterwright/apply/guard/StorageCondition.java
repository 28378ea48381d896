package org.clusterwright.apply.guard;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Precondition;

/**
 * A precondition on the storage of some nodes. It does not hold if that of any of them is unknown.
 *
 * @param fault what is wrong with a node's storage, in sentences
 */
public record StorageCondition(String text, List<String> nodes,
		BiFunction<SurveyedNode, NodeStorage, Optional<String>> fault) implements Precondition {
	@Override
	public RefusalCode code() {
		return RefusalCode.STORAGE;
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		return nodes.stream().map(name -> state.node(name).orElseThrow()).flatMap(node -> {
			NodeStorage storage = NodeStorage.of(node);
			return storage.whyUnknown(node.name()).or(() -> fault.apply(node, storage)).stream();
		}).findFirst();
	}
}
