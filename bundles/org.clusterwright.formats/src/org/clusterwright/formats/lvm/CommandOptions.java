package org.clusterwright.formats.lvm;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.edit.Parameters;

/** Writes the options of vgcreate, lvcreate and mkfs into a design. A key is a parameter's, or a native option with its dashes. */
public final class CommandOptions {
	private CommandOptions() {
	}

	/** Commas separate the values of a parameter. */
	public static void set(Block block, String key, String value) {
		if (key.startsWith("-")) {
			Parameters.option(block, key, value.isEmpty() ? List.of() : List.of(value));
		} else {
			Parameters.set(block, key, Stream.of(value.split(",", -1)).map(Parameters::text).toList());
		}
	}

	/** Writes the options that are new or changed, and removes those that are gone. */
	public static void update(Block block, Map<String, String> was, Map<String, String> is) {
		is.entrySet().stream().filter(e -> !was.entrySet().contains(e)).forEach(e -> set(block, e.getKey(), e.getValue()));
		was.keySet().stream().filter(key -> !is.containsKey(key)).forEach(key -> {
			Parameters.unset(block, key);
			block.getStatements().removeIf(s -> s instanceof Option option && key.equals(option.getKey()));
		});
	}
}
