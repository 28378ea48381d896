package org.clusterwright.core.runbook.pacemaker;

import java.util.List;

import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.document.SiteScript;
import org.clusterwright.core.document.SiteStep;
import org.clusterwright.core.document.SiteStep.Kind;
import org.clusterwright.core.document.SiteStep.Order;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildStep.Handling;
import org.clusterwright.formats.setup.BuildStep.Phase;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.formats.setup.PackageStep;
import org.clusterwright.model.text.ShellQuote;

/** The build steps as a bundle's next.sh takes them. It runs their scripts, since those can be run again. */
record ScriptedBuildSteps(RunbookCluster site, SiteScript script) {
	/** From a freshly installed system to its reboot. No node needs another one for that. */
	void addUntilReboot(boolean renamesInInitramfs) {
		List<String> all = site.nodeNames();
		if (site.isOffline()) {
			script.add(SiteStep.of(Kind.ASK, Order.AHEAD, all, "sh check.sh").withTitle("What you need").withText(
					"Something is missing; see above. Go on only if the node gets it in another way."));
		}
		if (!site.isOffline()) {
			add(Phase.REPOSITORIES, Order.AHEAD);
		} else if (site.packing().shipment().lacksPackages()) {
			steps(Phase.REPOSITORIES).stream().filter(step -> step.handling() == Handling.RUN)
					.forEach(step -> add(step, Order.AHEAD));
		}
		ahead("Packages", PackageStep.CALL + " --yes"
				+ site.shipment().filter(shipment -> shipment.isSealed() || site.isOffline())
						.flatMap(_ -> site.packing().installPrograms()).map("\n"::concat).orElse(""));
		add(Phase.BEFORE_FILES, Order.AHEAD);
		ahead("Install", "set_cib_aside\nsh install.sh --yes --older"
				+ site.shipment().filter(Shipment::hasSupplies).map(_ -> "\nsh supply.sh").orElse(""));
		add(Phase.BEFORE_REBOOT, Order.AHEAD);
		script.add(SiteStep.of(Kind.REBOOT, Order.AHEAD, all, "sh steps/" + Procedure.BOOT_SERVICES
				+ (renamesInInitramfs ? "\nupdate-initramfs -u" : "")).withTitle("Restart the network")
				.withText("The node reboots with the design's network settings. Be sure that you can reach its "
						+ "console. If it is unreachable afterward, \"sh rollback.sh\" restores the old files."));
	}

	/** Those that the runbook has in the sections on services and devices. A person's work has its own question. */
	void addForServices() {
		steps(Phase.SERVICES).stream().filter(step -> step.handling() != Handling.NAME)
				.forEach(step -> add(step, Order.LOCAL));
	}

	void add(Phase phase, Order order) {
		steps(phase).forEach(step -> add(step, order));
	}

	private List<BuildStep> steps(Phase phase) {
		return BuildSteps.of(site.cluster()).in(phase);
	}

	private void ahead(String title, String lines) {
		script.add(SiteStep.run(Order.AHEAD, site.nodeNames(), lines).withTitle(title));
	}

	private void add(BuildStep step, Order order) {
		List<String> nodes = step.nodeNames();
		String test = "sh -c " + ShellQuote.single(step.test());
		String advice = "Follow \"" + step.section() + "\" in the runbook.";
		SiteStep made;
		if (step.handling() == Handling.RUN) {
			made = SiteStep.run(order, step.commands().isEmpty() ? List.of() : nodes, step.call());
		} else if (step.handling() == Handling.NAME || step.test().isEmpty()) {
			// The commands for the user's own files only list them.
			String found = step.id().startsWith("own-files") ? RunbookCluster.lines(step.commands()) : "";
			made = SiteStep.of(Kind.ASK, order, nodes, found).withText(BuildStepText.forTerminal(site, step));
		} else if (step.handling() == Handling.COMPARE) {
			made = SiteStep.of(Kind.COMPARE, order, nodes, test).withText(advice);
		} else {
			made = SiteStep.run(order, nodes, "insist " + ShellQuote.single(step.test()) + " "
					+ ShellQuote.single(BuildStepText.forTerminal(site, step)));
		}
		script.add(made.withTitle(step.section()));
	}
}
