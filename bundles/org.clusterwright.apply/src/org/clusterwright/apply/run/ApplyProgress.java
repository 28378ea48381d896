package org.clusterwright.apply.run;

import org.clusterwright.apply.step.Step;

/** Hears how an apply goes. Called on any thread. */
public interface ApplyProgress {
	/** @param index counts from 0 */
	void stepStarted(int index, Step step);

	default void stepDone(int index, Step step) {
		// Most show only the step that is under way.
	}

	/** A line of the live log, without secrets. */
	void log(String line);

	/** Asked between steps. Interrupting the thread stops at once, though a command that runs on a node finishes. */
	default boolean isCancelled() {
		return false;
	}
}
