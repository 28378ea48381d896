package org.clusterwright.cli;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Turns Ctrl+C and SIGTERM into an interrupt of the thread that made it, and keeps the process alive until that thread has cleaned up and closed it. */
final class StopSignal implements AutoCloseable {
	private static final long PATIENCE_SECONDS = 60;

	private final CountDownLatch closed = new CountDownLatch(1);
	private final Thread hook;

	StopSignal() {
		Thread worker = Thread.currentThread();
		hook = Thread.ofPlatform().name("stop").unstarted(() -> {
			worker.interrupt();
			try {
				closed.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
			} catch (InterruptedException e) {
				// The process ends either way.
			}
		});
		Runtime.getRuntime().addShutdownHook(hook);
	}

	@Override
	public void close() {
		closed.countDown();
		try {
			Runtime.getRuntime().removeShutdownHook(hook);
		} catch (IllegalStateException e) {
			// The signal has come, and the hook is running.
		}
	}
}
