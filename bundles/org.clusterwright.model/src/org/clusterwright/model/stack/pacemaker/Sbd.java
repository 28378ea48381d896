package org.clusterwright.model.stack.pacemaker;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.constraints.FencingProperties;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.sbd.SbdVariable;
import org.clusterwright.model.text.CibValues;

/** Fencing by SBD: a node resets itself through its watchdog, when told to on a shared disk or when it loses quorum. */
public final class Sbd {
	/** What pcs writes as SBD_WATCHDOG_TIMEOUT unless it is given one, in seconds. */
	public static final long DEFAULT_WATCHDOG_SECONDS = 5;
	/** corosync-qdevice(8). */
	public static final long DEFAULT_SYNC_MILLIS = 30_000;

	private Sbd() {
	}

	public static boolean isUsed(EffectiveCluster cluster) {
		return cluster.daemons().section(SbdSettings.SECTION).isPresent() || watchdogTimeout(cluster).isPresent()
				|| !SbdSettings.of(cluster).devices().isEmpty();
	}

	/** The shared disks. */
	public static List<String> devices(EffectiveCluster cluster) {
		return SbdSettings.of(cluster).disks();
	}

	/** Whether SBD runs without a disk, so that a node resets itself only when it loses quorum. */
	public static boolean isDiskless(EffectiveCluster cluster) {
		return isUsed(cluster) && !SbdSettings.of(cluster).hasDisks();
	}

	/** The sync_timeout of the quorum device in seconds, rounded up; absent without a device. */
	public static Optional<Long> syncSeconds(EffectiveCluster cluster) {
		return CorosyncTree.of(cluster).child("quorum").flatMap(quorum -> quorum.child("device"))
				.map(device -> device.value("sync_timeout").filter(t -> t.matches("[0-9]{1,9}")).map(Long::parseLong)
						.orElse(DEFAULT_SYNC_MILLIS))
				.map(millis -> Math.ceilDiv(millis, 1000));
	}

	/** Until the watchdog resets a node. */
	public static long watchdogSeconds(EffectiveCluster cluster) {
		return SbdSettings.of(cluster).timeout().value();
	}

	/** The settings of SBD's own file that must differ from the package's, apart from the disks. */
	public static Map<String, String> options(EffectiveCluster cluster) {
		Map<String, String> options = new LinkedHashMap<>();
		SbdSettings.of(cluster).variables().forEach((variable, value) -> {
			if (variable != SbdVariable.SBD_DEVICE && !value.value().equals(variable.byDefault())) {
				options.put(variable.name(), value.value());
			}
		});
		return options;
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
		return FencingProperties.value(CibTree.view(cluster).settings("crm_config"), "stonith-watchdog-timeout").map(t -> t.value()).filter(CibValues::mayWaitForWatchdog);
	}
}
