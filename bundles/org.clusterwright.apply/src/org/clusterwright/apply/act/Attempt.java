package org.clusterwright.apply.act;

import java.io.IOException;
import java.util.List;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;

/**
 * Actions with their way back, which is taken if one of them fails. What the user cancels stays, to be resumed.
 *
 * @param result completes the failure once the way back has been taken
 */
record Attempt(List<Action> parts, List<Action> wayBack, String result) implements Action {
	@Override
	public Risk risk() {
		return parts.stream().map(Action::risk).reduce(Risk.NONE, Risk::and);
	}

	@Override
	public void perform(Site site) throws IOException {
		try {
			perform(parts, site);
		} catch (Refusal refusal) {
			if (refusal.code() == RefusalCode.LOCKED) {
				throw refusal;
			}
			String failure = refusal.getMessage().replaceFirst("\\.?$", ". ");
			try {
				perform(wayBack, site);
			} catch (Refusal second) {
				throw new Refusal(refusal.code(), failure + "Going back has failed too: " + second.getMessage());
			}
			throw new Refusal(refusal.code(), failure + result);
		}
	}

	private static void perform(List<Action> actions, Site site) throws IOException {
		for (Action action : actions) {
			action.perform(site);
		}
	}

	@Override
	public List<String> nodes() {
		return parts.stream().flatMap(part -> part.nodes().stream()).distinct().toList();
	}

	@Override
	public void describe(DocumentBuilder out) {
		parts.forEach(part -> part.describe(out));
	}
}
