package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.stack.rhcs3.Rhcs3;

/** The ports of the cluster's daemons. */
final class DaemonPorts {
	private DaemonPorts() {
	}

	static List<Firewall.Opening> openings(EffectiveCluster cluster) {
		return List.of();
	}

	static Optional<String> owner(int port) {
		return new Rhcs3().portOwner(port);
	}
}
