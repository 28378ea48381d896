package org.clusterwright.model.stack.pacemaker;

import java.util.LinkedHashMap;
import java.util.Map;

import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;

/** The pairs of an attribute set, in order. A later value replaces an earlier one. */
final class NameValues {
	private final Origin origin;
	private final Map<String, Effective<String>> pairs = new LinkedHashMap<>();

	/** {@code origin} is that of values that have none of their own. */
	NameValues(Origin origin) {
		this.origin = origin;
	}

	NameValues put(String name, Effective<String> value) {
		pairs.put(name, value);
		return this;
	}

	NameValues put(String name, String value) {
		return put(name, new Effective<>(value, origin));
	}

	NameValues put(String name, Parameter parameter) {
		return put(name, text(parameter));
	}

	NameValues putAll(NameValues others) {
		pairs.putAll(others.pairs);
		return this;
	}

	Map<String, Effective<String>> pairs() {
		return pairs;
	}

	/** A value in Pacemaker's spelling: true and false, and seconds with their unit. */
	static Effective<String> text(Parameter parameter) {
		return parameter.value().map(v -> parameter.type().map(t -> t.nativeText(v, "true", "false") + (t instanceof ValueType.Time ? "s" : "")).orElse(v));
	}
}
