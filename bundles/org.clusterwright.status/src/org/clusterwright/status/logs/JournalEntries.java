package org.clusterwright.status.logs;

import com.google.gson.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.remote.BlockInput;

/** What journalctl writes as verbose, export, json-pretty, json-seq or json-sse, as it writes json. */
final class JournalEntries extends BlockInput {
	static final int HEAD = 512;
	private static final int LONGEST = 1 << 20;
	private static final Pattern START = Pattern.compile("__CURSOR=|__REALTIME_TIMESTAMP=|\\{\r?\n\t\"|\u001e\\{\""
			+ "|data: \\{\"|(?:-- .*\\R)*+[^\\[\\n]{20,50}\\[s=\\p{XDigit}{32};");
	/** The cursor above a verbose entry has its time, free of the reader's time zone and language. */
	private static final Pattern CURSOR = Pattern.compile("\\S[^\\[]{19,49}\\[s=.*;t=(\\p{XDigit}{1,15});.*");
	private static final Pattern FIELD = Pattern.compile("(?s)(?: {4})?([A-Z_][A-Z0-9_]*+)=(.*)");
	private static final String TIME = "__REALTIME_TIMESTAMP";
	private static final Set<String> KEPT = Set.of(TIME, "PRIORITY", "_PID", "SYSLOG_PID", "SYSLOG_IDENTIFIER", "_COMM",
			"_TRANSPORT", "_HOSTNAME", "MESSAGE");

	private final InputStream in;
	private final StringBuilder pretty = new StringBuilder();
	private JsonObject entry = new JsonObject();
	private String lastField = "";
	private byte[] text = {};
	private int at;

	/** @param in a buffered stream */
	JournalEntries(InputStream in) {
		this.in = in;
	}

	static boolean isOne(byte[] head) {
		return START.matcher(new String(head, StandardCharsets.UTF_8)).lookingAt();
	}

	@Override
	public int read(byte[] data, int from, int length) throws IOException {
		while (at == text.length) {
			Optional<String> line = line();
			String json = line.isPresent() ? take(line.get()) : finished();
			if (line.isEmpty() && json.isEmpty()) {
				return -1;
			}
			text = json.getBytes(StandardCharsets.UTF_8);
			at = 0;
		}
		int count = Math.min(length, text.length - at);
		System.arraycopy(text, at, data, from, count);
		at += count;
		return count;
	}

	private Optional<String> line() throws IOException {
		ByteArrayOutputStream line = new ByteArrayOutputStream();
		int next = in.read();
		boolean isEnd = next < 0;
		for (; next >= 0 && next != '\n' && next != '\r'; next = in.read()) {
			if (line.size() < LONGEST) {
				line.write(next);
			}
		}
		in.mark(1);
		if (next == '\r' && in.read() != '\n') {
			in.reset();
		}
		return isEnd ? Optional.empty() : Optional.of(line.toString(StandardCharsets.UTF_8).stripTrailing());
	}

	/** Returns the entry that this line completes, or nothing. */
	private String take(String line) throws IOException {
		if (line.startsWith("\u001e{") || line.startsWith("data: {")) {
			return line.substring(line.indexOf('{')) + "\n";
		}
		if (line.equals("{") || !pretty.isEmpty()) {
			return takePretty(line);
		}
		Matcher cursor = CURSOR.matcher(line);
		Matcher field = FIELD.matcher(line);
		if (field.matches()) {
			put(field.group(1), field.group(2));
		} else if (cursor.matches()) {
			String before = finished();
			put(TIME, String.valueOf(Long.parseLong(cursor.group(1), 16)));
			return before;
		} else if (line.isEmpty()) {
			return finished();
		} else if (line.matches("[A-Z_][A-Z0-9_]*+")) {
			put(line, binary());
		} else if (lastField.equals("MESSAGE") && line.startsWith(" ")) {
			String message = entry.get(lastField).getAsString();
			put(lastField, message.length() < HEAD * 16 ? message + "\n" + line.strip() : message);
		}
		return "";
	}

	private String takePretty(String line) {
		if (pretty.length() < LONGEST) {
			pretty.append(line.strip());
		}
		if (!line.equals("}")) {
			return "";
		}
		String json = pretty + "\n";
		pretty.setLength(0);
		return json;
	}

	/** The export format gives a value with control characters as its length and its bytes. */
	private String binary() throws IOException {
		byte[] size = in.readNBytes(Long.BYTES);
		long length = size.length < Long.BYTES ? 0 : ByteBuffer.wrap(size).order(ByteOrder.LITTLE_ENDIAN).getLong();
		byte[] value = in.readNBytes(Math.clamp(length, 0, LONGEST));
		in.skip(Math.max(0, length - value.length));
		in.read();
		return new String(value, StandardCharsets.UTF_8);
	}

	private void put(String name, String value) {
		lastField = name;
		if (KEPT.contains(name)) {
			entry.addProperty(name, value);
		}
	}

	private String finished() {
		String json = entry.has(TIME) ? entry + "\n" : "";
		entry = new JsonObject();
		lastField = "";
		return json;
	}

	@Override
	public void close() throws IOException {
		in.close();
	}
}
