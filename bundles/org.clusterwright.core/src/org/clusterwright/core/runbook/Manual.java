package org.clusterwright.core.runbook;

import java.util.Optional;

import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;

/** A stack's part of the runbook and the test plan: the chapters and their order, and the commands and log lines that shared chapters ask for. */
public interface Manual {
	OperatingSystem system();

	/** What the bundles carry besides the generated files. */
	default Optional<Shipment> shipment() {
		return Optional.empty();
	}

	ClusterCommands commands();

	/** Writes all chapters of the runbook. */
	void runbook(RunbookCluster site, DocumentBuilder out);

	/** The tests of the quorum disk or device. */
	TestChapter quorumTests(RunbookCluster site, DocumentBuilder out);

	TestChapter replicationTests(RunbookCluster site, DocumentBuilder out);

	FenceLog fenceLog(RunbookCluster site);

	/** The name of a service in the cluster's own commands. */
	String id(RunbookCluster site, EffectiveService service);

	/** Whether a guest keeps running when it moves. */
	boolean migratesLive(RunbookCluster site, EffectiveService service);

	/** The commands that move a running service or guest to a node. */
	String move(RunbookCluster site, EffectiveService service, EffectiveNode to);

	/** What the log shows when another node takes over a service. */
	String takeover(EffectiveService service, EffectiveNode from, EffectiveNode to);
}
