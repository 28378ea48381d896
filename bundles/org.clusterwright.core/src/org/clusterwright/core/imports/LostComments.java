package org.clusterwright.core.imports;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.NativePasswords;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.findings.Place;

/** Reports the comments that installing a design would remove from a node: those that are neither in the design nor in the files that it generates. */
final class LostComments {
	private static final Pattern XML = Pattern.compile("(?s)<!--(.*?)(?:-->|\\z)");
	private static final Pattern HASH = Pattern.compile("\"[^\"\\n]*+\"|(?<![^\\s;{}])#++(.*)");
	private static final Pattern WORD = Pattern.compile("\\p{L}{2}");
	/** What udev and libvirtd write about themselves. */
	private static final Pattern BOILERPLATE = Pattern.compile("^ PCI device 0x|AUTO-GENERATED FILE");
	private static final int MOST_LISTED = 10;
	/** Each comment is searched for in the whole design. */
	private static final int MOST_CHECKED = 2_000;

	private LostComments() {
	}

	/** One note for each file that loses comments. */
	static List<ImportNote> in(List<FoundFile> sources, Supplier<List<NativeFile>> generated, String design) {
		Set<String> texts = new HashSet<>();
		List<FoundFile> commented = sources.stream().filter(f -> texts.add(f.text()) && comments(f).findAny().isPresent()).toList();
		// A file that is only patched or only read keeps its comments.
		String replacing = commented.isEmpty() ? ""
				: generated.get().stream().filter(f -> !f.path().text().startsWith("/.clusterwright/")).map(f -> f.content().text()).collect(Collectors.joining());
		return replacing.isEmpty() ? List.of() : commented.stream().flatMap(file -> note(file, design + replacing).stream()).toList();
	}

	private static Stream<MatchResult> comments(FoundFile file) {
		return (file.text().stripLeading().startsWith("<") ? XML : HASH).matcher(file.text()).results()
				.filter(m -> m.group(1) != null && !BOILERPLATE.matcher(m.group(1)).find());
	}

	private static Optional<ImportNote> note(FoundFile file, String kept) {
		Lines lines = new Lines(file.text());
		List<Place> lost = comments(file).limit(MOST_CHECKED).filter(m -> m.group(1).lines().map(String::strip).anyMatch(line -> isLost(line, kept)))
				.limit(MOST_LISTED + 1).map(m -> lines.place(m.start(), 0)).toList();
		String numbers = lost.stream().limit(MOST_LISTED).map(p -> String.valueOf(p.line())).collect(Collectors.joining(", "));
		String which = lost.size() == 1 ? "this comment" : "the comments on lines " + numbers + (lost.size() > MOST_LISTED ? " and more" : "");
		return lost.stream().findFirst().map(first -> new ImportNote(file.name(), first, ImportNote.Kind.LEFT_OUT, "the design does not keep " + which));
	}

	private static boolean isLost(String line, String kept) {
		return WORD.matcher(line).find() && !kept.contains(line) && !kept.contains(NativePasswords.masked(line).replace('\t', ' '));
	}
}
