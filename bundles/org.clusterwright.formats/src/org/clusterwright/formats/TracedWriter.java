package org.clusterwright.formats;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;

/** Writes a text piece by piece, each with its origin. The printers of the formats write through it. */
public final class TracedWriter {
	private final StringBuilder text;
	private final List<TracedSpan> spans = new ArrayList<>();
	/** The origin of the text behind the last span. */
	private Origin open;
	/** Where the last span ends. */
	private int closed;

	public TracedWriter() {
		this(1536);
	}

	TracedWriter(int expectedLength) {
		text = new StringBuilder(expectedLength);
	}

	public TracedWriter put(Origin origin, String piece) {
		Objects.requireNonNull(origin);
		if (piece.isEmpty()) {
			return this;
		}
		if (origin != open) {
			closeSpan();
			open = origin;
		}
		text.append(piece);
		return this;
	}

	private void closeSpan() {
		if (open != null) {
			spans.add(new TracedSpan(closed, text.length(), open));
			closed = text.length();
			open = null;
		}
	}

	public TracedWriter put(Effective<?> value) {
		return put(value.origin(), String.valueOf(value.value()));
	}

	public TracedWriter line(Origin origin, String line) {
		return put(origin, line).put(origin, "\n");
	}

	public int length() {
		return text.length();
	}

	public TracedText finish() {
		closeSpan();
		return new TracedText(text.toString(), spans);
	}
}
