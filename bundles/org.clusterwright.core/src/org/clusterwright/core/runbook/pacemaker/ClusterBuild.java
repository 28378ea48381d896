package org.clusterwright.core.runbook.pacemaker;

import static org.clusterwright.core.runbook.RunbookCluster.code;
import static org.clusterwright.core.runbook.RunbookCluster.lines;
import static org.clusterwright.formats.ShellWords.quote;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.BundleChapter;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.core.runbook.NodeSections;
import org.clusterwright.core.runbook.Placement;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.SharedDisks;
import org.clusterwright.core.runbook.Software;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.setup.BuildStep;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.formats.setup.PackageStep;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Quorum;
import org.clusterwright.model.sbd.SbdVariable;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.KernelModules;
import org.clusterwright.model.stack.pacemaker.Locking;
import org.clusterwright.model.stack.pacemaker.PackagedAgents;
import org.clusterwright.model.stack.pacemaker.QuorumDevice;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.model.stack.pacemaker.SbdSettings;

/** From an installed operating system to a cluster that has quorum and fencing, but no services yet. */
record ClusterBuild(RunbookCluster site, DocumentBuilder out, SystemdLinux system) {
	static final String COROSYNC = "/etc/corosync/corosync.conf";
	private static final String START = "pcs cluster start --all --wait && corosync-cfgtool -s && corosync-quorumtool -s";
	private static final String ROOT_PASSWORD = "If sshd refuses root's password, set `PermitRootLogin yes` in "
			+ "`/etc/ssh/sshd_config` there and reload sshd, until this is done.";

	void software() {
		out.chapter(Software.TITLE);
		Software.system(site, out);
		if (site.isOffline()) {
			BundleChapter.unpack(site, out);
			site.packing().check(out, site.onAll());
		}
		Software.packages(site, out);
		if (site.cluster().packages().stream().anyMatch(p -> p.name().matches("kmod-drbd.*|drbd-dkms"))) {
			out.text("The DRBD module is built for the current kernel, so update and reboot first. "
					+ "Without Internet, install the system from current media.");
			out.run("If the nodes can reach the repositories, on " + site.all() + ":",
					system.update().replace("\n", " && ") + " && reboot");
		}
		BuildStepText steps = new BuildStepText(site, out);
		if (site.isOffline()) {
			if (site.packing().shipment().lacksPackages() && !BuildSteps.of(site.cluster()).in(BuildStep.Phase.REPOSITORIES).isEmpty()) {
				out.text("If `check.sh` has found no package missing, skip the commands that add repositories.");
				steps.write(BuildStep.Phase.REPOSITORIES);
			}
			out.text("This takes the packages from the bundle, and needs a repository only for what is not there:").run(site.onAll(), PackageStep.CALL);
		} else {
			steps.write(BuildStep.Phase.REPOSITORIES);
			steps.write(BuildStep.Phase.PACKAGES);
			out.text("**Without Internet:** export the bundles with the packages. Their runbook then installs those.");
		}
		unpackagedAgents();
		if (KernelModules.optional(site.cluster()).isEmpty()) {
			drbdVersion();
		}
		steps.sections(BuildStep.Phase.BEFORE_FILES);
	}

	private void drbdVersion() {
		if (site.hasDrbd()) {
			out.run("Check the DRBD module. " + site.onAll(), "modinfo -F version drbd");
			out.check(site.boxes(), "the version begins with " + site.cluster().replication().dialect().version());
		}
	}

	private void unpackagedAgents() {
		Distribution distribution = Distribution.of(site.cluster().stack().name());
		List<String> agents = CibTree.view(site.cluster()).resources().stream().map(CibView::agent).distinct().toList();
		agents.forEach(agent -> PackagedAgents.addOn(distribution, agent).ifPresent(where -> out.warn(
				RichText.value(agent) + " comes with " + where + ". Install it on " + site.all() + ".")));
		List<String> missing = agents.stream()
				.filter(agent -> PackagedAgents.isMissing(distribution, agent)).map(RichText::value).toList();
		if (!missing.isEmpty()) {
			out.warn("No package of " + distribution.title() + " is known for " + RunbookCluster.listed(missing)
					+ ". Install " + (missing.size() == 1 ? "it" : "them") + " yourself on " + site.all() + ".");
		}
	}

	void nodes() {
		NodeSections sections = new NodeSections(site, out);
		out.chapter(Headings.NODE_SETUP);
		system.prepare(site, out);
		sections.bootServices();
		out.text(RunbookCluster.script(Procedure.BOOT_SERVICES) + " sets these.");
		sections.verifySteps();
		buildSteps();
		authentication();
		if (site.nodes().size() > 1) {
			out.note("The next steps log in to the other nodes as root, and sshd refuses root's password by default. "
					+ "Either forward your SSH agent, or set `PermitRootLogin yes` until the end of this chapter.");
		}
		if (Placement.migrates(site)) {
			sections.ssh();
			out.note(ROOT_PASSWORD);
		}
		sections.keys();
		QuorumDevice.of(site.cluster()).flatMap(QuorumDevice::host).ifPresent(this::qnetd);
		SharedDisks.write(site, out);
		if (Sbd.isUsed(site.cluster())) {
			sbd();
		}
		if (site.cluster().fencing().uses("fence_kdump")) {
			kdump();
		}
	}

	private void buildSteps() {
		BuildStepText steps = new BuildStepText(site, out);
		steps.sections(BuildStep.Phase.MODULES);
		if (!KernelModules.optional(site.cluster()).isEmpty()) {
			UbuntuText.kernelModules(site, out);
			drbdVersion();
		}
		steps.sections(BuildStep.Phase.SYSTEM);
	}

	private void authentication() {
		out.section("Authenticate pcs");
		out.text("`pcs` controls the nodes through `pcsd`, as the user `hacluster`. Give that user the same "
				+ "password everywhere. Both commands prompt for it.");
		out.run(site.onAll(), "systemctl start pcsd\npasswd hacluster");
		out.run("Then, on " + site.all() + ":", "pcs host auth " + hosts() + " -u hacluster");
		out.expect("", lines(site.nodes().stream().map(n -> n.uname().value() + ": Authorized").toList()));
	}

	private void sbd() {
		String devices = Sbd.devices(site.cluster()).stream().map(d -> " device=" + quote(d)).collect(Collectors.joining());
		out.section("SBD");
		boolean virtual = site.nodes().stream().anyMatch(site.cluster().hypervisors()::isVirtual);
		out.text("With SBD, a node resets itself through its watchdog. Use " + (virtual ? "the hypervisor's" : "a hardware")
				+ " watchdog: `softdog` does not fire when the kernel hangs.");
		out.run(site.onAll(), "pcs stonith sbd watchdog list");
		long sync = Sbd.syncSeconds(site.cluster()).orElse(0L);
		Map<String, String> options = Sbd.options(site.cluster());
		SbdSettings sbd = SbdSettings.of(site.cluster());
		// pcs refuses these two as options.
		String watchdog = options.entrySet().stream().filter(o -> !o.getKey().matches("SBD_(WATCHDOG_DEV|PACEMAKER)"))
				.map(option -> " " + option.getKey() + "=" + quote(option.getValue())).collect(Collectors.joining());
		if (sync > 0 && !sbd.hasDisks()) {
			out.text("SBD trusts quorum only if the watchdog's timeout covers the quorum device's sync timeout of "
					+ sync + " s.");
		} else if (sync > sbd.timeout().value()) {
			out.note("The quorum device's sync timeout of " + sync + " s is longer than the watchdog's, so SBD "
					+ "does not trust quorum: a node that loses the SBD disks resets itself, even with quorum.");
		}
		if (!devices.isEmpty()) {
			out.warn("This overwrites the start of the SBD disks. Never run it for a node that joins or rejoins a running cluster.");
			out.run("Once, on " + code(site.first()) + ":", "pcs stonith sbd device setup" + devices
					+ (sbd.section().isEmpty() && sbd.raw().isEmpty() ? "" : " watchdog-timeout="
							+ sbd.timeout().value() + " msgwait-timeout=" + sbd.msgwait().value()));
		}
		if (options.containsKey("SBD_DELAY_START")) {
			out.text("A virtual machine can be back before its fencing has ended, so SBD is told to wait at boot.");
		}
		out.run("Before the cluster starts, once on " + code(site.first()) + ":",
				"pcs stonith sbd enable watchdog=" + quote(sbd.value(SbdVariable.SBD_WATCHDOG_DEV).value()) + devices
						+ watchdog + "\npcs stonith sbd status");
		if (sbd.section().isPresent() || sbd.raw().isPresent()) {
			out.text("pcs has rewritten `" + sbd.file() + "`. Put back what else the design sets there:");
			out.run(site.onAll(), "sh install.sh");
		}
		out.check(site.boxes(), "SBD is installed and enabled");
	}

	private void kdump() {
		out.section("Crash dumps");
		out.text("`fence_kdump` never powers a node off; it only detects a crash dump in progress. It succeeds if the lost node's crash kernel runs `fence_kdump_send`. Otherwise it times out after a minute, and the next method is tried.");
		out.text("Enable kdump on " + site.all() + ", and have it notify the other nodes. With kexec-tools, list them after `fence_kdump_nodes` in `/etc/kdump.conf`, then restart `kdump`.");
		out.check(site.boxes(), "kdump is enabled, and notifies the other nodes");
	}

	private String hosts() {
		return site.nodes().stream().map(n -> quote(n.uname().value())).collect(Collectors.joining(" "));
	}

	private void qnetd(Effective<String> host) {
		out.section("The quorum device");
		out.text(code(host) + " casts the deciding vote. It must not be a node or a guest of this cluster, and the nodes must reach it on TCP port "
				+ site.cluster().daemons().value("qdevice", "port").map(RunbookCluster::code).orElseThrow() + ".");
		// A listing, because commands can be sent to the nodes and these are not for them.
		out.file("Run this on " + code(host) + ", unless it already runs qnetd for another cluster:", system.installQnetd() + "\n");
		out.text("Then create the certificates. The command logs in as root to the qnetd host and to every node.");
		out.run("Once, on " + code(site.first()) + ":", "corosync-qdevice-net-certutil -Q -n " + quote(site.name()) + " " + quote(host.value()) + " " + hosts());
		out.note(ROOT_PASSWORD);
	}

	void start() {
		out.chapter("Start the cluster for the first time");
		checkCorosync();
		startCluster();
		loadFencing();
	}

	private String shared() {
		return COROSYNC + site.cluster().keyFiles().stream().map(k -> " " + quote(k.path().value()))
				.collect(Collectors.joining());
	}

	private void checkCorosync() {
		out.section("Check corosync.conf");
		out.text("The bundle has installed `corosync.conf`, so do not run `pcs cluster setup`.");
		out.run(site.onAll(), "corosync -t && sha256sum " + shared());
		out.check(site.boxes(), "no errors" + (site.nodes().size() > 1 ? ", and the same checksums on " + site.all() : ""));
	}

	private void startCluster() {
		out.section("Start corosync and Pacemaker");
		out.run("Watch the log in a second terminal on " + site.all() + ":", system.followLog());
		out.run(RunbookCluster.on(site.first()), START);
		votes();
		out.text("Pacemaker complains that no fence devices are defined. That is the next step; do not turn `stonith-enabled` off.");
	}

	private void loadFencing() {
		out.section("Load the fencing configuration");
		out.text("Load only fencing" + (Locking.isNeeded(site.cluster()) ? " and the lock manager" : "")
				+ " for now. The other resources would fail, because nothing is set up for them yet."
				+ (BundleChapter.secretNames(site).isEmpty() ? "" : " The script asks for the passwords and never puts them on a command line."));
		out.run("Once, on " + code(site.first()) + ":",
				"sh steps/" + Procedure.LOAD_CIB + " fencing && crm_resource --wait && pcs stonith status");
		if (!BundleChapter.secretNames(site).isEmpty() && !site.packing().pipesSecrets()) {
			out.text("If the bundle has sealed secrets, pipe them in instead: `gpg -d secrets.gpg | sh steps/" + Procedure.LOAD_CIB + " fencing`.");
		}
		out.check(List.of(), "every fence device is `Started`");
	}

	private void votes() {
		Quorum quorum = site.cluster().quorum();
		out.expect("The output should include (**predicted**):", """
				Nodes:            %s
				Quorate:          Yes
				Expected votes:   %s
				Total votes:      %s
				Quorum:           %s
				""".formatted(site.nodes().size(), quorum.expectedVotes().map(Effective::value).orElse(quorum.totalVotes()), quorum.totalVotes(), quorum.quorum()));
		if (site.nodes().size() > 1) {
			out.text("If a node is missing or `disconnected`, check that the firewall allows UDP port " + quorum.port().value() + " and that the checksums above match.");
		}
		QuorumDevice.of(site.cluster()).ifPresent(d -> out.run("The quorum device must be `Connected`. " + site.onAll(), "pcs quorum device status"));
		out.check(site.boxes(), "the votes are as predicted");
	}
}
