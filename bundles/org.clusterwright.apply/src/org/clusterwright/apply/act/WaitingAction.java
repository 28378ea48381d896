package org.clusterwright.apply.act;

import java.io.IOException;
import java.util.Collection;
import java.util.List;

import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;

/** An action that waits until the cluster is at rest. */
interface WaitingAction extends Action {
	/** @param watched the wait ends early once one of these primitives has failed for good */
	void perform(Site site, Collection<String> watched) throws IOException;

	@Override
	default void perform(Site site) throws IOException {
		perform(site, List.of());
	}

	@Override
	default void describe(DocumentBuilder out) {
		out.run(Action.on(nodes()), String.join("\n", commandLines()));
	}
}
