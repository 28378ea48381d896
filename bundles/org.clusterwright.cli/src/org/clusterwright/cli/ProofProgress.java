package org.clusterwright.cli;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.prove.Prover;
import org.clusterwright.prove.TestResult;

/** Progress on standard error: a line for each finished test, and on a terminal a last line that says what is going on. */
final class ProofProgress implements Prover.Listener, AutoCloseable {
	private static final String ERASE_LINE = "\r\u001b[K";
	private static final int WIDTH = 78;

	private final Streams streams;
	private final int total;
	private final boolean shown;
	private int done;
	private String step = "";

	/** @param shown false if nothing takes any time */
	ProofProgress(Streams streams, int total, boolean shown) {
		this.streams = streams;
		this.total = total;
		this.shown = shown;
	}

	void begin(String design) {
		line("Proving " + design + ": " + total + (total == 1 ? " test" : " tests"));
	}

	@Override
	public synchronized void working(String next) {
		step = next;
		status();
	}

	@Override
	public synchronized void finished(TestResult result) {
		done++;
		line("[%2d/%d] %-4s %s: %s".formatted(done, total, result.test().number(), result.test().what(), result.status().label()));
	}

	private void line(String text) {
		if (shown) {
			streams.err().line((streams.progress() ? ERASE_LINE : "") + VisibleText.of(text));
			status();
		}
	}

	private void status() {
		if (streams.progress() && !step.isEmpty()) {
			String text = VisibleText.of(step) + " ...";
			streams.err().write(ERASE_LINE + text.substring(0, Math.min(WIDTH, text.length())));
		}
		streams.err().flush();
	}

	@Override
	public synchronized void close() {
		step = "";
		line("");
	}
}
