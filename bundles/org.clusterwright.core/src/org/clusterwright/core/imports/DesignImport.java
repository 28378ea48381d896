package org.clusterwright.core.imports;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.imports.ImportedLine.Outcome;
import org.clusterwright.core.output.plan.ManagedFiles;
import org.clusterwright.core.output.plan.ParallelTask;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.trace.TraceIndex;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.TextLimits;
import org.clusterwright.formats.hosts.Hosts;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FileOwners;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.ImportNote.Kind;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.patches.SettingsPatch;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.formats.stacks.PacemakerOnCman;
import org.clusterwright.formats.stacks.StackChoice;
import org.clusterwright.formats.stacks.StackDetection;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.guesses.ImportGuess;
import org.clusterwright.model.stack.Stacks;

/** Makes one design from the files of one cluster. */
public final class DesignImport {
	/** The parameter that names the files that a design was made from. */
	static final String SOURCES = "imported-from";
	/** Several times what sixteen nodes have. */
	private static final int MOST_LINES = 150_000;
	/** Characters that command a terminal or reverse the direction of text. They are replaced, because removing one could join quotes into a delimiter. */
	private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069&&[^\\n\\t]]");
	/** These are reported if they are not recognised; the formats' other paths are guesses. */
	private static final Pattern ESSENTIAL = Pattern.compile("/etc/(?:cluster/cluster\\.conf|drbd\\.conf|drbd\\.d/[^/]+\\.(?:res|conf)|hosts|corosync/corosync\\.conf|lvm/lvm\\.conf)");
	private static final Pattern PART_OF_CIB = Pattern.compile("\\s*+<(?:resources|constraints|crm_config|nodes|primitive|group|clone|master)[\\s>]");
	private static final Map<Outcome, Kind> NOTED = Map.of(Outcome.KEPT_RAW, Kind.KEPT_RAW, Outcome.CONTRADICTED, Kind.CONTRADICTED, Outcome.LEFT_OUT, Kind.LEFT_OUT);

	/**
	 * @param read       the files that each format read
	 * @param hasForeign whether a source was not read because it belongs to another stack
	 */
	private record Filled(DesignDraft draft, TextSources texts, Map<ImportableFormat, List<FoundFile>> read,
			StackChoice stack, TranslatedFiles translated, LeasedNetworks leased, boolean hasForeign) {
	}

	private final ClusterLanguage language;
	private final ClusterEditor editor;
	private final Optional<String> protection;

	public DesignImport(ClusterLanguage language) {
		this(language, Optional.empty());
	}

	/** @param protection the value of {@code protect} in its designs; empty leaves the line out */
	public DesignImport(ClusterLanguage language, Optional<String> protection) {
		this.protection = protection;
		this.language = language;
		editor = new ClusterEditor(language);
	}

	/**
	 * @param sources the absolute paths of the local sources, where a later comparison finds the passwords
	 * @throws ImportRefused if no design can be made from the files
	 */
	public ImportedDesign read(List<FoundFile> files, List<String> sources) {
		Filled filled = fill(files, true);
		ImportedDesign whole = report(filled, sources);
		Optional<Finding> error = whole.findings().stream().filter(Finding::isMistake).findFirst();
		if (error.isEmpty() || filled.texts().settings().isEmpty() && filled.texts().versionSigns().isEmpty()) {
			return whole;
		}
		// Earlier releases read only the CIB from a text, and what generated then must still do so.
		Filled onlyCib = fill(files, false);
		onlyCib.draft().note(new ImportNote(files.getFirst().name(), Place.START, Kind.LEFT_OUT,
				"what the text says about corosync, SBD and versions gives an error: " + error.get().message()));
		ImportedDesign reduced = report(onlyCib, sources);
		return reduced.findings().stream().anyMatch(Finding::isMistake) ? whole : reduced;
	}

	private ImportedDesign report(Filled filled, List<String> sources) {
		DesignDraft draft = filled.draft();
		TextSources texts = filled.texts();
		Map<ImportableFormat, List<FoundFile>> read = filled.read();
		Map<String, String> secrets = new LinkedHashMap<>();
		ParsedDesign design = written(filled, secrets, sources);
		ParallelTask<ParsedDesign> checked = ParallelTask.of(() -> language.check(design, () -> false));
		checked.start();
		EffectiveCluster cluster = Stacks.effective(design.root().orElseThrow());
		TraceIndex trace = TraceIndex.of(design, new Plan(cluster.name().value(), List.of()));
		List<ImportedFile> imported = new ArrayList<>();
		List<ImportNote> notes = new ArrayList<>(draft.notes());
		read.forEach((format, own) -> {
			LineReport report = new LineReport(format, own, new GeneratedFacts(format, cluster, secrets), trace);
			notes.addAll(LostComments.in(filled.leased().modeled(format, own), () -> format.generate(cluster), design.text()));
			report.files(draft).stream().flatMap(texts::retold).forEach(file -> imported.addAll(filled.translated().sources(file)));
			notes.addAll(report.additions());
		});
		notes.replaceAll(texts::retold);
		notes.replaceAll(filled.translated()::atSource);
		if (cluster.stack().name().hasSystem()) {
			notes.addAll(filled.translated().notes(imported, filled.leased()));
		}
		imported.forEach(file -> notes.addAll(notes(file, draft.notes())));
		imported.forEach(file -> notes.addAll(controlCharacters(file)));
		Truncation.dropConsequences(notes);
		secrets.keySet().stream().filter(name -> ImportedDesign.hasLineBreak(secrets.get(name)))
				.map(name -> "the password " + name + " contains a line break, so it cannot go into a secrets file; set " + SecretSource.variable(name) + " instead")
				.forEach(text -> notes.add(new ImportNote(imported.getFirst().file().name(), Place.START, Kind.MISSING, text)));
		notes.sort(Comparator.comparing(ImportNote::file).thenComparingInt(n -> n.place().line()));
		notes.addAll(unsourced(cluster, imported));
		return new ImportedDesign(design.text(), secrets, notes, imported, checked.result().findings(), ResourceCount.of(cluster), Optional.of(filled.stack()));
	}

	/** The design that {@link #read} would make, unchecked, and without the cost of the report. */
	ParsedDesign design(List<FoundFile> files) {
		return written(fill(files, true), new LinkedHashMap<>(), List.of());
	}

	/** @param secrets gets the values of the design's secrets */
	private ParsedDesign written(Filled filled, Map<String, String> secrets, List<String> sources) {
		DesignDraft draft = filled.draft();
		MissingParts.mark(draft, filled.read(), filled.texts(), filled.hasForeign(), protection);
		ImportedScope.mark(draft, filled.read().keySet());
		secrets.putAll(draft.secrets());
		secrets.keySet().retainAll(Secrets.usedIn(draft.design()).keySet());
		if (!secrets.values().stream().allMatch(DesignDraft::isMasked) && !sources.isEmpty()) {
			draft.design().getStatements().add(0, Parameters.setting(SOURCES, sources.stream().map(Parameters::text).toList()));
		}
		return parsed(CONTROL.matcher(editor.print(draft.design(), draft::comments)).replaceAll("\uFFFD"));
	}

	/** The secrets that {@link #read} would find, without the cost of the design's text and the report. */
	Map<String, String> secrets(List<FoundFile> files) {
		return fill(files, true).draft().secrets();
	}

	/** Raw text has no control characters, so a file that needs them does not come back as it was. */
	private static List<ImportNote> controlCharacters(ImportedFile file) {
		String text = file.file().text();
		return file.lines().stream().filter(line -> line.outcome() == Outcome.KEPT_RAW).map(ImportedLine::place)
				.filter(place -> CONTROL.matcher(text).region(place.offset(), place.offset() + place.length()).find()).limit(1)
				.map(place -> new ImportNote(file.file().name(), place, Kind.CLEANED,
						"removed carriage returns or other control characters from raw text; to keep a carriage return, write \\r in a quoted string")).toList();
	}

	/** The files on the nodes that the design would patch although no source shows them. */
	private static List<ImportNote> unsourced(EffectiveCluster cluster, List<ImportedFile> imported) {
		Set<String> read = imported.stream().map(ImportedFile::format).collect(Collectors.toSet());
		return NativeFormats.importable(cluster.stack()).stream().filter(f -> f instanceof SettingsPatch && !read.contains(f.id()))
				.flatMap(f -> f.compared(cluster).stream()).map(f -> f.path().text()).distinct()
				.map(path -> new ImportNote(path, Place.START, Kind.ADDED, cluster.manages(ManagedFiles.partOf(path))
						? "the design also changes this file, which is not among the sources"
						: "the design would change this file if it managed it; it is not among the sources")).toList();
	}

	private ParsedDesign parsed(String text) {
		TextLimits.check(text).ifPresent(f -> {
			throw new ImportRefused("too much for one design: " + f.message());
		});
		ParsedDesign design = language.parse(text);
		if (!design.isWhole()) {
			language.validate(text).syntaxError().ifPresent(f -> {
				throw new ImportRefused("the files contain something that a design cannot hold: " + f.message());
			});
		}
		return design;
	}

	private Filled fill(List<FoundFile> sources, boolean takesSettings) {
		Filled first = fill(sources, LeasedNetworks.NONE, takesSettings);
		return LeasedNetworks.in(first.draft(), first.read()).map(leased -> fill(sources, leased, takesSettings)).orElse(first);
	}

	private Filled fill(List<FoundFile> sources, LeasedNetworks leased, boolean takesSettings) {
		DesignDraft draft = new DesignDraft(editor::isParameterName);
		TextSources texts = new TextSources(takesSettings);
		List<PastedFile.Cleaned> cleaned = sources.stream().map(PastedFile::clean).toList();
		List<FoundFile> pasted = cleaned.stream().flatMap(c -> c.files().stream()).toList();
		cleaned.stream().filter(c -> !c.notes().isEmpty()).forEach(c -> c.files().forEach(draft::pasted));
		refuseTooManyLines(pasted);
		List<FoundFile> given = texts.translate(cleaned);
		given.stream().flatMap(file -> Truncation.of(file).stream()).forEach(draft::note);
		texts.notes().forEach(draft::note);
		List<FoundFile> signs = Stream.concat(given.stream(), texts.versionSigns().stream()).toList();
		StackChoice choice = language.stack().map(name -> StackDetection.chosen(name, signs)).orElseGet(() -> StackDetection.choose(signs));
		Stack stack = Stacks.named(choice.name());
		if (stack != Stacks.of(draft.design()) || language.stack().isPresent()) {
			Stacks.choose(draft.design(), stack.name());
		}
		texts.adaptTo(choice);
		choice.versions().ifPresent(versions -> {
			Parameters.set(draft.design(), ClusterVersions.PACEMAKER_KEY, versions.pacemaker());
			Parameters.set(draft.design(), ClusterVersions.COROSYNC_KEY, versions.corosync());
		});
		List<ImportableFormat> formats = NativeFormats.importable(stack, given);
		Map<String, ImportableFormat> kinds = new HashMap<>();
		TranslatedFiles translated = new TranslatedFiles(given, formats, draft);
		List<FoundFile> found = translated.files();
		found.forEach(file -> formatOf(file, formats, draft).ifPresent(format -> kinds.put(file.name(), format)));
		found.stream().filter(file -> kinds.get(file.name()) instanceof Hosts).forEach(draft.hostsFiles()::add);
		draft.numberedNodes().addAll(texts.numberedNodes());
		formats.stream().filter(ImportableFormat::listsNodes).forEach(format -> read(format, found.stream().filter(f -> kinds.get(f.name()) == format).toList(), draft));
		if (choice.name().family() == StackFamily.PACEMAKER) {
			PacemakerOnCman.in(given).ifPresent(older -> older.complete(draft));
		}
		if (texts.guessesNodes() && draft.links().isEmpty()) {
			ImportGuess.NODES.addTo(draft.design());
		}
		texts.guesses().forEach(guess -> guess.addTo(draft.design()));
		texts.settings().ifPresent(settings -> settings.addLinks(draft));
		Set<List<Object>> seen = new HashSet<>();
		List<FoundFile> files = FileOwners.assign(found, draft).stream().filter(f -> seen.add(List.of(f.node(), f.path(), f.text()))).toList();
		SequencedMap<ImportableFormat, List<FoundFile>> read = new LinkedHashMap<>();
		formats.forEach(format -> read.put(format, files.stream().filter(f -> kinds.get(f.name()) == format).toList()));
		formats.stream().filter(format -> !format.listsNodes()).forEach(format -> {
			read(format, leased.modeled(format, read.get(format)), draft);
			leased.add(format, draft);
		});
		read.values().removeIf(List::isEmpty);
		if (draft.design().getName() == null) {
			draft.design().setName("imported");
		}
		read.reversed().forEach((format, own) -> format.finish(leased.modeled(format, own), draft));
		formats.stream().filter(format -> !read.containsKey(format)).forEach(format -> format.missing(draft));
		read.forEach((format, own) -> format.complete(leased.modeled(format, own), draft));
		texts.settings().ifPresent(settings -> settings.complete(draft, files));
		if (read.keySet().stream().anyMatch(ImportableFormat::listsNodes)) {
			StackDetection.markGuesses(choice, signs, draft);
		}
		AddressesAsNames.mark(draft, read);
		stopIfRefused(draft);
		if (read.isEmpty()) {
			throw new ImportRefused(draft.notes().stream().findFirst().map(n -> n.file() + ": " + n.text())
					.orElse("no cluster configuration found; choose a node's root or /etc, a sosreport, or single configuration files"));
		}
		cleaned.forEach(c -> c.notes().forEach(draft::note));
		boolean hasForeign = found.stream().anyMatch(file -> !kinds.containsKey(file.name()) && isForeignSource(file));
		return new Filled(draft, texts, read, choice, translated, leased, hasForeign);
	}

	/**
	 * Whether another stack would read a file that this one has not. A machine has many files that its cluster does not
	 * use, so only those count that the user has named, or that configure a cluster.
	 */
	private static boolean isForeignSource(FoundFile file) {
		return !FileOwners.namesTheMachine(file.path()) && !StackDetection.namesTheSystem(file.path())
				&& NativeFormats.importable().stream()
						.anyMatch(f -> (file.alone() || f.listsNodes() && f.wants(file.path())) && f.recognises(file));
	}

	private static void refuseTooManyLines(List<FoundFile> files) {
		ToLongFunction<FoundFile> lines = file -> file.text().lines().count();
		if (files.stream().map(FoundFile::text).distinct().mapToLong(text -> text.lines().count()).sum() > MOST_LINES) {
			String longest = Collections.max(files, Comparator.comparingLong(lines)).name();
			throw new ImportRefused("the files have more than " + MOST_LINES + " lines, too many for one design; the longest is " + longest);
		}
	}

	private static void read(ImportableFormat format, List<FoundFile> files, DesignDraft draft) {
		if (!files.isEmpty()) {
			format.read(files, draft);
		}
		stopIfRefused(draft);
	}

	private static void stopIfRefused(DesignDraft draft) {
		draft.refusal().ifPresent(why -> {
			throw new ImportRefused(draft.notes().stream().filter(n -> n.kind() == Kind.TRUNCATED && why.startsWith(n.file()))
					.map(n -> n.file() + ": " + n.text() + ". As it is, " + why).findFirst().orElse(why));
		});
	}

	/** In a tree both the path and the content must fit; for a file that the user named, the path only breaks ties. */
	private static Optional<ImportableFormat> formatOf(FoundFile file, List<ImportableFormat> formats, DesignDraft draft) {
		if (StackDetection.namesTheSystem(file.path())) {
			return Optional.empty();
		}
		if (file.problem().isPresent()) {
			draft.note(file, 0, 0, Kind.LEFT_OUT, file.problem().get());
			return Optional.empty();
		}
		Optional<ImportableFormat> format = Stream.concat(formats.stream().filter(f -> f.wants(file.path())), formats.stream().filter(f -> file.alone()))
				.filter(f -> f.recognises(file)).findFirst();
		if (format.isEmpty() && !FileOwners.namesTheMachine(file.path())
				&& NativeFormats.importable().stream().anyMatch(f -> (file.alone() || f.wants(file.path())) && f.recognises(file))) {
			draft.note(file, 0, 0, Kind.LEFT_OUT, "not read: the stack " + draft.effective().stackName().value() + " does not use this kind of file");
		} else if (format.isEmpty() && file.alone()) {
			draft.note(file, 0, 0, Kind.LEFT_OUT, file.text().isBlank() ? "the file is empty"
					: PART_OF_CIB.matcher(file.text()).lookingAt() ? "this is only one section of a CIB; import the output of cibadmin --query" : "not a kind of configuration file that can be imported");
		} else if (format.isEmpty() && ESSENTIAL.matcher(file.path()).matches() && file.text().lines().anyMatch(l -> !l.isBlank() && !l.strip().startsWith("#"))) {
			draft.note(file, 0, 0, Kind.LEFT_OUT, "its content was not recognized; the file may be damaged");
		}
		return format;
	}

	/** One note for each run of lines with the same explanation, unless the importer has made one already. */
	private static List<ImportNote> notes(ImportedFile file, List<ImportNote> made) {
		Set<List<Object>> known = made.stream().filter(n -> n.file().equals(file.file().name())).map(n -> List.<Object>of(n.kind(), n.place().line())).collect(Collectors.toSet());
		List<ImportNote> notes = new ArrayList<>();
		String previous = "";
		for (ImportedLine line : file.lines()) {
			Kind kind = NOTED.get(line.outcome());
			if (kind != null && !line.explanation().equals(previous) && !known.contains(List.<Object>of(kind, line.place().line()))) {
				notes.add(new ImportNote(file.file().name(), line.place(), kind, line.explanation()));
			}
			previous = line.explanation();
		}
		return notes;
	}
}
