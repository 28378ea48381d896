package org.clusterwright.model.stack.pacemaker;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.NodeFiles;
import org.clusterwright.model.stack.rhcs3.Rhcs3;

/** The files of a node. */
final class Files {
	private Files() {
	}

	static NodeFiles of(EffectiveCluster cluster, Distribution distribution) {
		return new Rhcs3().files(cluster);
	}
}
