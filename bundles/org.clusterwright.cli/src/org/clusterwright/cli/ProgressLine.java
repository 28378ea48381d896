package org.clusterwright.cli;

import org.clusterwright.practice.Progress;

/** Progress on standard error: one line that is rewritten on a terminal, and a line for each step elsewhere. */
final class ProgressLine implements Progress, AutoCloseable {
	private static final String CLEAR = "\r\u001b[K";

	private final Streams streams;
	private String step = "";

	ProgressLine(Streams streams) {
		this.streams = streams;
	}

	@Override
	public void report(String next, int percent) {
		if (streams.progress()) {
			streams.err().write(CLEAR + "%3d%%  %s".formatted(percent, next));
		} else if (!next.equals(step)) {
			streams.err().line(next);
		}
		step = next;
		streams.err().flush();
	}

	@Override
	public void close() {
		if (streams.progress()) {
			streams.err().write(CLEAR);
			streams.err().flush();
		}
	}
}
