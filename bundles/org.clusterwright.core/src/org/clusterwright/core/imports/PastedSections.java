package org.clusterwright.core.imports;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import org.clusterwright.core.imports.PastedLines.Boundary;
import org.clusterwright.formats.cibtext.TypedCommands;
import org.clusterwright.formats.corosync.SbdFile;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.findings.Place;

/**
 * Gives each part of a pasted text to its reader. An output becomes a file, so that it is read exactly as if it had
 * been saved by itself. The commands between such outputs become texts, in their order.
 */
final class PastedSections {
	private static final int MOST_FILES = 200;
	private static final Pattern ASSIGNMENT = Pattern.compile("\\h*+(?:export )?[A-Za-z_]\\w*+=.*+");

	/**
	 * The lines below a boundary, counted from 0; {@code to} is exclusive.
	 *
	 * @param isCommands whether it has commands for the reader of pcs and crmsh, with their prompts and answers
	 */
	record Section(Boundary above, int from, int to, boolean isCommands) {
	}

	private final FoundFile file;
	private final List<String> lines;
	private final boolean hasCommands;
	private final boolean hasSeveralHosts;
	private final List<Section> read = new ArrayList<>();
	private final List<Section> unread = new ArrayList<>();
	private final List<FoundFile> files = new ArrayList<>();
	private final Set<FoundFile> texts = new HashSet<>();
	private final List<String> unreadLines = new ArrayList<>();
	private final List<String> unreadCode = new ArrayList<>();

	/**
	 * @param sections they are not blank
	 * @param isScript whether the text has written files, so that no part of it is one unless a command shows that
	 */
	PastedSections(FoundFile file, List<String> lines, List<Section> sections, boolean isScript) {
		this.file = file;
		this.lines = new ArrayList<>(lines);
		hasCommands = isScript || sections.stream().anyMatch(Section::isCommands);
		hasSeveralHosts = sections.stream().flatMap(s -> s.above().host().stream()).distinct().count() > 1;
		sections.forEach(section -> sort(section, sections.size() == 1));
		if (read.isEmpty()) {
			unread.clear();
		}
		for (Section section : unread) {
			List<String> own = this.lines.subList(section.from(), section.to());
			unreadLines.addAll(own);
			if (section.above().equals(Boundary.UNNAMED)) {
				unreadCode.addAll(own);
			}
			Collections.fill(own, "");
		}
		makeFiles(sections.size() == 1);
		if (isScript && sections.size() <= 1) {
			texts.addAll(files);
		}
	}

	private void sort(Section section, boolean isOnly) {
		boolean isCommands = section.isCommands();
		if (!isCommands && !isOnly && !hasReader(section)) {
			// What stands below no command may prepare the commands, as variables do.
			isCommands = section.above().equals(Boundary.UNNAMED) && (hasCommands || text(section).lines()
					.allMatch(line -> line.isBlank() || ASSIGNMENT.matcher(line).matches()));
			if (!isCommands) {
				unread.add(section);
				return;
			}
		}
		if (isCommands && !read.isEmpty() && read.getLast().isCommands()) {
			Section earlier = read.removeLast();
			read.add(new Section(earlier.above(), earlier.from(), section.to(), true));
		} else {
			read.add(new Section(section.above(), section.from(), section.to(), isCommands));
		}
	}

	private boolean hasReader(Section section) {
		FoundFile output = new FoundFile(file.name(), path(section), file.node(), text(section), true);
		if (isListing(section) || TextSources.isText(output)) {
			return true;
		}
		// In a folder, the copies of files in somebody's notes must not compete with the files themselves.
		if (!file.alone()) {
			return new SbdFile().recognises(output);
		}
		// For a file or XML that no format takes, the import has more to say than that it was not read.
		return section.above().path().isPresent() || output.text().stripLeading().startsWith("<")
				|| NativeFormats.importable().stream().anyMatch(format -> format.recognises(output));
	}

	private boolean isListing(Section section) {
		return TypedCommands.hasListed(section.above().command(), text(section));
	}

	private void makeFiles(boolean isOneSection) {
		if (read.size() > MOST_FILES) {
			throw new ImportRefused(file.name() + " holds more than " + MOST_FILES
					+ " pasted files or outputs; import the files themselves");
		}
		boolean isWhole = read.isEmpty() || isOneSection || read.size() == 1 && read.getFirst().isCommands();
		if (isWhole) {
			files.add(new FoundFile(file.name(), file.path(), file.node(), String.join("\n", lines), file.alone(),
					file.root(), file.problem()));
		}
		for (Section section : read) {
			if (!isWhole) {
				files.add(asFile(section));
			}
			if (section.isCommands() ? !isWhole : isListing(section)) {
				texts.add(files.getLast());
			}
		}
	}

	/** A prompt says whose file it is only if the text shows several machines. */
	private FoundFile asFile(Section section) {
		Optional<String> node = file.node().or(() -> section.above().host().filter(_ -> hasSeveralHosts));
		String name = file.name() + " (" + section.above().path().map(p -> p.replaceFirst(".*/", "") + " ").orElse("")
				+ "from line " + (section.from() + 1) + ")";
		String text = "\n".repeat(section.from()) + text(section) + (section.to() < lines.size() ? "\n" : "");
		FoundFile part = new FoundFile(name, path(section), node, text, file.alone(), file.root(), Optional.empty());
		if (file.alone() || section.isCommands() || isListing(section) || TextSources.isText(part)) {
			return part;
		}
		// In a folder, a format reads only the paths that it knows.
		return new FoundFile(name, "/sbd", node, text, false, file.root(), Optional.empty());
	}

	private String path(Section section) {
		return section.above().path().filter(_ -> file.alone()).map(p -> p.startsWith("/") ? p : "/" + p)
				.orElse(file.path());
	}

	private String text(Section section) {
		return String.join("\n", lines.subList(section.from(), section.to()));
	}

	/** There is at least one. All have the line numbers of the whole text. */
	List<FoundFile> files() {
		return files;
	}

	/** The files that their commands show to be for the reader of pcs and crmsh, whatever they look like. */
	Set<FoundFile> texts() {
		return texts;
	}

	/** What no reader knows. It may still show a version. */
	List<String> unreadLines() {
		return unreadLines;
	}

	/** What the design lacks, because no reader knows a part that is no command's output. */
	Set<Unimported> unread() {
		Set<Unimported> parts = EnumSet.noneOf(Unimported.class);
		for (String line : unreadCode) {
			if (line.length() < 4096 && TypedCommands.changesClusterUnread(line)) {
				parts.add(Unimported.LINES);
			} else if (line.length() < 4096 && TypedCommands.isOtherCommand(line)) {
				parts.add(Unimported.OTHER_COMMANDS);
			}
		}
		return parts;
	}

	/** One note for each part that no reader knows. */
	List<ImportNote> notes() {
		return unread.stream().map(section -> new ImportNote(files.getFirst().name(),
				new Place(0, 0, section.from() + 1, 1), ImportNote.Kind.LEFT_OUT, "not read: import does not know "
						+ (section.above().command().isEmpty() ? "this part of the text" : "the output of this command")
						+ " (up to line " + section.to() + ")")).toList();
	}
}
