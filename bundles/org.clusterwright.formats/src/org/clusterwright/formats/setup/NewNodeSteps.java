package org.clusterwright.formats.setup;

import java.util.List;
import org.clusterwright.formats.ifupdown.InterfacesFile;
import org.clusterwright.formats.netplan.NetplanFile;
import org.clusterwright.formats.setup.BuildStep.Handling;
import org.clusterwright.formats.setup.BuildStep.Phase;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.Ifupdown;
import org.clusterwright.model.stack.pacemaker.Netplan;
import org.clusterwright.model.stack.pacemaker.NetworkManager;
import org.clusterwright.model.stack.pacemaker.PackageFamily;

/** Clears away what the installer and the packages have set up on a new node. */
record NewNodeSteps(EffectiveCluster cluster, Distribution distribution, List<BuildStep> steps) {
	private static final String INTERFACES = "/etc/network/interfaces";
	private static final String ONLY_LOOPBACK = "printf 'source " + INTERFACES
			+ ".d/*\\nauto lo\\niface lo inet loopback\\n'";
	private static final String KEYFILES = "/etc/NetworkManager/system-connections";
	/** EL9's NetworkManager still reads ifcfg files. */
	private static final String PROFILES = KEYFILES + "/* /etc/sysconfig/network-scripts/ifcfg-*";
	private static final String COPY_BACK = " If one is for a NIC that is not in the design, copy it back afterward.";

	void add() {
		if (distribution.family() == PackageFamily.DEBIAN) {
			addSampleCluster();
		}
		if (!NetworkOwner.isAllExternal(cluster.design())) {
			addOldNetwork();
		}
	}

	private void addSampleCluster() {
		String section = "Remove " + distribution.vendor().label() + "'s default cluster";
		steps.add(new BuildStep("sample-cluster", Phase.BEFORE_FILES, Handling.RUN, cluster.nodes(), section)
				.withText("The packages start a one-node cluster named `debian`. Remove it now, **before** you install "
						+ "the bundle. **This deletes the node's cluster configuration and keys. Run it only on a "
						+ "freshly installed node.**")
				.withCommands("pcs cluster destroy").withTest("""
						grep -qs 'cluster_name: debian$' /etc/corosync/corosync.conf || exit 0
						! grep -q '^[^#]*ring0_addr: 127.0.0.1$' /etc/corosync/corosync.conf
						"""));
		if (BuildSteps.hasPackage(cluster, "lvm2-lockd")) {
			steps.add(new BuildStep("stop-lvmlockd", Phase.BEFORE_FILES, Handling.RUN, cluster.nodes(), section)
					.withCommands("systemctl stop lvmlocks lvmlockd")
					.withTest("! systemctl --quiet is-active lvmlocks lvmlockd"));
		}
	}

	private void addOldNetwork() {
		// Only a person can tell which of the old settings are for a network that the design leaves alone.
		boolean isShared = cluster.networks().all().stream().anyMatch(n -> NetworkOwner.isExternal(n.design()));
		List<EffectiveNode> nodes = cluster.nodes().stream().filter(node -> cluster.interfaces().of(node).stream()
				.anyMatch(device -> device.network().isPresent())).toList();
		BuildStep step = new BuildStep("old-network", Phase.BEFORE_REBOOT, isShared ? Handling.NAME : Handling.RUN,
				nodes, "Restart the network");
		steps.add(switch (distribution.network()) {
			case Netplan _ -> step.withCommands(NetplanFile.SET_ASIDE, "netplan generate")
					.withText("Netplan merges all files in `/etc/netplan`, including those of the installer and of "
							+ "cloud-init. This sets them aside, and checks the bundle's file." + COPY_BACK
							+ " The bundle keeps cloud-init from writing its file again.");
			case Ifupdown _ -> InterfacesFile.replacesMainFile(cluster) ? step : step
					.withText("The installer's stanzas in `" + INTERFACES + "` compete with the bundle's. This sets "
							+ "them aside." + COPY_BACK)
					.withCommands("mv --backup=numbered " + INTERFACES + " " + INTERFACES + ".before-cluster && "
							+ ONLY_LOOPBACK + " > " + INTERFACES)
					.withTest(ONLY_LOOPBACK + " | cmp -s - " + INTERFACES);
			case NetworkManager _ -> profiles(step);
		});
	}

	private static BuildStep profiles(BuildStep step) {
		String why = "The installer's connection profiles compete with the bundle's for the same NICs. ";
		if (step.handling() == Handling.NAME) {
			return step.withText(why + "`install.sh` has listed them; remove those for the design's NICs with "
					+ "`nmcli connection delete NAME`.");
		}
		String aside = KEYFILES + ".before-cluster";
		String stays = "[ ! -f \"$file\" ] || [ -e \"files$file\" ]";
		return step.withText(why + "This sets them aside." + COPY_BACK)
				.withCommands("ls files" + KEYFILES + " && mkdir -p " + aside + " && for file in " + PROFILES + "; do "
						+ stays + " || mv --backup=numbered \"$file\" " + aside + "; done")
				.withTest("for file in " + PROFILES + "; do " + stays + " || exit 1; done");
	}
}
