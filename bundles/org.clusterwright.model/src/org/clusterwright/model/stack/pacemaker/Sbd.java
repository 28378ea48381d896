package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.config.CibView;
import org.clusterwright.model.constraints.FencingProperties;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;

/** Fencing by SBD: a node resets itself through its watchdog, when told to on a shared disk or when it loses quorum. */
public final class Sbd {
	/** What pcs writes as SBD_WATCHDOG_TIMEOUT unless it is given one, in seconds. */
	public static final long DEFAULT_WATCHDOG_SECONDS = 5;
	/** corosync-qdevice(8). */
	private static final long DEFAULT_SYNC_MILLIS = 30_000;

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

	/** Whether SBD runs without a disk, so that a node resets itself only when it loses quorum. */
	public static boolean isDiskless(EffectiveCluster cluster) {
		return isUsed(cluster) && devices(cluster).isEmpty();
	}

	/** The sync_timeout of the quorum device in seconds, rounded up; absent without a device. */
	public static Optional<Long> syncSeconds(EffectiveCluster cluster) {
		return CorosyncTree.of(cluster).child("quorum").flatMap(quorum -> quorum.child("device"))
				.map(device -> device.value("sync_timeout").filter(t -> t.matches("[0-9]{1,9}")).map(Long::parseLong)
						.orElse(DEFAULT_SYNC_MILLIS))
				.map(millis -> Math.ceilDiv(millis, 1000));
	}

	/** SBD_WATCHDOG_TIMEOUT without a disk. SBD distrusts quorum if the quorum device's sync_timeout is longer. */
	public static long watchdogSeconds(EffectiveCluster cluster) {
		return DEFAULT_WATCHDOG_SECONDS + syncSeconds(cluster).orElse(0L);
	}

	/** The settings of SBD's own file that must differ from the package's. */
	public static Map<String, String> options(EffectiveCluster cluster) {
		if (isDiskless(cluster)) {
			return syncSeconds(cluster).orElse(0L) == 0 ? Map.of()
					: Map.of("SBD_WATCHDOG_TIMEOUT", String.valueOf(watchdogSeconds(cluster)));
		}
		// A virtual machine can be back before its fencing has ended.
		return cluster.nodes().stream().anyMatch(cluster.hypervisors()::isVirtual)
				&& cluster.bootServices().startsAtBoot("corosync") ? Map.of("SBD_DELAY_START", "yes") : Map.of();
	}

	/** Whether the nodes can split into halves that both lose quorum, and so all reset themselves. */
	public static boolean needsTieBreaker(EffectiveCluster cluster) {
		return cluster.nodes().size() % 2 == 0 && cluster.quorum().disk().isEmpty() && isDiskless(cluster);
	}

	/**
	 * The auto_tie_breaker that "pcs stonith sbd enable" turns on. It is not derived for two nodes, where it would
	 * replace two_node and make one of the nodes a single point of failure.
	 */
	static Optional<Effective<String>> tieBreaker(EffectiveCluster cluster) {
		if (cluster.quorum().twoNode().value() || !needsTieBreaker(cluster)) {
			return Optional.empty();
		}
		return Optional.of(Effective.derived("yes", cluster.design(), "SBD without a disk must survive an even split"));
	}

	/** Whether the watchdog alone fences a lost node. One of two nodes never loses quorum, so it would not reset itself. */
	static boolean fencesWithoutDevice(EffectiveCluster cluster) {
		return watchdogTimeout(cluster).isPresent() && !cluster.quorum().twoNode().value();
	}

	private static Optional<String> watchdogTimeout(EffectiveCluster cluster) {
		return FencingProperties.value(CibTree.view(cluster).settings("crm_config"), "stonith-watchdog-timeout").map(t -> t.value()).filter(t -> t.matches("-?[1-9].*"));
	}
}
