package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import org.clusterwright.model.sbd.SbdHeader;
import org.clusterwright.model.sbd.SbdReliance;

/** The commands {@code pcs stonith sbd}, by lib/commands/sbd.py in pcs 0.11. */
final class PcsSbd {
	private final TextCib cib;
	private final boolean changesCib;
	private final Map<String, SbdHeader> headers = new LinkedHashMap<>();
	private final Set<Integer> lines = new TreeSet<>();
	private Optional<List<Pair>> enabled = Optional.empty();
	private String listing = "";

	PcsSbd(TextCib cib, boolean changesCib) {
		this.cib = cib;
		this.changesCib = changesCib;
	}

	void run(PcsOptions options) {
		CommandWords words = options.words();
		int line = words.line();
		if (words.take("enable")) {
			enable(arguments(options), line);
		} else if (words.take("disable")) {
			enabled = Optional.empty();
			listing = "";
			setWatchdogTimeout("0", line);
		} else {
			words.expect("device");
			words.expect("setup");
			initialize(arguments(options));
		}
		lines.add(line);
	}

	private static List<Pair> arguments(PcsOptions options) {
		List<Pair> pairs = new ArrayList<>(options.words().lastPairs());
		// pcs 0.9 has these as options.
		for (String name : List.of("device", "watchdog")) {
			options.all("--" + name).forEach(value -> pairs.add(new Pair(name, value, options.words().line())));
		}
		if (pairs.stream().anyMatch(pair -> !pair.value().matches("[^$`\\p{Cntrl}]*+"))) {
			throw new NotUnderstood("the text does not give all values; import sbd's own file");
		}
		return pairs;
	}

	private void enable(List<Pair> pairs, int line) {
		enabled = Optional.of(pairs);
		listing = "";
		setWatchdogTimeout("", line);
		TextCorosync corosync = cib.corosync();
		int nodes = cib.section("nodes").children().size();
		if (values(pairs, "device").isEmpty() && nodes > 0 && nodes % 2 == 0 && corosync.device().isEmpty()) {
			corosync.section("quorum").set("auto_tie_breaker", "1");
		}
	}

	private void setWatchdogTimeout(String value, int line) {
		if (changesCib) {
			cib.update(cib.section("crm_config"), "cluster_property_set",
					List.of(new Pair(SbdReliance.WATCHDOG_WAIT, value, line)), IdStyle.PCS);
		}
	}

	/** What sbd takes for a timeout that is not given depends on its build, so such a header stays unknown. */
	private void initialize(List<Pair> pairs) {
		String watchdog = String.join(" ", values(pairs, "watchdog-timeout"));
		String msgwait = String.join(" ", values(pairs, "msgwait-timeout"));
		for (String disk : values(pairs, "device")) {
			headers.remove(disk);
			if (watchdog.matches("[0-9]{1,4}") && msgwait.matches("[0-9]{1,4}")) {
				headers.put(disk, new SbdHeader(disk, Long.parseLong(watchdog), Long.parseLong(msgwait)));
			}
		}
	}

	private static List<String> values(List<Pair> pairs, String name) {
		return pairs.stream().filter(pair -> pair.name().equals(name)).map(Pair::value).toList();
	}

	/** Takes the output of {@code pcs stonith sbd config}. */
	void listed(List<ListedLine> output) {
		StringBuilder known = new StringBuilder();
		for (ListedLine line : output) {
			if (!line.text().matches("SBD_\\w++=.*+") && !isOfNodes(line.text())) {
				cib.remarks().leaveOut(line.first(), line.last(), "pcs does not print this among SBD's settings");
				continue;
			}
			known.append(line.text()).append('\n');
			cib.remarks().read(line.first(), line.last());
			if (!line.text().endsWith(":")) {
				lines.add(line.first());
			}
		}
		listing = known.toString();
	}

	/** Whether a stripped line is from the end of that output, which has the watchdog and the disks of each node. */
	static boolean isOfNodes(String line) {
		return line.matches("Watchdogs:|Devices:|[\\w.-]++: (?:\"?/.*+|<unknown>)");
	}

	Set<Integer> lines() {
		return lines;
	}

	/** sbd's file on these nodes, and the dumps of its disks. Empty unless SBD is enabled. */
	List<String> files(List<String> nodes) {
		List<String> files = new ArrayList<>();
		if (!listing.isEmpty()) {
			files.add(listing);
		} else if (enabled.isPresent()) {
			nodes.forEach(node -> files.add(file(enabled.get(), node)));
		}
		for (SbdHeader header : headers.values()) {
			if (files.stream().anyMatch(file -> file.contains(header.disk()))) {
				files.add(header.dump());
			}
		}
		return files;
	}

	private static String file(List<Pair> pairs, String node) {
		StringBuilder file = new StringBuilder("SBD_WATCHDOG_TIMEOUT=5\n");
		for (Pair pair : pairs) {
			file.append(pair.name().toUpperCase(Locale.ROOT) + "=" + pair.value() + "\n");
		}
		return file + "SBD_WATCHDOG_DEV=" + ofNode(values(pairs, "watchdog"), node) + "\nSBD_DEVICE="
				+ ofNode(values(pairs, "device"), node) + "\n";
	}

	/** PATH@NODE replaces the paths without a node. */
	private static String ofNode(List<String> paths, String node) {
		List<String> own = paths.stream().filter(path -> path.endsWith("@" + node))
				.map(path -> path.substring(0, path.lastIndexOf('@'))).toList();
		return String.join(";", own.isEmpty() ? paths.stream().filter(path -> !path.contains("@")).toList() : own);
	}
}
