package org.clusterwright.model.stack.pacemaker;

import java.util.Map;
import java.util.Optional;

/**
 * Something in a CIB that Pacemaker 3.0 dropped, by its ChangeLog.md.
 *
 * @param instead what to do about it
 */
public record DroppedConfig(String what, String instead) {
	private static final Map<String, String> ELEMENTS = Map.of(
			"master", "use a clone with the meta attribute promotable",
			"rkt", "use podman or docker",
			"lifetime", "use a rule in a location constraint");

	public static Optional<DroppedConfig> ofElement(String tag) {
		return when(ELEMENTS.containsKey(tag), "'" + tag + "'", ELEMENTS.get(tag));
	}

	/** @param rules how many rules the element has as children */
	public static Optional<DroppedConfig> ofRules(String tag, long rules) {
		return when(rules > 1 && !tag.equals("rule") && !tag.equals("lifetime"), "several top-level rules",
				"give each rule its own " + (tag.equals("rsc_location") ? "location" : "set"));
	}

	public static Optional<DroppedConfig> ofAttribute(String tag, String name, String value) {
		return switch (name) {
			case "masters" -> Optional.of(new DroppedConfig("'masters'", "use promoted-max"));
			case "moon" -> Optional.of(new DroppedConfig("'moon'", "remove it"));
			case "class" -> when(value.matches("nagios|upstart"), "the class " + value,
					"use an OCF agent or a systemd unit");
			case "type" -> when(tag.equals("node") && value.equals("ping"), "nodes of the type ping",
					"remove the node");
			default -> Optional.empty();
		};
	}

	private static Optional<DroppedConfig> when(boolean isDropped, String what, String instead) {
		return isDropped ? Optional.of(new DroppedConfig(what, instead)) : Optional.empty();
	}
}
