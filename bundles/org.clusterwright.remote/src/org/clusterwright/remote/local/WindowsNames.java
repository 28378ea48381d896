package org.clusterwright.remote.local;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The limits of file names on Windows, from Microsoft's "Naming Files, Paths, and Namespaces". */
final class WindowsNames {
	private static final Pattern FORBIDDEN = Pattern.compile("[<>:\"\\\\|?*\\x00-\\x1f]");
	private static final Pattern DEVICE = Pattern
			.compile("(?i)(CON|PRN|AUX|NUL|CONIN\\$|CONOUT\\$|(?:COM|LPT)[1-9\u00b9\u00b2\u00b3]) *(?:\\..*)?");

	private WindowsNames() {
	}

	static Optional<String> whyNotStorable(Collection<String> paths) {
		Map<String, String> seen = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (String path : paths) {
			String start = "";
			for (String name : path.split("/")) {
				Optional<String> problem = problem(name);
				if (problem.isPresent()) {
					return Optional.of("Windows cannot store " + path + ", because " + problem.get());
				}
				start = start.isEmpty() ? name : start + "/" + name;
				String other = seen.putIfAbsent(start, start);
				if (other != null && !other.equals(start)) {
					return Optional.of("Windows cannot store both " + other + " and " + start
							+ ", because they differ only in case");
				}
			}
		}
		return Optional.empty();
	}

	private static Optional<String> problem(String name) {
		Matcher forbidden = FORBIDDEN.matcher(name);
		if (forbidden.find()) {
			return Optional.of("a name must not contain '" + forbidden.group() + "'");
		}
		if (name.endsWith(".") || name.endsWith(" ")) {
			return Optional.of("a name must not end in a dot or a space");
		}
		Matcher device = DEVICE.matcher(name);
		return device.matches() ? Optional.of(device.group(1) + " is the name of a device") : Optional.empty();
	}
}
