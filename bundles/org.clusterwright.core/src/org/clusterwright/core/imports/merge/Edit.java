package org.clusterwright.core.imports.merge;

import java.util.Optional;
import java.util.function.Consumer;

/** A small change that can be replayed on any copy of the design; it does nothing if its subject is gone. Without a title it is named after its effect. */
record Edit(Optional<String> title, Consumer<WorkingCopy> change) {

	Edit(String title, Consumer<WorkingCopy> change) {
		this(Optional.of(title), change);
	}
}
