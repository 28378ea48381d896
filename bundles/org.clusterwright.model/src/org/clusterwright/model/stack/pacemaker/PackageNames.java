package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.clusterwright.model.text.DataLines;

/** The packages that one release names otherwise than its family, or lacks, from package-names.txt. */
public final class PackageNames {
	/** The key is the stack and the family's name, with a space between them. */
	private static final Map<String, List<String>> OWN = DataLines.of(PackageNames.class, "package-names.txt").stream()
			.map(line -> List.of(line.split(" "))).collect(Collectors.toMap(
					words -> words.get(0) + " " + words.get(1), words -> words.subList(2, words.size())));

	private PackageNames() {
	}

	/** What to install for a package of the family. Empty if the release has nothing in its place. */
	public static List<String> on(Distribution distribution, String name) {
		return OWN.getOrDefault(distribution.stack() + " " + name, List.of(name));
	}
}
