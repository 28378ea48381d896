package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

import org.clusterwright.formats.imports.ImportNote.Kind;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.guesses.ImportGuess;

/** What the report says about the lines of the texts, apart from what becomes of the CIB. */
final class Remarks {
	/** A note for the user. */
	record Note(int line, Kind kind, String text) {
	}

	private final List<Note> notes = new ArrayList<>();
	private final Map<Integer, String> leftOut = new TreeMap<>();
	private final Map<Integer, String> leftAlone = new HashMap<>();
	private final Set<Integer> read = new HashSet<>();
	private final Set<String> said = new HashSet<>();
	private final Set<ImportGuess> guesses = EnumSet.noneOf(ImportGuess.class);
	private final Set<Unimported> unread = EnumSet.noneOf(Unimported.class);
	private boolean hasGaps;

	void note(int line, Kind kind, String text) {
		notes.add(new Note(line, kind, text));
	}

	/** For what would be the same on many lines. */
	void noteOnce(int line, Kind kind, String text) {
		if (said.add(text)) {
			note(line, kind, text);
		}
	}

	/** Notes a guess, which the design then lists. */
	void guess(int line, ImportGuess guess, String text) {
		guesses.add(guess);
		note(line, Kind.MISSING, text);
	}

	/** Records what the texts do not show, which the design then lists. */
	void miss(Unimported part) {
		unread.add(part);
	}

	Set<ImportGuess> guesses() {
		return guesses;
	}

	Set<Unimported> unread() {
		return unread;
	}

	void leaveOut(int first, int last, String why) {
		IntStream.rangeClosed(first, last).forEach(line -> leftOut.putIfAbsent(line, why));
	}

	void leaveAlone(int first, int last, String why) {
		IntStream.rangeClosed(first, last).forEach(line -> leftAlone.put(line, why));
	}

	void read(int first, int last) {
		IntStream.rangeClosed(first, last).forEach(read::add);
	}

	/** Records that the texts configure more than was understood. */
	void markGap() {
		hasGaps = true;
	}

	boolean hasGaps() {
		return hasGaps || notes.stream().anyMatch(note -> note.kind() == Kind.TRUNCATED);
	}

	List<Note> notes() {
		return notes;
	}

	Optional<String> whyLeftOut(int line) {
		return Optional.ofNullable(leftOut.get(line));
	}

	Optional<String> whyLeftAlone(int line) {
		return Optional.ofNullable(leftAlone.get(line));
	}

	boolean wasRead(int line) {
		return read.contains(line);
	}
}
