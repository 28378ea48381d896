package org.clusterwright.core.runbook;

import org.clusterwright.model.effective.Failover;

/** How long the cluster takes to notice a dead node and to begin fencing it, in milliseconds, from the design or the daemons' defaults. */
public record Timings(long token, long consensus, boolean consensusWritten, long quorumDevice, long postFailDelay) {
	public static Timings of(RunbookCluster site) {
		return site.manual().fenceLog(site).timings();
	}

	public static Timings of(Failover failover, long postFailDelay) {
		return new Timings(failover.token().millis(), failover.consensus().millis(), failover.consensus().element().isPresent(), 0, postFailDelay);
	}

	/** With a quorum device that votes this long after the failure. */
	public Timings withVoteAfter(long millis) {
		return new Timings(token, consensus, consensusWritten, Math.max(0, millis - token - consensus), postFailDelay);
	}

	/** Until the first agent is called. */
	public long untilFencing() {
		return token + consensus + quorumDevice + postFailDelay;
	}

	public static String seconds(long millis) {
		return millis % 1000 == 0 ? millis / 1000 + " s" : millis / 1000 + "." + String.format(java.util.Locale.ROOT, "%03d", millis % 1000).replaceFirst("0+$", "") + " s";
	}
}
