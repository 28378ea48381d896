package org.clusterwright.apply.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.core.files.Sha256;

/** The history of a cluster, which every node keeps: for each apply, an entry and the design. */
public final class Journal {
	private static final String DIRECTORY = Scripts.STATE + "/journal";
	/** Apart from the applies, since a job has no design to go back to. */
	private static final String JOBS = Scripts.STATE + "/jobs";
	/** Apart from the jobs, since nobody resumes an action, and earlier releases would try. */
	private static final String ACTIONS = Scripts.STATE + "/actions";
	/** Scripts may run actions all day. */
	private static final int KEPT_ACTIONS = 1000;
	public static final String ACTION_QUESTIONS = askLatest(ACTIONS);
	/** Fencing is what helps a job that is stuck, so the job to resume is the last of the others. */
	public static final String JOB_QUESTIONS = askLatest(JOBS) + """
			last=$(grep -sEL '"job": "(fence|confirm-fenced) ' %s/*/entry.json | tail -n 1)
			ask job show_file "$last"
			ask job-command show_file "${last:+${last%%/*}/command}"
			""".formatted(JOBS);
	/** Designs can be large, so only this many are compared with a plan's. */
	private static final int RECENT = 100;

	/** @param design its text, without passwords */
	public record Recorded(JournalEntry entry, String design) {
	}

	private Journal() {
	}

	private static String designFile(int number) {
		return DIRECTORY + "/%06d/design.cluster".formatted(number);
	}

	/** Shell commands that write a file in one step. */
	public static String write(String text, String path) {
		return "mkdir -p \"$(dirname " + path + ")\"\n" + Scripts.print(text) + " | dd of=" + path
				+ ".new conv=fsync 2> /dev/null\nmv " + path + ".new " + path + "\n";
	}

	private static String askLatest(String directory) {
		return "for file in " + directory + "/*/entry.json; do last=$file; done\nask latest show_file \"$last\"\n";
	}

	private static String entryFile(JournalEntry entry) {
		String directory = entry.job().isEmpty() ? DIRECTORY : entry.isAction() ? ACTIONS : JOBS;
		return directory + "/%06d/entry.json".formatted(entry.number());
	}

	static String writeEntry(JournalEntry entry) {
		return write(entry.json(), entryFile(entry))
				+ (entry.isAction() && entry.number() > KEPT_ACTIONS
						? "rm -rf " + ACTIONS + "/%06d\n".formatted(entry.number() - KEPT_ACTIONS) : "");
	}

	/** A command may hold a password. So only its checksum is kept, and not in the entry, which gets passed around. */
	static String writeCommand(JournalEntry job, String command) {
		return command.isEmpty() ? "" : write(checksum(job, command), JOBS + "/%06d/command".formatted(job.number()));
	}

	/** Whether the last job has run this command of the user's, if there is one. */
	public static boolean hasRun(ClusterState state, JournalEntry job, String command) {
		return command.isEmpty() || state.nodes().stream()
				.anyMatch(node -> node.answer("job-command").ifKnown().equals(Optional.of(checksum(job, command))));
	}

	private static String checksum(JournalEntry job, String command) {
		return Sha256.of((job.plan() + command).getBytes(StandardCharsets.UTF_8)) + "\n";
	}

	static String writeDesign(JournalEntry entry, String design) {
		return write(design, designFile(entry.number()));
	}

	static String writeApplied(String design) {
		return write(design, Scripts.STATE + "/applied.cluster");
	}

	/** Oldest first. A node that was added later, or was down, lacks some entries. */
	public static List<JournalEntry> entries(Shells shells, List<String> nodes) throws IOException {
		return entries(shells, nodes, DIRECTORY);
	}

	/** The jobs, and then the actions. */
	public static List<JournalEntry> jobs(Shells shells, List<String> nodes) throws IOException {
		return Stream.concat(entries(shells, nodes, JOBS).stream(), entries(shells, nodes, ACTIONS).stream())
				.filter(entry -> !entry.job().isEmpty()).toList();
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

	/** The whole history, by the files' paths in apply's directory. */
	public static SortedMap<String, String> files(Shells shells, List<String> nodes) throws IOException {
		SortedMap<String, String> files = new TreeMap<>();
		int prefix = Scripts.STATE.length() + 1;
		for (Recorded recorded : latest(shells, nodes, Integer.MAX_VALUE, "")) {
			files.put(entryFile(recorded.entry()).substring(prefix), recorded.entry().json());
			files.put(designFile(recorded.entry().number()).substring(prefix), recorded.design());
		}
		jobs(shells, nodes).forEach(job -> files.put(entryFile(job).substring(prefix), job.json()));
		return files;
	}

	/** The number of the last apply among such files, or 0. */
	static int lastNumber(SortedMap<String, String> files) {
		return files.keySet().stream().filter(path -> (Scripts.STATE + "/" + path).startsWith(DIRECTORY))
				.mapToInt(path -> Integer.parseInt(path.split("/")[1])).max().orElse(0);
	}

	/** Shell commands that give a node this history. What a failed build has recorded there is set aside. */
	static String replace(SortedMap<String, String> files) {
		StringBuilder script = new StringBuilder("for directory in " + DIRECTORY + " " + JOBS + " " + ACTIONS
				+ "; do [ ! -e $directory ] || mv -T --backup=numbered $directory $directory.old; done\n");
		files.forEach((path, text) -> script.append(write(text, Scripts.STATE + "/" + path)));
		return script.toString();
	}

	/** The latest entries with their designs, oldest first. */
	public static List<Recorded> recent(Shells shells, List<String> nodes) throws IOException {
		return latest(shells, nodes, RECENT, ", so it is not known whose work this would undo");
	}

	/** @param consequence of a failure, for its message */
	private static List<Recorded> latest(Shells shells, List<String> nodes, int count, String consequence)
			throws IOException {
		Sections sections = new Sections();
		Map<Integer, Recorded> entries = new TreeMap<>();
		String script = sections.function() + "set -- " + DIRECTORY + "/*\n[ $# -le " + count + " ] || shift $(($# - "
				+ count + "))\n" + """
				for entry; do
					[ -f "$entry/entry.json" ] && [ -f "$entry/design.cluster" ] || continue
					section "entry $entry"; cat "$entry/entry.json" || exit
					section "design $entry"; cat "$entry/design.cluster" || exit
				done""";
		for (NodeShell.Result result : Shells.inParallel(nodes, node -> shells.query(node, script)).values()) {
			if (!result.isOk()) {
				throw new Refusal(RefusalCode.UNSEEN,
						"the journal cannot be read" + consequence + ": " + result.lastWords());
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
			NodeShell.Result result = shells.query(node, "cat " + designFile(number));
			if (result.isOk()) {
				return Optional.of(result.output());
			}
		}
		return Optional.empty();
	}
}
