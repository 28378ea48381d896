package org.clusterwright.model.catalog;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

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
		return current(key).equals(current(plug));
	}

	public boolean isAddress(String key) {
		return current(key).equals(current(address));
	}

	/** The same words, each spelled like the first of these keys that means it. */
	public FenceWords spelledLike(List<String> keys) {
		UnaryOperator<String> spelled = word -> keys.stream().filter(k -> current(k).equals(word)).findFirst().orElse(word);
		return new FenceWords(spelled.apply(address), spelled.apply(user), spelled.apply(password), spelled.apply(plug), renamed);
	}
}
