package org.clusterwright.core.status;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A command of Clusterwright's that helps with a problem.
 *
 * @param command quoted for a shell; FILE or ssh://HOST stands for the cluster
 * @param says    the sentences that name it, with what must be true before it is run
 */
public record AdvisedAction(String command, String says) {
	/** The actions go into the text, so that whatever shows the advice shows them too. */
	static String appended(String look, List<AdvisedAction> actions) {
		return (look + actions.stream().map(action -> " " + action.says).collect(Collectors.joining())).strip();
	}
}
