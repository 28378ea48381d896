package org.clusterwright.core.runbook.pacemaker;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.document.SiteStep;
import org.clusterwright.core.document.SiteStep.Kind;
import org.clusterwright.core.runbook.NetworkChapter;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildStep.Handling;
import org.clusterwright.formats.setup.BuildStep.Phase;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.formats.setup.PackageStep;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.PackageFamily;
import org.clusterwright.model.text.ShellQuote;

/**
 * What a bundle's next.sh does itself in a build: all from a freshly installed system to its reboot, and the tests of
 * its network. The nodes can then reach each other, and apply does the rest.
 */
public final class NodeInstallation {
	private final RunbookCluster site;
	private final List<SiteStep> steps = new ArrayList<>();

	private NodeInstallation(RunbookCluster site) {
		this.site = site;
	}

	public static List<SiteStep> of(RunbookCluster site) {
		NodeInstallation installation = new NodeInstallation(site);
		installation.addPackages();
		installation.addFiles();
		installation.steps.addAll(NetworkChapter.checks(site));
		return List.copyOf(installation.steps);
	}

	private void addPackages() {
		if (site.isOffline()) {
			steps.add(new SiteStep(Kind.ASK, site.nodeNames(), "What you need", "sh check.sh",
					"Something is missing; see above. Go on only if the node gets it in another way."));
		}
		for (BuildStep step : in(Phase.REPOSITORIES)) {
			if (!site.isOffline() || site.packing().shipment().lacksPackages() && step.handling() == Handling.RUN) {
				add(step);
			}
		}
		steps.add(SiteStep.run(site.nodeNames(), "Packages", PackageStep.CALL + " --yes"
				+ site.shipment().filter(shipment -> shipment.isSealed() || site.isOffline())
						.flatMap(_ -> site.packing().installPrograms()).map("\n"::concat).orElse("")));
	}

	private void addFiles() {
		in(Phase.BEFORE_FILES).forEach(this::add);
		steps.add(SiteStep.run(site.nodeNames(), "Install", "set_cib_aside\nsh install.sh --yes --older"
				+ site.shipment().filter(Shipment::hasSupplies).map(_ -> "\nsh supply.sh").orElse("")));
		in(Phase.BEFORE_REBOOT).forEach(this::add);
		boolean renamesInInitramfs = Distribution.of(site.cluster().stack().name()).family() == PackageFamily.DEBIAN
				&& !NetworkOwner.isAllExternal(site.cluster().design());
		steps.add(new SiteStep(Kind.REBOOT, site.nodeNames(), "Restart the network",
				"sh steps/" + Procedure.BOOT_SERVICES + (renamesInInitramfs ? "\nupdate-initramfs -u" : ""),
				"The node reboots with the design's network settings. Be sure that you can reach its console. If it is "
						+ "unreachable afterward, \"sh rollback.sh\" restores the old files."));
	}

	private List<BuildStep> in(Phase phase) {
		return BuildSteps.of(site.cluster()).in(phase);
	}

	private void add(BuildStep step) {
		List<String> nodes = step.nodeNames();
		if (step.handling() == Handling.RUN) {
			if (!step.commands().isEmpty()) {
				steps.add(SiteStep.run(nodes, step.section(), step.call()));
			}
		} else if (step.handling() == Handling.NAME || step.test().isEmpty()) {
			steps.add(new SiteStep(Kind.ASK, nodes, step.section(), "", BuildStepText.forTerminal(site, step)));
		} else {
			steps.add(SiteStep.run(nodes, step.section(), "insist " + ShellQuote.single(step.test()) + " "
					+ ShellQuote.single(BuildStepText.forTerminal(site, step))));
		}
	}
}
