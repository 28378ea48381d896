package org.clusterwright.model.constraints;

import java.util.Map;
import java.util.Optional;

/**
 * Pacemaker 3.0.2 renames the cluster properties for fencing. It reads an old name only where the new one is not set
 * (lib/common/options.c). Our code asks by the old names, which every version knows.
 */
public final class FencingProperties {
	private static final Map<String, String> OLD_NAMES = Map.of("fencing-enabled", "stonith-enabled",
			"fencing-action", "stonith-action", "fencing-timeout", "stonith-timeout",
			"fencing-max-attempts", "stonith-max-attempts", "fencing-watchdog-timeout", "stonith-watchdog-timeout",
			"fencing-reaction", "fence-reaction");

	private FencingProperties() {
	}

	/** Any name but a new one is returned as it is. */
	public static String oldName(String name) {
		return OLD_NAMES.getOrDefault(name, name);
	}

	/** The value that counts for a property, under either of its names. */
	public static <V> Optional<V> value(Map<String, V> properties, String name) {
		String old = oldName(name);
		for (Map.Entry<String, String> names : OLD_NAMES.entrySet()) {
			if (names.getValue().equals(old) && properties.containsKey(names.getKey())) {
				return Optional.of(properties.get(names.getKey()));
			}
		}
		return Optional.ofNullable(properties.get(old));
	}
}
