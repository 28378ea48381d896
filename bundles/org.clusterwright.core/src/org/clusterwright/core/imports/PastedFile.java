package org.clusterwright.core.imports;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.core.imports.PastedLines.Boundary;
import org.clusterwright.core.imports.PastedPrompts.Prompt;
import org.clusterwright.core.imports.PastedPrompts.Style;
import org.clusterwright.core.imports.PastedSections.Section;
import org.clusterwright.formats.cibtext.CibText;
import org.clusterwright.formats.cibtext.TypedCommands;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.text.LineEnds;

/**
 * Takes a file out of whatever it was copied from: a terminal, a mail, a wiki. All formats are cleaned here, before
 * they are recognized. Lines are emptied rather than removed, so that messages have the line numbers of the source.
 */
final class PastedFile {
	/** Colors, cursor movements, window titles, and the prompt of more with what erases it. */
	private static final Pattern ESCAPES = Pattern.compile("\u001b(?:\\[[0-9;?]*+[A-Za-z]|\\][^\u0007\u001b]*+\u0007"
			+ "|\\(B|[=>])|\\^\\[\\[[0-9;]*+[mK]|ESC\\[[0-9;]*+[mK]|--More--(?:\\(\\d++%\\))?(?:\r *+\r|\r(?!$))?");
	private static final Pattern QUOTED = Pattern.compile("^(?:> ?)++");
	private static final Pattern NUMBERED = Pattern.compile("^ *+\\d{1,6}(?:\t|[: ]|(?=\r?$))");
	private static final Pattern HOST = Pattern.compile("^(?![0-9]++:)[\\w.-]{1,253}+:(?: |(?=\r?$))");
	private static final Pattern OF_SBD = Pattern.compile("\\bstonith\\h++sbd\\b");
	private static final Pattern LISTS_SBD = Pattern.compile("\\bstonith\\h++sbd\\h++config\\b");

	/** The files that a text holds, mostly one, and what was done to get them. */
	record Cleaned(PastedSections sections, HereDocuments documents, List<ImportNote> notes, Set<Unimported> unread) {
		List<FoundFile> files() {
			return Stream.concat(sections.files().stream(), documents.files().stream()).toList();
		}
	}

	private final FoundFile file;
	private final List<String> lines;
	private final PasteReport report = new PasteReport();
	private final SortedMap<Integer, Boundary> boundaries = new TreeMap<>();
	/** The boundaries that stay in the text, because the reader of pcs and crmsh needs their commands. */
	private final Set<Integer> commands = new HashSet<>();
	private final Set<Unimported> unread = EnumSet.noneOf(Unimported.class);

	private PastedFile(FoundFile file) {
		this.file = file;
		String text = LineEnds.withFeeds(file.text());
		lines = new ArrayList<>(Arrays.asList(text.split("\n", -1)));
	}

	static Cleaned clean(FoundFile file) {
		return new PastedFile(file).clean();
	}

	private Cleaned clean() {
		change(0, lines.size(), line -> mayHaveEscapes(line) ? ESCAPES.matcher(line).replaceAll("") : line,
				"removed color codes and pager prompts");
		margins();
		HereDocuments documents = new HereDocuments(file, lines);
		if (file.alone() || CibText.wants(file.path())) {
			change(0, lines.size(), line -> line.contains("pcs ") || line.contains("crm ")
					? PastedProse.withoutMarkup(line) : line, "removed the marks of a list or of inline code");
		}
		fences();
		prompts();
		List<Section> sections = sections();
		for (Section section : sections) {
			List<String> own = new ArrayList<>(lines.subList(section.from(), section.to()));
			PastedCharacters.clean(own, report.from(section.from()));
			IntStream.range(0, own.size()).forEach(i -> lines.set(section.from() + i, own.get(i)));
			indentation(section);
			Iterator<String> joined = List.copyOf(WrappedListing.joined(lines.subList(section.from(), section.to())))
					.iterator();
			change(section.from(), section.to(), _ -> joined.next(), "joined wrapped lines");
		}
		PastedSections sorted = new PastedSections(file, lines, sections, documents.wereFound());
		List<ImportNote> notes = new ArrayList<>(report.notes(sorted.files().getFirst().name()));
		notes.addAll(sorted.notes());
		notes.addAll(documents.notes());
		unread.addAll(documents.unread());
		unread.addAll(sorted.unread());
		return new Cleaned(sorted, documents, notes, unread);
	}

	private static boolean mayHaveEscapes(String line) {
		return line.indexOf('\u001b') >= 0 || line.contains("^[[") || line.contains("ESC[") || line.contains("--More");
	}

	/** What stands in front of every line, and HTML's escapes around a whole XML file. */
	private void margins() {
		List<String> written = lines.stream().filter(line -> !line.isBlank()).toList();
		if (written.size() > 1 && written.stream().allMatch(line -> line.startsWith(">"))) {
			change(0, lines.size(), line -> QUOTED.matcher(line).replaceFirst(""), "removed the > of a quoted mail");
		}
		hostPrefixes();
		List<Integer> numbers = written.stream().flatMap(line -> NUMBERED.matcher(line).results())
				.map(number -> Integer.valueOf(number.group().replaceAll("\\D", ""))).toList();
		if (numbers.size() > Math.max(2, written.size() - 3)
				&& IntStream.range(0, numbers.size()).allMatch(i -> numbers.get(i) == i + 1)) {
			change(0, lines.size(), line -> NUMBERED.matcher(line).replaceFirst(""), "removed line numbers");
		}
		if (file.text().indexOf('<') < 0 && file.text().stripLeading().startsWith("&lt;")) {
			change(0, lines.size(), line -> line.replace("&lt;", "<").replace("&gt;", ">").replace("&quot;", "\"")
					.replace("&amp;", "&"), "replaced HTML entities");
		}
	}

	/** pdsh and clush put "node: " before each line. The nodes' lines may be mixed, so only one node's are read. */
	private void hostPrefixes() {
		List<String> written = !file.alone() ? List.of() : lines.stream()
				.filter(line -> !line.isBlank() && PastedLines.boundary(line.strip()).isEmpty()).toList();
		if (written.size() < 3 || !written.stream().allMatch(HOST.asPredicate())) {
			return;
		}
		String first = written.getFirst().split(":", 2)[0] + ":";
		if (written.stream().filter(line -> line.startsWith(first)).count() > 2) {
			change(0, lines.size(), line -> line.startsWith(first) || !HOST.matcher(line).find() ? line : "",
					"dropped what the other nodes printed; to compare them, give each its own file");
			change(0, lines.size(), line -> HOST.matcher(line).replaceFirst(""),
					"removed the node's name before each line");
		}
	}

	/** With code blocks, what is outside them is mostly prose. A single mark only ends or starts the text. */
	private void fences() {
		List<Integer> marks = IntStream.range(0, lines.size()).filter(i -> PastedLines.isFence(words(i))).boxed()
				.toList();
		for (int mark : marks) {
			empty(mark, mark + 1, "dropped the marks of a code block");
			boundaries.put(mark, Boundary.UNNAMED);
		}
		for (int i = 0; marks.size() > 1 && i <= marks.size(); i += 2) {
			dropProse(i == 0 ? 0 : marks.get(i - 1), i < marks.size() ? marks.get(i) : lines.size());
		}
	}

	private void dropProse(int from, int to) {
		boolean hasCode = PastedProse.haveCode(lines.subList(from, to));
		for (int i = from; i < to; i++) {
			String line = lines.get(i);
			if (!hasCode || PastedProse.isSentence(line)) {
				// Only the layout tells a command from a sentence in lower case.
				noteLoss(line, line.startsWith("    ") || line.startsWith("\t") || line.startsWith("$ "));
				empty(i, i + 1, "dropped the text outside the code blocks");
			}
		}
	}

	private void noteLoss(String line, boolean mayBeCommand) {
		if (line.length() < 4096 && TypedCommands.changesClusterUnread(line)) {
			unread.add(Unimported.LINES);
		} else if (mayBeCommand && line.length() < 4096 && TypedCommands.isOtherCommand(line)) {
			unread.add(Unimported.OTHER_COMMANDS);
		}
	}

	private void prompts() {
		boolean mayBeSession = file.alone() || TextSources.isText(file);
		List<String> words = IntStream.range(0, lines.size()).mapToObj(this::words).toList();
		SortedMap<Integer, Prompt> prompts = PastedPrompts.in(words, mayBeSession, () -> TextSources
				.isText(new FoundFile(file.name(), file.path(), file.node(), String.join("\n", lines), true)));
		findCommands(prompts);
		for (int i = 0; i < lines.size(); i++) {
			if (prompts.containsKey(i)) {
				split(i, prompts.get(i));
			} else if (PastedLines.isTerminalText(words.get(i))) {
				empty(i, i + 1, "dropped a line that a pager or terminal printed");
			}
		}
		if (!mayBeSession) {
			boundaries.clear();
			commands.clear();
		}
	}

	private void findCommands(SortedMap<Integer, Prompt> prompts) {
		prompts.keySet().stream().filter(i -> TypedCommands.isNeeded(prompts.get(i).command())).forEach(commands::add);
		if (commands.isEmpty()) {
			return;
		}
		boolean changesSbd = commands.stream().anyMatch(i -> OF_SBD.matcher(prompts.get(i).command()).find());
		prompts.forEach((line, prompt) -> {
			String command = prompt.command();
			// It may set a variable or start a loop.
			boolean isOfScript = prompt.style() == Style.SHORT && !command.isEmpty()
					&& !TypedCommands.isOfCluster(command) && prompt.boundary().path().isEmpty()
					&& !PastedLines.isViewer(command);
			// Whether SBD's listing still holds depends on the commands around it.
			if (isOfScript || changesSbd && prompt.style() != Style.GLUED && LISTS_SBD.matcher(command).find()) {
				commands.add(line);
			}
		});
	}

	private void split(int line, Prompt prompt) {
		if (prompt.style() == Style.GLUED) {
			change(line, line + 1, PastedPrompts::beforeGlued, "dropped a shell prompt");
			boundaries.put(line + 1, prompt.boundary());
			return;
		}
		boundaries.put(line, prompt.boundary());
		if (!commands.contains(line)) {
			// A command with an output has been run to see that.
			noteLoss(prompt.command(), prompt.boundary().path().isEmpty() && !PastedLines.isViewer(prompt.command())
					&& line + 1 < lines.size() && PastedLines.boundary(words(line + 1)).isPresent());
			empty(line, line + 1, "dropped a shell prompt");
		} else if (prompt.style() == Style.UNUSUAL) {
			change(line, line + 1, _ -> "$ " + prompt.command(), "replaced a shell prompt with $");
		}
	}

	private List<Section> sections() {
		List<Section> sections = new ArrayList<>();
		boundaries.put(lines.size(), Boundary.UNNAMED);
		Boundary above = Boundary.UNNAMED;
		int from = 0;
		for (int to : boundaries.keySet()) {
			// Commands that follow each other are cleaned together.
			if (to > from && commands.contains(from) && commands.contains(to)) {
				continue;
			}
			if (!lines.subList(from, to).stream().allMatch(String::isBlank)) {
				sections.add(new Section(above, from, to, commands.contains(from)));
			}
			above = boundaries.get(to);
			from = to;
		}
		return sections;
	}

	/** A tab in front of one line is how a fragment of a script looks. */
	private void indentation(Section section) {
		List<String> written = lines.subList(section.from(), section.to()).stream().filter(l -> !l.isBlank()).toList();
		String first = written.isEmpty() ? "" : written.getFirst();
		int width = first.length() - first.stripLeading().length();
		for (String line : written) {
			while (!line.regionMatches(0, first, 0, width)) {
				width--;
			}
		}
		String margin = first.substring(0, width);
		if (file.alone() && width > 0 && !first.startsWith("\t--")) {
			change(section.from(), section.to(), line -> line.startsWith(margin) ? line.substring(margin.length())
					: line, "removed the indentation that all lines share");
		}
	}

	private String words(int line) {
		String text = lines.get(line);
		return text.length() > 4096 ? "" : text.replace('\u00a0', ' ').strip();
	}

	private void empty(int from, int to, String what) {
		change(from, to, line -> line.isBlank() ? line : "", what);
	}

	private void change(int from, int to, UnaryOperator<String> change, String what) {
		for (int i = from; i < to; i++) {
			String changed = change.apply(lines.get(i));
			if (!lines.set(i, changed).equals(changed)) {
				report.add(i, what);
			}
		}
	}
}
