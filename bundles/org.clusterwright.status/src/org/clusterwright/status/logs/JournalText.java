package org.clusterwright.status.logs;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import org.clusterwright.remote.BlockInput;
import org.clusterwright.remote.FollowedLog;

/**
 * What {@code journalctl -o json} writes, as lines of syslog with the severity in front ({@code <4>}), which only the journal keeps. Any other text stays as it is. Half a line at a lost
 * connection is dropped; it comes again.
 */
public final class JournalText extends BlockInput {
	private static final int LONGEST = 1 << 20;

	private final InputStream source;
	private final BufferedInputStream in;
	private byte[] text = {};
	private int at;
	private boolean begun;
	private boolean json;

	public JournalText(InputStream source) {
		this.source = source;
		this.in = new BufferedInputStream(source, 1 << 16);
	}

	/** See {@link FollowedLog#takeGap}. */
	boolean takeGap() {
		return source instanceof FollowedLog followed && followed.takeGap();
	}

	/** Whether a log that begins like this is one. */
	static boolean isJournal(byte[] head) {
		return head.length > 1 && head[0] == '{' && head[1] == '"';
	}

	@Override
	public int read(byte[] data, int from, int length) throws IOException {
		if (!begun) {
			in.mark(2);
			json = isJournal(in.readNBytes(2));
			in.reset();
			begun = true;
		}
		if (!json) {
			return in.read(data, from, length);
		}
		while (at == text.length) {
			byte[] line = line();
			if (line == null) {
				return -1;
			}
			text = syslog(line);
			at = 0;
		}
		int count = Math.min(length, text.length - at);
		System.arraycopy(text, at, data, from, count);
		at += count;
		return count;
	}

	private byte[] line() throws IOException {
		ByteArrayOutputStream line = new ByteArrayOutputStream(2048);
		int next = in.read();
		if (next < 0) {
			return null;
		}
		for (; next >= 0 && next != '\n'; next = in.read()) {
			if (line.size() < LONGEST) {
				line.write(next);
			}
		}
		return line.toByteArray();
	}

	private static byte[] syslog(byte[] line) {
		try {
			JsonElement parsed = JsonParser.parseString(new String(line, StandardCharsets.UTF_8));
			return parsed.isJsonObject() ? syslog(parsed.getAsJsonObject()).getBytes(StandardCharsets.UTF_8) : new byte[0];
		} catch (JsonParseException | NumberFormatException | StackOverflowError e) {
			// Half a line, or none of the journal's.
			return new byte[0];
		}
	}

	private static String syslog(JsonObject entry) {
		long micros = Long.parseLong(text(entry, "__REALTIME_TIMESTAMP"));
		Instant time = Instant.ofEpochSecond(Math.floorDiv(micros, 1_000_000L), Math.floorMod(micros, 1_000_000L) * 1000);
		String priority = text(entry, "PRIORITY");
		String pid = text(entry, "_PID").isEmpty() ? text(entry, "SYSLOG_PID") : text(entry, "_PID");
		String program = text(entry, "SYSLOG_IDENTIFIER").isEmpty() ? text(entry, "_COMM") : text(entry, "SYSLOG_IDENTIFIER");
		boolean kernel = text(entry, "_TRANSPORT").equals("kernel");
		String from = (priority.matches("[0-7]") ? "<" + priority + ">" : "") + DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time.atZone(ZoneId.systemDefault()).toOffsetDateTime()) + " "
				+ word(text(entry, "_HOSTNAME")) + " " + word(program) + (kernel || pid.isEmpty() ? "" : "[" + word(pid) + "]") + ": ";
		// The other lines of a message belong to the first, and must not look like new ones.
		return from + LineForms.withoutColors(text(entry, "MESSAGE")).replace('\u00a0', ' ').stripTrailing().replace("\r", "").replace("\n", "\n  ") + "\n";
	}

	/** Names are one word; somebody else wrote them. */
	private static String word(String name) {
		return name.isEmpty() ? "-" : name.replaceAll("[\\s\\[\\]:]", "_");
	}

	/** A field may be there more than once, and is a list of bytes where it is not plain text. */
	private static String text(JsonObject entry, String name) {
		JsonElement value = entry.get(name);
		if (value instanceof JsonArray list && !list.isEmpty()) {
			if (!list.get(0).isJsonPrimitive() || !list.get(0).getAsJsonPrimitive().isNumber()) {
				return list.get(0).isJsonPrimitive() ? list.get(0).getAsString() : "";
			}
			ByteArrayOutputStream bytes = new ByteArrayOutputStream();
			list.forEach(b -> bytes.write(b.isJsonPrimitive() ? b.getAsInt() : '?'));
			return bytes.toString(StandardCharsets.UTF_8);
		}
		return value != null && value.isJsonPrimitive() ? value.getAsString() : "";
	}

	/** From any thread; the buffer's own would wait for a reader. */
	@Override
	public void close() throws IOException {
		source.close();
	}
}
