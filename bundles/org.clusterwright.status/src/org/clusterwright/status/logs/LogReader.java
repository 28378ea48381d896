package org.clusterwright.status.logs;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Matcher;

/** The lines of one log, one after the other. What it says is of the current line: nothing is made for each of millions of lines that nobody asks about. */
final class LogReader implements LogLine, Closeable {
	/** A longer line comes in pieces. */
	private static final int BLOCK = 1 << 16;
	/** Shorter lines are not searched for zeros, which would take as long as all the rest. */
	private static final int LONG_LINE = 256;
	private static final VarHandle EIGHT = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
	/** Daemons whose own logs have their name where syslog has the host. */
	static final Set<String> DAEMONS = Set.of("corosync", "fenced", "dlm_controld", "gfs_controld", "groupd", "qdiskd", "rgmanager", "cman");
	/** A clock that is this much behind the line before was set back; less is a line that was late. */
	private static final long SET_BACK = 10 * 60_000L;

	private final LogFile file;
	private final InputStream in;
	private final Stamp stamp;
	private final Words words;
	private final byte[] block;
	/** Where the block begins in the log. */
	private long before;
	private int filled;
	private int next;
	private int start;
	private int end;
	/** Behind the stamp; -1 in a line without one. */
	private int fields = -1;
	private long order = Long.MIN_VALUE;
	private long stampBegin;
	private long stampEnd;
	private String host;
	private String program = "";
	private boolean named;
	private final LineFields parts;
	/** For lines that name no host, or no program. */
	private String fileHost;
	private final String fileProgram;
	private boolean sampled;
	private long unread;
	private int message;
	/** As the line says it; null where it does not. */
	private Severity written;

	LogReader(LogFile file, Stamp.Zone zone, Words words) throws IOException {
		this(file, zone, words, new byte[BLOCK]);
	}

	private LogReader(LogFile file, Stamp.Zone zone, Words words, byte[] block) throws IOException {
		this.file = file;
		this.words = words;
		this.stamp = new Stamp(file.written(), zone);
		this.host = file.host();
		this.in = file.content().open();
		this.block = block;
		this.parts = new LineFields(block, words, file.host());
		this.fileHost = file.host();
		this.fileProgram = file.name().isEmpty() ? ""
				: LogOwners.baseName(file.name()).replaceFirst("(?<=.)(?:\\.|-[0-9]).*", "");
	}

	/** Reads the lines of a text, which it overwrites. */
	static LogReader over(byte[] text, Instant written, String host) throws IOException {
		LogFile file = new LogFile("", written, 0, host, InputStream::nullInputStream);
		LogReader reader = new LogReader(file, new Stamp.Zone(), new Words(), text);
		reader.filled = text.length;
		reader.sampled = true;
		return reader;
	}

	/** Reads one line again, whose time and host are known. */
	static LogReader of(byte[] line, long time, String host) {
		try {
			LogReader reader = over(line, Instant.ofEpochMilli(time), host);
			reader.parts.stopGuessingHosts();
			reader.next();
			return reader;
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}

	/** Goes to the next line; false at the end. */
	boolean next() throws IOException {
		start = next;
		int newline = newline();
		while (newline < 0 && more()) {
			newline = newline();
		}
		if (newline < 0 && start == filled) {
			next = start;
			return false;
		}
		if (!sampled) {
			sample();
		}
		end = newline < 0 ? filled : newline;
		next = newline < 0 ? filled : newline + 1;
		if (end > start && (block[start] == 0 || end - start > LONG_LINE)) {
			splitAtZeros();
		}
		if (end > start && block[end - 1] == '\r') {
			end--;
		}
		written = null;
		if (start < end && block[start] == '<') {
			readPriority();
		}
		readStamp();
		if (fields < 0) {
			message = start;
			readAgent();
			boolean continues = order != Long.MIN_VALUE && start < end && (block[start] == ' ' || block[start] == '\t');
			unread += message > start || continues || isMark() ? 0 : 1;
		} else {
			readFields();
		}
		return true;
	}

	private void sample() {
		sampled = true;
		LogSample sample = LogSample.of(Arrays.copyOf(block, Math.min(filled, UntidyLog.HEAD)), file.written());
		sample.hosts().forEach(parts::addHost);
		if (sample.isApplication()) {
			parts.stopGuessingHosts();
		}
		if (fileHost.equals(file.name()) && sample.hosts().size() == 1) {
			fileHost = sample.hosts().getFirst();
			host = fileHost;
		}
	}

	/** Whether the message is blank, or a remark of the journal or of syslog itself. */
	private boolean isMark() {
		String text = new String(block, message, end - message, StandardCharsets.ISO_8859_1).strip();
		return text.isEmpty() || text.startsWith("-- ") && text.endsWith(" --") || text.contains("last message rep");
	}

	/** How many lines so far could not be split. */
	long unread() {
		return unread;
	}

	/** An agent writes into Pacemaker's own log with its name first and the time behind it. The line gets the time of the one above. */
	private void readAgent() {
		int nameEnd = word(start);
		int bracket = start;
		while (bracket < nameEnd && block[bracket] != '[') {
			bracket++;
		}
		if (bracket == nameEnd || bracket == start || block[bracket - 1] != ')') {
			return;
		}
		Matcher agent = LineForms.AGENT_FIRST.matcher(new String(block, start, Math.min(end - start, LONG_LINE), StandardCharsets.ISO_8859_1));
		if (agent.lookingAt()) {
			program = words.text(block, start, bracket);
			parts.readMessage(start + agent.end(), end);
			message = parts.message;
			written = parts.severity;
		}
	}

	/** A power loss leaves zeros where the last lines should be, and the first line of the next boot follows them directly. */
	private void splitAtZeros() {
		while (start < end && block[start] == 0) {
			start++;
		}
		for (int at = start; at < end - 1; at++) {
			if (block[at] == 0 && block[at + 1] == 0) {
				next = at;
				end = at;
			}
		}
	}

	/** {@code <27>}: facility and severity, as syslog sends them and some write them. They are no part of the text. */
	private void readPriority() {
		int at = start + 1;
		int number = 0;
		while (at < end && at < start + 4 && block[at] >= '0' && block[at] <= '9') {
			number = number * 10 + block[at++] - '0';
		}
		if (at > start + 1 && at < end && block[at] == '>') {
			written = Severity.of(number);
			start = at + 1;
		}
	}

	/** Most lines share the second of the one before: 15 bytes that are the same need no reading. */
	private void readStamp() {
		if (end - start > 16 && block[start + 15] == ' ') {
			long begin = (long) EIGHT.get(block, start);
			long rest = (long) EIGHT.get(block, start + 7);
			if (begin == stampBegin && rest == stampEnd) {
				fields = start + 16;
				return;
			}
			stampBegin = begin;
			stampEnd = rest;
		} else {
			stampBegin = 0;
		}
		fields = stamp.read(block, start, end);
		if (fields < 0) {
			stampBegin = 0;
		} else {
			order = placed(stamp.millis(), order);
		}
	}

	/** Where a line stands among those of other logs: never before one above it, unless the clock was set back. */
	static long placed(long time, long last) {
		return time < last && time >= last - SET_BACK ? last : time;
	}

	private boolean more() throws IOException {
		System.arraycopy(block, start, block, 0, filled - start);
		before += start;
		filled -= start;
		start = 0;
		int read = filled == block.length ? 0 : in.read(block, filled, block.length - filled);
		filled += Math.max(read, 0);
		return read > 0;
	}

	private int newline() {
		int at = start;
		for (; at <= filled - 8; at += 8) {
			long differs = (long) EIGHT.get(block, at) ^ 0x0A0A0A0A0A0A0A0AL;
			long zero = differs - 0x0101010101010101L & ~differs & 0x8080808080808080L;
			if (zero != 0) {
				return at + (Long.numberOfTrailingZeros(zero) >> 3);
			}
		}
		for (; at < filled; at++) {
			if (block[at] == '\n') {
				return at;
			}
		}
		return -1;
	}

	/** Host and program; a line without a stamp keeps those of the line before, to which it belongs. */
	private void readFields() {
		parts.split(fields, end);
		named = parts.host != null;
		host = named ? parts.host : fileHost;
		program = parts.program != null ? parts.program : named ? "" : fileProgram;
		message = parts.message;
		written = parts.severity == null ? written : parts.severity;
		if (parts.program == null && parts.severity == null && !isMark()) {
			unread++;
		}
	}

	private int word(int from) {
		int at = from;
		while (at < end && block[at] != ' ') {
			at++;
		}
		return at;
	}

	@Override
	public long time() {
		return stamp.millis();
	}

	/** By which logs are merged: never before a line that stands above it in the same file. */
	long order() {
		return order;
	}

	@Override
	public boolean hasStamp() {
		return fields >= 0;
	}

	/** Behind the line, in the log. */
	long behind() {
		return before + next;
	}

	@Override
	public Severity severity() {
		return written == null ? SeverityWords.ours().of(block, message, end) : written;
	}

	LogFile file() {
		return file;
	}

	@Override
	public String host() {
		return host;
	}

	@Override
	public String program() {
		return program;
	}

	@Override
	public byte[] bytes() {
		return block;
	}

	@Override
	public int start() {
		return start;
	}

	@Override
	public int end() {
		return end;
	}

	@Override
	public int missingHost() {
		return fields >= 0 && !named ? fields : -1;
	}

	@Override
	public int message() {
		return message;
	}

	@Override
	public void close() throws IOException {
		in.close();
	}
}
