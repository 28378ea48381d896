package org.clusterwright.core.runbook.rhcs3;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.NetworkChapter;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.Timings;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Quorum;
import org.clusterwright.model.effective.Settings;

/** The first start of the cluster: its configuration is checked, the quorum disk made, cman started, and what it says compared with the design. */
final class FirstStart {
	static final String CONF = "/etc/cluster/cluster.conf";

	private FirstStart() {
	}

	static void write(RunbookCluster site, DocumentBuilder out) {
		out.chapter("Start the cluster for the first time");
		validate(site, out);
		site.cluster().quorum().disk().ifPresent(d -> quorumDisk(site, d, out));
		start(site, out);
		status(site, out);
	}

	private static void validate(RunbookCluster site, DocumentBuilder out) {
		out.section("Check cluster.conf");
		out.text("This one file configures `cman`, `fenced` and `rgmanager`" + (site.nodes().size() == 1 ? "." : ", the same on " + site.all() + ". [[" + Reference.STAGES + "]] walks through it."));
		out.run(site.onAll(), "ccs_config_validate && sha256sum " + CONF);
		out.expect("", "Configuration validates");
		out.text("If you see anything else, stop and fix the design, not the file on the node.");
		out.check(site.boxes(), "`Configuration validates`" + (site.nodes().size() > 1 ? ", and the checksum is the same on " + site.all() : ""));
	}

	private static void start(RunbookCluster site, DocumentBuilder out) {
		Quorum quorum = site.cluster().quorum();
		boolean several = site.nodes().size() > 1;
		out.section("Start cman");
		out.run("Watch the log in a second terminal on " + (several ? "each node:" : "the node:"), "tail -f -n 0 /var/log/messages");
		if (several) {
			out.warn("Start `cman` on " + site.all() + " within " + StartOrder.postJoinSeconds(site) + " seconds (`post_join_delay`). A node that joins later gets fenced.");
		}
		out.run(site.onAll(), "/etc/init.d/cman start");
		String answer = """
				Starting cluster:
				   Checking Network Manager...                             [  OK  ]
				   Global setup...                                         [  OK  ]
				   Loading kernel modules...                               [  OK  ]
				   Mounting configfs...                                    [  OK  ]
				   Starting cman...                                        [  OK  ]
				   Waiting for quorum...                                   [  OK  ]
				   Starting fenced...                                      [  OK  ]
				   Starting dlm_controld...                                [  OK  ]
				   Starting gfs_controld...                                [  OK  ]
				   Unfencing self...                                       [  OK  ]
				   Joining fence domain...                                 [  OK  ]
				""";
		String waiting = "   Waiting for quorum...";
		out.expect("", quorum.disk().isEmpty() ? answer : answer.replace(waiting, "   Starting qdiskd...                                      [  OK  ]\n" + waiting));
		if (several && !quorum.twoNode().value()) {
			long alone = site.first().votes().value() + quorum.diskVotes().map(Effective::value).orElse(0L);
			out.text(alone >= quorum.quorum() ? "One node and the quorum disk have " + alone + " votes, and " + quorum.quorum() + " are enough. So the first node does not wait for the others: it starts alone and fences any latecomers."
					: "`Waiting for quorum` needs " + quorum.quorum() + " votes and gives up after about 20 seconds. If it says `FAILED` because the others were slower, start it again there.");
		}
		log(site, out);
	}

	/** qdiskd finds its disk by the label, or by the device that the design names; neither is there by itself. */
	private static void quorumDisk(RunbookCluster site, Section disk, DocumentBuilder out) {
		String label = Settings.text(disk, "label").map(Effective::value).orElse(site.name());
		Optional<String> device = Settings.text(disk, "device").map(Effective::value);
		out.section("The quorum disk");
		out.text("The quorum disk is a disk or partition of 10 MiB or more that every node can access. It must be dedicated, must not be on DRBD or LVM, and must be labeled before `cman` starts."
				+ (device.isEmpty() ? " Its name may differ from node to node; it is found by its label." : ""));
		out.run(site.onAll(), "cat /proc/partitions");
		out.warn("`mkqdisk` overwrites the disk you give it. Check its size first.");
		String once = "Once, on " + RunbookCluster.code(site.first()) + ":";
		if (device.isEmpty()) {
			out.run(once, "read -r -p 'Device of the quorum disk: ' disk");
		}
		out.run(once, "mkqdisk -c " + device.map(ShellWords::quote).orElse("\"$disk\"") + " -l " + ShellWords.quote(label));
		out.run(site.onAll(), "mkqdisk -L");
		out.check(site.boxes(), "a disk with the label " + RichText.value(label) + " is listed");
	}

	private static void log(RunbookCluster site, DocumentBuilder out) {
		EffectiveNode node = site.first();
		String ids = site.nodes().stream().map(n -> String.valueOf(n.id().value())).collect(Collectors.joining(" "));
		String address = site.cluster().networks().clusterNetwork().map(n -> site.address(node, n)).orElse("\u2026");
		out.expect("The log on " + RunbookCluster.code(node) + " should include:", """
				corosync[\u2026]:   [MAIN  ] Successfully read config from %s
				corosync[\u2026]:   [MAIN  ] Successfully parsed cman config
				corosync[\u2026]:   [TOTEM ] The network interface [%s] is now up.
				corosync[\u2026]:   [TOTEM ] A processor joined or left the membership and a new membership was formed.
				corosync[\u2026]:   [CMAN  ] quorum regained, resuming activity
				corosync[\u2026]:   [QUORUM] Members[%d]: %s
				fenced[\u2026]: fenced 3.0.12 started
				dlm_controld[\u2026]: dlm_controld 3.0.12 started
				gfs_controld[\u2026]: gfs_controld 3.0.12 started
				""".formatted(CONF, address, site.nodes().size(), ids));
		out.text("If `The network interface` shows an address on another network, `/etc/hosts` is wrong: go back to [[" + NetworkChapter.NAMES + "]].");
	}

	private static void status(RunbookCluster site, DocumentBuilder out) {
		out.section("Compare with the design");
		out.run(site.onAll(), "cman_tool status");
		Quorum quorum = site.cluster().quorum();
		EffectiveNode node = site.first();
		String address = site.cluster().networks().clusterNetwork().map(n -> site.address(node, n)).orElse("\u2026");
		List<String> status = new ArrayList<>(List.of("Version: 6.2.0", "Config Version: " + site.cluster().version().value(), "Cluster Name: " + site.name(),
				"Cluster Id: " + quorum.clusterId().value(), "Cluster Member: Yes", "Cluster Generation: \u2026", "Membership state: Cluster-Member", "Nodes: " + site.nodes().size(),
				"Expected votes: " + quorum.expectedVotes().map(v -> v.value()).orElse(quorum.totalVotes())));
		quorum.diskVotes().ifPresent(v -> status.add("Quorum device votes: " + v.value()));
		status.addAll(List.of("Total votes: " + quorum.totalVotes(), "Node votes: " + node.votes().value(), "Quorum: " + quorum.quorum(), "Active subsystems: \u2026",
				"Flags: " + (quorum.twoNode().value() ? "2node" : ""), "Ports Bound: \u2026", "Node name: " + node.hostName().value(), "Node ID: " + node.id().value()));
		quorum.multicast().ifPresent(m -> status.add("Multicast addresses: " + m.value()));
		status.add("Node addresses: " + address);
		out.expect("**Predicted** for " + RunbookCluster.code(node) + ":", RunbookCluster.lines(status));
		if (site.nodes().size() > 1) {
			out.text("On the other nodes only these lines differ:");
			out.table(List.of("Node name", "Node ID", "Node addresses"), site.nodes().subList(1, site.nodes().size()).stream().map(n -> List.of(RunbookCluster.code(n.hostName()), String.valueOf(n.id().value()),
					site.cluster().networks().clusterNetwork().map(x -> site.address(n, x)).orElse("\u2026"))).toList());
		}
		out.text("If the cluster ID or the multicast address differs, the file on the node has another cluster's name." + (site.nodes().size() > 1 ? " If `Nodes` is smaller than " + site.nodes().size()
				+ ", some nodes cannot see each other: check the firewall and multicast on the switches." : ""));
		out.text("Check the parameters that corosync is using:");
		// The rest of the cluster's keys include the fence passwords.
		out.run(RunbookCluster.on(site.first()), "corosync-objctl | grep -e ^cluster.name= -e ^cluster.config_version= "
				+ "-e ^totem.token= -e ^totem.consensus= -e ^totem.interface");
		List<String> lines = new ArrayList<>(List.of("cluster.name=" + site.name(), "cluster.config_version=" + site.cluster().version().value()));
		site.millis("totem", "token").ifPresent(t -> lines.add("totem.token=" + t));
		lines.add("totem.consensus=" + Timings.of(site).consensus());
		quorum.multicast().ifPresent(m -> lines.add("totem.interface.mcastaddr=" + m.value()));
		lines.add("totem.interface.mcastport=" + quorum.port().value());
		out.expect("The output should include (**predicted**):", RunbookCluster.lines(lines));
		out.check(site.boxes(), "`cman_tool status` is as predicted");
	}
}
