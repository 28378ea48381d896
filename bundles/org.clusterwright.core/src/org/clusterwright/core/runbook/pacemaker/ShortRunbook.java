package org.clusterwright.core.runbook.pacemaker;

import java.util.List;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.Overview;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.stack.pacemaker.StatedVersions;

/** The runbook of a cluster whose system is unknown: no build, and only Pacemaker's and corosync's own tools. */
final class ShortRunbook {
	private ShortRunbook() {
	}

	static void write(RunbookCluster site, DocumentBuilder out) {
		ClusterVersions versions = StatedVersions.of(site.cluster());
		out.chapter(Overview.TITLE);
		out.text("This cluster runs Pacemaker " + versions.pacemaker() + " and corosync " + versions.corosync() + ".");
		out.warn("This runbook cannot build, add or replace a node, because " + ClusterVersions.NO_SYSTEM
				+ ". Follow the distribution's manual, and then import the cluster again.");
		out.section("Everyday commands");
		out.table(List.of("To", "Run as root on a node"), List.of(
				List.of("see nodes, resources and failures", "`crm_mon --one-shot --inactive --failcounts`"),
				List.of("see the votes", "`corosync-quorumtool -s`"),
				List.of("see corosync's links", "`corosync-cfgtool -s`"),
				List.of("empty a node", "`crm_attribute --node NODE --name standby --update on`"),
				List.of("use it again", "`crm_attribute --node NODE --name standby --delete`"),
				List.of("forget a failure", "`crm_resource --cleanup --resource ID`")));
		out.text("`clusterwright operate` does such things with a prediction, and `clusterwright apply` changes the "
				+ "configuration.");
		out.section("corosync.conf");
		site.list(out, ClusterBuild.COROSYNC);
	}
}
