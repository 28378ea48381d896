package org.clusterwright.core.runbook;

import java.util.List;

import org.clusterwright.core.document.Document;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.ScriptedDocument;
import org.clusterwright.core.document.SiteStep;
import org.clusterwright.model.catalog.StackFamily;

/** The runbook: troubleshooting, planned work, the first build and reference material. It is the same for all nodes. */
public final class Runbook {
	private Runbook() {
	}

	public static Document of(RunbookCluster site) {
		return write(site, new DocumentBuilder());
	}

	/** With the steps of the build, if the stack has a next.sh. */
	public static ScriptedDocument scripted(RunbookCluster site) {
		DocumentBuilder out = new DocumentBuilder();
		Document document = write(site, out);
		List<SiteStep> steps = site.cluster().stack().name().family() != StackFamily.PACEMAKER ? List.of()
				: SiteSteps.of(document, out.script().take(), site.nodeNames());
		return new ScriptedDocument(document, steps);
	}

	private static Document write(RunbookCluster site, DocumentBuilder out) {
		String title = "Runbook for " + site.name();
		if (site.nodes().isEmpty()) {
			return out.chapter(Overview.TITLE).text("This design has no nodes yet, so there is nothing to install.").build(title, site.edition());
		}
		site.manual().runbook(site, out);
		return out.build(title, site.edition());
	}
}
