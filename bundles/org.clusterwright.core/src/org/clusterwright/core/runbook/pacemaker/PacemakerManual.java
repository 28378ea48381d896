package org.clusterwright.core.runbook.pacemaker;

import static org.clusterwright.core.runbook.RunbookCluster.code;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.BundleChapter;
import org.clusterwright.core.runbook.ClusterCommands;
import org.clusterwright.core.runbook.Disks;
import org.clusterwright.core.runbook.FenceLog;
import org.clusterwright.core.runbook.GuestsChapter;
import org.clusterwright.core.runbook.HandOver;
import org.clusterwright.core.runbook.HardwareSetup;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.core.runbook.Manual;
import org.clusterwright.core.runbook.NetworkChapter;
import org.clusterwright.core.runbook.OperatingSystem;
import org.clusterwright.core.runbook.Overview;
import org.clusterwright.core.runbook.Replacement;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.TestChapter;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.Locking;
import org.clusterwright.model.stack.pacemaker.QuorumDevice;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.model.stack.pacemaker.Totem;

/** The runbook for corosync 3 and Pacemaker. Fencing is loaded and tested before there is storage; the other resources come last. */
public final class PacemakerManual implements Manual {
	private final SystemdLinux system;

	private PacemakerManual(SystemdLinux system) {
		this.system = system;
	}

	/** @throws java.util.NoSuchElementException if the stack does not run Pacemaker */
	public static Manual of(StackName stack) {
		Distribution distribution = Distribution.of(stack);
		return new PacemakerManual(switch (distribution.family()) {
			case EL -> new El9(distribution);
			case DEBIAN -> new Debian(distribution);
		});
	}

	@Override
	public OperatingSystem system() {
		return system;
	}

	@Override
	public ClusterCommands commands() {
		return new ClusterCommands("pcs status nodes", "corosync-quorumtool -s | grep Nodes", "pcs cluster start", "pcs cluster stop", "pcs status",
				"drbdadm adjust all", "drbdadm status", "pcs resource disable NAME");
	}

	@Override
	public void runbook(RunbookCluster site, DocumentBuilder out) {
		if (!site.cluster().stack().name().hasSystem()) {
			ShortRunbook.write(site, out);
			return;
		}
		Resources resources = new Resources(site);
		new FirstPage(site, out).write();
		new Troubleshooting(site, out, resources).write();
		new Maintenance(site, out, resources, system).write();
		Replacement.write(site, out, beforeRejoining(site));
		Overview.write(site, out, facts(site), dependencies(site));
		HardwareSetup.write(site, out);
		build(site, out, resources);
		HandOver.secondRound(out);
		if (site.nodes().size() > 1) {
			drill(out);
		}
		HandOver.signOff(site, out);
		system.shells().forEach(shell -> new CibCommands(shell).write(resources.cib(), out));
		files(site, out);
	}

	private void build(RunbookCluster site, DocumentBuilder out, Resources resources) {
		ClusterBuild build = new ClusterBuild(site, out, system);
		build.software();
		BundleChapter.write(site, out);
		NetworkChapter.write(site, out);
		build.nodes();
		build.start();
		HandOver.firstRound(site, out);
		Disks.write(site, out, false);
		new StorageBuild(site, out).write();
		GuestsChapter.write(site, out);
		new ResourcesChapter(site, out, resources).write();
	}

	private static void drill(DocumentBuilder out) {
		out.section("The drill");
		out.text("If a machine with Clusterwright can log in to the nodes, run `clusterwright operate FILE drill` "
				+ "there next. It fences each node, tries every service on every node as a client would, and writes a "
				+ "report for the hand-over.");
		out.check(List.of(), "the drill has passed, and its report is kept with this runbook");
	}

	@Override
	public TestChapter quorumTests(RunbookCluster site, DocumentBuilder out) {
		return new QuorumTests(site, out);
	}

	@Override
	public TestChapter replicationTests(RunbookCluster site, DocumentBuilder out) {
		return new ReplicationTests(site, out);
	}

	@Override
	public FenceLog fenceLog(RunbookCluster site) {
		return new FencerLog(site);
	}

	@Override
	public String id(RunbookCluster site, EffectiveService service) {
		return CibTree.resourceId(site.cluster(), service).orElse(service.name().value());
	}

	@Override
	public boolean migratesLive(RunbookCluster site, EffectiveService service) {
		return new Resources(site).migratesLive(service);
	}

	@Override
	public String move(RunbookCluster site, EffectiveService service, EffectiveNode to) {
		String id = ShellWords.quote(id(site, service));
		return "pcs resource move-with-constraint " + id + " " + ShellWords.quote(to.uname().value()) + " --wait\npcs resource clear " + id;
	}

	@Override
	public String takeover(EffectiveService service, EffectiveNode from, EffectiveNode to) {
		return "pacemaker-controld[\u2026]:  notice: Result of start operation for \u2026 on " + to.uname().value() + ": ok";
	}

	private List<List<String>> facts(RunbookCluster site) {
		Totem totem = new Totem(site.cluster());
		List<List<String>> rows = new ArrayList<>();
		rows.add(List.of("Software", "corosync 3 and Pacemaker " + Distribution.of(site.cluster().stack().name()).pacemaker() + " on " + system.title()));
		rows.add(List.of("Transport", code(totem.transport()) + ", UDP port " + site.cluster().quorum().port().value() + ", encryption " + code(totem.cipher())));
		QuorumDevice.of(site.cluster()).flatMap(QuorumDevice::host).ifPresent(host -> rows.add(List.of("Quorum device", code(host))));
		return rows;
	}

	private static List<String> beforeRejoining(RunbookCluster site) {
		List<String> steps = new ArrayList<>();
		QuorumDevice.of(site.cluster()).ifPresent(d -> steps.add("Do not create new qnetd certificates; copy `/etc/corosync/qdevice/net/nssdb` from another node."));
		if (Sbd.isUsed(site.cluster())) {
			steps.add(Maintenance.SBD_ON_NEW_NODE);
		}
		steps.add("On the other nodes, run `pcs host auth NAME` for it. Then run `pcs node standby NAME`, so that nothing starts there yet. Do not load the CIB; it gets a copy when it joins.");
		if (site.cluster().volumes().groups().stream().anyMatch(g -> !g.local())) {
			steps.add("If the other nodes have `/etc/lvm/devices/system.devices`, copy its lines for the cluster's physical volumes into the new node's file.");
		}
		return steps;
	}

	private static List<String> dependencies(RunbookCluster site) {
		List<String> parts = new ArrayList<>(List.of("corosync provides membership and quorum.",
				"Pacemaker fences lost nodes and starts everything else. Never start or stop its resources with `systemctl`."));
		if (site.hasDrbd()) {
			parts.add("DRBD must be primary on a node before anything there can use its data.");
		}
		if (Locking.isNeeded(site.cluster())) {
			parts.add("Shared volume groups and GFS2 need `dlm`, which blocks until a lost node has been fenced.");
		}
		return parts;
	}

	private static void files(RunbookCluster site, DocumentBuilder out) {
		out.chapter(Headings.FILES);
		out.text("These are the files that `install.sh` installs, for comparison when troubleshooting. You do not need to type them in.");
		out.section("What is installed");
		BundleChapter.contents(site, out);
		new BuildStepText(site, out).scripts();
		out.section("corosync.conf");
		site.list(out, ClusterBuild.COROSYNC);
		out.section("Network");
		Stream.of(Distribution.of(site.cluster().stack().name()).network().directory(), "/etc/systemd/network/", "/etc/hosts").flatMap(p -> site.paths(site.first(), p).stream())
				.forEach(p -> out.file(RichText.value(p) + " on " + code(site.first()) + ":", RunbookCluster.shown(site.file(site.first(), p).orElseThrow())));
		if (site.hasDrbd()) {
			out.section("DRBD's files");
			site.nodes().stream().flatMap(n -> site.paths(n, "/etc/drbd").stream()).distinct().forEach(p -> site.list(out, p));
		}
	}
}
