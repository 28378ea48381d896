package org.clusterwright.remote.ui.logs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.logs.LogLines;

/** Lines that somebody has marked, by their numbers, each with a note that may be empty. */
final class Bookmarks {
	/** A bookmark by what its line says, which is the same when the logs are read again. */
	record Saved(long time, String host, String message, String note) {
		boolean isAt(LogLines lines, int index) {
			return VisibleText.of(lines.host(index)).equals(host) && ListedLines.message(lines.line(index)).equals(message);
		}
	}

	private final Map<Integer, String> notes = new HashMap<>();
	/** Of lines that have not been read yet. */
	private final List<Saved> missing = new ArrayList<>();

	/** Null where the line has no bookmark. */
	String note(int number) {
		return notes.get(number);
	}

	void set(int number, String note) {
		notes.put(number, note);
	}

	void remove(int number) {
		notes.remove(number);
	}

	/** The next marked line behind an index, or before it; -1 where there is none. */
	int next(LogLines lines, int index, int step) {
		return notes.keySet().stream().map(n -> LineCommands.indexOf(lines, n)).filter(i -> i >= 0 && (i - index) * step > 0).min(Comparator.comparingInt(i -> Math.abs(i - index))).orElse(-1);
	}

	/** @param all the lines that the bookmarks are in */
	List<Saved> save(LogLines all) {
		List<Saved> saved = new ArrayList<>(missing);
		notes.forEach((number, note) -> {
			int index = all.indexOf(number);
			saved.add(new Saved(all.time(index), VisibleText.of(all.host(index)), ListedLines.message(all.line(index)), note));
		});
		return saved;
	}

	void restore(List<Saved> saved) {
		missing.addAll(saved);
	}

	/** Finds the lines of restored bookmarks among those that are there now. */
	void find(LogLines all) {
		missing.removeIf(saved -> {
			for (int i = all.at(saved.time()); i < all.size() && all.time(i) == saved.time(); i++) {
				if (saved.isAt(all, i)) {
					notes.put(all.number(i), saved.note());
					return true;
				}
			}
			return false;
		});
	}
}
