package org.clusterwright.status.logs;

import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import org.clusterwright.model.text.VisibleText;

/** The errors and warnings of cluster programs that no rule explains, so that "no events" is not read as "fine". */
public final class OtherProblems {
	/** Lines that differ only in their numbers. {@code time} and {@code example} are those of the first. */
	public record Group(Severity severity, String program, String example, long time, long count, Set<String> hosts) {
	}

	private static final int MOST_GROUPS = 500;
	private static final int MOST_HOSTS = 32;
	private static final int LONGEST = 300;
	private static final Set<String> PROGRAMS = Set.of("corosync", "corosync-qdevice", "corosync-qnetd", "sbd", "crmd",
			"pengine", "stonith-ng", "stonithd", "lrmd", "attrd", "cib", "dlm_controld", "gfs_controld", "fenced",
			"qdiskd", "rgmanager", "clurgmgrd", "clvmd", "lvmlockd", "multipathd", "crm-fence-peer.sh",
			"crm-fence-peer.9.sh", "crm-unfence-peer.sh", "crm-unfence-peer.9.sh");
	private static final Pattern IN_KERNEL = Pattern
			.compile("drbd|d-con |block drbd|dlm|gfs2|GFS2|device-mapper: multipath");
	private static final Pattern NUMBER = Pattern.compile("\\b[0-9a-f-]*[0-9][0-9a-f-]*");

	private final LogSecrets keys = new LogSecrets();
	private final Map<String, Group> groups = new LinkedHashMap<>();
	/** How often each log has had each line in this second. A log's reader stands for all of its lines. */
	private final Map<String, Map<LogLine, Integer>> copies = new HashMap<>();
	private long second;

	/** Whether lines of this program can count, so that others need not be read. */
	public static boolean isWatched(String program) {
		return PROGRAMS.contains(program.replace(".service", "")) || program.startsWith("pacemaker")
				|| EventRules.isFenceAgent(program) || program.equals("kernel") || EventRules.isAgent(program);
	}

	public static boolean isOne(LogLine line) {
		return isWatched(line.program()) && line.hasStamp() && line.severity().compareTo(Severity.WARNING) <= 0
				&& (!line.program().equals("kernel") || IN_KERNEL.matcher(message(line)).lookingAt())
				&& EventRules.ours().wording(line).isEmpty();
	}

	private static String message(LogLine line) {
		return VisibleText.of(line.bytes(), line.message(), Math.min(line.end(), line.message() + LONGEST)).strip();
	}

	public void add(LogLine line) {
		String message = message(line);
		String program = VisibleText.of(line.program());
		if (isCopy(line, program + message)) {
			return;
		}
		if (keys.isOfKey(message)) {
			message = LogSecrets.HIDDEN;
		}
		String key = program + " " + NUMBER.matcher(message).replaceAll("0");
		if (groups.size() >= MOST_GROUPS && !groups.containsKey(key)) {
			key = "";
			program = "and more";
			message = "too many kinds to list; read them with --severity warning";
		}
		Group old = groups.getOrDefault(key, new Group(line.severity(), program, groups.containsKey(key) ? ""
				: new LogSecrets().hide(message), line.time(), 0,
				new TreeSet<>()));
		if (old.hosts().size() < MOST_HOSTS) {
			old.hosts().add(VisibleText.of(line.host()));
		}
		groups.put(key, new Group(old.severity(), old.program(), old.example(), old.time(), old.count() + 1,
				old.hosts()));
	}

	/** The worst first, and then the earliest. */
	public List<Group> groups() {
		return groups.values().stream().sorted(Comparator.comparing(Group::severity)).toList();
	}

	/** A report may hold one log several times. */
	private boolean isCopy(LogLine line, String text) {
		if (second != line.time() / 1000 || copies.size() > MOST_GROUPS) {
			second = line.time() / 1000;
			copies.clear();
		}
		Map<LogLine, Integer> counts = copies.computeIfAbsent(LogStories.shortName(line.host()) + text,
				_ -> new IdentityHashMap<>(2));
		int most = counts.values().stream().reduce(0, Math::max);
		return counts.merge(line, 1, Integer::sum) <= most;
	}
}
