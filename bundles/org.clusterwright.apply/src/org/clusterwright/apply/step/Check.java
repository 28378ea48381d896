package org.clusterwright.apply.step;

import java.io.IOException;
import java.util.List;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;

/** Asks the nodes again, and stops the work unless the preconditions hold now. */
public record Check(List<Precondition> preconditions) implements Action {
	/** Comes before the violations in the refusal. */
	public static final String UNSAFE = "it is not safe to go on. ";

	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void perform(Site site) throws IOException {
		site.require(preconditions);
	}

	@Override
	public void describe(DocumentBuilder out) {
		preconditions.forEach(condition -> out.check(List.of(), RichText.plain(condition.text()) + "; see "
				+ RichText.value(condition.showCommand())));
	}
}
