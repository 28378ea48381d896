package org.clusterwright.dsl.ide;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Value;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.stack.Stacks;

/** Lets a change see a design on another stack, without that stack getting into the design's text. */
final class StackOverride {
	private static final String KEY = "stack";

	private StackOverride() {
	}

	/** Runs the change on that stack. Afterward the design says what it said, unless the change set a third stack. */
	static <T> T during(Cluster design, StackName stack, Function<Cluster, T> change) {
		Optional<List<Value>> written = Settings.find(design, KEY).map(setting -> List.copyOf(setting.getValues()));
		Stacks.choose(design, stack);
		Setting setting = Settings.find(design, KEY).orElseThrow();
		T result = change.apply(design);
		if (Stacks.of(design).name() != stack) {
			return result;
		}
		if (written.isPresent()) {
			setting.getValues().clear();
			setting.getValues().addAll(written.get());
		} else {
			design.getStatements().remove(setting);
		}
		return result;
	}
}
