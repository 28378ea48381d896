package org.clusterwright.core.bundle.export;

import java.util.Optional;

import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.ClusterCommands;
import org.clusterwright.core.runbook.FenceLog;
import org.clusterwright.core.runbook.Manual;
import org.clusterwright.core.runbook.OperatingSystem;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.TestChapter;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;

/** A stack's manual, for bundles that carry more than the generated files. */
record ShippedManual(Manual plain, Optional<Shipment> shipment) implements Manual {
	@Override
	public OperatingSystem system() {
		return plain.system();
	}

	@Override
	public ClusterCommands commands() {
		return plain.commands();
	}

	@Override
	public void runbook(RunbookCluster site, DocumentBuilder out) {
		plain.runbook(site, out);
	}

	@Override
	public TestChapter quorumTests(RunbookCluster site, DocumentBuilder out) {
		return plain.quorumTests(site, out);
	}

	@Override
	public TestChapter replicationTests(RunbookCluster site, DocumentBuilder out) {
		return plain.replicationTests(site, out);
	}

	@Override
	public FenceLog fenceLog(RunbookCluster site) {
		return plain.fenceLog(site);
	}

	@Override
	public String id(RunbookCluster site, EffectiveService service) {
		return plain.id(site, service);
	}

	@Override
	public boolean migratesLive(RunbookCluster site, EffectiveService service) {
		return plain.migratesLive(site, service);
	}

	@Override
	public String move(RunbookCluster site, EffectiveService service, EffectiveNode to) {
		return plain.move(site, service, to);
	}

	@Override
	public String takeover(EffectiveService service, EffectiveNode from, EffectiveNode to) {
		return plain.takeover(service, from, to);
	}
}
