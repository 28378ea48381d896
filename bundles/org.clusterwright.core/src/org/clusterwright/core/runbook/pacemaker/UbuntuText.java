package org.clusterwright.core.runbook.pacemaker;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.model.stack.pacemaker.KernelModules;

/** What the runbook says on Ubuntu beyond what it says on Debian. */
final class UbuntuText {
	private UbuntuText() {
	}

	static void kernelModules(RunbookCluster site, DocumentBuilder out) {
		out.text("Images for virtual machines and clouds come without some of the kernel's modules.");
		out.text("If one is missing, install it for the running kernel and for every later one; otherwise the node "
				+ "loses it at its next kernel update. With a cloud's own kernel, replace `linux-image-generic` "
				+ "with the package that follows that kernel, such as `linux-modules-extra-aws`.");
		out.run("Only where a module is missing:", KernelModules.INSTALL_OPTIONAL);
	}

	static void updates(DocumentBuilder out) {
		out.section("Automatic updates");
		out.text("Ubuntu installs security updates by itself, and restarts the services that they concern. The bundle "
				+ "turns those restarts off, and keeps corosync, Pacemaker, SBD and the lock manager out of "
				+ "automatic updates. **You must update these yourself**, one node at a time.");
		out.text("An automatic update of a server's own package still restarts that server. To prevent it, add the "
				+ "package to `Unattended-Upgrade::Package-Blacklist` in a file of your own in `/etc/apt/apt.conf.d`.");
	}
}
