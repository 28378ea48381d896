package org.clusterwright.model.sbd;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The timeouts on an SBD disk, in seconds. They win over those in sbd's file. */
public record SbdHeader(String disk, long watchdog, long allocate, long loop, long msgwait) {
	private static final Pattern DUMP = Pattern.compile("==Dumping header on disk (\\S++)[^=]*?"
			+ Stream.of("watchdog", "allocate", "loop", "msgwait")
					.map(name -> "Timeout\\h++\\(" + name + "\\)\\h*+:\\h*+([0-9]{1,9})\\s++")
					.collect(Collectors.joining()) + "==Header on disk.*+");

	/** With sbd's defaults for the rest. */
	public SbdHeader(String disk, long watchdog, long msgwait) {
		this(disk, watchdog, 2, 1, msgwait);
	}

	/** The complete ones in what "sbd dump" prints, each with its place in the text. */
	public static Map<SbdHeader, MatchResult> read(String text) {
		Map<SbdHeader, MatchResult> found = new LinkedHashMap<>();
		DUMP.matcher(text).results().forEach(dump -> found.put(new SbdHeader(dump.group(1),
				Long.parseLong(dump.group(2)), Long.parseLong(dump.group(3)), Long.parseLong(dump.group(4)),
				Long.parseLong(dump.group(5))), dump));
		return found;
	}

	public String timeouts() {
		return "timeout " + watchdog + "s, msgwait " + msgwait + "s";
	}

	/** As much of sbd's output as {@link #read} needs. */
	public String dump() {
		return "==Dumping header on disk " + disk + "\nTimeout (watchdog) : " + watchdog + "\nTimeout (allocate) : "
				+ allocate + "\nTimeout (loop) : " + loop + "\nTimeout (msgwait) : " + msgwait + "\n==Header on disk";
	}
}
