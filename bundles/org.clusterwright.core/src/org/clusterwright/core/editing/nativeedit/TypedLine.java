package org.clusterwright.core.editing.nativeedit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.core.output.diff.LineDiff;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.lines.PlacedLines;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.lines.LineTree;
import org.clusterwright.model.values.Spelling;

/** A line of an edited file, with its line break, and the part of the design that is to hold it. */
record TypedLine(String text, Holder holder) {
	enum Holder {
		/** A format writes it from statements. */
		FORMAT,
		/** Raw text for all nodes. */
		CLUSTER,
		/** Raw text for one node. */
		NODE,
		/** The line is new. */
		UNDECIDED
	}

	/** @param position the number of the format's lines above it */
	private record Placed(int position, TypedLine line) {
	}

	TypedLine heldBy(Holder other) {
		return new TypedLine(text, other);
	}

	static String text(List<TypedLine> lines, Holder... holders) {
		return lines.stream().filter(line -> List.of(holders).contains(line.holder)).map(TypedLine::text)
				.collect(Collectors.joining());
	}

	/** The lines as they are generated. */
	static List<TypedLine> of(NativeFile file) {
		List<TypedLine> lines = new ArrayList<>();
		for (NativeLine line : NativeLine.split(file.content().text())) {
			lines.add(new TypedLine(line.source(), file.content().originAt(line.offset()).flatMap(PlacedLines::source)
					.map(raw -> raw.eContainer() instanceof Node ? Holder.NODE : Holder.CLUSTER)
					.orElse(Holder.FORMAT)));
		}
		return lines;
	}

	/** A line that is changed or moved keeps its holder. */
	static List<TypedLine> of(NativeFile file, String typed) {
		List<String> written = new ArrayList<>();
		List<Placed> placed = new ArrayList<>();
		for (TypedLine line : of(file)) {
			if (line.holder == Holder.FORMAT) {
				written.add(line.text);
			} else {
				placed.add(new Placed(written.size(), line));
			}
		}
		List<String> now = NativeLine.split(typed).stream().map(NativeLine::source).toList();
		List<TypedLine> lines = new ArrayList<>(now.stream().map(text -> new TypedLine(text, Holder.FORMAT)).toList());
		int taken = 0;
		List<LineDiff.Change> changes = LineDiff.of(written, now, String::equals);
		for (int i = 0; i < changes.size(); i++) {
			int next = i + 1 < changes.size() ? changes.get(i + 1).rightStart() : now.size();
			LineDiff.Change change = asBlock(changes.get(i), now.subList(0, next), taken);
			taken = change.rightEnd();
			for (int line : added(change, written, now, placed)) {
				lines.set(line, new TypedLine(now.get(line), holder(now.get(line), change, placed, now)));
			}
		}
		return lines;
	}

	/** A new block that begins or ends like its neighbor can be cut out in several ways. One leaves it whole. */
	private static LineDiff.Change asBlock(LineDiff.Change change, List<String> now, int limit) {
		int length = change.rightEnd() - change.rightStart();
		int lowest = change.rightStart();
		while (lowest + length < now.size() && now.get(lowest).equals(now.get(lowest + length))) {
			lowest++;
		}
		for (int start = lowest; change.leftStart() == change.leftEnd(); start--) {
			String first = now.get(start);
			if (!first.strip().matches("(</|}).*") && now.subList(start, start + length).stream()
					.allMatch(line -> line.isBlank() || LineTree.indent(line) >= LineTree.indent(first))) {
				int left = change.leftStart() - change.rightStart() + start;
				return new LineDiff.Change(left, left, start, start + length);
			} else if (start == limit || !now.get(start - 1).equals(now.get(start + length - 1))) {
				break;
			}
		}
		return change;
	}

	/** The lines of a change that do not stand for one of the format's. */
	private static List<Integer> added(LineDiff.Change change, List<String> written, List<String> now,
			List<Placed> placed) {
		Predicate<Integer> wasPlaced = line -> placed.stream().anyMatch(old -> old.line.text.equals(now.get(line)));
		List<Integer> added = new ArrayList<>(IntStream.range(change.rightStart(), change.rightEnd()).boxed().toList());
		for (String old : written.subList(change.leftStart(), change.leftEnd())) {
			Optional<Integer> successor = added.stream().filter(wasPlaced.negate())
					.filter(line -> key(now.get(line)).equals(key(old)))
					.min(Comparator.comparing(line -> Spelling.distance(old, now.get(line))));
			if (successor.isEmpty()) {
				return added.stream().filter(wasPlaced).toList();
			}
			added.remove(successor.get());
		}
		// Those have only moved.
		added.removeIf(line -> Collections.frequency(now, now.get(line))
				<= Collections.frequency(written, now.get(line)));
		return added;
	}

	private static String key(String line) {
		return line.strip().split("[\\s=]", 2)[0];
	}

	private static Holder holder(String text, LineDiff.Change change, List<Placed> placed, List<String> now) {
		Predicate<Placed> isHere = old -> old.position >= change.leftStart() && old.position <= change.leftEnd();
		Predicate<Placed> isSame = old -> old.line.text.equals(text);
		Predicate<Placed> isMoved = isSame.and(_ -> Collections.frequency(now, text) == 1);
		Predicate<Placed> isChanged = isHere
				.and(old -> !now.contains(old.line.text) && key(old.line.text).equals(key(text)));
		Optional<Placed> earlier = Stream.of(isHere.and(isSame), isMoved, isChanged)
				.flatMap(test -> placed.stream().filter(test)).findFirst();
		earlier.ifPresent(placed::remove);
		return earlier.map(old -> old.line.holder).orElse(Holder.UNDECIDED);
	}
}
