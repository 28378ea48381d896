package org.clusterwright.apply.step;

import java.io.IOException;
import java.util.Optional;

/**
 * An action that stands before something that only a later step ends, such as the stop of a service. If anything after
 * it fails, the run calls {@link #recover}. It does not do so for what the user cancels, which stays to be resumed.
 */
public interface Recovery extends Action {
	/** Returns a sentence about what it has done, or nothing if there was nothing left to do. */
	Optional<String> recover(Site site) throws IOException;

	@Override
	default void perform(Site site) {
		// There is nothing to do until something fails.
	}

	@Override
	default Risk risk() {
		return Risk.NONE;
	}
}
