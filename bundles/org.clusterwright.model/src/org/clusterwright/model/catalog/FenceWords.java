package org.clusterwright.model.catalog;

import java.util.Map;

/**
 * What fence agents call the parameters that nearly all have: where the device is, who logs in and how, and which plug of the device is meant.
 * {@code renamed} maps the older names that a design may still use to the current ones.
 */
public record FenceWords(String address, String user, String password, String plug, Map<String, String> renamed) {
	public FenceWords {
		renamed = Map.copyOf(renamed);
	}

	/** The current name of a parameter; empty for one that has no name yet. */
	public String current(String key) {
		return key == null ? "" : renamed.getOrDefault(key, key);
	}

	public boolean isPlug(String key) {
		return current(key).equals(plug);
	}

	public boolean isAddress(String key) {
		return current(key).equals(address);
	}
}
