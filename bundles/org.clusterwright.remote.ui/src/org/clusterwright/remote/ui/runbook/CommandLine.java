package org.clusterwright.remote.ui.runbook;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.clusterwright.core.runbook.RunbookStep;

/** One line of a step, and the nodes it has been sent to. */
final class CommandLine {
	private final RunbookStep step;
	private final int index;
	private final Set<String> sentTo = new LinkedHashSet<>();

	CommandLine(RunbookStep step, int index) {
		this.step = step;
		this.index = index;
	}

	String text() {
		return step.lines().get(index);
	}

	List<List<String>> targets() {
		return step.targets(index);
	}

	boolean needsConfirmation() {
		return step.needsConfirmation(index);
	}

	boolean isForProgram() {
		return step.inProgram();
	}

	Set<String> sentTo() {
		return sentTo;
	}

	/** Whether the next line of the same step is due. The next step never is: there is text to read first. */
	boolean leadsOn() {
		return index + 1 < step.lines().size() && (!step.onEach() || sentTo.containsAll(step.nodes()));
	}
}
