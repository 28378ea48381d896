package org.clusterwright.apply.state;

import static org.clusterwright.model.text.AdvisedCommand.command;

import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readiness.ClusterReadiness;
import org.clusterwright.status.readiness.FailureCause;

/** Asks nodes why resources have failed there. */
public final class FailureSurvey {
	private FailureSurvey() {
	}

	/**
	 * One line for each failure, with the cause that status gives.
	 *
	 * @param nodes  all that answer
	 * @param called gives the design's name for a node of the CIB
	 */
	public static List<String> sentences(Shells shells, List<String> nodes, List<CrmMon.Failure> failures,
			UnaryOperator<String> called) throws InterruptedIOException {
		ClusterReadiness answers = ask(shells, nodes, failures.stream().map(CrmMon.Failure::resource).toList());
		List<String> lines = new ArrayList<>();
		for (CrmMon.Failure failure : failures) {
			String node = called.apply(failure.node());
			lines.add("The " + failure.task() + " of " + failure.resource() + " failed on " + node + ". "
					+ FailureCause.of(answers.on(node), failure.resource()).orElse("Pacemaker says only: "
							+ failure.reason() + ". For more, see " + command("logs", "--events")) + ".");
		}
		return lines;
	}

	public static ClusterReadiness ask(Shells shells, List<String> nodes, List<String> failed)
			throws InterruptedIOException {
		Map<String, List<String>> targets = new LinkedHashMap<>();
		failed.forEach(id -> targets.put(id, nodes));
		return failed.isEmpty() ? ClusterReadiness.NONE : new StartSurvey(nodes, targets, Optional.empty()).ask(shells);
	}
}
