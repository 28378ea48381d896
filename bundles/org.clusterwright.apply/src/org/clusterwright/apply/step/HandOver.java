package org.clusterwright.apply.step;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.core.document.DocumentBuilder;

/**
 * Ends a run in good order, because the rest of the work takes down the machine that it runs on. The run gives up its
 * lock, and leaves its entry unfinished for the next one.
 *
 * @param sentences what to run next, and where
 */
public record HandOver(String sentences) implements Action {
	@Override
	public void perform(Site site) throws Refusal {
		throw new Refusal(RefusalCode.HAND_OVER, sentences);
	}

	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void describe(DocumentBuilder out) {
		// A person outlasts a reboot.
	}
}
