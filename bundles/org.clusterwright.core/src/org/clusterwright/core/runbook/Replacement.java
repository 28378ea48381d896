package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.packing.Collector;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.setup.PackageStep;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.PlannedArray;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Volumes;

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
			out.run("", "mdadm " + device + " --fail " + member + " --remove " + member + "\nsh "
					+ ShellWords.quote("steps/" + Procedure.addMember(array.name())) + " " + member
					+ "\ncat /proc/mdstat");
			List<String> others = arrays.stream().map(PlannedArray::name).distinct().skip(1)
					.map(name -> RunbookCluster.script(Procedure.addMember(name))).toList();
			out.text("Run it in the bundle's directory. The script checks that the device is blank and unused."
					+ (others.isEmpty() ? "" : " For the other arrays, use " + RunbookCluster.listed(others) + "."));
		}
		List<ReplicaDisk> apart = replicas().stream().filter(d -> !onSystemDisk(d)).toList();
		if (!apart.isEmpty()) {
			backingDisk(apart.stream().filter(d -> d.metaDevice().isPresent()).findFirst().orElse(apart.getFirst()));
		}
		if (replicas().stream().anyMatch(this::onSystemDisk) || replicas().isEmpty()) {
			out.text("If the system disk is lost, rebuild the node: [[" + NODE + "]].");
		}
	}

	private void backingDisk(ReplicaDisk disk) {
		EffectiveNode node = disk.host().node();
		String names = DrbdChapter.names(of(disk));
		String partition = Disks.any(site) ? "partition it as in [[" + Disks.TITLE + "]], " : "";
		String lead = "If a DRBD backing disk without RAID fails, the node keeps running on its peer's data. ";
		String example = " For " + disk.disk().map(RunbookCluster::code).orElse("the disk") + ", for example:";
		Optional<EffectiveVolumeGroup> group = group(disk);
		if (group.isEmpty()) {
			Optional<String> volume = disk.disk().map(Effective::value).filter(site.cluster().volumes()::isUndeclared);
			String between = volume.isPresent() ? "repair its volume group, create the volume again with the same size as on the peer, " : partition;
			out.text(lead + "Detach the disk, unless DRBD already shows it as `Diskless`." + example);
			out.run(RunbookCluster.on(node), "drbdadm detach " + names);
			discardMetadata("Before the swap", RunbookCluster.on(node), other -> isBeside(disk, other));
			out.text("Swap the disk" + (between.isEmpty() ? " " : ", " + between) + "and let DRBD resync it.");
			out.run(RunbookCluster.on(node), inBundle(node, Stream.concat(volume.map(DrbdChapter::lvcreate).stream(),
					Stream.of(DrbdChapter.CREATE_METADATA, "drbdadm attach " + names)).toList()) + watch());
			return;
		}
		out.text(lead + "Its volume group is lost with it. Stop the cluster on that node, swap the disk, reboot without starting the cluster, " + partition
				+ "and create the volumes again before DRBD resyncs them." + example);
		discardMetadata("Once the cluster is stopped there", RunbookCluster.on(node), other -> isBeside(disk, other));
		List<String> lines = recreate(node, List.of(group.get()));
		lines.addAll(List.of(DrbdChapter.CREATE_METADATA, site.commands().start()));
		out.run(RunbookCluster.on(node), inBundle(node, lines) + watch());
		restore(List.of(group.get()));
	}

	/** It comes before the new disk can be found, because a reboot or the cluster may attach that at any time. */
	private void discardMetadata(String when, String caption, Predicate<ReplicaDisk> isLost) {
		List<String> commands = wipeCommands(isLost);
		if (!commands.isEmpty()) {
			out.warn(when + ", check that another node is `UpToDate`, and discard the external metadata. Otherwise "
					+ "DRBD takes the blank disk for up to date, and the next failover loses the data.");
			out.run(caption, CommandChain.of(commands));
		}
	}

	private List<String> wipeCommands(Predicate<ReplicaDisk> isLost) {
		boolean hasVolumes = site.cluster().replication().dialect().volumes();
		return site.cluster().replication().resources().stream().flatMap(resource -> resource.volumes().stream()
				.filter(volume -> volume.copies().stream().filter(isLost).anyMatch(d -> d.metaDevice().isPresent()))
				.map(volume -> "drbdadm -- --force wipe-md "
						+ ShellWords.quote(resource.name().value() + (hasVolumes ? "/" + volume.number() : ""))))
				.toList();
	}

	/** A repair starts in any directory. */
	private String inBundle(EffectiveNode node, List<String> commands) {
		return "cd " + site.bundle(node) + " && " + CommandChain.of(commands);
	}

	private String watch() {
		return "\nwatch " + site.commands().drbdStatus();
	}

	private Optional<EffectiveVolumeGroup> group(ReplicaDisk disk) {
		return disk.disk().flatMap(d -> site.cluster().volumes().at(d.value())).flatMap(site.cluster().volumes()::groupOf);
	}

	/** The steps that create these groups and their file systems, limited to them: shared storage must stay. */
	private List<String> recreate(EffectiveNode node, List<EffectiveVolumeGroup> groups) {
		List<String> lines = new ArrayList<>();
		for (String step : List.of(Procedure.LVM_BACKING, Procedure.LVM_CREATE, Procedure.FILE_SYSTEMS)) {
			List<String> offered = site.commands(node, step, "groups='").stream()
					.flatMap(line -> Stream.of(line.replaceAll("^groups='|'$", "").split(" "))).toList();
			String chosen = groups.stream().map(g -> g.name().value()).filter(offered::contains)
					.map(name -> " " + ShellWords.quote(name)).collect(Collectors.joining());
			if (!chosen.isEmpty()) {
				lines.add("sh steps/" + step + chosen);
			}
		}
		List<String> points = unreplicated(groups).stream().filter(v -> v.mount().filter(m -> m.owner().value() == EffectiveMount.Owner.BOOT && m.nodes().contains(node)).isPresent())
				.map(v -> "mount " + Storage.point(v)).toList();
		if (!points.isEmpty()) {
			lines.add("sh steps/" + Procedure.MOUNT_POINTS);
			lines.addAll(points);
		}
		return lines;
	}

	private List<EffectiveVolume> unreplicated(List<EffectiveVolumeGroup> groups) {
		Volumes volumes = site.cluster().volumes();
		return groups.stream().flatMap(g -> g.volumes().stream()).filter(v -> !volumes.isBelowDrbd(v) && !volumes.isInstalled(v)).toList();
	}

	private void restore(List<EffectiveVolumeGroup> groups) {
		List<String> empty = unreplicated(groups).stream().map(v -> RunbookCluster.code(v.device())).toList();
		if (!empty.isEmpty()) {
			out.warn("The cluster does not restore the contents of " + RunbookCluster.listed(empty) + ". Fill " + (empty.size() == 1 ? "it" : "them")
					+ " from a backup or another node before services run there again.");
		}
	}

	private List<ReplicaDisk> replicas() {
		return site.cluster().replication().resources().stream().flatMap(r -> r.volumes().stream()).flatMap(v -> v.disks().stream()).filter(d -> d.disk().isPresent()).toList();
	}

	/** The resources of the same node that lie on the same disk. */
	private List<ReplicatedResource> of(ReplicaDisk disk) {
		return site.cluster().replication().resources().stream().filter(r -> r.volumes().stream()
				.flatMap(v -> v.disks().stream()).anyMatch(d -> isBeside(disk, d))).toList();
	}

	private boolean isBeside(ReplicaDisk disk, ReplicaDisk other) {
		return other == disk || other.host().node() == disk.host().node()
				&& (parent(disk).isPresent() && parent(other).equals(parent(disk))
						|| group(disk).isPresent() && group(other).equals(group(disk)));
	}

	private Optional<PlannedDisk> parent(ReplicaDisk disk) {
		List<String> devices = group(disk).map(g -> g.physicalVolumes().stream().map(p -> p.device().value()).toList()).orElseGet(() -> disk.disk().stream().map(Effective::value).toList());
		return site.cluster().partitions().of(disk.host().node()).partitioned().filter(d -> d.partitions().stream().anyMatch(p -> devices.contains(p.device())))
				.findFirst();
	}

	private boolean onSystemDisk(ReplicaDisk disk) {
		return parent(disk).stream().flatMap(d -> d.partitions().stream()).anyMatch(site.cluster().partitions().of(disk.host().node()).system()::isOn);
	}

	private void node(List<String> beforeRejoining) {
		boolean drbd = site.hasDrbd();
		List<EffectiveNode> replicating = Software.drbdNodes(site);
		EffectiveNode example = (replicating.isEmpty() ? site.nodes() : replicating).getLast();
		List<EffectiveVolumeGroup> local = site.cluster().volumes().groups().stream().filter(EffectiveVolumeGroup::local).toList();
		boolean recreates = site.nodes().stream().anyMatch(n -> !recreate(n, local).isEmpty());
		out.section(NODE);
		if (site.nodes().size() > 1 && Collector.supports(site.cluster().stack().name())
				&& site.cluster().unmanaged().isEmpty()) {
			out.text("With a full export of today's design, the script does this. Install the system on the new "
					+ "machine, and run `sh next.sh` there as on the first page. After the reboot, type the key that "
					+ "`sh next.sh --pair` shows on a node that works. The first two points below still hold; the "
					+ "others are for doing it by hand.");
		}
		List<String> steps = new ArrayList<>();
		if (site.nodes().size() > 1) {
			steps.add("Leave the dead machine " + (VirtualMachines.areAll(site) ? "off, and keep it from starting by itself" : "unplugged")
					+ ". If the cluster is still waiting for it, see [[" + Headings.FENCING + "]].");
		}
		steps.add("Give the new machine the old one's name." + (site.hasMacs() ? " Its MAC addresses are new: enter them in the design, raise the version, and export."
				: " If its NICs have other names, correct the design, raise the version, and export.") + (site.nodes().size() == 1 ? "" : " If "
				+ (VirtualMachines.areAll(site) ? "its hypervisor, or its name or ID there," : "the BMC or the outlet")
				+ " has changed, install the new bundle on the other nodes too."));
		steps.add("Use the newest bundle, because it has the cluster's current files. The bundle of a change has only "
				+ "the packages, images and supplied files that were new. So without a repository, bring the earlier "
				+ "bundles too, or collect and export a whole one, without `--since` and with the current "
				+ "certificates.");
		if (Collector.supports(site.cluster().stack().name())) {
			steps.add("If you bring earlier bundles, unpack each in a directory of its own. Run `" + PackageStep.CALL
					+ "` in each that has packages, the oldest first. Then run `sh supply.sh` in each, the newest "
					+ "first. Take everything else from the newest.");
		}
		steps.add("On the new machine alone, work through [[" + HardwareSetup.TITLE + "]], [[" + Software.TITLE + "]], [[" + BundleChapter.TITLE + "]], [[" + NetworkChapter.TITLE + "]] and [[" + Headings.NODE_SETUP + "]].");
		if (Collector.supports(site.cluster().stack().name())) {
			steps.add("If the old node got updates from folders, the new one needs them before it joins. Collect them "
					+ "again with its own list, or run `sh update.sh --partial` in each folder, the oldest first. Then "
					+ "reboot it.");
		}
		if (Placement.migrates(site)) {
			steps.add("It has new SSH host keys. On the other nodes remove the old ones (" + new NodeSections(site, out).names(example).stream()
					.map(name -> RichText.value("ssh-keygen -R " + name)).collect(Collectors.joining(", ")) + "), then repeat [[" + Headings.SSH + "]] everywhere.");
		}
		if (site.nodes().size() > 1) {
			site.cluster().keyFiles().forEach(k -> steps.add("Do not create a new " + RunbookCluster.code(k.path()) + "; copy it from another node with `scp -p`."));
			steps.addAll(beforeRejoining);
			List<String> wipes = wipeCommands(disk -> true).stream().map(RichText::value).toList();
			if (!wipes.isEmpty()) {
				steps.add("If it has a new backing disk but the old disk for DRBD's metadata, discard that metadata "
						+ "there, or the blank disk counts as up to date: " + String.join(", ", wipes) + ".");
			}
			steps.add("Start the cluster there, check that it joins, and run its fence tests from the test plan.");
		}
		List<String> undeclared = site.cluster().volumes().undeclared().stream().map(RichText::value).toList();
		if (drbd && !undeclared.isEmpty()) {
			steps.add("Create " + RunbookCluster.listed(undeclared) + " again, with the same size as before.");
		}
		if (drbd || recreates) {
			String work = !recreates ? "let DRBD resync the disks:" : "create the node's own volumes" + (drbd ? ", then let DRBD resync:" : ":");
			steps.add(Disks.any(site) ? "Partition the disks as in [[" + Disks.TITLE + "]], and " + work : "Now " + work);
		}
		out.items(steps);
		if (recreates) {
			site.runOne(out, "Only on the new machine", n -> recreate(n, local).isEmpty() ? List.of()
					: List.of(CommandChain.of(recreate(n, local))));
			restore(local);
		}
		if (drbd) {
			out.run("On the new machine" + (replicating.size() < site.nodes().size() ? ", if it has DRBD" : "") + ", here " + RunbookCluster.code(example) + ":",
					inBundle(example, List.of(DrbdChapter.CREATE_METADATA, site.commands().startDrbd())) + watch());
			out.warn("Do not use `new-current-uuid` here. It would mark the empty disks as up to date.");
		}
		List<String> rest = new ArrayList<>();
		if (site.cluster().volumes().groups().size() > local.size() || drbd && recreates) {
			rest.add("Do not create " + (recreates ? "any other " : "") + "volume groups or file systems" + (drbd ? ": the resync restores them." : " on shared storage: they already exist."));
		}
		if (site.nodes().size() > 1) {
			rest.add("When everything is " + (drbd ? "`UpToDate/UpToDate`" : "healthy") + ", continue as in [[" + Headings.BACK + "]].");
		}
		out.items(rest);
	}

	private void device() {
		if (!site.isTestable() || VirtualMachines.areAll(site)) {
			return;
		}
		out.section("Replace a switch, a PDU or a BMC");
		out.text("Give the new device the old one's address, login and password, plug everything in as in [[" + HardwareSetup.CABLES + "]], and run its tests from the test plan."
				+ (site.nodes().size() > 1 ? " Do not rely on it until they pass." : ""));
	}
}
