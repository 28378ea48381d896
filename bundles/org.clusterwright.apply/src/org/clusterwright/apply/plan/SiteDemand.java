package org.clusterwright.apply.plan;

/**
 * One thing that a design asks of the site, and that no command on a node can bring about.
 *
 * @param subject what it is about. The same thing has the same subject in every design.
 * @param value   what the design wants of it
 * @param task    what to do, and when. Demands with the same task share a sentence.
 * @param detail  follows the task, after a colon
 * @param isOnlyCorrected whether there is work only if an earlier design had another value
 */
record SiteDemand(String subject, String value, String task, String detail, boolean isOnlyCorrected) {
	/** For a detail that has the whole value. */
	static SiteDemand of(String subject, String task, String detail) {
		return new SiteDemand(subject, detail, task, detail, false);
	}

	SiteDemand onlyCorrected() {
		return new SiteDemand(subject, value, task, detail, true);
	}
}
