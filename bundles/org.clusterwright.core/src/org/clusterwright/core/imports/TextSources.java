package org.clusterwright.core.imports;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.imports.ImportedLine.Outcome;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.formats.cibtext.CibText;
import org.clusterwright.formats.cibtext.PastedBlocks;
import org.clusterwright.formats.cibtext.TextSettings;
import org.clusterwright.formats.cibtext.TypedCommands;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.ImportNote.Kind;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.formats.stacks.StackChoice;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.guesses.ImportGuess;

/**
 * Stands between the texts of pcs and crmsh and the rest of the import, which sees one CIB in their place. Afterwards
 * it turns the report on that CIB into one on the texts.
 */
final class TextSources {
	/** A file of another kind may have a command or two in a handler or a script. */
	private static final int LINES_THAT_OUTWEIGH_A_FORMAT = 3;

	private static final Pattern WHOLE = Pattern
			.compile("(?m)^\\h*+(?:Cluster Name:(?!.*+\\s++(?:Cluster UUID|Transport):)|Stonith Devices:|property\\b)"
					+ "|\\b(?:pcs|crm)\\h");
	private static final Pattern SHOWS_VERSION = Pattern.compile("Current DC:|Version: |[Pp]acemaker[- ][1-3]|--name");

	private final List<FoundFile> texts = new ArrayList<>();
	private final List<FoundFile> files = new ArrayList<>();
	private final List<ImportNote> notes = new ArrayList<>();
	/** The lines that may show a version in the outputs that no reader knows. */
	private final List<String> unreadVersions = new ArrayList<>();
	private final EnumSet<Unimported> unread = EnumSet.noneOf(Unimported.class);
	private final boolean takesSettings;
	private CibText translation;
	private FoundFile cib;
	/** Whether the other files show that the texts are about another cluster. */
	private boolean isForeign;

	/** @param takesSettings false to read only the CIB, and nothing about corosync, SBD or versions */
	TextSources(boolean takesSettings) {
		this.takesSettings = takesSettings;
	}

	/** Returns the files with a CIB in place of the texts. */
	List<FoundFile> translate(List<PastedFile.Cleaned> sources) {
		Set<String> seen = new HashSet<>();
		for (PastedFile.Cleaned cleaned : sources) {
			PastedSections source = cleaned.sections();
			files.addAll(cleaned.documents().files());
			unread.addAll(cleaned.unread());
			for (FoundFile file : source.files()) {
				if (!source.texts().contains(file) && !isText(file)) {
					files.add(file);
				} else if (seen.add(file.text())) {
					List<FoundFile> parts = file.alone() ? PastedBlocks.split(file) : List.of(file);
					texts.add(parts.getFirst());
					files.addAll(parts.subList(1, parts.size()));
				}
			}
			source.unreadLines().stream().filter(line -> SHOWS_VERSION.matcher(line).find()
					|| line.contains("dc-version")).forEach(unreadVersions::add);
		}
		Cib format = new Cib();
		Optional<FoundFile> xml = files.stream()
				.filter(file -> (file.alone() || format.wants(file.path())) && format.recognises(file)).findFirst();
		if (xml.isPresent()) {
			List<FoundFile> named = texts.stream().filter(FoundFile::alone).toList();
			translation = named.isEmpty() ? null : new CibText(named, files, takesSettings);
			isForeign = translation != null && !translation.mayDescribe(xml.get().text());
			String what = settings().isPresent() ? "only read for corosync and SBD" : "not read";
			// The commands of a script come after the CIB that it loads, while a CIB that was saved has their result.
			if (translation != null && !translation.isEmpty()
					&& sources.stream().anyMatch(source -> source.documents().files().contains(xml.get()))) {
				unread.add(Unimported.LINES);
			}
			named.forEach(text -> notes.add(new ImportNote(text.name(), Place.START, Kind.LEFT_OUT,
					what + ": the CIB in " + xml.get().name() + " was used instead")));
		} else if (!texts.isEmpty()) {
			translation = new CibText(texts, files, takesSettings);
			addCib();
		}
		return files;
	}

	static boolean isText(FoundFile file) {
		if (!file.alone() && !CibText.wants(file.path())) {
			return false;
		}
		long lines = CibText.typicalLines(file.text(), false);
		// SBD's listing is taken out of a text, so it need not outweigh the rest.
		if (lines >= LINES_THAT_OUTWEIGH_A_FORMAT || lines > 0 && file.alone() && file.text().contains("Watchdogs:")) {
			return true;
		}
		if (lines > 0 && file.alone() && file.text().lines().anyMatch(line -> TypedCommands.isOfCluster(line)
				&& CibText.typicalLines(line, false) > 0)) {
			return true;
		}
		return (lines > 0 || CibText.typicalLines(file.text(), true) > 0)
				&& NativeFormats.importable().stream().noneMatch(format -> format.recognises(file));
	}

	private void addCib() {
		if (translation.clusterNames().size() > 1) {
			throw new ImportRefused("the files belong to several clusters, "
					+ String.join(", ", translation.clusterNames()) + "; import each one separately");
		}
		notes.addAll(translation.notes());
		if (translation.isEmpty()) {
			// The first note becomes the reason for refusing, if there are no other files.
			texts.removeIf(text -> text.text().isBlank() && !files.isEmpty());
			texts.forEach(text -> notes.addAll(0, translation.lines(text).stream()
					.filter(line -> line.reading() == CibText.Reading.LEFT_OUT).limit(1)
					.map(line -> new ImportNote(text.name(), line.place(), Kind.LEFT_OUT,
							"nothing could be imported; line " + line.place().line() + ": " + line.why())).toList()));
			texts.forEach(text -> notes.add(new ImportNote(text.name(), Place.START, Kind.LEFT_OUT,
					"the text configures nothing; import the output of pcs config or crm configure show")));
			return;
		}
		FoundFile first = texts.getFirst();
		cib = new FoundFile(first.name() + " (as a CIB)", "/var/lib/pacemaker/cib/cib.xml", Optional.empty(),
				translation.xml(), false, first.root(), Optional.empty());
		files.add(cib);
	}

	/** Rewrites the CIB among the files that {@link #translate} has returned, once the stack is known. */
	void adaptTo(StackChoice stack) {
		isForeign |= stack.name().family() != StackFamily.PACEMAKER;
		if (cib != null) {
			int place = files.indexOf(cib);
			cib = new FoundFile(cib.name(), cib.path(), Optional.empty(), stack.adapt(cib.text()), false, cib.root(),
					Optional.empty());
			files.set(place, cib);
		}
	}

	/** Whether the texts are the output of a command that shows neither fence devices nor properties. */
	boolean isPartial() {
		return cib != null && !cib.text().contains("stonith") && texts.stream().noneMatch(text -> WHOLE.matcher(text
				.text()).find());
	}

	/** What the texts add about corosync and SBD. */
	Optional<TextSettings> settings() {
		return Optional.ofNullable(translation).map(CibText::settings)
				.filter(settings -> !isForeign && !settings.isEmpty());
	}

	/** The lines that may show a version, as files that no format reads. */
	List<FoundFile> versionSigns() {
		List<FoundFile> signs = new ArrayList<>();
		for (FoundFile text : texts) {
			String lines = text.text().lines().filter(SHOWS_VERSION.asPredicate()).collect(Collectors.joining("\n"));
			if (takesSettings && cib != null && !lines.isEmpty()) {
				signs.add(new FoundFile(text.name(), "/versions", Optional.empty(), lines, false));
			}
		}
		if (takesSettings && !unreadVersions.isEmpty()) {
			String lines = String.join("\n", unreadVersions);
			signs.add(new FoundFile("versions", "/versions", Optional.empty(), lines, false));
		}
		return signs;
	}

	boolean hasGaps() {
		return cib != null && !isForeign && translation.hasGaps();
	}

	/** What the texts have or may have, and the design has not. */
	Set<Unimported> unread() {
		Set<Unimported> parts = EnumSet.copyOf(unread);
		if (translation != null && !isForeign && (cib != null || translation.isEmpty())) {
			parts.addAll(translation.unread());
			if (cib == null && translation.hasGaps()) {
				parts.add(Unimported.LINES);
			}
		}
		return parts;
	}

	Set<ImportGuess> guesses() {
		return cib == null || isForeign ? Set.of() : translation.guesses();
	}

	boolean guessesNodes() {
		return cib != null && !isForeign && translation.guessesNodes();
	}

	Set<String> numberedNodes() {
		return cib == null ? Set.of() : translation.numberedNodes();
	}

	/** What was found while reading the texts. */
	List<ImportNote> notes() {
		return notes;
	}

	/** The note, at the line of the text that it is about. */
	ImportNote retold(ImportNote note) {
		if (cib == null) {
			return note;
		}
		String text = note.text().replace(cib.name(), texts.getFirst().name());
		if (!note.file().equals(cib.name())) {
			return new ImportNote(note.file(), note.place(), note.kind(), text);
		}
		return translation.source(note.place().line())
				.map(source -> new ImportNote(source.file().name(), translation.place(source), note.kind(), text))
				.orElseGet(() -> new ImportNote(texts.getFirst().name(), Place.START, note.kind(), text));
	}

	/** The file itself or, for the CIB, its texts. */
	Stream<ImportedFile> retold(ImportedFile file) {
		if (cib == null || !file.file().name().equals(cib.name())) {
			return Stream.of(file);
		}
		Map<List<Object>, ImportedLine> verdicts = new HashMap<>();
		for (ImportedLine line : file.lines()) {
			translation.source(line.place().line()).ifPresent(source -> verdicts.merge(
					List.of(source.file().name(), source.line()), line,
					(one, other) -> other.outcome().compareTo(one.outcome()) > 0 ? other : one));
		}
		return texts.stream().map(text -> new ImportedFile(text, file.format(), translation.lines(text).stream()
				.map(line -> retold(line, verdicts.get(List.of(text.name(), line.place().line())))).toList(),
				Optional.of(cib.text())));
	}

	/** {@code verdict} is null if nothing in the CIB comes from the line. */
	private static ImportedLine retold(CibText.Line line, ImportedLine verdict) {
		if (line.reading() == CibText.Reading.LEFT_OUT) {
			return new ImportedLine(line.place(), Outcome.LEFT_OUT, line.why(), Optional.empty());
		}
		if (verdict != null) {
			return new ImportedLine(line.place(), verdict.outcome(), verdict.explanation(), verdict.design());
		}
		if (line.reading() == CibText.Reading.READ && !line.why().isEmpty()) {
			return new ImportedLine(line.place(), Outcome.UNDERSTOOD, line.why(), Optional.empty());
		}
		return new ImportedLine(line.place(), Outcome.LEFT_ALONE, line.reading() == CibText.Reading.LEFT_ALONE
				? line.why() : "it was read together with the other lines, and has no setting of its own",
				Optional.empty());
	}
}
