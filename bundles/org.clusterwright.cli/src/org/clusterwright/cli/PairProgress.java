package org.clusterwright.cli;

import java.util.function.LongSupplier;
import org.clusterwright.core.diagram.whatif.Matrix;

/**
 * Shows on standard error how far {@code what-if --pairs} has come, if there is much to do or it takes long. A terminal
 * gets one line that is rewritten and finally erased; a file or pipe gets a line for each quarter.
 */
final class PairProgress implements Matrix.Progress {
	/** From here on the pairs take about a second. */
	private static final long MANY = 10_000;
	private static final long PATIENCE_NANOS = 5_000_000_000L;

	private final Streams streams;
	private final LongSupplier nanos;
	private final long start;
	private long shown = -1;

	PairProgress(Streams streams, LongSupplier nanos) {
		this.streams = streams;
		this.nanos = nanos;
		start = nanos.getAsLong();
	}

	@Override
	public void reached(long done, long total) {
		long step = done * (streams.progress() ? 100 : 4) / total;
		if (step == shown || total < MANY && shown < 0 && nanos.getAsLong() - start < PATIENCE_NANOS) {
			return;
		}
		shown = step;
		String text = "predicting " + total + " pairs of failures: " + done * 100 / total + "%";
		if (streams.progress()) {
			streams.err().write("\r" + (done == total ? " ".repeat(text.length()) + "\r" : text));
		} else {
			streams.note(text);
		}
		streams.err().flush();
	}
}
