package org.clusterwright.model.stack.pacemaker;

import java.util.List;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.stack.rhcs3.Rhcs3;

/** The packages that a design needs. */
final class Packages {
	private Packages() {
	}

	static List<RequiredPackage> of(EffectiveCluster cluster, Distribution distribution) {
		return new Rhcs3().packages(cluster);
	}
}
