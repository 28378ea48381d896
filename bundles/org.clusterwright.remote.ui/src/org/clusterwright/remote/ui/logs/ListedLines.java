package org.clusterwright.remote.ui.logs;

import java.util.LinkedHashMap;
import java.util.Map;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.ui.logs.ShownLine.Kind;
import org.clusterwright.status.logs.LogLine;
import org.clusterwright.status.logs.LogLines;

/** Lines of an index for the list. Those that were just seen are kept, since a picture needs them several times. */
final class ListedLines implements Lines {
	private static final int KEPT = 512;

	private final LogLines lines;
	private final HostColours hosts;
	private final Bookmarks bookmarks;
	private final Map<Integer, ShownLine> seen = new LinkedHashMap<>() {
		private static final long serialVersionUID = 1;

		@Override
		protected boolean removeEldestEntry(Map.Entry<Integer, ShownLine> eldest) {
			return size() > KEPT;
		}
	};

	ListedLines(LogLines lines, HostColours hosts, Bookmarks bookmarks) {
		this.lines = lines;
		this.hosts = hosts;
		this.bookmarks = bookmarks;
	}

	@Override
	public int count() {
		return lines.size();
	}

	@Override
	public int number(int index) {
		return lines.number(index);
	}

	@Override
	public int indexOf(int number) {
		return lines.indexOf(number);
	}

	@Override
	public ShownLine line(int index) {
		return seen.computeIfAbsent(index, this::read);
	}

	private ShownLine read(int index) {
		LogLine line = lines.line(index);
		String host = VisibleText.of(line.host());
		Kind kind = lines.isGap(index) ? Kind.GAP : lines.isEvent(index) ? Kind.EVENT : Kind.LINE;
		String message = message(line);
		String note = bookmarks.note(lines.number(index));
		return new ShownLine(kind, line.hasStamp() ? LogTimes.line(line.time()) : "", host, hosts.number(line.host()), VisibleText.of(line.program()), line.severity(), note != null,
				note == null || note.isEmpty() ? message : "« " + note + " »  " + message);
	}

	/** Tabs would move what follows off the grid. */
	static String message(LogLine line) {
		return VisibleText.of(line.bytes(), line.message(), line.end()).replace("\t", "    ");
	}
}
