package org.clusterwright.formats.nodenames;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** A cluster often knows a machine by the name of its private address, and other programs by its host name. */
public final class MachineNames {
	private MachineNames() {
	}

	/** In lower case and without the domain. An address stays whole. */
	public static String shortName(String name) {
		return name.matches("[0-9.]++") ? name : name.replaceFirst("\\..*", "").toLowerCase(Locale.ROOT);
	}

	/** Whether one name only adds to the other, as db1-hb, priv-db1 and db1p do to db1, but db10 does not. */
	public static boolean areAlike(String one, String other) {
		return addsTo(shortName(one), shortName(other)) || addsTo(shortName(other), shortName(one));
	}

	private static boolean addsTo(String longer, String name) {
		String suffix = name.matches(".*[0-9]") ? "[-_a-z].*" : "[-_].*";
		return longer.contains(name) && longer.matches("(?:.*[-_])?" + Pattern.quote(name) + "(?:" + suffix + ")?");
	}

	/** These names or addresses, and all that share a line of a hosts file with one of them. */
	public static Set<String> withAliases(Collection<String> names, List<String> hostsFiles) {
		Set<String> all = new HashSet<>(names);
		for (String line : hostsFiles.stream().flatMap(String::lines).toList()) {
			List<String> words = List.of(line.split("#", 2)[0].strip().split("\\s+"));
			// Every machine has the loopback addresses.
			if (!Collections.disjoint(words, names) && !words.getFirst().matches("127\\..*|::1|")) {
				all.addAll(words);
			}
		}
		return all;
	}
}
