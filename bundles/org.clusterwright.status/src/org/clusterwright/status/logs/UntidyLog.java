package org.clusterwright.status.logs;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import org.clusterwright.model.text.TextBytes;
import org.clusterwright.remote.BlockInput;

/**
 * A log that was saved from a terminal, pasted or converted, as plain lines of syslog. Its first lines decide whether a
 * log is one, so that the others are read at full speed.
 */
final class UntidyLog extends BlockInput {
	static final int HEAD = 8192;
	/** A shorter text may be a post, with log lines of any form anywhere in it. */
	static final int POST = 1 << 16;
	/** A longer line comes in pieces. */
	private static final int LONGEST = 1 << 16;
	private static final int MAX_PIECES = 20;

	private final Reader in;
	private final PastedLogLines lines;
	private final char lineEnd;
	private byte[] text = {};
	private int at;
	/** The line that was read to see whether it continues the one before. */
	private String ahead;

	/** @param isNamed whether the user gave it as a log; any other text without dates is not taken for one */
	UntidyLog(InputStream saved, byte[] head, boolean isNamed) {
		in = new BufferedReader(new InputStreamReader(saved, TextBytes.of(head).charset()));
		lineEnd = endsLinesWithReturn(head) ? '\r' : '\n';
		lines = new PastedLogLines(decode(head).lines().toList(), isNamed);
	}

	static boolean isOne(byte[] head, boolean isNamed) {
		// Zero bytes are dropped, which makes UTF-16 without a mark readable too.
		boolean isRecoded = TextBytes.of(head).isMarked() || head.length > 1 && head[1] == 0
				|| endsLinesWithReturn(head);
		String text = decode(head);
		isRecoded |= new String(head, StandardCharsets.UTF_8).lines().anyMatch(line -> !plain(line).equals(line));
		List<String> all = text.replace("\0", "").lines().toList();
		PastedLogLines lines = new PastedLogLines(all, isNamed);
		// The last line may be cut off.
		int count = head.length == HEAD && all.size() > 1 ? all.size() - 1 : all.size();
		for (int i = 0, offset = 0; i < count; offset += all.get(i++).length() + 1) {
			// An agent's line further down in Pacemaker's own log is read as it stands.
			if (offset > HEAD && LineForms.AGENT_FIRST.matcher(all.get(i)).lookingAt()) {
				continue;
			}
			Optional<String> tidy = lines.tidy(all.get(i));
			if (tidy.isPresent() && (isRecoded || !tidy.get().equals(all.get(i))
					|| i + 1 < count && lines.continues(all.get(i), all.get(i + 1)))) {
				return true;
			}
		}
		return false;
	}

	private static boolean endsLinesWithReturn(byte[] head) {
		String text = new String(head, StandardCharsets.ISO_8859_1);
		return text.indexOf('\n') < 0 && text.stripTrailing().indexOf('\r') >= 0;
	}

	/** Judges by what has come so far, because the rest may take hours. */
	static InputStream ofStream(BufferedInputStream stream, Predicate<byte[]> isOtherText) throws IOException {
		stream.mark(POST);
		byte[] buffer = new byte[POST];
		int count = Math.max(0, stream.read(buffer));
		byte[] head = Arrays.copyOf(buffer, count < POST ? count : HEAD);
		stream.reset();
		boolean asLog = !isOtherText.test(head) || hasLogLines(head);
		return isOne(head, asLog) ? new UntidyLog(stream, head, asLog) : stream;
	}

	static boolean hasLogLines(byte[] head) {
		return decode(head).lines().anyMatch(new LineForms()::isSurelyLogged);
	}

	static String decode(byte[] saved) {
		return plain(TextBytes.of(saved).lenient()).replaceAll("\r\r?\n|\r", "\n");
	}

	private static String plain(String saved) {
		return LineForms.withoutColors(saved).replace("\ufeff", "").replace('\u00a0', ' ');
	}

	@Override
	public int read(byte[] data, int from, int length) throws IOException {
		// The reader judges a log by its first block, so that has all the lines that have come.
		int count = readLine(data, from, length);
		for (int more = count; more > 0 && count < Math.min(length, HEAD) && (ahead != null || in.ready());) {
			more = readLine(data, from + count, length - count);
			count += Math.max(more, 0);
		}
		return count;
	}

	private int readLine(byte[] data, int from, int length) throws IOException {
		if (at == text.length) {
			String line = ahead == null ? line() : ahead;
			ahead = null;
			if (line == null) {
				return -1;
			}
			Optional<String> tidy = lines.tidy(line);
			text = ((tidy.isPresent() ? rejoined(line, tidy.get()) : line) + "\n").getBytes(StandardCharsets.UTF_8);
			at = 0;
		}
		int count = Math.min(length, text.length - at);
		System.arraycopy(text, at, data, from, count);
		at += count;
		return count;
	}

	private String rejoined(String first, String tidy) throws IOException {
		String whole = tidy;
		String last = first;
		for (int pieces = 1; pieces < MAX_PIECES && lines.mayBeWrapped() && in.ready(); pieces++) {
			String next = line();
			if (next == null || !lines.continues(last, next)) {
				ahead = next;
				break;
			}
			whole = whole.stripTrailing() + " " + LineForms.unquoted(next);
			last = next;
		}
		return whole;
	}

	/** Null at the end. */
	private String line() throws IOException {
		StringBuilder line = new StringBuilder();
		int next = in.read();
		if (next < 0) {
			return null;
		}
		for (; next >= 0 && next != lineEnd; next = line.length() < LONGEST ? in.read() : -1) {
			line.append((char) next);
		}
		boolean endsInReturn = !line.isEmpty() && line.charAt(line.length() - 1) == '\r';
		return plain(line.substring(0, line.length() - (endsInReturn ? 1 : 0))).replace("\0", "");
	}

	@Override
	public void close() throws IOException {
		in.close();
	}
}
