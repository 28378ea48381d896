package org.clusterwright.core.runbook.pacemaker;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.setup.BuildStep;

/** The runbook's text for NetworkManager. */
final class NetworkManagerText implements NetworkText {
	@Override
	public String nicNames() {
		return "The bundle identifies each NIC by its MAC address, so the addresses in the design must be correct. "
				+ "This runbook uses the NIC names from the design, but on the node a NIC may keep its kernel name, "
				+ "such as `eno1`.";
	}

	@Override
	public void restart(RunbookCluster site, DocumentBuilder out) {
		new BuildStepText(site, out).write(BuildStep.Phase.BEFORE_REBOOT);
		out.run("At the console of each node in turn:", "sh steps/" + Procedure.BOOT_SERVICES + " && reboot");
		out.run("After the reboot, on " + site.all() + ":", "ip addr");
	}
}
