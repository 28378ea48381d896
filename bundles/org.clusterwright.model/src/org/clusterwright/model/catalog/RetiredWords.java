package org.clusterwright.model.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parameters and sections of an older stack that have no equivalent on this one, each with advice. A design that has them still generates, with a warning. */
public final class RetiredWords {
	private final Map<String, String> advice = new HashMap<>();

	/** Each line is {@code BLOCK[,BLOCK] KEY[,KEY] ADVICE}; the key {@code *} stands for a whole section. */
	public RetiredWords(List<String> lines) {
		for (String line : lines) {
			String[] fields = line.split(" ", 3);
			for (String block : fields[0].split(",")) {
				for (String key : fields[1].split(",")) {
					advice.put(block + " " + key, fields[2]);
				}
			}
		}
	}

	Optional<String> advice(String block, String key) {
		String found = advice.get(block + " " + key);
		return Optional.ofNullable(found != null ? found : advice.get(block.startsWith("resource.") ? "resource " + key : block + " *"));
	}

	/** The key of the design that an option stands for: {@code independent-subtree} for {@code __independent_subtree}. */
	public static String keyOf(String option) {
		return option.replaceFirst("^__(?=max_restarts|restart_)", "subtree-").replaceFirst("^__", "").replace('_', '-');
	}
}
