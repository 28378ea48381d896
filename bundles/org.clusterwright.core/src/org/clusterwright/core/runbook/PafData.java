package org.clusterwright.core.runbook;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.setup.PafSteps;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.stack.PafDatabase;

/** The section on a database under PAF. */
record PafData(RunbookCluster site, PafDatabase database) {
	void write(DocumentBuilder out) {
		EffectiveNode first = database.nodes().getFirst();
		out.section("The PostgreSQL database " + RichText.plain(database.primitive().id()));
		out.text("Each node keeps a copy, and the standbys stream from " + RichText.value(database.address().get())
				+ ". They do so asynchronously, so a failover can lose the last commits. Any client that the firewall "
				+ "admits may log in with a password.");
		out.run("Make the primary. A database that is there is kept. " + RunbookCluster.on(first),
				PafSteps.call(database, "primary"));
		if (database.nodes().size() > 1) {
			out.run("Copy it to the standbys. " + site.on(database.nodes().subList(1, database.nodes().size())),
					PafSteps.call(database, "standby"));
		}
		out.run("Stop it, so that the cluster can start it. " + RunbookCluster.on(first),
				PafSteps.call(database, "stop"));
		out.text("A primary that has failed may hold commits that its successor lacks, and then cannot follow it. "
				+ "Copy the database again before you start the cluster on that node. The old data is moved aside.");
		out.run("If a primary has failed, on that node:", PafSteps.call(database, "rebuild"));
	}
}
