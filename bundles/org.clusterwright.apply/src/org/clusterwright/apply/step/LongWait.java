package org.clusterwright.apply.step;

import java.time.Duration;

/** Says every few seconds what holds up a wait, since the user may be able to remove that. */
public final class LongWait {
	private static final long INTERVAL = Duration.ofSeconds(6).toNanos();

	private final Site site;
	private final String node;
	private long last;

	public LongWait(Site site, String node) {
		this.site = site;
		this.node = node;
		last = site.nanoTime();
	}

	public void goesOn(String reason) {
		if (site.nanoTime() - last >= INTERVAL) {
			last = site.nanoTime();
			site.log("Still waiting for " + node + (reason.isBlank() ? "" : ": " + reason));
		}
	}
}
