package org.clusterwright.prove.trial;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A fence device or agent that was used on a node, as Pacemaker or fenced logs it. */
public record FenceTry(String victim, String device, boolean worked) {
	private static final Pattern PACEMAKER = Pattern.compile("Operation '(?:reboot|off)' (?:\\[\\d+\\] )?targeting (\\S+) using (\\S+) (returned 0\\b|returned|could not be executed)");
	private static final Pattern FENCED = Pattern.compile("fence (\\S+) dev \\d+\\.\\d+ agent (\\S+) result: (success)?");

	public static Optional<FenceTry> of(String line) {
		Matcher pacemaker = PACEMAKER.matcher(line);
		if (pacemaker.find()) {
			return Optional.of(new FenceTry(pacemaker.group(1), pacemaker.group(2), pacemaker.group(3).equals("returned 0")));
		}
		Matcher fenced = FENCED.matcher(line);
		return fenced.find() ? Optional.of(new FenceTry(fenced.group(1), fenced.group(2), fenced.group(3) != null)) : Optional.empty();
	}

	/** Those on a node, which logs name with or without its domain. */
	static List<FenceTry> on(String node, List<String> log) {
		return log.stream().flatMap(l -> of(l).stream()).filter(t -> t.victim.equals(node) || t.victim.startsWith(node + ".") || node.startsWith(t.victim + ".")).distinct().toList();
	}
}
