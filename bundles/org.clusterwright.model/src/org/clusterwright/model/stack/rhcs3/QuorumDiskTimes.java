package org.clusterwright.model.stack.rhcs3;

import java.util.Optional;

import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.values.Counts;

/**
 * The timing of qdiskd 3.0.12, from its get_static_config_data(). {@code interval} and {@code token} are milliseconds, 0 if unreadable; the others count cycles.
 * {@code takeover} is how long it takes to replace a dead master.
 */
public record QuorumDiskTimes(long interval, long token, long tko, long takeover) {
	private static final long SECOND = 1000;
	private static final long LEAST_TOKEN = 10 * SECOND;

	public static QuorumDiskTimes of(EffectiveCluster cluster) {
		long interval = cluster.daemons().millis("quorumd", "interval");
		long token = cluster.daemons().millis("totem", "token");
		long tko = cycles(cluster, "tko").orElse(Math.max(1, (Math.max(token, LEAST_TOKEN) / SECOND - interval / SECOND) / 2));
		long up = Math.max(2, cycles(cluster, "tko-up").orElse(tko / 3));
		long upgrade = Math.max(1, cycles(cluster, "upgrade-wait").orElse(2L));
		return new QuorumDiskTimes(interval, token, tko, tko + upgrade + Math.max(tko / 2, up + 1));
	}

	private static Optional<Long> cycles(EffectiveCluster cluster, String key) {
		return cluster.quorum().disk().flatMap(d -> Settings.parsed(d, key, Counts::parse)).map(Effective::value);
	}

	/** Milliseconds until a node that has stopped writing is evicted. */
	public long eviction() {
		return interval * tko;
	}

	/** The shortest token timeout, in milliseconds, that qdisk(5) allows and with which qdiskd starts. */
	public long leastToken() {
		return Math.max(LEAST_TOKEN, Math.max(2 * eviction(), interval * takeover + SECOND));
	}
}
