package org.clusterwright.status.incidents;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

import org.clusterwright.status.logs.Severity;

/** When one host logged. Its silence is evidence too, and so is its logging on. */
final class HostLog {
	private static final int PAGE = 1024;
	private static final int MOST_PROGRAMS = 1000;

	/** A bit for each second with a line. */
	private final NavigableMap<Long, BitSet> pages = new TreeMap<>();
	private final Map<String, long[]> lastOrdinary = new HashMap<>();
	private long lastSecond = Long.MIN_VALUE;
	private boolean isNamed;

	void add(long time, String program, Severity severity) {
		long second = Math.floorDiv(time, 1000);
		if (second != lastSecond) {
			lastSecond = second;
			pages.computeIfAbsent(Math.floorDiv(second, PAGE), _ -> new BitSet()).set(Math.floorMod(second, PAGE));
		}
		if (!severity.isProblem() && (lastOrdinary.size() < MOST_PROGRAMS || lastOrdinary.containsKey(program))) {
			lastOrdinary.computeIfAbsent(program, _ -> new long[1])[0] = time;
		}
	}

	/** A line has named its host. Otherwise, the name may only be that of a file. */
	void setNamed() {
		isNamed = true;
	}

	boolean isNamed() {
		return isNamed;
	}

	/** The last second with a line, up to this time. */
	OptionalLong lastUntil(long time) {
		long second = Math.floorDiv(time, 1000);
		for (Map.Entry<Long, BitSet> page : pages.headMap(Math.floorDiv(second, PAGE), true).reversed().entrySet()) {
			long begin = page.getKey() * PAGE;
			int found = page.getValue().previousSetBit((int) Math.min(second - begin, PAGE));
			if (found >= 0) {
				return OptionalLong.of((begin + found) * 1000);
			}
		}
		return OptionalLong.empty();
	}

	/** Whether the program logs anything but errors and warnings after this time. */
	boolean worksAfter(String program, long time) {
		return lastOrdinary.containsKey(program) && lastOrdinary.get(program)[0] > time;
	}
}
