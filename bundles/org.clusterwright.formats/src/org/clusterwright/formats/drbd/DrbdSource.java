package org.clusterwright.formats.drbd;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.formats.ReadResult;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.HashComments;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.effective.DrbdFiles;

/** A DRBD file to import: {@code path} is where the design will generate it. */
record DrbdSource(FoundFile file, String path, ReadResult<DrbdFileTree> read) {
	/** The files that DRBD would read: one version of each, configuration files before dumps. */
	static List<DrbdSource> select(List<FoundFile> files, DesignDraft draft) {
		Map<String, DrbdSource> byName = new LinkedHashMap<>();
		files.stream().sorted(Comparator.comparing(f -> !hasUsualName(f))).forEach(f -> byName.computeIfAbsent(f.fileName(), name -> of(f)));
		// A template's common section applies only to the resources that name it.
		for (String name : byName.values().stream().flatMap(DrbdSource::templates).distinct().toList()) {
			Optional.ofNullable(byName.remove(name)).ifPresent(template -> draft.whole(draft.design(), template.path, template.file));
		}
		List<DrbdSource> sources = new ArrayList<>(byName.values());
		DrbdSource main = byName.get("drbd.conf");
		if (main != null && !main.isBroken()) {
			List<String> includes = main.includes().stream().limit(DrbdImport.MOST_SECTIONS).toList();
			for (DrbdSource source : byName.values()) {
				if (!source.file.alone() && !source.path.equals(DrbdFiles.MAIN) && includes.stream().noneMatch(p -> DrbdFiles.matches(p, source.path))) {
					draft.note(source.file, 0, 0, ImportNote.Kind.LEFT_OUT, "drbd.conf does not include " + source.path + ", so DRBD does not read it");
					sources.remove(source);
				}
			}
		}
		return sources;
	}

	private static DrbdSource of(FoundFile file) {
		DrbdSource main = new DrbdSource(file, DrbdFiles.MAIN, new DrbdParser().read(file.text()));
		boolean placed = file.path().contains("/drbd.d/");
		if (!placed && (!hasUsualName(file) || file.fileName().equals("drbd.conf"))) {
			return main;
		}
		String path = DrbdFiles.DIRECTORY + file.fileName().replaceAll("^\\W|[^\\w.-]", "_");
		return DrbdFiles.isAllowed(path) ? new DrbdSource(file, path, main.read) : main;
	}

	/** The names of the files that resources take their defaults from. */
	private Stream<String> templates() {
		return read.tree().stream().flatMap(t -> t instanceof DrbdFileTree.Section s ? s.value("template-file").stream() : Stream.empty())
				.map(template -> template.substring(template.lastIndexOf('/') + 1));
	}

	static boolean hasUsualName(FoundFile file) {
		return file.path().contains("/drbd.d/") || file.fileName().matches("drbd\\.conf|global_common\\.conf|.*\\.res");
	}

	boolean isBroken() {
		return !read.errors().isEmpty();
	}

	boolean isInclude(DrbdFileTree piece) {
		return path.equals(DrbdFiles.MAIN) && piece instanceof DrbdFileTree.Entry e && e.key().equals(DrbdFiles.INCLUDE) && e.values().size() == 1 && OptionsToDesign.isPlain(e);
	}

	List<String> includes() {
		return read.tree().stream().filter(this::isInclude).map(e -> e.words().get(1).unquoted()).toList();
	}

	/** What people wrote above and beside a piece, and at the end of a section. */
	List<String> comments(DrbdFileTree piece) {
		List<String> lines = new ArrayList<>(HashComments.above(piece.words().get(0)));
		if (piece instanceof DrbdFileTree.Section section) {
			lines.addAll(HashComments.beside(file.text(), section.open().offset() + 1));
			section.close().ifPresent(brace -> lines.addAll(HashComments.above(brace)));
		}
		lines.addAll(HashComments.beside(file.text(), piece.offset() + piece.bare().length()));
		lines.removeIf(DrbdComments::isGenerated);
		return lines;
	}

	/** A piece as the text of a raw block, with the indentation of its first line. */
	static String raw(DrbdFileTree piece) {
		String gap = piece.words().get(0).gap();
		return piece.bare().contains("\n") ? "\n" + gap.substring(Math.max(gap.stripTrailing().length(), gap.lastIndexOf('\n') + 1)) + piece.bare() + "\n" : piece.bare();
	}
}
