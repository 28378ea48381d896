package org.clusterwright.formats.imports;

import java.util.List;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;

/** A format for network interfaces. Those that are not attached get files only for a comparison. */
public interface InterfaceFormat extends ImportableFormat {
	List<NativeFile> files(EffectiveCluster cluster, List<EffectiveInterface> further);

	@Override
	default List<NativeFile> generate(EffectiveCluster cluster) {
		return files(cluster, List.of());
	}

	@Override
	default List<NativeFile> compared(EffectiveCluster cluster) {
		return files(cluster, cluster.interfaces().unattached());
	}
}
