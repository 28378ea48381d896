package org.clusterwright.cli;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** A stream of text in UTF-8, whatever the locale. After the first failure it swallows what comes, so that a closed pipe ends nothing half way. */
final class Output extends OutputStream {
	private final OutputStream stream;
	private IOException failure;

	Output(OutputStream stream) {
		this.stream = new BufferedOutputStream(stream);
	}

	void line(String text) {
		write(text + "\n");
	}

	void write(String text) {
		write(text.getBytes(StandardCharsets.UTF_8));
	}

	@Override
	public void write(int one) {
		write(new byte[] { (byte) one });
	}

	@Override
	public void write(byte[] bytes) {
		write(bytes, 0, bytes.length);
	}

	@Override
	public void write(byte[] bytes, int from, int length) {
		if (failure != null) {
			return;
		}
		try {
			stream.write(bytes, from, length);
		} catch (IOException e) {
			failure = e;
		}
	}

	@Override
	public void flush() {
		if (failure != null) {
			return;
		}
		try {
			stream.flush();
		} catch (IOException e) {
			failure = e;
		}
	}

	/** Nobody reads any more: what has no other purpose than its output can stop. */
	boolean isClosed() {
		return failure != null;
	}

	/** What kept the output from arriving; a reader that had enough ({@code clusterwright show … | head}) is no failure. */
	Optional<IOException> failure() {
		return Optional.ofNullable(failure).filter(f -> !"Broken pipe".equals(f.getMessage()));
	}
}
