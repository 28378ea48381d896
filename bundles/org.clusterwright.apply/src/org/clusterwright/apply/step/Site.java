package org.clusterwright.apply.step;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

import org.clusterwright.apply.client.ClientLog;
import org.clusterwright.apply.client.ClientOptions;
import org.clusterwright.apply.nodes.CommandFailure;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.ClusterState;

/** The cluster, while an apply holds its lock. For any thread. */
public interface Site {
	/**
	 * Runs a script as root in the node's bundle, and logs what it prints. It stops at the first command that fails.
	 * It does not start if the lock has been broken, and runs to its end even if the connection is lost.
	 *
	 * @throws CommandFailure if it fails
	 */
	void run(String node, String script) throws IOException;

	/** Runs a script that changes nothing in the node's bundle, without logging. */
	NodeShell.Result query(String node, String script) throws IOException;

	/** @throws Refusal unless fresh answers of the nodes show that all of them hold */
	void require(List<Precondition> preconditions) throws IOException;

	Shells shells();

	/** Only a run takes the user's options, and keeps the results. */
	default ClientLog clients() {
		return new ClientLog(ClientOptions.USUAL, false);
	}

	default StepCheck allServices() {
		return StepCheck.NONE;
	}

	/** Commands that show a node that the holder of the lock is alive, for a script that goes past {@link #query}. */
	default String signOfLife() {
		return "";
	}

	/** For a loss that was not seen by {@link #run} or {@link #query}. */
	default void noteLost(String node, String why) {
		// Only a run keeps track of them.
	}

	/** Takes note of who has answered a survey. */
	default void noteAnswers(ClusterState state) {
		state.unreachable().forEach(this::noteLost);
	}

	/** The nodes whose last command ended with the connection. */
	default Set<String> lostNodes() {
		return Set.of();
	}

	/** Secrets are removed from the line. */
	void log(String line);

	/** Logs a sentence, and repeats it at the end. */
	void warn(String sentence);

	/** The values for placeholders in files, as lines of NAME=VALUE. */
	String secretsFor(List<FileChange> files);

	/** The clock that {@link #pause} advances, for deadlines. */
	default long nanoTime() {
		return shells().nanoTime();
	}

	/** Waits a little before something is tried again. */
	default void pause(Duration time) throws InterruptedIOException {
		shells().pause(time);
	}
}
