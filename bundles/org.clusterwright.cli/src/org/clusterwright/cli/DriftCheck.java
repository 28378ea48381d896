package org.clusterwright.cli;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.status.live.Place;

/** Checks for drift beside {@code status}, over its connections. Whatever goes wrong only makes it "not checked". */
final class DriftCheck implements AutoCloseable {
	private static final Duration PATIENCE = Duration.ofSeconds(30);
	private static final Duration INTERVAL = Duration.ofMinutes(1);

	private final Callable<DriftVerdict> check;
	private FutureTask<DriftVerdict> task;
	private long started;
	private DriftVerdict last;

	/** The check reads the design anew, because a model is for one thread. */
	DriftCheck(ClusterLanguage language, String design, Place place, Map<String, DriftVerdict.Node> nodes) {
		check = () -> StatusVerdict.of(language, language.validate(design), place, nodes);
	}

	void start() {
		task = new FutureTask<>(check);
		started = System.nanoTime();
		Thread.ofPlatform().daemon().name("drift").start(task);
	}

	/** Waits for the check that was started, but not for long. */
	DriftVerdict await() throws InterruptedException {
		try {
			last = task.get(PATIENCE.toNanos() - (System.nanoTime() - started), TimeUnit.NANOSECONDS);
		} catch (TimeoutException e) {
			last = DriftVerdict.notChecked("no result within " + PATIENCE.toSeconds() + " s");
		} catch (ExecutionException e) {
			last = DriftVerdict.notChecked(
					e.getCause() instanceof IOException failure ? failure.getMessage() : e.getCause().toString());
		}
		return last;
	}

	/** After {@link #await}: the latest verdict, at once. It starts the next check when that is due. */
	DriftVerdict latest() throws InterruptedException {
		Duration age = Duration.ofNanos(System.nanoTime() - started);
		if (task.isDone() || age.compareTo(PATIENCE) > 0) {
			await();
		}
		if (task.isDone() && age.compareTo(INTERVAL) > 0) {
			start();
		}
		return last;
	}

	@Override
	public void close() {
		if (task != null) {
			task.cancel(true);
		}
	}
}
