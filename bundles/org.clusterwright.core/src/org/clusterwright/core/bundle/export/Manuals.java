package org.clusterwright.core.bundle.export;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.packing.PackingText;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.document.SiteStep;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.runbook.Manual;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.core.runbook.Runbook;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.TestPlan;
import org.clusterwright.core.runbook.pacemaker.NodeInstallation;
import org.clusterwright.core.runbook.pacemaker.PacemakerManual;
import org.clusterwright.core.runbook.rhcs3.Rhcs3Manual;
import org.clusterwright.model.effective.EffectiveCluster;

/** The runbook and the test plan of a design, from the manual of its stack. */
public final class Manuals {
	private Manuals() {
	}

	/** {@code format} is that of the bundle that the runbook goes with. */
	public static Document runbook(EffectiveCluster cluster, Plan plan, Optional<BundleFormat> format) {
		return Runbook.of(site(cluster, plan, format));
	}

	/** For what the bundles carry. */
	static RunbookCluster site(Plan plan, PackingText packing) {
		Manual manual = new ShippedManual(site(packing.cluster(), plan).manual(), Optional.of(packing.shipment()));
		return new RunbookCluster(packing.cluster(), plan, packing.format(), manual);
	}

	/** The steps that a bundle's next.sh takes itself. Only the Pacemaker stacks have one. */
	public static List<SiteStep> installation(RunbookCluster site) {
		return NodeInstallation.of(site);
	}

	public static Document testPlan(EffectiveCluster cluster, Plan plan) {
		return TestPlan.of(site(cluster, plan));
	}

	/** The tests of that plan. */
	public static List<PlannedTest> tests(EffectiveCluster cluster, Plan plan) {
		return TestPlan.tests(site(cluster, plan));
	}

	/** The cluster with the manual of its stack. */
	public static RunbookCluster site(EffectiveCluster cluster, Plan plan) {
		return site(cluster, plan, Optional.empty());
	}

	private static RunbookCluster site(EffectiveCluster cluster, Plan plan, Optional<BundleFormat> format) {
		return new RunbookCluster(cluster, plan, format.orElse(BundleFormat.TAR_GZ), switch (cluster.stack().name().family()) {
			case RHCS -> new Rhcs3Manual();
			case PACEMAKER -> PacemakerManual.of(cluster.stack().name());
		});
	}
}
