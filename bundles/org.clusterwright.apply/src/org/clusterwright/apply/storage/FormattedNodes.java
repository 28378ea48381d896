package org.clusterwright.apply.storage;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Step;
import org.clusterwright.model.text.WordList;

/** Says on which nodes a plan formats storage. */
public final class FormattedNodes {
	private FormattedNodes() {
	}

	/**
	 * Empty if the plan formats nothing, or if that is on every node.
	 *
	 * @param nodes those of the design
	 */
	public static Optional<String> sentence(ChangePlan plan, List<String> nodes) {
		Set<String> formatted = plan.steps().stream()
				.filter(Step::formatsStorage)
				.flatMap(step -> step.nodes().stream()).collect(Collectors.toSet());
		List<String> others = nodes.stream().filter(node -> !formatted.contains(node)).toList();
		return formatted.isEmpty() || others.isEmpty() ? Optional.empty()
				: Optional.of("Storage is formatted only on "
						+ WordList.of(nodes.stream().filter(formatted::contains).toList())
						+ "; nothing is formatted on " + WordList.of(others) + ".");
	}
}
