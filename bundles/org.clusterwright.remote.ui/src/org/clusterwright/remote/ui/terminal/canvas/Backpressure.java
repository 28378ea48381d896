package org.clusterwright.remote.ui.terminal.canvas;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.eclipse.swt.widgets.Display;

/**
 * Pauses the threads that read floods while the UI thread lags. With more floods than processors they would otherwise take turns with it, and a paint of
 * five milliseconds would last a hundred.
 */
final class Backpressure {
	/** The UI thread is pinged this often, and lags if it takes longer to answer. */
	private static final long INTERVAL_NANOS = 4_000_000;
	/** A UI thread that takes longer is busy with something else, and output must not stop for that. */
	private static final long PATIENCE_NANOS = 200_000_000;

	private record Ping(long sent, CountDownLatch answer) {
	}

	private final Display display;
	private final AtomicReference<Ping> last = new AtomicReference<>(new Ping(System.nanoTime(), new CountDownLatch(0)));

	Backpressure(Display display) {
		this.display = display;
	}

	/** Called between packets, without a lock. */
	void apply() {
		Ping ping = last.get();
		long now = System.nanoTime();
		long age = now - ping.sent();
		if (age < INTERVAL_NANOS || Display.getCurrent() != null) {
			return;
		}
		if (ping.answer().getCount() == 0) {
			Ping next = new Ping(now, new CountDownLatch(1));
			if (last.compareAndSet(ping, next) && !display.isDisposed()) {
				display.asyncExec(next.answer()::countDown);
			}
			return;
		}
		try {
			ping.answer().await(PATIENCE_NANOS - age, TimeUnit.NANOSECONDS);
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
		}
	}
}
