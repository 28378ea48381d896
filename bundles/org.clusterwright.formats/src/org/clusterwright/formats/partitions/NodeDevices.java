package org.clusterwright.formats.partitions;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.design.Block;

/** The disks or arrays of several nodes by name. One that is alike on all of them belongs to the cluster, any other to its node. */
final class NodeDevices<T> {
	record Found<T>(FoundFile file, T device) {
	}

	private final Map<String, Map<Optional<String>, Found<T>>> byName = new TreeMap<>();
	private final Set<String> nodes = new HashSet<>();

	/** @param better chooses between two descriptions from the same node */
	void add(String name, FoundFile file, T device, BinaryOperator<T> better) {
		file.node().ifPresent(nodes::add);
		byName.computeIfAbsent(name, n -> new LinkedHashMap<>()).merge(file.node(), new Found<>(file, device), (a, b) -> better.apply(a.device, b.device) == a.device ? a : b);
	}

	List<Found<T>> all() {
		return byName.values().stream().flatMap(m -> m.values().stream()).toList();
	}

	/** Hands each device to {@code write} with the block that it belongs in. */
	void place(DesignDraft draft, Function<T, Object> shape, BiConsumer<Block, Found<T>> write) {
		for (Map<Optional<String>, Found<T>> versions : byName.values()) {
			if (versions.size() >= nodes.size() && versions.values().stream().map(f -> shape.apply(f.device)).distinct().count() == 1) {
				write.accept(draft.design(), versions.values().iterator().next());
			} else {
				versions.forEach((node, found) -> write.accept(node.isPresent() ? draft.nodeOf(found.file) : draft.design(), found));
			}
		}
	}

	/** How many nodes were described. */
	int nodes() {
		return Math.max(1, nodes.size());
	}
}
