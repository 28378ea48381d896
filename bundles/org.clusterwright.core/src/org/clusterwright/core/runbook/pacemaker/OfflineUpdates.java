package org.clusterwright.core.runbook.pacemaker;

import org.clusterwright.core.bundle.packing.Collector;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.formats.setup.UpdateScript;

/** How updates reach nodes that have no repository. */
record OfflineUpdates(RunbookCluster site, DocumentBuilder out) {
	private static final String FOLDER = "/mnt/updates";
	static final String INSTALL = "sh " + FOLDER + "/" + UpdateScript.NAME;

	/** All that comes before the first node is taken out. */
	void prepare() {
		out.text("The nodes have no repository, so their updates come in a folder. First list what they have.");
		out.run(site.onAll(), listCommand());
		out.text("Take these files to the machine with Clusterwright and Internet, and have the updates collected "
				+ "there: " + collectCommand() + ". Bring the folder `updates` back on a stick, and keep it for "
				+ "a node that has to be replaced.");
		out.note(Maintenance.job("update --packages updates"));
		out.text("Without SSH, mount the stick so that the folder is `" + FOLDER + "`, or copy it there. Try it on "
				+ "each node before you take any out. This changes nothing, and must end with `ok`.");
		out.run(site.onAll(), INSTALL + " --dry-run");
	}

	/** The bundle of a change may have no packages, although its site has no Internet. */
	void mention() {
		if (Collector.supports(site.cluster().stack().name())) {
			out.text("If the nodes cannot reach a repository, run " + RichText.value(listCommand()) + " on each, and "
					+ collectCommand() + " on a machine with Internet. Bring that folder to the nodes, and try it on "
					+ "each with `sh updates/update.sh --dry-run`. Then use `sh updates/update.sh` in place of the "
					+ "package manager below, or give the job `--packages updates`.");
		}
	}

	private String listCommand() {
		return UpdateScript.listCommand(site.cluster().stack().name());
	}

	private static String collectCommand() {
		return "`clusterwright collect FILE --updates NODE1.txt --updates NODE2.txt -o updates`";
	}
}
