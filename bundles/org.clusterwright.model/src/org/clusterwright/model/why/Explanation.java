package org.clusterwright.model.why;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * @param state     a sentence on where the resource is
 * @param chains    the most telling first. To cure all those of one node is enough.
 * @param afterward values that are missing only because their agents do not run yet
 * @param doubt     sentences on what cannot be told; empty if the chains tell all
 */
public record Explanation(String resource, String state, boolean isInService, List<Chain> chains,
		List<Blocker> afterward, String doubt) {
	private static final int MOST_IN_A_SENTENCE = 4;

	/**
	 * @param nodes those that it closes
	 * @param links clauses that lead from the resource to the cause
	 */
	public record Chain(List<String> nodes, List<String> links, Blocker cause) {
		public String text() {
			return links.stream().map(link -> link + "; ").collect(Collectors.joining()) + cause.says();
		}
	}

	/** @param findings gives what the node of a failure says about it */
	public Explanation with(Function<Blocker, Optional<String>> findings) {
		List<Chain> told = new ArrayList<>();
		for (Chain chain : chains) {
			Optional<String> finding = chain.cause().isFailure() ? findings.apply(chain.cause()) : Optional.empty();
			told.add(new Chain(chain.nodes(), chain.links(), chain.cause().found(finding.orElse(""))));
		}
		return new Explanation(resource, state, isInService, List.copyOf(told), afterward, doubt);
	}

	/** The causes and what to do about the first, for a refusal or a failure. */
	public String sentences() {
		return chains.isEmpty() ? doubt : sentences(chains);
	}

	/** @param chains at least one */
	public static String sentences(List<Chain> chains) {
		Blocker first = chains.getFirst().cause();
		return "Cause: " + chains.getFirst().text() + ". " + first.advice()
				+ (first.action().isEmpty() ? "" : " To do that, use " + operate(first.action().toArray(String[]::new))
				+ ".")
				+ chains.stream().limit(MOST_IN_A_SENTENCE).skip(1)
						.filter(chain -> chain.cause().kind().compareTo(BlockKind.TOGETHER) < 0)
						.map(chain -> " Also, " + chain.text() + ".").collect(Collectors.joining());
	}
}
