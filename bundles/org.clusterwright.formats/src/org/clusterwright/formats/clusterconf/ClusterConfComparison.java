package org.clusterwright.formats.clusterconf;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.clusterwright.formats.xml.XmlTree.Element;
import org.clusterwright.model.effective.Secrets;

/**
 * What two cluster.conf differ in for the programs that read them: neither the order of attributes and of elements with different names, nor blanks and comments. A
 * secret's placeholder is like any value.
 *
 * @param attributesToo attributes, and elements without any, that only the second has, as {@code element/attribute}
 * @param emptyElements names of elements without anything that only the first has
 * @param others all else, as paths
 */
record ClusterConfComparison(Set<String> attributesToo, Set<String> emptyElements, List<String> others) {

	static ClusterConfComparison of(Element source, Element made) {
		ClusterConfComparison found = new ClusterConfComparison(new TreeSet<>(), new LinkedHashSet<>(), new ArrayList<>());
		found.compare(source.name(), source, made);
		return found;
	}

	private void compare(String path, Element source, Element made) {
		source.attributes().forEach(a -> {
			if (made.attribute(a.name()).filter(v -> v.equals(a.value()) || !Secrets.namesIn(v).isEmpty()).isEmpty()) {
				others.add(path + "@" + a.name());
			}
		});
		made.attributes().stream().filter(a -> source.attribute(a.name()).isEmpty()).forEach(a -> attributesToo.add(made.name() + "/" + a.name()));
		Map<String, List<Element>> wanted = byName(source);
		Map<String, List<Element>> there = byName(made);
		wanted.forEach((name, all) -> {
			List<Element> others = there.getOrDefault(name, List.of());
			for (int i = 0; i < all.size(); i++) {
				if (i < others.size()) {
					compare(path + "/" + name + "[" + (i + 1) + "]", all.get(i), others.get(i));
				} else {
					missing(path + "/" + name + "[" + (i + 1) + "]", all.get(i));
				}
			}
		});
		there.forEach((name, all) -> {
			int known = wanted.getOrDefault(name, List.of()).size();
			all.stream().skip(known).forEach(e -> surplus(path, e));
		});
	}

	private void missing(String path, Element source) {
		if (!source.attributes().isEmpty() || source.hasText()) {
			others.add(path);
		} else if (source.elements().isEmpty()) {
			emptyElements.add(source.name());
		} else {
			source.elements().forEach(e -> missing(path + "/" + e.name(), e));
		}
	}

	/** An element that only the second has: it goes where all of its attributes do. */
	private void surplus(String path, Element made) {
		made.attributes().forEach(a -> attributesToo.add(made.name() + "/" + a.name()));
		made.elements().forEach(e -> surplus(path + "/" + made.name(), e));
		if (made.attributes().isEmpty() && made.elements().isEmpty()) {
			attributesToo.add(path + "/" + made.name());
		}
	}

	private static Map<String, List<Element>> byName(Element parent) {
		Map<String, List<Element>> all = new LinkedHashMap<>();
		parent.elements().forEach(e -> all.computeIfAbsent(e.name(), k -> new ArrayList<>()).add(e));
		return all;
	}
}
