package org.clusterwright.remote;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

import org.clusterwright.model.text.DataLines;

/**
 * A host's log as one stream that never ends: it goes on over rotations and lost connections, behind the byte that was read last. Nothing is installed on the host; {@code follow.sh} is
 * sent with the command.
 */
public final class FollowedLog extends BlockInput {
	private static final char MARK = 1;
	private static final String CURSOR = "\"__CURSOR\":\"";
	private static final int MOST_MARK = 200;
	/** Only so much of an entry is searched for its cursor: it may never end. */
	private static final int MOST_ENTRY = 1 << 20;
	private static final int MOST_SECONDS = 30;

	/** Told on the reading thread. */
	public interface Listener {
		/** The connection is gone, and will be tried again in so many seconds. */
		void lost(SshHost host, String reason, int seconds);

		void connected(SshHost host);

		/** What was written here while nobody read may be missing. */
		void gap(SshHost host);

		/** Whether the host has a log that can be read; where it has none, it is waited for. */
		default void found(SshHost host, boolean log) {
			// Whoever shows the lines sees them.
		}
	}

	private final HostLink link;
	private final SshHost host;
	private final List<String> files;
	private final Listener listener;
	/** Stands in the marks of {@code follow.sh}: no line of a log can pretend to be one. */
	private final String word = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
	private final byte[] block = new byte[1 << 14];
	private int at;
	private int filled;
	private long inode;
	private final long lines;
	private long offset;
	private volatile InputStream text;
	private boolean connected;
	/** What the listener was told of this connection; null for nothing yet. */
	private Boolean found;
	private boolean gap;
	/** The host has no such file, and its journal is followed: the text is JSON. */
	private boolean journal;
	private String cursor = "";
	private final ByteArrayOutputStream entry = new ByteArrayOutputStream();
	private boolean closed;

	/**
	 * Over a link, which is made when it is off and waited for when it is lost. The log ends when the link is disconnected.
	 *
	 * @param files    the first that is there is followed
	 * @param lines    how many of its last lines come first; negative for all
	 * @param listener is told the host that the link has gone to so far, or null
	 */
	public FollowedLog(HostLink link, List<String> files, int lines, Listener listener) {
		this.link = link;
		this.host = link.host().orElse(null);
		this.files = List.copyOf(files);
		this.listener = listener;
		this.inode = lines < 0 ? -1 : 0;
		this.offset = Math.max(lines, 0);
		this.lines = offset;
	}

	/** Waits for text; -1 when the stream was closed. */
	@Override
	public int read(byte[] data, int from, int length) throws IOException {
		while (fill()) {
			if (block[at] == MARK && isMark()) {
				continue;
			}
			int end = at + 1;
			while (end < filled && block[end] != MARK && end - at < length) {
				end++;
			}
			int count = end - at;
			System.arraycopy(block, at, data, from, count);
			at = end;
			offset += count;
			if (journal) {
				note(data, from, count);
			}
			return count;
		}
		return -1;
	}

	/** Remembers the last entry of the journal that came whole. */
	private void note(byte[] data, int from, int count) {
		for (int i = from; i < from + count; i++) {
			if (data[i] != '\n') {
				if (entry.size() < MOST_ENTRY) {
					entry.write(data[i]);
				}
				continue;
			}
			String line = entry.toString(StandardCharsets.UTF_8);
			entry.reset();
			int begin = line.indexOf(CURSOR) + CURSOR.length();
			int end = line.indexOf('"', begin);
			if (begin >= CURSOR.length() && end > begin) {
				cursor = line.substring(begin, end);
			}
		}
	}

	/** Whether lines may be missing before what was read last; says so once. For the reading thread. */
	public boolean takeGap() {
		boolean was = gap;
		gap = false;
		return was;
	}

	/** Goes behind a mark; false where the character stands in the log itself. The half of a mark at the end of a lost connection is dropped. */
	private boolean isMark() {
		if (block.length - at < MOST_MARK) {
			compact();
		}
		try {
			return readMark((MARK + word + " ").getBytes(StandardCharsets.US_ASCII));
		} catch (IOException e) {
			at = filled;
			return true;
		}
	}

	private boolean readMark(byte[] begin) throws IOException {
		for (int i = 0; i < begin.length; i++) {
			if (byteAt(at + i) != begin[i]) {
				return false;
			}
		}
		int end = at + begin.length;
		while (byteAt(end) != '\n') {
			end++;
		}
		String[] place = new String(block, at + begin.length, end - at - begin.length, StandardCharsets.US_ASCII).split(" ");
		at = end + 1;
		if (!place[0].equals("gap")) {
			tell(!place[0].equals("none"));
		}
		if (place.length == 2) {
			inode = Long.parseLong(place[0]);
			offset = Long.parseLong(place[1]);
		} else if (place[0].equals("journal")) {
			journal = true;
		} else if (place[0].equals("gap")) {
			gap = true;
			listener.gap(host);
		}
		return true;
	}

	private void tell(boolean log) {
		if (found == null || found != log) {
			found = log;
			listener.found(host, log);
		}
	}

	private byte byteAt(int index) throws IOException {
		while (index >= filled) {
			if (!more()) {
				throw new EOFException();
			}
		}
		return block[index];
	}

	/** There is something to read; connects again as often as needed. */
	private boolean fill() throws IOException {
		for (int wait = 1; at == filled; wait = Math.min(wait * 2, MOST_SECONDS)) {
			at = 0;
			filled = 0;
			String reason;
			try {
				if (text == null) {
					connect();
				}
				if (more()) {
					return true;
				}
				reason = "the connection was lost";
			} catch (IOException e) {
				// Whoever could never log in will not be able to by trying again.
				if ((!connected || link.state() instanceof LinkState.Failed) && !isClosed()) {
					throw e;
				}
				reason = e.getMessage();
			}
			if (isUnwanted()) {
				return false;
			}
			disconnect();
			listener.lost(host, reason, wait);
			pause(wait);
			// The next try would revive a link that was disconnected during the pause.
			if (isUnwanted()) {
				return false;
			}
		}
		return true;
	}

	private boolean isUnwanted() {
		return isClosed() || link.state() instanceof LinkState.Off;
	}

	private void connect() throws IOException {
		SshConnection made = link.awaitConnection();
		if (isClosed()) {
			throw new IOException("cancelled");
		}
		List<String> words = new ArrayList<>(List.of("follow", word, String.valueOf(inode),
				String.valueOf(journal && cursor.isEmpty() ? lines : offset), cursor));
		words.addAll(files);
		// A log may be quiet for hours.
		text = made.readAsRoot(DataLines.text(FollowedLog.class, "follow.sh"), words, Duration.ZERO);
		if (entry.size() > 0) {
			// The half that came before the connection was lost ends here; the whole one follows.
			entry.reset();
			block[filled++] = '\n';
		}
		connected = true;
		found = null;
		listener.connected(host);
	}

	private void compact() {
		System.arraycopy(block, at, block, 0, filled - at);
		filled -= at;
		at = 0;
	}

	private boolean more() throws IOException {
		int read = text.read(block, filled, block.length - filled);
		filled += Math.max(read, 0);
		return read > 0;
	}

	private void pause(int seconds) throws IOException {
		try {
			TimeUnit.SECONDS.sleep(seconds);
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
			throw new IOException("cancelled", e);
		}
	}

	private synchronized boolean isClosed() {
		return closed;
	}

	/** On the reading thread, which alone reads the text. */
	private void disconnect() throws IOException {
		closeConnection();
		text = null;
	}

	private synchronized void closeConnection() throws IOException {
		if (text != null) {
			text.close();
		}
	}

	/** From any thread. */
	@Override
	public void close() throws IOException {
		synchronized (this) {
			closed = true;
		}
		closeConnection();
	}
}
