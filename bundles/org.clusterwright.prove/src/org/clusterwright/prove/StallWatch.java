package org.clusterwright.prove;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Notices when this machine is too busy to run a thread on time, or was suspended. Nodes that get no processor look dead to each other. */
final class StallWatch implements AutoCloseable {
	private static final long TICK_MILLIS = 100;

	private record Stall(long ended, long millis) {
	}

	private final List<Stall> stalls = new CopyOnWriteArrayList<>();
	private final Thread thread = Thread.ofPlatform().daemon().name("stall watch").unstarted(this::watch);
	private volatile long last = System.currentTimeMillis();

	StallWatch() {
		thread.start();
	}

	private void watch() {
		try {
			while (true) {
				Thread.sleep(TICK_MILLIS);
				long now = System.currentTimeMillis();
				if (now - last > 3 * TICK_MILLIS) {
					stalls.add(new Stall(now, now - last - TICK_MILLIS));
				}
				last = now;
			}
		} catch (InterruptedException e) {
			// Closed.
		}
	}

	/** In milliseconds; includes a stall that has not ended yet. */
	long longestSince(long begun) {
		long current = System.currentTimeMillis() - last - TICK_MILLIS;
		return Math.max(current, stalls.stream().filter(s -> s.ended() >= begun).mapToLong(Stall::millis).max().orElse(0));
	}

	@Override
	public void close() {
		thread.interrupt();
	}
}
