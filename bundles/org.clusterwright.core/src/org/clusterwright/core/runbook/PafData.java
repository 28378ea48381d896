package org.clusterwright.core.runbook;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.setup.PafSteps;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.stack.PafDatabase;
import org.clusterwright.model.text.WordList;

/** The section on a database under PAF. */
record PafData(RunbookCluster site, PafDatabase database) {
	void write(DocumentBuilder out) {
		EffectiveNode first = database.nodes().getFirst();
		int standbys = PafSteps.synchronousStandbys(site.cluster(), database);
		out.section("The PostgreSQL database " + RichText.plain(database.primitive().id()));
		out.text("Each node keeps a copy, and the standbys stream from " + RichText.value(database.address().get())
				+ (standbys == 0 ? ". They do so asynchronously, so a failover can lose the last commits."
						: ". Each commit waits for " + standbys + " of them. While fewer run, writes wait."));
		out.run("See what the nodes have. " + site.on(database.nodes()), PafSteps.call(database, "survey"));
		out.text("The source is the node that prints `role primary` and `content tables`, or else `content objects`. "
				+ "If that is not " + RichText.value(first.name().value()) + ", exchange the two nodes below. If "
				+ "several have tables, move the data that you do not want aside. Stop PostgreSQL where it runs. Each "
				+ "`tablespace` and `wal` of the source needs an empty directory of that name and owner elsewhere.");
		out.text("A database that is there keeps its settings and its `pg_hba.conf`, but listens on all addresses. "
				+ "A new one admits logins with a password from "
				+ WordList.of(PafSteps.clients(site.cluster(), database).stream().map(RichText::value).toList()) + ".");
		out.run("Make the primary. " + RunbookCluster.on(first), PafSteps.call(database, "primary"));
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
