package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.PlannedArray;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicatedResource;

/** A disk, a machine or a device that will not come back, and the new one in its place. */
public final class Replacement {
	public static final String DISK = "Replace a disk";
	public static final String NODE = "Replace a node";

	private final RunbookCluster site;
	private final DocumentBuilder out;

	private Replacement(RunbookCluster site, DocumentBuilder out) {
		this.site = site;
		this.out = out;
	}

	/** @param beforeRejoining what else the stack needs before a rebuilt node joins the others */
	public static void write(RunbookCluster site, DocumentBuilder out, List<String> beforeRejoining) {
		Replacement replacement = new Replacement(site, out);
		out.chapter("Replace failed hardware");
		replacement.disk();
		replacement.node(beforeRejoining);
		replacement.device();
	}

	private void disk() {
		out.section(DISK);
		out.text("Behind a RAID controller, swap the disk and let the controller rebuild. There is nothing else to do.");
		List<PlannedArray> arrays = site.nodes().stream().flatMap(n -> site.cluster().partitions().of(n).arrays().stream()).toList();
		if (!arrays.isEmpty()) {
			PlannedArray array = arrays.get(0);
			String device = ShellWords.quote(array.device());
			String member = ShellWords.quote(array.members().get(array.members().size() - 1).value());
			out.text("In software RAID, remove the failed member, partition the new disk like the others, and add it. For " + RichText.value(array.device()) + ", for example:");
			out.run("", "mdadm " + device + " --fail " + member + " --remove " + member + "\nmdadm " + device + " --add " + member + "\ncat /proc/mdstat");
		}
		List<ReplicaDisk> apart = replicas().stream().filter(d -> !onSystemDisk(d)).toList();
		if (!apart.isEmpty()) {
			out.text("If a DRBD backing disk without RAID fails, the node keeps running on its peer's data. Swap the disk, " + (Disks.any(site) ? "partition it as in [[" + Disks.TITLE + "]], " : "") + "and let DRBD resync it. For "
					+ apart.get(0).disk().map(RunbookCluster::code).orElse("the disk") + ", for example:");
			String names = DrbdChapter.names(of(apart.get(0)));
			out.run(RunbookCluster.on(apart.get(0).host().node()), "drbdadm detach " + names + "\ndrbdadm create-md " + names + "\ndrbdadm attach " + names + "\nwatch " + site.commands().drbdStatus());
		}
		if (replicas().stream().anyMatch(this::onSystemDisk) || replicas().isEmpty()) {
			out.text("If the system disk is lost, rebuild the node: [[" + NODE + "]].");
		}
	}

	private List<ReplicaDisk> replicas() {
		return site.cluster().replication().resources().stream().flatMap(r -> r.volumes().stream()).flatMap(v -> v.disks().stream()).filter(d -> d.disk().isPresent()).toList();
	}

	/** The resources of the same node that lie on the same disk. */
	private List<ReplicatedResource> of(ReplicaDisk disk) {
		Optional<PlannedDisk> parent = parent(disk);
		return site.cluster().replication().resources().stream().filter(r -> r.volumes().stream().flatMap(v -> v.disks().stream()).anyMatch(d -> d == disk
				|| d.host().node() == disk.host().node() && parent.isPresent() && parent(d).equals(parent))).toList();
	}

	private Optional<PlannedDisk> parent(ReplicaDisk disk) {
		return site.cluster().partitions().of(disk.host().node()).partitioned().filter(d -> d.partitions().stream().anyMatch(p -> p.device().equals(disk.disk().orElseThrow().value())))
				.findFirst();
	}

	private boolean onSystemDisk(ReplicaDisk disk) {
		return parent(disk).stream().flatMap(d -> d.partitions().stream()).anyMatch(site.cluster().partitions().of(disk.host().node()).system()::isOn);
	}

	private void node(List<String> beforeRejoining) {
		EffectiveNode example = site.nodes().get(site.nodes().size() - 1);
		boolean drbd = site.hasDrbd();
		out.section(NODE);
		List<String> steps = new ArrayList<>();
		if (site.nodes().size() > 1) {
			steps.add("Leave the dead machine unplugged. If the cluster is still waiting for it, see [[" + Headings.FENCING + "]].");
		}
		steps.add("Give the new machine the old one's name. Its MAC addresses are new: write them into the design, raise the version, and export." + (site.nodes().size() == 1 ? "" : " Where the BMC or the outlet has changed, install the new bundle on the other nodes too."));
		steps.add("On the new machine alone, work through [[" + HardwareSetup.TITLE + "]], [[" + Software.TITLE + "]], [[" + BundleChapter.TITLE + "]], [[" + NetworkChapter.TITLE + "]] and [[" + Headings.NODE_SETUP + "]].");
		if (Placement.migrates(site)) {
			steps.add("It has new SSH host keys. On the other nodes remove the old ones (" + RichText.value("ssh-keygen -R " + example.hostName().value()) + "), then repeat [[" + Headings.SSH + "]] everywhere.");
		}
		if (site.nodes().size() > 1) {
			site.cluster().keyFiles().forEach(k -> steps.add("Do not create a new " + RunbookCluster.code(k.path()) + "; copy it from another node with `scp -p`."));
			steps.addAll(beforeRejoining);
			steps.add("Start the cluster there, check that it joins, and run its fence tests from the test plan.");
		}
		if (drbd) {
			steps.add((Disks.any(site) ? "Partition the disks as in [[" + Disks.TITLE + "]], and let" : "Let") + " DRBD resync the disks:");
		}
		out.items(steps);
		if (drbd) {
			String names = DrbdChapter.names(site.cluster().replication().resources().stream().filter(r -> !r.volumes().isEmpty() && r.isOn(example)).toList());
			out.run("On the new machine, here " + RunbookCluster.code(example) + ":", "drbdadm create-md " + names + "\n" + site.commands().startDrbd() + "\nwatch " + site.commands().drbdStatus());
			out.warn("Do not use `new-current-uuid` here. It would mark the empty disks as up to date.");
		}
		List<String> rest = new ArrayList<>();
		if (!site.cluster().volumes().groups().isEmpty()) {
			rest.add("Do not create volume groups or file systems" + (drbd ? ": the resync restores them." : " on shared storage: they already exist."));
		}
		if (site.nodes().size() > 1) {
			rest.add("When everything is " + (drbd ? "`UpToDate/UpToDate`" : "healthy") + ", continue as in [[" + Headings.BACK + "]].");
		}
		out.items(rest);
	}

	private void device() {
		if (!site.isTestable()) {
			return;
		}
		out.section("Replace a switch, a PDU or a BMC");
		out.text("Give the new device the old one's address, login and password, plug everything in as in [[" + HardwareSetup.CABLES + "]], and run its tests from the test plan."
				+ (site.nodes().size() > 1 ? " Do not rely on it until they pass." : ""));
	}
}
