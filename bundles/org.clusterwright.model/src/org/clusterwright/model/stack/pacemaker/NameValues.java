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
	private final Map<String, Effective<String>> replaced = new LinkedHashMap<>();

	/** {@code origin} is that of values that have none of their own. */
	NameValues(Origin origin) {
		this.origin = origin;
	}

	NameValues put(String name, Effective<String> value) {
		Effective<String> old = pairs.put(name, value);
		if (old != null) {
			replaced.put(name, old);
		}
		return this;
	}

	NameValues put(String name, String value) {
		return put(name, new Effective<>(value, origin));
	}

	NameValues put(String name, Parameter parameter) {
		return put(name, text(parameter));
	}

	NameValues putAll(NameValues others) {
		others.pairs.forEach(this::put);
		replaced.putAll(others.replaced);
		return this;
	}

	/** The values that later ones have replaced. */
	Map<String, Effective<String>> replaced() {
		return replaced;
	}

	Map<String, Effective<String>> pairs() {
		return pairs;
	}

	/** A value in Pacemaker's spelling: true and false, and seconds with their unit. */
	static Effective<String> text(Parameter parameter) {
		return parameter.value().map(v -> parameter.type().map(t -> t.nativeText(v, "true", "false") + (t instanceof ValueType.Time ? "s" : "")).orElse(v));
	}
}
