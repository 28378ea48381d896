package org.clusterwright.model.fencing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import org.clusterwright.model.text.CibValues;

/** The lists of nodes in a fence device's parameters (daemons/fenced/fenced_commands.c). */
public final class HostLists {
	/** A name ends at the first other character, so "node:plug" in a list names the node. */
	private static final Pattern NAME = Pattern.compile("(?<![^\\s,;])[\\w.-]++");

	private HostLists() {
	}

	/** Of pcmk_host_list, or of what an agent lists. */
	public static List<String> names(String list) {
		return NAME.matcher(list.replace("\\n", " ")).results().map(MatchResult::group).toList();
	}

	/** Of pcmk_host_map. An entry without a plug counts for nothing, and in "a:b:c" the name is b. */
	public static Map<String, String> plugs(String map) {
		Map<String, String> plugs = new LinkedHashMap<>();
		String name = "";
		int start = 0;
		for (int at = 0; at <= map.length(); at++) {
			char sign = at < map.length() ? map.charAt(at) : ';';
			if (sign == '\\') {
				at++;
			} else if (sign == ':' || sign == '=') {
				name = at > start ? map.substring(start, at) : name;
				start = at + 1;
			} else if (sign == ';' || Character.isWhitespace(sign)) {
				if (!name.isEmpty()) {
					plugs.put(name, map.substring(start, at).replace("\\", ""));
				}
				name = "";
				start = at + 1;
			}
		}
		return plugs;
	}

	/** Of pcmk_delay_base, in milliseconds. The fencer takes the first entry with which the node's name begins. */
	public static Optional<Long> delay(String base, String node) {
		String[] entries = base.strip().split("[;\\s]+");
		for (String entry : entries) {
			int colon = entry.indexOf(':');
			if (colon > 0 && colon + 1 < entry.length() && node.regionMatches(true, 0, entry, 0, colon)) {
				return CibValues.millis(entry.substring(colon + 1));
			}
		}
		return entries.length == 0 || entries[0].isEmpty() || entries[0].contains(":") ? Optional.of(0L)
				: CibValues.millis(entries[0]);
	}
}
