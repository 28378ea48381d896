package org.clusterwright.status.logs;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Numbers for the pairs of host and program that stand in the lines. */
final class LineNames {
	record Name(String host, String program) {
	}

	/** What comes after so many pairs has no names: no cluster has them, but a log may say anything. */
	private static final int MOST = (1 << LineBlock.NAME_BITS) - 1;
	private static final Name OTHERS = new Name("…", "…");
	private static final int CACHED = 1 << 10;

	private final Map<Name, Integer> numbers = new HashMap<>();
	private volatile Name[] names = {OTHERS};
	private volatile int count = 1;

	Name get(int number) {
		return names[number];
	}

	int count() {
		return count;
	}

	List<Name> all() {
		int known = count;
		return Arrays.asList(names).subList(1, known);
	}

	private synchronized int number(String host, String program) {
		Name name = new Name(host, program);
		Integer known = numbers.get(name);
		if (known != null || count == MOST) {
			return known == null ? 0 : known;
		}
		Name[] now = names;
		if (count == now.length) {
			now = Arrays.copyOf(now, count * 2);
		}
		now[count] = name;
		names = now;
		numbers.put(name, count);
		return count++;
	}

	/** For one reading thread, whose names are nearly always the same objects again. */
	final class Cache {
		private final String[] hosts = new String[CACHED];
		private final String[] programs = new String[CACHED];
		private final int[] known = new int[CACHED];

		int number(String host, String program) {
			int slot = (host.hashCode() * 31 + program.hashCode()) & CACHED - 1;
			if (hosts[slot] != host || programs[slot] != program) {
				known[slot] = LineNames.this.number(host, program);
				hosts[slot] = host;
				programs[slot] = program;
			}
			return known[slot];
		}
	}
}
