package org.clusterwright.formats.edits;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.NativeDiff;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.RawRegions;
import org.clusterwright.formats.TracedSpan;
import org.clusterwright.formats.TracedText;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.stack.Stacks;

/**
 * Leads an edit of any generated file back to the design without knowing the file's syntax. The trace tells which elements a changed word came from;
 * each plausible change of those is tried on a copy of the design until one generates the new word.
 */
public final class TracedEdits {
	/** Bounds the time that a large paste can take. */
	private static final int MOST_TRIALS = 600;

	private final NativeFormat format;
	private final EffectiveCluster cluster;
	private final EffectiveNode node;
	private final NativeFile file;
	private final List<NativeLine> before;
	private final List<NativeLine> after;
	private final Lines places;
	private final RawRegions raw;
	private Function<NativeLine, String> meaning = NativeLine::key;
	private final Map<NativeLine, String> meanings = new HashMap<>();
	private Function<NativeLine, List<DesignChange>> fallback = line -> List.of();
	private Predicate<NativeLine> layout = line -> false;
	private int trials;

	/** {@code format} generated {@code file}; the other arguments are those of {@link EditableFormat#changes}. */
	public TracedEdits(NativeFormat format, EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		this.format = format;
		this.cluster = cluster;
		this.node = node;
		this.file = file;
		this.before = NativeLine.split(file.content().text());
		this.after = NativeLine.split(edited);
		this.places = new Lines(edited);
		// A patch wraps raw lines in awk, so they cannot be copied back as they are.
		this.raw = new RawRegions(file instanceof NativeFile.Patch ? new TracedText("", List.of()) : file.content(), before);
	}

	/** For formats in which a line has several spellings: lines with the same {@code normalForm} count as the same line. */
	public TracedEdits comparing(Function<NativeLine, String> normalForm) {
		meaning = normalForm;
		return this;
	}

	/** Sets what to do with an added or changed line that the trace cannot explain. */
	public TracedEdits otherwise(Function<NativeLine, List<DesignChange>> ways) {
		fallback = ways;
		return this;
	}

	/** Lines that only structure the file: adding or removing one changes no value. */
	public TracedEdits ignoring(Predicate<NativeLine> structure) {
		layout = structure;
		return this;
	}

	public List<NativeChange> changes() {
		return changes(difference -> List.of());
	}

	/** {@code own} gives the format's own design changes for a difference, typically an added line; the trace is followed where it gives none. */
	public List<NativeChange> changes(Function<NativeDiff, List<DesignChange>> own) {
		List<NativeChange> changes = new ArrayList<>();
		for (NativeDiff difference : NativeDiff.of(before, after, this::isSameLine, l -> raw.of(l).isPresent())) {
			if (isLayout(difference) && raw.way(difference).isEmpty()) {
				changes.add(NativeChange.spelling(place(difference), "The order of the lines, their layout and the comments are generated; the design only holds values."));
				continue;
			}
			List<DesignChange> ways = raw.way(difference).map(List::of).orElseGet(() -> own.apply(difference));
			if (ways.isEmpty()) {
				changes.addAll(traced(difference));
			} else {
				changes.add(NativeChange.of(place(difference), ways, refusal(ways.getFirst()), Optional.empty()));
			}
		}
		return changes;
	}

	private static String refusal(DesignChange way) {
		return way.reach() == Reach.RAW ? "The design has no statement for this line." : "The design can only make this change on every node.";
	}

	/** Keeps an added line as raw text of {@code owner}, for files that take raw text. */
	public static List<DesignChange> keepRaw(NativeDiff difference, Block owner, NativePath path) {
		return difference instanceof NativeDiff.Added added ? List.of(keepRaw(added.after().source(), owner, path)) : List.of();
	}

	public static DesignChange keepRaw(String line, Block owner, NativePath path) {
		return new DesignChange(Reach.RAW, DesignWords.title(owner) + ": keep \u201c" + line.strip() + "\u201d as raw text for " + path,
				() -> Parameters.append(owner, path.text(), line));
	}

	private boolean isSameLine(NativeLine was, NativeLine is) {
		List<String> old = WordChange.words(was.key());
		List<String> now = WordChange.words(is.key());
		return !old.isEmpty() && !now.isEmpty() && !isMoved(was) && !isMoved(is)
				&& (old.getFirst().equals(now.getFirst()) || 2 * old.stream().filter(now::contains).count() > old.size());
	}

	private boolean isLayout(NativeDiff difference) {
		return switch (difference) {
			case NativeDiff.Changed c -> c.before().source().strip().equals(c.after().source().strip());
			case NativeDiff.Removed r -> r.before().key().isEmpty() || layout.test(r.before()) || isMoved(r.before());
			case NativeDiff.Added a -> a.after().source().isBlank() || layout.test(a.after()) || isMoved(a.after());
		};
	}

	private boolean isMoved(NativeLine line) {
		return count(before, line) == count(after, line);
	}

	private List<NativeChange> traced(NativeDiff difference) {
		return switch (difference) {
			case NativeDiff.Changed c -> changed(c);
			case NativeDiff.Removed r -> {
				List<Origin> origins = origins(r.before(), 0);
				Candidates candidates = new Candidates(cluster.catalog(), r.before().source(), "", new WordChange(-1, r.before().key(), ""));
				List<DesignChange> ways = first(candidates.at(origins), made -> count(made, r.before()) < count(before, r.before()) && isCloser(made));
				yield List.of(change(r, ways, "The line \u201c" + r.before().shown() + "\u201d cannot be removed. " + source(origins.getFirst()), origins));
			}
			case NativeDiff.Added a -> {
				List<Origin> origins = a.previous().map(p -> origins(p, 0)).orElse(List.of());
				Candidates candidates = new Candidates(cluster.catalog(), "", a.after().source(), new WordChange(-1, "", a.after().key()));
				List<DesignChange> ways = first(candidates.at(origins), made -> gains(made, a.after()) && isCloser(made));
				yield List.of(change(a, ways.isEmpty() ? fallback.apply(a.after()) : ways,
						"Nothing in the design generates a line like \u201c" + a.after().shown() + "\u201d here.", List.of()));
			}
		};
	}

	private List<NativeChange> changed(NativeDiff.Changed line) {
		String was = line.before().source();
		List<NativeChange> changes = new ArrayList<>();
		for (WordChange word : WordChange.between(was, line.after().source())) {
			List<Origin> origins = origins(line.before(), word.column(was));
			List<Candidate> candidates = trials < MOST_TRIALS ? new Candidates(cluster.catalog(), was, line.after().source(), word).at(origins) : List.of();
			List<DesignChange> ways = first(candidates, made -> gains(made, line.after()) || hasWord(made, before.indexOf(line.before()), word));
			changes.add(change(line, ways.isEmpty() && changes.isEmpty() ? fallback.apply(line.after()) : ways, refusal(word, origins.getFirst()), origins));
		}
		return changes.isEmpty() ? List.of(NativeChange.spelling(place(line), "This line is always written as \u201c" + line.before().shown() + "\u201d.")) : changes;
	}

	private boolean hasWord(List<NativeLine> made, int line, WordChange word) {
		List<String> words = made.size() == before.size() ? WordChange.words(made.get(line).source()) : List.of();
		return word.index() >= 0 && word.index() < words.size() && words.get(word.index()).equalsIgnoreCase(word.after())
				&& !words.get(word.index()).equals(word.before());
	}

	private boolean gains(List<NativeLine> made, NativeLine line) {
		return count(made, line) > count(before, line);
	}

	private long count(List<NativeLine> lines, NativeLine line) {
		return lines.stream().map(this::meaning).filter(meaning(line)::equals).count();
	}

	private String meaning(NativeLine line) {
		return line.key().isEmpty() ? line.source() : meanings.computeIfAbsent(line, meaning);
	}

	private boolean isCloser(List<NativeLine> made) {
		return distance(made) < distance(before);
	}

	/** The number of lines, not counting comments, that only one of these and the edited text has. */
	private int distance(List<NativeLine> lines) {
		Map<String, Integer> balance = new HashMap<>();
		lines.forEach(l -> balance.merge(l.key(), 1, Integer::sum));
		after.forEach(l -> balance.merge(l.key(), -1, Integer::sum));
		balance.remove("");
		return balance.values().stream().mapToInt(Math::abs).sum();
	}

	private List<DesignChange> first(List<Candidate> candidates, Predicate<List<NativeLine>> wanted) {
		for (Candidate candidate : candidates) {
			if (trials++ < MOST_TRIALS && wanted.test(generated(candidate))) {
				return List.of(candidate.designChange());
			}
		}
		return List.of();
	}

	private List<NativeLine> generated(Candidate candidate) {
		try {
			return format.file(Stacks.effective(candidate.appliedToCopy(cluster.design())), node.name().value(), file.path())
					.map(f -> NativeLine.split(f.content().text())).orElse(before);
		} catch (RuntimeException e) {
			return before; // formats expect a valid design, and a guess need not be one
		}
	}

	/** The origins of a line, the one at {@code column} first. */
	private List<Origin> origins(NativeLine line, int column) {
		Stream<Origin> all = file.content().spans().stream().filter(s -> s.end() > line.offset() && s.start() < line.offset() + line.source().length())
				.map(TracedSpan::origin);
		return Stream.concat(file.content().originAt(line.offset() + column).stream(), all).toList();
	}

	private String refusal(WordChange word, Origin origin) {
		if (!Secrets.namesIn(word.before()).isEmpty() || word.before().contains("@SECRET")) {
			return "This value cannot be edited: it is a secret, and the design only holds its name.";
		}
		if (trials > MOST_TRIALS) {
			return "There are too many changes to trace at once. Apply a few at a time.";
		}
		if (word.before().isEmpty()) {
			return "No setting of the design adds \u201c" + word.after() + "\u201d to this line, which comes from " + DesignWords.title(origin.element()) + ".";
		}
		String what = word.before() + (word.after().isEmpty() ? "\u201d cannot be removed. " : "\u201d cannot become \u201c" + word.after() + "\u201d. ");
		return "\u201c" + what + source(origin);
	}

	private String source(Origin origin) {
		String element = DesignWords.title(origin.element());
		return switch (origin) {
			case Origin.Set s when s.element() instanceof Setting setting ->
				"It comes from " + element + ", which takes " + Candidates.type(cluster.catalog(), setting).describe() + ".";
			case Origin.Set s when s.feature() == DesignPackage.Literals.NAMED__NAME -> "It comes from " + element + "; rename or remove that in the design.";
			case Origin.Set s -> "It comes from " + element + "; change that in the design.";
			case Origin.Derived d -> "It is derived (" + d.rule() + "); change " + element + " in the design.";
			case Origin.Default d -> "No parameter of the design has that effect (" + d.source() + ").";
		};
	}

	private NativeChange change(NativeDiff difference, List<DesignChange> ways, String refusal, List<Origin> origins) {
		return NativeChange.of(place(difference), ways, refusal, origins.stream().findFirst().map(Origin::element));
	}

	private Place place(NativeDiff difference) {
		return switch (difference) {
			case NativeDiff.Changed c -> places.place(c.after().offset(), c.after().length());
			case NativeDiff.Added a -> places.place(a.after().offset(), a.after().length());
			case NativeDiff.Removed r -> places.place(r.at(), 0);
		};
	}
}
