package org.clusterwright.model.stack;

import java.util.Optional;
import org.clusterwright.model.effective.EffectiveCluster;

/** A resource that keeps the effective values which its rules have finished with: the files need most of them too. */
public interface SpareValues {
	/**
	 * Gives them away, once, since they are for one thread. Empty if there are none, or if the design has changed
	 * since.
	 */
	Optional<EffectiveCluster> takeSpare();
}
