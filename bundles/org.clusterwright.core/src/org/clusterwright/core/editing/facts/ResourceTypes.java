package org.clusterwright.core.editing.facts;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

import org.clusterwright.model.text.DataLines;

/** What the types of resources are for. */
public final class ResourceTypes {
	private static final Map<String, String> DESCRIPTIONS = read();

	private ResourceTypes() {
	}

	private static Map<String, String> read() {
		Map<String, String> descriptions = new LinkedHashMap<>();
		DataLines.of(ResourceTypes.class, "type-descriptions.txt").stream().map(line -> line.split("=", 2))
				.forEach(sides -> descriptions.put(sides[0], sides[1]));
		return descriptions;
	}

	/** The descriptions by type, the most common types first. A type without one has an empty text. */
	public static SequencedMap<String, String> described(Set<String> types) {
		SequencedMap<String, String> described = new LinkedHashMap<>(DESCRIPTIONS);
		described.keySet().retainAll(types);
		types.forEach(type -> described.putIfAbsent(type, ""));
		return described;
	}
}
