package org.clusterwright.formats.firewalls;

import java.util.List;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.model.effective.EffectiveCluster;

/** firewalld zones for the cluster's networks and a policy for its services. The node's own zones are left alone. */
public final class FirewalldZones implements NativeFormat {
	@Override
	public String id() {
		return "firewalld";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		if (!cluster.firewall().managed().value()) {
			return List.of();
		}
		RawFragments raw = new RawFragments(cluster);
		return cluster.nodes().stream().flatMap(n -> new ZonePrinter(cluster, n, raw).files().stream()).toList();
	}
}
