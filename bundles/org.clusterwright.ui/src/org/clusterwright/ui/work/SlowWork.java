package org.clusterwright.ui.work;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

import org.clusterwright.ui.Waiting;

/** Waits for work off the UI thread whose failure is for the user to read, and not for the log. */
public final class SlowWork {
	@FunctionalInterface
	public interface Work<T> {
		T run() throws IOException;
	}

	private SlowWork() {
	}

	/** Empty if the user gave up. */
	public static <T> Optional<T> await(String task, Work<T> work) throws IOException {
		AtomicReference<IOException> failure = new AtomicReference<>();
		Optional<Optional<T>> result = Waiting.on(task, _ -> {
			try {
				return Optional.of(work.run());
			} catch (IOException e) {
				failure.set(e);
				return Optional.empty();
			}
		});
		if (result.isPresent() && failure.get() != null) {
			throw failure.get();
		}
		return result.orElse(Optional.empty());
	}
}
