package org.clusterwright.apply.act;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Recovery;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;

/**
 * Actions with their way back, which is taken if one of them fails, also by a timeout or a lost connection. What the
 * user cancels stays, to be resumed.
 *
 * @param result completes the failure once the way back has been taken
 */
record RevertibleActions(List<Action> parts, List<Action> wayBack, String result) implements Action {
	@Override
	public Risk risk() {
		return parts.stream().map(Action::risk).reduce(Risk.NONE, Risk::and);
	}

	@Override
	public void perform(Site site) throws IOException {
		try {
			for (Action part : parts) {
				part.perform(site);
			}
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			RefusalCode code = e instanceof Refusal refusal ? refusal.code() : RefusalCode.FAILED;
			if (code == RefusalCode.LOCKED) {
				throw e;
			}
			throw new Refusal(code, e.getMessage().replaceFirst("\\.?$", ". ") + goBack(site));
		}
	}

	private String goBack(Site site) throws InterruptedIOException {
		List<String> sentences = new ArrayList<>();
		try {
			for (Action action : wayBack) {
				if (action instanceof Recovery recovery) {
					recovery.recover(site).ifPresent(sentences::add);
				}
				action.perform(site);
			}
			sentences.add(result);
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			sentences.add((sentences.isEmpty() ? "Going back" : "Cleaning up") + " has failed too: " + e.getMessage());
		}
		return String.join(" ", sentences).strip();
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
