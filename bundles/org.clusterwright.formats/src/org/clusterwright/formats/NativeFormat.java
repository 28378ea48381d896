package org.clusterwright.formats;

import java.util.List;
import java.util.Optional;
import org.clusterwright.model.effective.EffectiveCluster;

/** One native format: what a cluster becomes in it. Pure and deterministic: no clock, host name, random or locale. */
public interface NativeFormat {
	/** The files of a design without errors, cluster-wide ones once, in a stable order. */
	List<NativeFile> generate(EffectiveCluster cluster);

	/** The file that the node of this name gets at a path, if this format generates it. */
	default Optional<NativeFile> file(EffectiveCluster cluster, String node, NativePath path) {
		return generate(cluster).stream().filter(f -> f.path().equals(path) && f.node().map(n -> n.name().value().equals(node)).orElse(true)).findFirst();
	}
}
