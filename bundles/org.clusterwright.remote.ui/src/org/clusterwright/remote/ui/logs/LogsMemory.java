package org.clusterwright.remote.ui.logs;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.eclipse.ui.IMemento;

/**
 * What the view remembers until the next start.
 *
 * @param followed the cluster whose nodes were followed; empty for none
 */
record LogsMemory(List<Path> files, String followed, List<Bookmarks.Saved> bookmarks, List<String> highlights, boolean wraps) {
	private static final String FILE = "file";
	private static final String FOLLOWED = "followed";
	private static final String BOOKMARK = "bookmark";
	private static final String TIME = "time";
	private static final String HOST = "host";
	private static final String NOTE = "note";
	private static final String HIGHLIGHT = "highlight";
	private static final String WRAPS = "wraps";

	static LogsMemory of(IMemento memento) {
		List<Bookmarks.Saved> bookmarks = Arrays.stream(memento.getChildren(BOOKMARK)).filter(b -> text(b.getString(TIME)).matches("-?\\d{1,18}"))
				.map(b -> new Bookmarks.Saved(Long.parseLong(b.getString(TIME)), text(b.getString(HOST)), text(b.getTextData()), text(b.getString(NOTE)))).toList();
		return new LogsMemory(Arrays.stream(memento.getChildren(FILE)).map(f -> Path.of(text(f.getTextData()))).toList(), text(memento.getString(FOLLOWED)), bookmarks,
				Arrays.stream(memento.getChildren(HIGHLIGHT)).map(h -> text(h.getTextData())).toList(), !Boolean.FALSE.equals(memento.getBoolean(WRAPS)));
	}

	private static String text(String value) {
		return Optional.ofNullable(value).orElse("");
	}

	void save(IMemento memento) {
		files.forEach(f -> memento.createChild(FILE).putTextData(f.toString()));
		memento.putString(FOLLOWED, followed);
		for (Bookmarks.Saved bookmark : bookmarks) {
			IMemento child = memento.createChild(BOOKMARK);
			child.putString(TIME, String.valueOf(bookmark.time()));
			child.putString(HOST, bookmark.host());
			child.putString(NOTE, bookmark.note());
			child.putTextData(bookmark.message());
		}
		highlights.forEach(h -> memento.createChild(HIGHLIGHT).putTextData(h));
		memento.putBoolean(WRAPS, wraps);
	}
}
