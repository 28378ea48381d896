package org.clusterwright.core.imports.merge;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.imports.GeneratedFacts;
import org.clusterwright.core.imports.GeneratedFacts.Generated;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;

/** What one state of a design generates. Each format is generated on first use. */
final class DesignFacts {

	record Entry(String node, String path, String key) {
	}

	private final EffectiveCluster cluster;
	private final Map<String, GeneratedFacts> byFormat = new HashMap<>();
	private Map<Entry, String> values;

	DesignFacts(Cluster design) {
		cluster = Stacks.effective(design);
	}

	EffectiveCluster cluster() {
		return cluster;
	}

	GeneratedFacts in(ImportableFormat format) {
		return byFormat.computeIfAbsent(format.id(), id -> new GeneratedFacts(format, cluster, Map.of()));
	}

	/** Every value in every file of every node. */
	Map<Entry, String> values() {
		if (values == null) {
			values = new HashMap<>();
			for (ImportableFormat format : NativeFormats.importable(cluster.stack())) {
				nodes().forEach(node -> of(format, node).forEach(g -> values.put(new Entry(node, g.file().path().text(), g.fact().key()), g.value())));
			}
		}
		return values;
	}

	boolean differsByNode(ImportableFormat format) {
		return nodes().map(node -> of(format, node).map(g -> List.of(g.fact().key(), g.value())).collect(Collectors.toSet())).distinct().count() > 1;
	}

	private Stream<Generated> of(ImportableFormat format, String node) {
		return in(format).filesOf(Optional.of(node)).flatMap(file -> in(format).in(file).stream());
	}

	private Stream<String> nodes() {
		return cluster.nodes().stream().map(n -> n.name().value());
	}
}
