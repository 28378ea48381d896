package org.clusterwright.dsl.ide;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;

/** A parameter of the catalogue in words, the same in hovers and proposals. */
final class ParameterTexts {
	private ParameterTexts() {
	}

	static String describe(SettingSpec spec) {
		StringBuilder text = new StringBuilder();
		text.append(spec.doc()).append('\n');
		if (spec.list() || spec.type() != ValueType.TEXT) {
			text.append("Takes ").append(spec.type().describe()).append(spec.list() ? "; separate multiple values with commas." : ".").append('\n');
		}
		spec.defaultText().ifPresent(d -> text.append("Default: ").append(d).append('\n'));
		return text.append("Source: ").append(spec.source()).toString();
	}
}
