package org.clusterwright.formats.setup;

import java.util.Map;

/** The code names by which apt knows the releases of Debian and Ubuntu. */
public final class DebianSuites {
	/** The release of each code name. */
	public static final Map<String, String> RELEASES = Map.of("bookworm", "12", "trixie", "13", "noble", "24.04");

	private DebianSuites() {
	}

	public static String of(String release) {
		return RELEASES.keySet().stream().filter(name -> RELEASES.get(name).equals(release)).findFirst().orElseThrow();
	}
}
