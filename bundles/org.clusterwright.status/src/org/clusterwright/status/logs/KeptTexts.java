package org.clusterwright.status.logs;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Keeps the files that are wanted besides the logs, such as saved status output. */
final class KeptTexts {
	private static final int MAX_BYTES = 4 << 20;
	private static final int MAX_TOTAL_BYTES = 32 << 20;

	private final BiPredicate<String, String> wanted;
	private final List<LogFiles.Text> texts = new ArrayList<>();
	private final List<String> tooLarge = new ArrayList<>();
	private int totalBytes;

	KeptTexts(BiPredicate<String, String> wanted) {
		this.wanted = wanted;
	}

	/** Returns whether the file is wanted, and leaves the stream at its start. */
	boolean offer(String name, byte[] head, BufferedInputStream content) throws IOException {
		if (!wants(name, head)) {
			return false;
		}
		content.mark(MAX_BYTES);
		keep(name, content.readNBytes(MAX_BYTES));
		content.reset();
		return true;
	}

	/** A pipe cannot be read ahead, so its text is copied on the way and kept when the pipe is closed. */
	InputStream copying(String name, InputStream pipe) {
		ByteArrayOutputStream copy = new ByteArrayOutputStream();
		return new FilterInputStream(pipe) {
			@Override
			public int read(byte[] data, int from, int length) throws IOException {
				int count = in.read(data, from, length);
				copy.write(data, from, Math.clamp(count, 0, MAX_BYTES - copy.size()));
				return count;
			}

			@Override
			public void close() throws IOException {
				byte[] bytes = copy.toByteArray();
				copy.reset();
				if (bytes.length > 0 && wants(name, bytes)) {
					keep(name, bytes);
				}
				in.close();
			}
		};
	}

	boolean wants(String name, byte[] head) {
		return wanted.test(name, UntidyLog.decode(Arrays.copyOf(head, Math.min(head.length, UntidyLog.HEAD))));
	}

	private void keep(String name, byte[] bytes) {
		// Failures stand at the end of status output, so its beginning would look healthy.
		if (bytes.length >= MAX_BYTES || totalBytes + bytes.length > MAX_TOTAL_BYTES) {
			tooLarge.add(name);
		} else {
			totalBytes += bytes.length;
			texts.add(new LogFiles.Text(name, UntidyLog.decode(bytes)));
		}
	}

	List<LogFiles.Text> all() {
		return List.copyOf(texts);
	}

	Optional<String> leftOut() {
		return tooLarge.stream().findFirst().map(name -> name
				+ (tooLarge.size() > 1 ? " and " + (tooLarge.size() - 1) + " more files were" : " was")
				+ " not read: status output and configuration are limited to 4 MiB a file, and 32 MiB in all.");
	}
}
