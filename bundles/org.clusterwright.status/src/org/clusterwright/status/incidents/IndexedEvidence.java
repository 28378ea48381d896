package org.clusterwright.status.incidents;

import java.util.BitSet;

import org.clusterwright.status.logs.EventRules;
import org.clusterwright.status.logs.LogLines;

/** Takes the evidence from an index, where reading a line's text is too slow to do for millions of them. */
public final class IndexedEvidence {
	private static final int MOST_OF_EACH = 20_000;

	private IndexedEvidence() {
	}

	/** Reads the last lines of three kinds: those that rules know, problems, and others just before an event. */
	public static LogEvidence of(LogLines lines) {
		BitSet wanted = new BitSet(lines.size());
		int known = 0;
		int problems = 0;
		int others = 0;
		long nextEvent = Long.MAX_VALUE;
		for (int i = lines.size() - 1; i >= 0; i--) {
			if (lines.isEvent(i) || lines.isStep(i)) {
				nextEvent = lines.time(i);
				wanted.set(i, known++ < MOST_OF_EACH);
			} else if (lines.severity(i).isProblem()) {
				wanted.set(i, !lines.isGap(i) && problems++ < MOST_OF_EACH);
			} else if (lines.size() <= MOST_OF_EACH || lines.time(i) >= nextEvent - LogEvidence.BEFORE_MILLIS) {
				wanted.set(i, others++ < MOST_OF_EACH);
			}
		}
		LogEvidence evidence = new LogEvidence(EventRules.ours(), Long.MAX_VALUE);
		for (int i = 0; i < lines.size(); i++) {
			if (wanted.get(i)) {
				evidence.add(lines.line(i), lines.number(i));
			} else if (!lines.isGap(i)) {
				evidence.host(lines.host(i)).add(lines.time(i), lines.program(i), lines.severity(i));
			}
		}
		return evidence;
	}
}
