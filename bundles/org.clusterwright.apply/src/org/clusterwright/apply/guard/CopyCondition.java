package org.clusterwright.apply.guard;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.step.Precondition;

/**
 * A precondition on some DRBD disks, which may depend on their peers. It does not hold if the storage of any is
 * unknown.
 *
 * @param fault what is wrong with a disk, given each node's storage by name
 */
public record CopyCondition(String text, List<CopyDisk> disks,
		BiFunction<CopyDisk, Function<String, NodeStorage>, Optional<String>> fault) implements Precondition {
	@Override
	public RefusalCode code() {
		return RefusalCode.STORAGE;
	}

	@Override
	public Optional<String> violation(ClusterState state) {
		Map<String, NodeStorage> nodes = new HashMap<>();
		for (String name : disks.stream().flatMap(disk -> CopyDisk.of(disk.resource()).stream()).map(CopyDisk::node)
				.distinct().toList()) {
			NodeStorage storage = state.node(name).map(NodeStorage::of).orElseGet(() -> new NodeStorage("", List.of()));
			if (storage.whyUnknown(name).isPresent()) {
				return storage.whyUnknown(name);
			}
			nodes.put(name, storage);
		}
		return disks.stream().flatMap(disk -> fault.apply(disk, nodes::get).stream()).findFirst();
	}
}
