package org.clusterwright.model.failure;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.Failover;
import org.clusterwright.model.effective.Span;

/** Where one of a design's times undercuts another. The rules report these, and predictions that run into one say so. */
public final class Hazards {
	private Hazards() {
	}

	/** The timeout that a fence call exceeds, its delay included, even if the device answers. */
	public static Optional<Span> lateCall(EffectiveCluster cluster, Failover.Run run) {
		return cluster.failover().fenceTimeout(run.call()).filter(timeout -> longest(cluster, run) > timeout.millis());
	}

	/** In milliseconds, with a device that answers. */
	public static long longest(EffectiveCluster cluster, Failover.Run run) {
		Failover failover = cluster.failover();
		return failover.delay(run.call()).millis() + failover.randomDelay(run.call()).millis() + failover.answered(run).millis();
	}

	/** Whether corosync's only network stays on a dead link until the token is lost. */
	public static boolean isSlow(EffectiveCluster cluster, EffectiveNetwork network) {
		Wiring wiring = Wiring.of(cluster);
		return wiring.rings().equals(List.of(network)) && cluster.nodes().size() > 1 && wiring.bondFailover(network).orElse(0) >= cluster.failover().token().millis();
	}
}
