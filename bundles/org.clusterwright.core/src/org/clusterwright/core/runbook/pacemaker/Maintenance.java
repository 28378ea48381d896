package org.clusterwright.core.runbook.pacemaker;

import static org.clusterwright.core.runbook.Headings.link;
import static org.clusterwright.core.runbook.RunbookCluster.code;
import static org.clusterwright.core.runbook.RunbookCluster.lines;
import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.Growth;
import org.clusterwright.core.runbook.DrbdChapter;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.core.runbook.Placement;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.SharedDisks;
import org.clusterwright.core.runbook.VirtualMachines;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.formats.setup.CopyDiskStep;
import org.clusterwright.formats.setup.PostgresAccessStep;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.stack.pacemaker.QuorumDevice;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.values.IpVersion;

/** Planned work: a node out and back, moves, updates, changes, and stopping the cluster. */
record Maintenance(RunbookCluster site, DocumentBuilder out, Resources resources, SystemdLinux system) {
	static final String SBD_ON_NEW_NODE = "Skip the `pcs stonith sbd` commands that set up and enable SBD. Instead, copy `/etc/sysconfig/sbd` (on Debian, `/etc/default/sbd`) from another node, "
			+ "put the new node's name after `-n` in `SBD_OPTS`, and run `systemctl enable sbd`. SBD starts with the cluster.";
	private static final String UNITS = "/etc/systemd/system/";

	void write() {
		out.chapter(Headings.PLANNED);
		if (site.nodes().size() > 1) {
			takeOut();
			bringBack();
			update();
		}
		resources.services().stream().findFirst().ifPresent(this::everyday);
		change();
		password();
		if (site.cluster().unmanaged().isEmpty() && site.cluster().stack().name().hasSystem()) {
			backup();
		}
		grow();
		stop();
	}

	/** The sentence that names the job for a section. */
	static String job(String words) {
		return "With SSH to the nodes, `clusterwright operate FILE " + words + "` does this, and checks each step.";
	}

	private void takeOut() {
		out.section(Headings.OUT);
		out.note(job("stop NODE"));
		out.text("Take out one node at a time, and only while the cluster is healthy."
				+ (site.hasDrbd() ? " Every DRBD disk must be `UpToDate`; otherwise this node may have the only good copy." : ""));
		out.run("On the node:", "pcs status" + (site.hasDrbd() ? "\ndrbdadm status" : ""));
		if (site.nodes().stream().anyMatch(n -> !migrations(n).isEmpty())) {
			out.text("With DRBD on more than two nodes, standby restarts a guest. Migrate it first, to the other node where `pcs status` shows its DRBD as `Promoted`.");
			site.nodes().forEach(n -> out.run("To take out " + code(n) + ", on any node:", lines(migrations(n))));
		}
		out.run("Move everything off it, check the result, and stop the cluster there:", "pcs node standby --wait\npcs status\npcs cluster stop");
		out.text("The node will not be fenced now. You can reboot it"
				+ (VirtualMachines.areAll(site) ? " or switch it off." : ", switch it off and unplug it."));
		if (Troubleshooting.waitsForAll(site)) {
			out.warn("Do not restart the rest of the cluster in the meantime: it would wait for this node before starting anything.");
		}
	}

	/** Standby would promote DRBD on a third node at the same time, and Pacemaker does not migrate a guest across a promotion. */
	private List<String> migrations(EffectiveNode node) {
		return resources.movable(node).stream().filter(s -> Placement.guest(site, s).stream().flatMap(g -> g.replicas().stream())
				.anyMatch(r -> r.hosts().size() > 2 && site.cluster().replication().isDualPrimary(r)))
				.map(s -> "pcs resource move-with-constraint " + resources.id(s) + " " + quote(Placement.nodes(site, s).get(1).uname().value()) + " --wait\npcs resource clear " + resources.id(s))
				.toList();
	}

	private void bringBack() {
		out.section(Headings.BACK);
		out.note(job("start NODE"));
		out.run("On the node:", "pcs cluster start --wait\npcs node unstandby --wait\npcs status");
		if (site.hasDrbd()) {
			out.run("DRBD now resyncs. Do not move anything until every disk is `UpToDate` again:", "watch drbdadm status");
		}
		for (EffectiveNode node : site.nodes()) {
			out.run("If services have not failed back to " + code(node) + ", move them. On any node:", lines(resources.movable(node).stream()
					.filter(s -> s.preferred().isPresent() || Placement.guest(site, s).flatMap(EffectiveGuest::preferred).isPresent())
					.map(s -> "pcs resource move " + resources.id(s) + " " + quote(node.uname().value())).toList()));
		}
	}

	private void update() {
		out.section("Install updates");
		OfflineUpdates offline = new OfflineUpdates(site, out);
		if (site.isOffline()) {
			offline.prepare();
		} else {
			out.note(job("update"));
			offline.mention();
		}
		out.text("Update one node at a time, so that the services stay available. Start with " + link(Headings.OUT) + ".");
		DrbdChapter.updateAndReboot(site, out, site.isOffline() ? OfflineUpdates.INSTALL : system.update());
		out.items(List.of("An update may re-enable services at boot. " + RunbookCluster.script(Procedure.BOOT_SERVICES) + " resets them.",
				link(Headings.BACK) + ", and check that the cluster is healthy before you start on the next."));
		out.note("Update " + site.all() + " within a few days. A node with an older Pacemaker may be unable to rejoin once the others are newer.");
		if (site.cluster().stack().name() == StackName.DEBIAN12) {
			out.text("To upgrade to Debian 13, change the design's `stack` line and run `clusterwright apply FILE --upgrade`. `clusterwright runbook FILE --since OLD` writes the same steps as a procedure.");
		}
	}

	private void everyday(EffectiveService service) {
		String id = resources.id(service);
		out.section("Stop, start or work on a service");
		out.text("Always go through Pacemaker: it treats anything stopped behind its back as a failure. For " + RichText.value(id) + ":");
		List<String> dependents = resources.startingAfter(service, true);
		if (!dependents.isEmpty()) {
			out.warn("Stopping it also stops what depends on it: " + RunbookCluster.listed(dependents) + ".");
		}
		List<String> waiting = resources.startingAfter(service, false).stream().filter(name -> !dependents.contains(name)).toList();
		if (!waiting.isEmpty()) {
			out.warn("While it is stopped, " + RunbookCluster.listed(waiting) + " can keep running, but cannot start or fail over.");
		}
		out.run("To stop it, on any node:", "pcs resource disable " + id + " --wait");
		out.run("To start it, on any node:", "pcs resource enable " + id + " --wait");
		out.run("To work on it by hand, with no monitoring or failover, on any node:", resources.meta(service, "maintenance=true"));
		out.run("To hand it back, on any node:", resources.meta(service, "maintenance="));
	}

	private void change() {
		out.section(Headings.CHANGE);
		out.note("With SSH to the nodes, `clusterwright apply` makes a change for you. Without, export the "
				+ "bundles as a change since the earlier design, and run `sh next.sh` from them. This section is the "
				+ "general way by hand.");
		out.text("Change the design, not the cluster: the next load removes or resets resources, constraints and "
				+ "settings made with `pcs`. Raise the version (it is " + site.cluster().version().value()
				+ " now), export, and unpack the new bundle on " + site.all() + ". In its directory:");
		out.run(site.onAll(), "sh install.sh --live --dry-run" + (site.isOffline() ? "" : " | less"));
		out.text("Read its last lines. They name the changes to `corosync.conf` that need an outage, and those that a "
				+ "reload rejects or ignores. For these, first run `pcs cluster stop --all`, install, and run "
				+ "`pcs cluster start --all --wait` in place of the reload below.");
		out.run(site.onAll(), "sh install.sh --live" + (hasUnitFiles() ? " && systemctl daemon-reload" : ""));
		if (hasUnitFiles()) {
			out.warn("Do not go on before systemd has reloaded its units on " + site.all() + ". Without the "
					+ "bundle's unit files a service may fail to stop, and its node is then fenced.");
		}
		out.text("If it says that the firewall keeps its current rules, reload that too. "
				+ "`--live` does not replace the files for storage that is in use. Add `--keep-going` to install the "
				+ "rest, and install those while the node is out of the cluster."
				+ (site.hasDrbd() ? " If `install.sh` refuses because a DRBD minor, port or backing disk would "
						+ "change, put the node's values into the design and export again." : ""));
		if (site.hasStep(CopyDiskStep.NAME)) {
			out.warn("This way gives no guest or LUN another disk. For that, follow `runbook --since`, which copies its "
					+ "data with `steps/" + CopyDiskStep.NAME + "`.");
		}
		if (site.hasStep(PostgresAccessStep.NAME)) {
			out.text("This way does not tell PostgreSQL of other clients. For that, follow `runbook --since`, which "
					+ "runs `steps/" + PostgresAccessStep.NAME + "`.");
		}
		load();
		out.text("After any change to fencing, power or network, repeat that part of the test plan.");
	}

	private void load() {
		String load = "sh steps/" + Procedure.LOAD_CIB + " --replace";
		out.warn("Load a configuration only while the cluster is healthy"
				+ (site.hasDrbd() ? " and DRBD is in sync." : "."));
		out.run("Then once, on any node:",
				"pcs cluster reload corosync && " + load + " && crm_resource --wait && pcs status");
		out.items(List.of(
				"The script shows what will start, stop, restart or move, and asks before it interrupts a service. "
						+ "With `--dry-run` it only shows; with `--yes` it does not ask.",
				"It keeps and lists maintenance mode, standby and other node attributes, disabled and unmanaged "
						+ "resources, and the constraints of `pcs resource move` and `ban`.",
				"It stops removed and renamed resources in order before it deletes them. That is not possible while "
						+ "they are unmanaged or in maintenance mode.",
				"If the cluster's configuration changes in the meantime, it stops. Run it again."));
	}

	private void password() {
		Set<String> names = new TreeSet<>();
		site.plan().trees().stream().flatMap(tree -> tree.files().stream())
				.filter(file -> file instanceof NativeFile.Whole whole && whole.path().equals(Cib.PATH))
				.forEach(file -> names.addAll(Secrets.namesIn(file.content().text())));
		if (names.isEmpty()) {
			return;
		}
		out.section(Headings.PASSWORD);
		out.text("A change of the configuration keeps the passwords that the cluster has. The CIB has these secrets: "
				+ WordList.of(names.stream().map(RichText::value).toList()) + ". To change one, set it on its devices, "
				+ "and load it right away: in between, they cannot fence.");
		out.run("With the name of that secret, once, on any node:", "sh steps/" + Procedure.LOAD_CIB
				+ " --replace --new-secret " + names.iterator().next());
		out.text("The script asks each fence device that uses the secret, and loads it only if all accept it. If a "
				+ "node cannot reach a device, test that device with `--dry-run` on another node, "
				+ "and add `--skip-device ID`. A resource other than a fence device restarts with its new password.");
	}

	private void backup() {
		out.section("Take a backup");
		out.text("Take one at the hand-over, after every change of the design, and whenever a password, a certificate "
				+ "or a server's settings have changed. Run `sh next.sh backup` in a node's bundle, or "
				+ "`clusterwright backup FILE` on a machine that can log in to the nodes. Keep the file, its "
				+ "passphrase and a full export away from the nodes. It holds the keys, secrets and history, but none "
				+ "of the services' data.");
		out.text("If all system disks are lost, do not build the cluster again. Install the system on each node, with "
				+ "sshd and its address on the cluster network, and leave the data disks alone. Run `next.sh --pair` "
				+ "from the export's folder " + RichText.value(site.name() + "-site") + " on each node, and then "
				+ "`next.sh restore BACKUP` on one. That formats nothing.");
	}

	private boolean hasUnitFiles() {
		return site.plan().trees().stream().flatMap(tree -> tree.files().stream()).anyMatch(
				file -> file instanceof NativeFile.Whole whole && whole.path().text().startsWith(UNITS));
	}

	/** Maintenance mode keeps Pacemaker from fencing or using the node before the CIB has its fence devices. */
	private void grow() {
		Optional<String> outage = site.nodes().size() == 1 ? Optional.of("a single node loses quorum while it waits for the second")
				: QuorumDevice.of(site.cluster()).map(d -> "the quorum device's votes and algorithm depend on the number of nodes");
		List<String> prepare = new ArrayList<>(List.of("On the other nodes, run `pcs host auth NAME` for it."));
		site.system().firewall(IpVersion.V4).filter(rules -> site.cluster().firewall().isInForce()).ifPresent(rules -> prepare.add(
				"The other nodes admit it only with their new firewall. Right after you install the new bundle on one of them, run "
						+ RichText.value(rules.load()) + " there."));
		QuorumDevice.of(site.cluster()).ifPresent(d -> prepare.add("Do not create new qnetd certificates; copy `/etc/corosync/qdevice/net/nssdb` from another node."));
		if (!SharedDisks.devices(site).isEmpty()) {
			prepare.add("Check that it sees every LUN. If the other nodes have `/etc/lvm/devices/system.devices`, copy its lines for the cluster's physical volumes into the new node's file.");
		}
		if (Sbd.isUsed(site.cluster())) {
			prepare.add(SBD_ON_NEW_NODE);
		}
		String load = RichText.value("sh steps/" + Procedure.LOAD_CIB + " --replace");
		outage.ifPresent(o -> prepare.add("The new node has no fence device until you load the new CIB. Run " + load + " as soon as the cluster is back, before you enable any service."));
		new Growth(site, out).write(outage, prepare, List.of(
				"Run `pcs property set maintenance-mode=true`. Nothing fails over from now on. Run `sh install.sh --live` on each running node, and then `pcs cluster reload corosync` on one.",
				"On the new node, run `pcs cluster start --wait`. It must be `Online` in `pcs status`.",
				"On any node, run " + load + " and `pcs property set maintenance-mode=`."));
	}

	private void stop() {
		out.section(Headings.STOP);
		out.note(job("stop"));
		out.run("Disable the services first, so that they do not move while the nodes leave. On any node:", resources.command("disable", resources.services()));
		out.run(site.onAny(), "pcs cluster stop --all");
		out.run(site.onAll(), "poweroff");
		out.text("To start it again: " + link(Headings.COLD_START) + ".");
	}
}
