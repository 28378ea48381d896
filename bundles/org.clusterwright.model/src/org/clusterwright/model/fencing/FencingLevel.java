package org.clusterwright.model.fencing;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.text.PosixPattern;

/** @param attributes of a fencing-level element */
public record FencingLevel(Map<String, Effective<String>> attributes) {
	private String get(String name) {
		return attributes.containsKey(name) ? attributes.get(name).value() : "";
	}

	/** The levels with the same key are one topology. */
	public String key() {
		return get("target") + get("target-pattern")
				+ (get("target-attribute").isEmpty() ? "" : get("target-attribute") + "=" + get("target-value"));
	}

	/** The fencer takes only 1 to 9; 0 for any other. */
	public int index() {
		Matcher digit = Pattern.compile("\\s*\\+?0*([1-9])\\s*").matcher(get("index"));
		return digit.matches() ? Integer.parseInt(digit.group(1)) : 0;
	}

	List<String> devices() {
		return List.of(get("devices").split("\\s*,\\s*"));
	}

	/** @param own the node's permanent attributes */
	boolean isFor(String node, Map<String, Effective<String>> own) {
		if (!get("target-pattern").isEmpty()) {
			return PosixPattern.of(get("target-pattern")).filter(pattern -> pattern.test(node)).isPresent();
		}
		Effective<String> value = own.get(get("target-attribute"));
		return get("target").equalsIgnoreCase(node) || value != null && value.value().equals(get("target-value"));
	}
}
