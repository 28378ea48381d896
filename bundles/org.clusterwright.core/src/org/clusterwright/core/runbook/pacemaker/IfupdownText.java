package org.clusterwright.core.runbook.pacemaker;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.setup.BuildStep;

/** The runbook's text for ifupdown. */
final class IfupdownText implements NetworkText {
	@Override
	public String nicNames() {
		return "The bundle names each NIC by its MAC address, so the addresses in the design must be correct.";
	}

	@Override
	public void restart(RunbookCluster site, DocumentBuilder out) {
		String console = "At the console of each node in turn:";
		new BuildStepText(site, out).write(BuildStep.Phase.BEFORE_REBOOT);
		out.text("The reboot applies the host name" + (site.hasMacs() ? " and renames the NICs." : "."));
		out.run(console, "sh steps/" + Procedure.BOOT_SERVICES + " && update-initramfs -u && reboot");
		out.run("After the reboot, on " + site.all() + ":", "ip addr");
	}
}
