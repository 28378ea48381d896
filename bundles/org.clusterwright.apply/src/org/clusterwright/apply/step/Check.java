package org.clusterwright.apply.step;

import java.io.IOException;
import java.util.List;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;

/**
 * Asks the nodes again, and stops the apply unless the preconditions hold now.
 *
 * @param retreat takes back the actions before it, if they do not
 */
public record Check(List<Precondition> preconditions, List<Action> retreat) implements Action {
	@Override
	public void perform(Site site) throws IOException {
		try {
			site.require(preconditions);
		} catch (Refusal refusal) {
			for (Action action : retreat) {
				action.perform(site);
			}
			throw refusal;
		}
	}

	@Override
	public void describe(DocumentBuilder out) {
		preconditions.forEach(condition -> out.check(List.of(), RichText.plain(condition.text())));
	}
}
