package org.clusterwright.remote.ui.logs;

import org.clusterwright.status.logs.Severity;

/**
 * A line as the list shows it. All texts are safe to show.
 *
 * @param time    empty where the line has none of its own
 * @param colour  the number of its host
 * @param marked  has a bookmark
 * @param message of a gap: what may be missing
 */
record ShownLine(Kind kind, String time, String host, int colour, String program, Severity severity, boolean marked, String message) {
	enum Kind {
		LINE, EVENT, GAP
	}

	String spoken() {
		return time + ' ' + host + ' ' + program + ": " + message;
	}
}
