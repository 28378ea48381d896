package org.clusterwright.status.logs;

/** A story that is being told. */
sealed interface Trouble permits LostNode, OtherTrouble {
	/** The event belongs to it, and is no new trouble. */
	boolean goesOn(LogEvent event);

	void add(LogEvent event);

	LogStory story();

	static String after(long seconds) {
		return seconds <= 0 ? "at once" : "after " + duration(seconds);
	}

	static String duration(long seconds) {
		if (seconds < 120) {
			return seconds + " s";
		}
		return seconds < 7200 ? Math.round(seconds / 60.0) + " min" : seconds < 172_800 ? Math.round(seconds / 3600.0) + " h" : Math.round(seconds / 86_400.0) + " days";
	}
}
