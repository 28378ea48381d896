package org.clusterwright.core.document;

import java.util.List;

/**
 * A procedure with the steps that a bundle's next.sh takes for it.
 *
 * @param steps empty if the procedure can only be followed by hand
 * @param back  those that undo it
 */
public record ScriptedDocument(Document document, List<SiteStep> steps, List<SiteStep> back) {
	public ScriptedDocument {
		steps = List.copyOf(steps);
		back = List.copyOf(back);
	}
}
