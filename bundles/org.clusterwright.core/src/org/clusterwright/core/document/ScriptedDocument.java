package org.clusterwright.core.document;

import java.util.List;

/**
 * A procedure with the steps that a bundle's next.sh takes for it.
 *
 * @param steps empty if the procedure can only be followed by hand
 */
public record ScriptedDocument(Document document, List<SiteStep> steps) {
	public ScriptedDocument {
		steps = List.copyOf(steps);
	}
}
