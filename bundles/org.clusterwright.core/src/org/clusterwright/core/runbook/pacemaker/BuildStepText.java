package org.clusterwright.core.runbook.pacemaker;

import java.util.List;

import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.document.TerminalText;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildStep.Handling;
import org.clusterwright.formats.setup.BuildStep.Phase;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.formats.setup.WorkloadSteps;

/** Prints build steps in the runbook. */
record BuildStepText(RunbookCluster site, DocumentBuilder out) {
	/** The steps of a phase under their headings. */
	void sections(Phase phase) {
		String section = "";
		for (BuildStep step : BuildSteps.of(site.cluster()).in(phase)) {
			if (!step.section().equals(section)) {
				section = step.section();
				out.section(section);
			}
			write(step);
			if (step.handling() != Handling.RUN) {
				out.check(RunbookCluster.boxes(step.nodes()),
						step.handling() == Handling.CHECK ? "every line prints `ok`" : "done");
			}
		}
	}

	/** The steps of a phase in the section that has begun. */
	void write(Phase phase) {
		BuildSteps.of(site.cluster()).in(phase).forEach(this::write);
	}

	void write(BuildStep step) {
		if (step.id().startsWith(WorkloadSteps.IMAGE) && site.shipment().filter(Shipment::hasSupplies).isPresent()) {
			out.text("`supply.sh` has loaded the bundle's images. This makes sure that the node has this one:");
			out.run(site.on(step.nodes()), step.call() + " && echo ok");
			return;
		}
		if (!step.text().isEmpty()) {
			out.text(step.text());
		}
		boolean isAtConsole = step.phase() == Phase.BEFORE_REBOOT && step.nodes().equals(site.nodes());
		out.run(step.onlyWith().map(systems -> "Only with " + systems + ", on " + site.all() + ":")
				.orElse(isAtConsole ? "At the console of each node in turn:" : site.on(step.nodes())),
				RunbookCluster.lines(step.commands()));
	}

	/** What a person has to do for a step, for a bundle's next.sh to show. */
	static String forTerminal(RunbookCluster site, BuildStep step) {
		DocumentBuilder own = new DocumentBuilder();
		new BuildStepText(site, own).write(step);
		own.text("See [[" + RichText.plain(step.section()) + "]] in the runbook.");
		return TerminalText.of(own.build("", "").blocks());
	}

	/** For the reference. */
	void scripts() {
		out.section("Scripts for the build steps");
		out.text("Once the bundle is unpacked, you can run these in place of typing the commands of their sections.");
		out.table(List.of("Script", "Section"), BuildSteps.of(site.cluster()).all().stream()
				.filter(step -> !step.commands().isEmpty()).map(step -> List.of(RunbookCluster.script(step.script()),
						RichText.plain(step.section() + step.onlyWith().map(", only with "::concat).orElse(""))))
				.toList());
	}
}
