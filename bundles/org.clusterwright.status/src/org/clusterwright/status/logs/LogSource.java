package org.clusterwright.status.logs;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.Optional;

import org.clusterwright.model.text.VisibleText;

/** A log that a {@link LogIndex} reads. */
public final class LogSource implements Closeable {
	/** What happens to it. */
	public enum State {
		READING, COMPLETE, FAILED
	}

	private static final String GAP = "%s %s clusterwright: warning: lines may be missing here; the log was truncated, deleted or compressed before it was read";

	private final LogFile file;
	private final int rank;
	private final LogIndex index;
	private LogText text;
	private InputStream in;
	private boolean closed;
	private volatile State state = State.READING;
	private volatile String problem;
	private volatile long bytes;

	LogSource(LogFile file, int rank, LogIndex index) {
		this.file = file;
		this.rank = rank;
		this.index = index;
	}

	/** For people; it may come from an archive and is no path. */
	public String name() {
		return VisibleText.of(file.name());
	}

	/** Still written by a running host; others are files, whose lines may be of any time and cluster. */
	public boolean isLive() {
		return rank == Integer.MAX_VALUE;
	}

	public State state() {
		return state;
	}

	/** Why it could not be read to its end. */
	public Optional<String> problem() {
		return Optional.ofNullable(problem);
	}

	/** On a thread of its own, until the log ends. */
	void read() {
		State end = State.FAILED;
		try {
			read(keepText());
			end = State.COMPLETE;
		} catch (IOException e) {
			problem = VisibleText.of(e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage());
			end = isClosed() ? State.COMPLETE : State.FAILED;
		} finally {
			state = end;
		}
	}

	private LogText keepText() throws IOException {
		LogText kept = LogText.of(file);
		synchronized (this) {
			text = kept;
			// The index has ended, and would never delete this text.
			if (closed) {
				kept.close();
				throw new InterruptedIOException("closed before it was read");
			}
		}
		return kept;
	}

	private void read(LogText kept) throws IOException {
		Placing placing = new Placing(file.last());
		LogFile.Content content = () -> {
			InputStream opened = kept.keep(file.content().open(), () -> GAP.formatted(LogMoment.iso(placing.time()), file.host()));
			synchronized (this) {
				in = opened;
			}
			return opened;
		};
		LineNames.Cache names = index.names().new Cache();
		try (LogReader reader = new LogReader(new LogFile(file.name(), file.written(), file.last(), file.host(), content), index.zone(), new Words())) {
			LineBlock block = index.begin(kept, rank, 0);
			while (!isClosed() && reader.next()) {
				if (block.isFull()) {
					block = index.begin(kept, rank, bytes);
				}
				int flags = kept.isGap(bytes) ? LineBlock.GAP : index.rules().flag(reader);
				long behind = reader.behind();
				block.add(placing.time(reader), names.number(reader.host(), reader.program()), reader.severity(), flags, behind);
				bytes = behind;
				index.grown();
			}
		}
	}

	private synchronized boolean isClosed() {
		return closed;
	}

	/** Ends reading; the lines that were read stay in the index. */
	@Override
	public void close() throws IOException {
		InputStream ending;
		synchronized (this) {
			closed = true;
			ending = in;
		}
		if (ending != null) {
			ending.close();
		}
	}

	/** The text is not needed any more. */
	synchronized void forget() throws IOException {
		if (text != null) {
			text.close();
		}
	}
}
