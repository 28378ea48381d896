package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.config.CibView;
import org.clusterwright.model.effective.EffectiveCluster;

/** Fencing by SBD: a node resets itself through its watchdog, when told to on a shared disk or when it loses quorum. */
public final class Sbd {
	private Sbd() {
	}

	public static boolean isUsed(EffectiveCluster cluster) {
		return watchdogTimeout(cluster).isPresent() || CibTree.view(cluster).fenceDevices().stream().anyMatch(d -> CibView.agent(d).endsWith(":fence_sbd"));
	}

	/** The shared disks of fence_sbd. */
	public static List<String> devices(EffectiveCluster cluster) {
		return CibTree.view(cluster).fenceDevices().stream().filter(d -> CibView.agent(d).endsWith(":fence_sbd")).flatMap(d -> CibView.parameter(d, "devices").stream())
				.flatMap(list -> Stream.of(list.split("[,;]"))).map(String::strip).filter(d -> !d.isEmpty()).distinct().toList();
	}

	/** Whether the watchdog alone fences a lost node. One of two nodes never loses quorum, so it would not reset itself. */
	static boolean fencesWithoutDevice(EffectiveCluster cluster) {
		return watchdogTimeout(cluster).isPresent() && !cluster.quorum().twoNode().value();
	}

	private static Optional<String> watchdogTimeout(EffectiveCluster cluster) {
		return Optional.ofNullable(CibTree.view(cluster).settings("crm_config").get("stonith-watchdog-timeout")).map(t -> t.value()).filter(t -> t.matches("-?[1-9].*"));
	}
}
