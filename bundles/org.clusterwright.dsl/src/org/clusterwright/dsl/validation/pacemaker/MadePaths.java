package org.clusterwright.dsl.validation.pacemaker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.model.constraints.CibResource;

/** The devices and directories that some primitives bring up, for looking up many paths. */
final class MadePaths {
	/** Each key ends in a slash. */
	private final Map<String, List<CibResource>> makers = new HashMap<>();

	MadePaths(List<CibResource> primitives) {
		for (CibResource primitive : primitives) {
			for (String made : primitive.needs().filled("makes")) {
				if (made.length() > 1) {
					String key = made.endsWith("/") ? made : made + "/";
					makers.computeIfAbsent(key, _ -> new ArrayList<>()).add(primitive);
				}
			}
		}
	}

	/** Those that bring up this path, or a directory above it. */
	List<CibResource> providersOf(String path) {
		Set<CibResource> found = new LinkedHashSet<>();
		String whole = path + "/";
		for (int slash = whole.indexOf('/'); slash >= 0; slash = whole.indexOf('/', slash + 1)) {
			found.addAll(makers.getOrDefault(whole.substring(0, slash + 1), List.of()));
		}
		return List.copyOf(found);
	}
}
