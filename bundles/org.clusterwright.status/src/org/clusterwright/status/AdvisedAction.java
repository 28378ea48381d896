package org.clusterwright.status;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A command of Clusterwright's that helps with a problem.
 *
 * @param command quoted for a shell; FILE or ssh://HOST stands for the cluster
 * @param says    the sentences that name it, with what must be true before it is run
 * @param lead    those sentences up to the command
 * @param verb    such as "operate" or "apply"
 * @param words   what follows the cluster in the command, unquoted
 * @param isLastResort whether it does harm unless the reader has checked what the lead says
 */
public record AdvisedAction(String command, String says, String lead, String verb, List<String> words,
		boolean isLastResort) {
	AdvisedAction asLastResort() {
		return new AdvisedAction(command, says, lead, verb, words, true);
	}

	/** The actions go into the text, so that whatever shows the advice shows them too. */
	static String appended(String look, List<AdvisedAction> actions) {
		return (look + actions.stream().map(action -> " " + action.says).collect(Collectors.joining())).strip();
	}
}
