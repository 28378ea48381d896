package org.clusterwright.core.imports;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.formats.cibtext.CibText;
import org.clusterwright.formats.cibtext.TypedCommands;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.findings.Place;

/** Takes the files that a script writes out of it, so that each is read as if it had been saved by itself. */
final class HereDocuments {
	private static final Pattern OPENING = Pattern.compile("(?<!<)<<(-?)\\h*+(['\"\\\\]?)([\\w!-]++)['\"]?");
	/** A program that only passes the document on to a file, or to the CIB. */
	private static final Pattern WRITER = Pattern.compile("(?<![\\w./-])(?:cat|tee|cibadmin)\\h");
	private static final Pattern TARGET = Pattern
			.compile("(?:(>>?+)|\\btee(\\h++-a)?\\h)\\h*+['\"]?+(?!/dev/null|&)([^\\s'\"<>|;&]++)");
	private static final Pattern OF_CLUSTER = Pattern.compile(".*(?:corosync|drbd|\\.res$|cib|/sbd$|cluster\\.conf).*");
	private static final Pattern BLOCK_COMMENT = Pattern.compile("\\h*+(?::|true)\\h*+<<\\h*+\\S++\\h*+");
	private static final Pattern BESIDE = Pattern.compile("(?<![\\w./-])(?:pcs|crm)\\h");
	private static final Pattern TOOL = Pattern.compile("\\b(?:pcs|crm|cibadmin|stonith_admin)");
	/** The variables before each document are read anew, so their number bounds the time. */
	private static final int MOST = 200;

	private final FoundFile script;
	private final List<String> lines;
	private final List<FoundFile> files = new ArrayList<>();
	private final List<ImportNote> notes = new ArrayList<>();
	private final Set<Unimported> unread = EnumSet.noneOf(Unimported.class);
	private int openings;
	private boolean wereFound;

	/** Empties the lines of each document, with the command that opens it. */
	HereDocuments(FoundFile script, List<String> lines) {
		this.script = script;
		this.lines = lines;
		boolean mayBeScript = (script.alone() || CibText.wants(script.path()))
				&& !script.text().stripLeading().startsWith("<");
		for (int first = 0; mayBeScript && first < lines.size(); first++) {
			Matcher opening = OPENING.matcher(lines.get(first).length() > 4096 ? "" : lines.get(first));
			if (opening.find() && WRITER.matcher(lines.get(first)).find() && !isComment(lines.get(first))) {
				first = take(first, opening);
			} else if (BLOCK_COMMENT.matcher(lines.get(first)).matches() && opening.find(0)) {
				first = skip(first, opening.group(3));
			}
		}
	}

	/** Returns the comment's last line. */
	private int skip(int first, String terminator) {
		int last = first;
		while (last < lines.size() - 1 && !lines.get(last).strip().equals(terminator)) {
			last++;
		}
		boolean isWhole = lines.get(last).strip().equals(terminator);
		Collections.fill(lines.subList(first, last + 1), "");
		miss(first, !isWhole, "the shell ignores this here-document");
		return last;
	}

	/** In notes, a # may be root's prompt. */
	private boolean isComment(String line) {
		return line.strip().startsWith("#") && script.text().startsWith("#!");
	}

	/** Returns the document's last line. */
	private int take(int first, Matcher opening) {
		if (++openings > MOST) {
			throw new ImportRefused(script.name() + " has more than " + MOST + " here-documents; import the files "
					+ "themselves");
		}
		int end = first + 1;
		while (end < lines.size() && !lines.get(end).strip().replaceFirst("^> ", "").equals(opening.group(3))) {
			end++;
		}
		boolean isWhole = end < lines.size();
		String command = lines.get(first);
		String text = body(lines.subList(first + 1, end), isWhole && lines.get(end).strip().startsWith("> "),
				!opening.group(1).isEmpty());
		Matcher target = TARGET.matcher(command.replace(opening.group(), " "));
		String path = target.find() ? expanded(first, target.group(3)).orElse(target.group(3)) : "";
		boolean appends = !path.isEmpty() && (">>".equals(target.group(1)) || target.group(2) != null);
		// Commands stay where they are, since their order counts.
		if (CibText.typicalLines(text, false) > 0 || command.matches(".*\\|\\h*+(?:sudo )?crm\\b.*")
				|| !isWhole && command.strip().startsWith("#")) {
			if (isWhole && !path.isEmpty() && !isUsedAfter(end, target.group(3))) {
				Collections.fill(lines.subList(first, end + 1), "");
				wereFound = true;
				miss(first, true, "commands that only go to a file; if they have run, import that file");
			}
			return isWhole ? end : first;
		}
		wereFound = true;
		if (BESIDE.matcher(command).find()) {
			miss(first, true, "the command beside this here-document; give it a line of its own");
		}
		Optional<String> content = opening.group(2).isEmpty() ? expanded(first, text) : Optional.of(text);
		Collections.fill(lines.subList(first, Math.min(end + 1, lines.size())), "");
		if (!isWhole) {
			miss(first, true, "the text ends inside this here-document; copy all of it");
		} else if (content.isEmpty()) {
			miss(first, isOfCluster(path) || isKnown(file(first, path, text)),
					"the text does not give the value of a variable in this here-document, or a loop repeats it");
		} else if (!path.isEmpty() || command.contains("cibadmin")) {
			add(first, file(first, path, content.get()), appends, command);
		} else if (command.contains("|")) {
			miss(first, TOOL.matcher(text).find(), "this here-document goes to another program");
		}
		return end;
	}

	private boolean isUsedAfter(int end, String path) {
		String name = path.replaceFirst(".*/", "");
		return lines.subList(end, lines.size()).stream().anyMatch(line -> line.contains(name)
				&& !line.strip().matches("(?:sudo )?(?:chmod|chown|rm) .*"));
	}

	/** A terminal prints "> " before each line. */
	private static String body(List<String> lines, boolean hasPrompts, boolean dropsTabs) {
		StringBuilder text = new StringBuilder();
		for (String line : lines) {
			String own = hasPrompts ? line.replaceFirst("^\\h*+> ?", "") : line;
			text.append(dropsTabs ? own.replaceFirst("^\t++", "") : own).append('\n');
		}
		return text.toString();
	}

	private Optional<String> expanded(int first, String text) {
		return text.contains("$") || text.contains("`") || text.contains("\\\\")
				? TypedCommands.expanded(String.join("\n", lines.subList(0, first)) + "\n", text) : Optional.of(text);
	}

	private FoundFile file(int first, String path, String text) {
		String name = path.isEmpty() ? "" : path.replaceFirst(".*/", "") + " ";
		return new FoundFile(script.name() + " (" + name + "from line " + (first + 2) + ")",
				path.startsWith("/") ? path : "/" + path, script.node(), "\n".repeat(first + 1) + text, true,
				script.root(), Optional.empty());
	}

	private void add(int first, FoundFile file, boolean appends, String command) {
		// Over SSH, or in notes, two commands may write the same path on different nodes.
		Optional<FoundFile> earlier = files.stream().filter(old -> old.path().equals(file.path())
				&& (appends || script.text().startsWith("#!") && !command.contains("ssh "))).findFirst();
		if (earlier.isPresent()) {
			files.remove(earlier.get());
			files.add(!appends ? file : new FoundFile(earlier.get().name(), file.path(), file.node(), earlier.get()
					.text() + file.text().substring((int) earlier.get().text().lines().count()), true, file.root(),
					file.problem()));
		} else if (appends && file.fileName().equals("corosync.conf")) {
			miss(first, true, "this is added to a corosync.conf that the text does not have");
		} else if (isKnown(file)) {
			files.add(file);
		} else {
			miss(first, isOfCluster(file.path()) || command.contains("cibadmin"),
					"import does not know the file that this here-document writes");
		}
	}

	private static boolean isKnown(FoundFile file) {
		return NativeFormats.importable().stream().anyMatch(format -> format.recognises(file));
	}

	private static boolean isOfCluster(String path) {
		return OF_CLUSTER.matcher(path).matches();
	}

	private void miss(int first, boolean isOfCluster, String why) {
		unread.add(isOfCluster ? Unimported.LINES : Unimported.OTHER_COMMANDS);
		notes.add(new ImportNote(script.name(), new Place(0, 0, first + 1, 1), ImportNote.Kind.LEFT_OUT,
				"not read: " + why));
	}

	/** Whether the text had any, so that the rest of it is a script. */
	boolean wereFound() {
		return wereFound;
	}

	/** They have the line numbers of the script. */
	List<FoundFile> files() {
		return files;
	}

	List<ImportNote> notes() {
		return notes;
	}

	Set<Unimported> unread() {
		return unread;
	}
}
