package org.clusterwright.apply.step;

import java.io.IOException;
import java.util.List;
import java.util.Set;

import org.clusterwright.apply.client.ClientResult;
import org.clusterwright.apply.nodes.Refusal;

/** What is asked of all services while a command runs. */
public interface StepCheck {
	/** For work that can harm no service, and for a user who skips the client check. */
	StepCheck NONE = new StepCheck() {
	};

	/** @throws Refusal if the step would take away the node on which a service may last have worked */
	default void beforeStep(Step step) throws IOException {
		// Nothing is asked.
	}

	default void before(Action action) {
		// As above.
	}

	/**
	 * @param isLast whether all of the work is done, and has been read back
	 * @throws Refusal if a service answers worse than it did when the command began
	 */
	default void afterStep(Step step, boolean isLast) throws IOException {
		// As above.
	}

	/** @throws Refusal if a service that the command was about serves nobody, whether or not it did before */
	default void atEnd() throws IOException {
		// As above.
	}

	/**
	 * For the end of a move, which can still go back. Returns the results that are news.
	 *
	 * @param answering the names of the services that have just been checked
	 * @param awaited   those of which even a good answer is news
	 */
	default List<ClientResult> askOthers(Set<String> answering, List<String> awaited) throws IOException {
		return List.of();
	}
}
