package org.clusterwright.core.runbook.pacemaker;

import java.util.List;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.HandOver;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.Software;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.stack.pacemaker.QuorumDevice;

/** The page with which the runbook opens: all that a build needs if it goes well. */
record FirstPage(RunbookCluster site, DocumentBuilder out) {
	private static final int MOST_NODES_SHOWN = 3;

	void write() {
		out.text("**In an emergency,** go to the table of symptoms below. **To build the cluster,** this page is "
				+ "enough. If the bundle has a `change.html`, follow that for the change; to build from such a bundle, "
				+ "add `--build` in step 3.");
		List<EffectiveNode> shown = site.nodes().size() > MOST_NODES_SHOWN ? List.of(site.first()) : site.nodes();
		String names = RunbookCluster.listed(shown.stream().map(node -> RichText.value(node.systemName().value()))
				.toList()) + (shown.size() < site.nodes().size() ? " and so on" : "");
		out.text("**1. Prepare the machines** and their fence devices, and bring what the packing "
				+ "list names (" + Headings.link("Before you begin") + "). Install a minimal "
				+ site.system().title() + " as " + names + ", and leave the cluster's disks blank ("
				+ Headings.link(Software.TITLE) + ").");
		out.text("**2. Copy each node's bundle to it,** with the export's folder "
				+ RichText.value(site.name() + "-site") + " beside it, and unpack the bundle as root."
				+ (shown.size() < site.nodes().size() ? " On the other nodes, use their names." : ""));
		shown.forEach(node -> out.run(RunbookCluster.on(node), site.packing().unpack(node.name().value())));
		out.text("**3. Run the script,** in that directory. It installs the node and reboots it, so work at the "
				+ "console.");
		out.run(site.onAll(), "sh next.sh");
		out.run("After the reboot, on " + RunbookCluster.code(site.first()) + ":",
				"sh " + site.bundle(site.first()) + "/next.sh");
		out.text("**4. Do what it says,** until it says that the cluster is built." + (site.nodes().size() == 1 ? ""
				: " Answer `new` there, and type the key that it shows on each other node. The last one builds the "
						+ "cluster."));
		if (QuorumDevice.of(site.cluster()).isPresent()) {
			out.text("Before the last node, run " + RichText.value("sh " + site.name() + "-site/quorum-device.sh")
					+ " on the quorum device's host. It needs the whole export there, and takes the same key.");
		}
		out.items(List.of("It shows its plan before it writes to a disk, and stops for what only a person can do.",
				"After an error, an interruption or a reboot, run it again. It goes on, or says what to do first.",
				"An error names the section of this runbook that explains the step. From "
						+ Headings.link(Software.TITLE) + " on, the chapters have the same steps for doing by hand."));
		out.text("**5. Test the cluster** before you rely on it: " + Headings.link(HandOver.TITLE) + ".");
	}
}
