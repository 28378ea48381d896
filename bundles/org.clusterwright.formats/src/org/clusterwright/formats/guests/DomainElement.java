package org.clusterwright.formats.guests;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;

/** An element of a generated libvirt definition. {@code path} is how options, raw blocks and {@code leave-out} refer to it. */
record DomainElement(String name, String path, Origin origin, Map<String, Effective<String>> attributes, Optional<String> text, List<DomainElement> children) {
	static DomainElement root(Origin origin) {
		return new DomainElement("domain", "domain", origin, new LinkedHashMap<>(), Optional.empty(), new ArrayList<>());
	}

	/** Adds a child and returns it. */
	DomainElement add(String child) {
		return add(child, child, origin);
	}

	DomainElement add(String child, String key, Origin from) {
		return add(child, key, from, Optional.empty());
	}

	DomainElement add(String child, Effective<?> content) {
		return add(child, child, content.origin(), Optional.of(String.valueOf(content.value())));
	}

	private DomainElement add(String child, String key, Origin from, Optional<String> content) {
		String childPath = name.equals("domain") || name.equals("devices") ? key : path + "/" + key;
		children.add(new DomainElement(child, childPath, from, new LinkedHashMap<>(4), content, new ArrayList<>()));
		return children.getLast();
	}

	DomainElement set(String attribute, Effective<?> value) {
		attributes.put(attribute, new Effective<>(String.valueOf(value.value()), value.origin()));
		return this;
	}

	DomainElement set(String attribute, String value) {
		attributes.put(attribute, new Effective<>(value, origin));
		return this;
	}
}
