package org.clusterwright.core.runbook;

import org.clusterwright.core.document.Document;
import org.clusterwright.core.document.DocumentBuilder;

/** The runbook: troubleshooting, planned work, the first build and reference material. It is the same for all nodes. */
public final class Runbook {
	private Runbook() {
	}

	public static Document of(RunbookCluster site) {
		DocumentBuilder out = new DocumentBuilder();
		String title = "Runbook for " + site.name();
		if (site.nodes().isEmpty()) {
			return out.chapter(Overview.TITLE).text("This design has no nodes yet, so there is nothing to install.").build(title, site.edition());
		}
		site.manual().runbook(site, out);
		return out.build(title, site.edition());
	}
}
