package org.clusterwright.apply.run;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.JournalEntry;

/** The history of a cluster, which every node keeps: for each apply, an entry and the design. */
public final class Journal {
	private static final String DIRECTORY = Scripts.STATE + "/journal";
	/** Apart from the applies, since a job has no design to go back to. */
	public static final String JOBS = Scripts.STATE + "/jobs";
	/** Designs can be large, so only this many are compared with a plan's. */
	private static final int RECENT = 100;

	/** @param design its text, without passwords */
	public record Recorded(JournalEntry entry, String design) {
	}

	private Journal() {
	}

	private static String directory(int number) {
		return DIRECTORY + "/" + "%06d".formatted(number);
	}

	/** Shell commands that write a file in one step. */
	private static String write(String text, String path) {
		return "mkdir -p \"$(dirname " + path + ")\"\n" + Scripts.print(text) + " | dd of=" + path
				+ ".new conv=fsync 2> /dev/null\nmv " + path + ".new " + path + "\n";
	}

	static String writeEntry(JournalEntry entry) {
		return write(entry.json(),
				(entry.job().isEmpty() ? DIRECTORY : JOBS) + "/%06d/entry.json".formatted(entry.number()));
	}

	static String writeDesign(JournalEntry entry, String design) {
		return write(design, directory(entry.number()) + "/design.cluster");
	}

	static String writeApplied(String design) {
		return write(design, Scripts.STATE + "/applied.cluster");
	}

	/** Oldest first. A node that was added later, or was down, lacks some entries. */
	public static List<JournalEntry> entries(Shells shells, List<String> nodes) throws IOException {
		return entries(shells, nodes, DIRECTORY);
	}

	public static List<JournalEntry> jobs(Shells shells, List<String> nodes) throws IOException {
		return entries(shells, nodes, JOBS).stream().filter(entry -> !entry.job().isEmpty()).toList();
	}

	private static List<JournalEntry> entries(Shells shells, List<String> nodes, String directory) throws IOException {
		Sections sections = new Sections();
		Map<Integer, JournalEntry> entries = new TreeMap<>();
		for (NodeShell.Result result : Shells.inParallel(nodes, node -> shells.query(node, sections.function()
				+ "for file in " + directory
				+ "/*/entry.json; do [ ! -f \"$file\" ] || { section \"$file\"; cat \"$file\"; }; done")).values()) {
			for (String json : sections.read(result.output()).values()) {
				JournalEntry.parse(json).ifPresent(entry -> entries.merge(entry.number(), entry,
						(one, other) -> JournalEntry.PROGRESS.compare(one, other) < 0 ? other : one));
			}
		}
		return List.copyOf(entries.values());
	}

	/** The latest entries with their designs, oldest first. */
	public static List<Recorded> recent(Shells shells, List<String> nodes) throws IOException {
		Sections sections = new Sections();
		Map<Integer, Recorded> entries = new TreeMap<>();
		String script = sections.function() + "set -- " + DIRECTORY + "/*\n[ $# -le " + RECENT + " ] || shift $(($# - "
				+ RECENT + "))\n" + """
				for entry; do
					[ -f "$entry/entry.json" ] && [ -f "$entry/design.cluster" ] || continue
					section "entry $entry"; cat "$entry/entry.json" || exit
					section "design $entry"; cat "$entry/design.cluster" || exit
				done""";
		for (NodeShell.Result result : Shells.inParallel(nodes, node -> shells.query(node, script)).values()) {
			if (!result.isOk()) {
				throw new Refusal("the journal cannot be read, so it is not known whose work this would undo: "
						+ result.lastWords());
			}
			Map<String, String> answers = sections.read(result.output());
			for (String heading : answers.keySet().stream().filter(key -> key.startsWith("entry /")).toList()) {
				String design = answers.getOrDefault(heading.replaceFirst("entry", "design"), "");
				JournalEntry.parse(answers.get(heading)).ifPresent(entry -> entries.merge(entry.number(),
						new Recorded(entry, design),
						(one, other) -> JournalEntry.PROGRESS.compare(one.entry(), other.entry()) < 0 ? other : one));
			}
		}
		return List.copyOf(entries.values());
	}

	public static Optional<String> design(Shells shells, List<String> nodes, int number) throws IOException {
		for (String node : nodes) {
			NodeShell.Result result = shells.query(node, "cat " + directory(number) + "/design.cluster");
			if (result.isOk()) {
				return Optional.of(result.output());
			}
		}
		return Optional.empty();
	}
}
