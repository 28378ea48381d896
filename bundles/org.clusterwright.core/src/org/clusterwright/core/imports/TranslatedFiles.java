package org.clusterwright.core.imports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.core.imports.ImportedLine.Outcome;
import org.clusterwright.formats.ifcfg.IfcfgTranslations;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.Translation;
import org.clusterwright.formats.imports.Translation.Line;
import org.clusterwright.formats.keyfiles.Keyfiles;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.findings.Place;

/** Lets the importers of el9 see ifcfg files as keyfiles, and reports on the lines of the files that were given. */
final class TranslatedFiles {
	private final Map<String, Translation> byName = new HashMap<>();
	private final List<FoundFile> files;

	TranslatedFiles(List<FoundFile> found, List<ImportableFormat> formats, DesignDraft draft) {
		if (formats.stream().noneMatch(Keyfiles.class::isInstance)
				|| found.stream().noneMatch(IfcfgTranslations::isIfcfg)) {
			files = found;
			return;
		}
		Map<Boolean, List<FoundFile>> keyfiles = found.stream()
				.collect(Collectors.partitioningBy(new Keyfiles()::recognises));
		IfcfgTranslations.of(keyfiles.get(false), keyfiles.get(true), draft)
				.forEach(translation -> byName.put(translation.file().name(), translation));
		Set<FoundFile> used = byName.values().stream().flatMap(t -> t.sources().stream()).collect(Collectors.toSet());
		files = new ArrayList<>();
		for (FoundFile file : found) {
			if (byName.containsKey(file.name())) {
				files.add(byName.get(file.name()).file());
			} else if (!used.contains(file) && (keyfiles.get(true).contains(file)
					|| !IfcfgTranslations.isIfcfg(file))) {
				files.add(file);
			}
		}
	}

	/** What the importers read. */
	List<FoundFile> files() {
		return files;
	}

	/** The report on a file, or on the sources of a translation. */
	List<ImportedFile> sources(ImportedFile imported) {
		Translation translation = byName.get(imported.file().name());
		if (translation == null) {
			return List.of(imported);
		}
		Map<Line, ImportedLine> verdicts = new HashMap<>();
		imported.lines().forEach(line -> translation.origins().getOrDefault(line.place().line(), List.of())
				.forEach(origin -> verdicts.merge(origin, line, (a, b) -> b.outcome().compareTo(a.outcome()) > 0 ? b
				: a)));
		return translation.sources().stream().map(source -> new ImportedFile(source.withNode(imported.file().node()),
				"ifcfg", lines(source, translation, verdicts), Optional.empty())).toList();
	}

	private static List<ImportedLine> lines(FoundFile source, Translation translation, Map<Line,
			ImportedLine> verdicts) {
		List<ImportedLine> lines = new ArrayList<>();
		Lines places = new Lines(source.text());
		String[] texts = source.text().split("\n");
		for (int number = 1; number <= texts.length; number++) {
			String text = texts[number - 1].strip();
			Line line = new Line(source.name(), number);
			Place place = places.line(number);
			ImportedLine verdict = verdicts.get(line);
			if (verdict != null) {
				lines.add(new ImportedLine(place, verdict.outcome(), verdict.explanation(), verdict.design()));
			} else if (translation.idle().containsKey(line)) {
				lines.add(new ImportedLine(place, Outcome.LEFT_ALONE, translation.idle().get(line), Optional.empty()));
			} else if (!text.isEmpty() && !text.startsWith("#")) {
				String what = text.matches("\\w++=.*") ? text.substring(0, text.indexOf('=')) : "this line";
				lines.add(new ImportedLine(place, Outcome.LEFT_OUT, what + " is not carried over to the keyfile",
						Optional.empty()));
			}
		}
		return lines;
	}

	/** An importer's note, at the line of the source. */
	ImportNote atSource(ImportNote note) {
		Translation translation = byName.get(note.file());
		if (translation == null || note.kind() == ImportNote.Kind.CLEANED || note.kind() == ImportNote.Kind.TRUNCATED) {
			return note;
		}
		Line line = translation.origins().getOrDefault(note.place().line(), List.of()).stream().findFirst()
				.orElse(new Line(note.file(), 1));
		return new ImportNote(line.file(), new Place(0, 0, line.number(), 1), note.kind(), note.text());
	}

	/** Both files would configure the same device. */
	List<ImportNote> notes(List<ImportedFile> imported, LeasedNetworks leased) {
		List<FoundFile> translated = imported.stream().map(ImportedFile::file)
				.filter(file -> byName.containsKey(file.name())).toList();
		String kept = translated.stream().filter(leased::keeps).map(FoundFile::fileName).distinct()
				.collect(Collectors.joining(", "));
		return translated.stream().filter(file -> !leased.keeps(file)).limit(1)
				.map(file -> new ImportNote(file.name(), Place.START, ImportNote.Kind.ADDED, "the design generates "
						+ "NetworkManager keyfiles in place of the ifcfg files; delete those when you install it"
						+ (kept.isEmpty() ? "" : ", but keep " + kept)))
				.toList();
	}
}
