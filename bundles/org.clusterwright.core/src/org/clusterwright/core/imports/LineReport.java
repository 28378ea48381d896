package org.clusterwright.core.imports;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.clusterwright.core.imports.GeneratedFacts.Generated;
import org.clusterwright.core.imports.ImportedLine.Outcome;
import org.clusterwright.core.output.trace.TraceIndex;
import org.clusterwright.dsl.ide.Reason;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.ImportNote.Kind;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.NativePasswords;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.findings.Place;

/**
 * Says what became of each line of one format's files. It does not take the importer's word for it: it compares the sources with what the finished design generates, so
 * nothing is dropped or added without a note.
 */
final class LineReport {
	private static final int LONGEST_VALUE = 200;
	private static final int MOST_ADDITIONS = 12;

	private record Source(FoundFile file, List<NativeFact> facts, Map<String, List<NativeFact>> byKey) {
	}

	private record Verdict(Outcome outcome, String explanation, Optional<Place> design) {
		Verdict and(Verdict other) {
			if (outcome == other.outcome && outcome.compareTo(Outcome.CONTRADICTED) >= 0 && explanation.length() < 2 * LONGEST_VALUE) {
				return new Verdict(outcome, explanation + "; " + other.explanation, design);
			}
			return other.outcome.compareTo(outcome) > 0 ? other : this;
		}
	}

	private final ImportableFormat format;
	private final GeneratedFacts generated;
	private final TraceIndex trace;
	private final List<Source> sources = new ArrayList<>();
	private final Map<Generated, Verdict> agreements = new IdentityHashMap<>();

	LineReport(ImportableFormat format, List<FoundFile> files, GeneratedFacts generated, TraceIndex trace) {
		this.format = format;
		this.generated = generated;
		this.trace = trace;
		for (FoundFile file : files) {
			// The nodes of a cluster have many files in common.
			Optional<Source> twin = sources.stream().filter(s -> s.file().path().equals(file.path()) && s.file().text().equals(file.text())).findFirst();
			List<NativeFact> facts = twin.map(Source::facts).orElseGet(() -> format.facts(file.path(), file.text()));
			sources.add(new Source(file, facts, twin.map(Source::byKey).orElseGet(() -> facts.stream().collect(Collectors.groupingBy(NativeFact::key)))));
		}
	}

	/** @param draft has the importers' reasons for leaving lines out */
	List<ImportedFile> files(DesignDraft draft) {
		return sources.stream().map(s -> new ImportedFile(s.file(), format.id(), lines(s, draft), Optional.empty())).toList();
	}

	private List<ImportedLine> lines(Source source, DesignDraft draft) {
		String text = source.file().text();
		Lines lines = new Lines(text);
		SortedMap<Integer, Verdict> verdicts = new TreeMap<>();
		for (NativeFact fact : source.facts()) {
			Verdict verdict = draft.whyLeftAlone(source.file(), fact).map(why -> new Verdict(Outcome.LEFT_ALONE, why, Optional.empty())).orElseGet(() -> judge(source, fact));
			int last = lines.place(fact.offset() + Math.max(0, fact.length() - 1), 0).line();
			for (int line = lines.place(fact.offset(), 0).line(); line <= last; line++) {
				verdicts.merge(line, verdict, Verdict::and);
			}
		}
		draft.notes().stream().filter(n -> n.kind() == Kind.LEFT_OUT && n.place().length() > 0 && n.file().equals(source.file().name()))
				.forEach(n -> verdicts.put(n.place().line(), new Verdict(Outcome.LEFT_OUT, n.text(), Optional.empty())));
		List<ImportedLine> found = new ArrayList<>();
		verdicts.forEach((line, v) -> found.add(new ImportedLine(lines.line(line), v.outcome(), v.explanation(), v.design())));
		return found;
	}

	private Verdict judge(Source source, NativeFact fact) {
		List<Generated> candidates = generated.of(source.file().node(), fact.key());
		Optional<Generated> same = candidates.stream().filter(g -> g.agreesWith(fact)).findFirst();
		if (same.isPresent()) {
			return agreements.computeIfAbsent(same.get(), this::agreement);
		}
		if (format.isState(fact)) {
			return new Verdict(Outcome.LEFT_ALONE, "the state of the running cluster, not its configuration", Optional.empty());
		}
		if (!candidates.isEmpty()) {
			return disagreement(source, fact, candidates.getFirst());
		}
		if (format.leftAlone(fact)) {
			return new Verdict(Outcome.LEFT_ALONE, "not part of the design; it stays on the node as it is", Optional.empty());
		}
		return new Verdict(Outcome.LEFT_OUT, "the design does not generate " + statement(fact), Optional.empty());
	}

	private Verdict agreement(Generated same) {
		Origin origin = same.origin();
		if (origin.element() instanceof Raw) {
			return new Verdict(Outcome.KEPT_RAW, "the language cannot express this, so it is kept as raw text", trace.place(origin));
		}
		Reason reason = trace.why(origin);
		return new Verdict(origin instanceof Origin.Set ? Outcome.UNDERSTOOD : Outcome.DERIVED, reason.sentence(), reason.element().place());
	}

	private Verdict disagreement(Source source, NativeFact fact, Generated other) {
		Optional<Place> design = trace.place(other.origin());
		boolean secret = other.isSecret() || isPassword(fact);
		String here = shown(fact.key()) + (secret ? " has one value here" : " is \"" + shown(fact.value()) + "\" here");
		String there = secret ? "another" : "\"" + shown(other.fact().value()) + "\"";
		return sources.stream().filter(s -> s != source && s.byKey().getOrDefault(fact.key(), List.of()).stream().anyMatch(other::agreesWith)).findFirst()
				.map(s -> here + " but " + there + " in " + s.file().name() + ", which was used because " + format.precedence(s.file(), source.file()))
				.map(text -> new Verdict(Outcome.CONTRADICTED, text, design))
				.orElseGet(() -> new Verdict(Outcome.LEFT_OUT, here + ", but the design generates " + there, design));
	}

	/** What the generated counterpart of each file says although none of that node's files do. */
	List<ImportNote> additions() {
		List<ImportNote> notes = new ArrayList<>();
		Set<Generated> reported = Collections.newSetFromMap(new IdentityHashMap<>());
		for (Source source : sources) {
			Optional<String> node = source.file().node();
			List<Source> ofNode = sources.stream().filter(s -> node.isEmpty() || s.file().node().isEmpty() || s.file().node().equals(node)).toList();
			List<String> added = counterparts(source).stream().flatMap(f -> generated.in(f).stream()).filter(g -> format.isAddition(g.fact()))
					.filter(g -> ofNode.stream().noneMatch(s -> s.byKey().containsKey(g.fact().key())) && reported.add(g)).map(g -> statement(g.fact())).toList();
			if (!added.isEmpty()) {
				String more = added.size() > MOST_ADDITIONS ? "; and " + (added.size() - MOST_ADDITIONS) + " more" : "";
				String text = added.stream().limit(MOST_ADDITIONS).collect(Collectors.joining("; ", "the design also generates ", more));
				notes.add(new ImportNote(source.file().name(), Place.START, Kind.ADDED, text));
			}
		}
		return notes;
	}

	private Collection<NativeFile> counterparts(Source source) {
		Map<NativePath, NativeFile> found = new LinkedHashMap<>();
		source.facts().forEach(fact -> generated.of(source.file().node(), fact.key()).stream().limit(1).forEach(g -> found.putIfAbsent(g.file().path(), g.file())));
		return found.values();
	}

	private static String statement(NativeFact fact) {
		return shown(fact.key()) + (fact.value().isEmpty() || isPassword(fact) ? "" : " = " + shown(fact.value()));
	}

	private static boolean isPassword(NativeFact fact) {
		return NativePasswords.in(fact.key().substring(Math.max(0, fact.key().length() - LONGEST_VALUE)), fact.value());
	}

	private static String shown(String text) {
		String masked = NativePasswords.masked(text);
		return masked.length() > LONGEST_VALUE ? masked.substring(0, LONGEST_VALUE) + "..." : masked;
	}
}
