package org.clusterwright.core.runbook;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.san.IscsiFiles;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveTarget;
import org.clusterwright.model.effective.IscsiTargets;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.ReservationSetup;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.StorageLayout;

/** Disks of a SAN, which several nodes reach. How they are connected is up to the site. */
public final class SharedDisks {
	public static final String TITLE = "The shared disks";
	public static final String LOST = "A storage path or a LUN is lost";
	private static final String MAPPER = "/dev/mapper/";

	private SharedDisks() {
	}

	/** The disks that are described as shared, and those that only a shared volume group names. */
	public static List<String> devices(RunbookCluster site) {
		StorageLayout layout = site.cluster().partitions().common();
		Stream<String> described = layout.disks().stream().filter(d -> d.shared().value()).map(PlannedDisk::device);
		Stream<String> named = site.cluster().volumes().groups().stream().filter(g -> !g.local() && g.nodes().size() > 1).flatMap(g -> g.physicalVolumes().stream())
				.filter(p -> p.resource().isEmpty()).map(p -> p.device().value()).filter(d -> !site.cluster().partitions().isShared(d));
		return Stream.concat(described, named).distinct().toList();
	}

	public static boolean isMultipath(RunbookCluster site) {
		return devices(site).stream().anyMatch(d -> d.startsWith(MAPPER));
	}

	private static void pinned(RunbookCluster site, DocumentBuilder out, List<PlannedDisk> disks) {
		if (!disks.isEmpty()) {
			out.text("The bundle has added these names to `/etc/multipath.conf`, unless the file already had an entry for the name or the WWID:");
			out.table(List.of("Disk", "WWID"), disks.stream().map(d -> List.of(RichText.value(d.device()), RunbookCluster.code(d.wwid().orElseThrow()))).toList());
			out.run(site.onAll(), site.system().service("multipathd", "reload") + "\nmultipath -ll");
		}
	}

	/** Names that an administrator gives: multipathd must be told which disk they are for. */
	private static void aliases(RunbookCluster site, DocumentBuilder out, List<String> names, boolean hasSection) {
		if (!names.isEmpty()) {
			String lines = names.stream().map(n -> "    multipath {\n        wwid WWID\n        alias " + n + "\n    }\n").collect(Collectors.joining());
			out.text("Tell `multipathd` the name of " + RunbookCluster.listed(names.stream().map(n -> RichText.value(MAPPER + n)).toList()) + " on " + site.all()
					+ ". `WWID` is what `multipath -ll` shows in parentheses. If you set `wwid` on the disk in the design, the bundle does this for you.");
			out.file("Add to " + (hasSection ? "the `multipaths` section of " : "") + "`/etc/multipath.conf`:", hasSection ? lines : "multipaths {\n" + lines + "}");
			out.run(site.onAll(), site.system().service("multipathd", "reload") + "\nmultipath -ll");
		}
	}

	public static void write(RunbookCluster site, DocumentBuilder out) {
		List<String> devices = devices(site);
		if (devices.isEmpty()) {
			return;
		}
		out.section(TITLE);
		List<PlannedDisk> pinned = site.cluster().partitions().common().disks().stream().filter(d -> d.wwid().isPresent()).toList();
		List<String> unpinned = devices.stream().filter(d -> pinned.stream().noneMatch(p -> p.device().equals(d))).toList();
		boolean attached = VirtualMachines.areAll(site) && !isMultipath(site);
		boolean isAllIscsi = devices.stream().allMatch(d -> site.cluster().iscsi().under(d).isPresent());
		out.text((isAllIscsi ? "Create each LUN on its iSCSI target, and let only these nodes reach it." : attached ? "The disks are attached as [[" + VirtualMachines.TITLE + "]] describes."
				: "Connect the storage and present each LUN to " + site.all() + ", and to no other host. On Fibre Channel, zone by the port names in `/sys/class/fc_host/*/port_name`,"
				+ " with each port of a node on a different fabric.") + " Every node must see " + RunbookCluster.listed(devices.stream().map(RichText::value).toList()) + ", under the same name.");
		logins(site, out);
		if (isMultipath(site)) {
			out.run(site.onAll(), site.system().enableMultipath() + "\nmultipath -ll");
			pinned(site, out, pinned);
			aliases(site, out, unpinned.stream().filter(d -> d.startsWith(MAPPER) && !d.startsWith(MAPPER + "mpath")).map(d -> d.substring(MAPPER.length())).toList(), !pinned.isEmpty());
		}
		if (unpinned.stream().anyMatch(d -> d.startsWith(MAPPER + "mpath"))) {
			List<EffectiveNode> others = site.nodes().subList(1, site.nodes().size());
			if (!others.isEmpty()) {
				out.text("Each node names its multipath devices independently, so `mpatha` on one may be `mpathb` on another. Copy the first node's names to the others:");
				out.run(site.on(others), site.system().service("multipathd", "stop") + "\nmultipath -F");
				out.run(RunbookCluster.on(site.first()), RunbookCluster.lines(others.stream().map(n -> "scp /etc/multipath/bindings root@" + ShellWords.quote(n.name().value()) + ":/etc/multipath/").toList()));
				out.run(site.on(others), site.system().service("multipathd", "start") + "\nmultipath -ll");
			}
		}
		if (!site.cluster().iscsi().all().isEmpty()) {
			out.run("Each node logs in when it boots. This does it now, and says what is wrong if a disk does not appear. " + site.onAll(), IscsiFiles.PROGRAM + " connect");
		}
		reservations(site, out);
		devices.forEach(d -> out.check(site.boxes(), RichText.value(d) + (attached ? " is the same disk" : " has the same WWID") + " as on the other nodes"));
		devices.stream().filter(d -> d.startsWith(MAPPER)).findFirst().ifPresent(d -> pullOnePath(site, out, d));
	}

	private static void logins(RunbookCluster site, DocumentBuilder out) {
		IscsiTargets iscsi = site.cluster().iscsi();
		for (EffectiveTarget target : iscsi.all()) {
			out.text("The target " + target.iqn().map(RunbookCluster::code).orElse("") + " at "
					+ RunbookCluster.listed(target.portals().stream().map(portal -> RichText.value(portal.value().withPort())).toList()) + " must admit:");
			out.table(List.of("Node", "Initiator", "CHAP user"), site.nodes().stream().map(node -> List.of(RunbookCluster.code(node), RunbookCluster.code(iscsi.initiator(node)),
					iscsi.login(target, node, IscsiTargets.USER).map(RunbookCluster::code).orElse("none"))).toList());
		}
	}

	private static void reservations(RunbookCluster site, DocumentBuilder out) {
		ReservationSetup setup = site.cluster().reservations();
		if (!setup.disks().isEmpty()) {
			out.text("The array must support SCSI-3 persistent reservations on " + RunbookCluster.listed(setup.disks().stream().map(RichText::value).toList())
					+ ". Once the cluster has its fence devices, only nodes in the cluster can write there. A fenced node "
					+ (setup.hasWatchdog() ? "resets itself, unless it hangs; reset that one by hand." : "goes on running until you reset it."));
		}
	}

	private static void pullOnePath(RunbookCluster site, DocumentBuilder out, String device) {
		out.run("Test the paths now, before there is any data. On each node in turn:", "watch -n 1 " + ShellWords.quote("dd if=" + ShellWords.quote(device) + " bs=4k count=1 iflag=direct | cksum"));
		out.text("Pull one storage cable. The clock in `watch` may pause, but must then continue without an error. Plug the cable back in, wait until `multipath -ll` shows every path `active ready`, and repeat with the next."
				+ (site.cluster().quorum().disk().filter(d -> Settings.find(d, "host").isEmpty()).isPresent()
						? " The pause must be shorter than the quorum disk's interval times tko, or losing one path gets the node fenced." : ""));
		out.check(site.boxes(), "keeps reading with any one path down");
	}

	/** The row for the table of symptoms, if there is a SAN. */
	public static List<List<String>> symptoms(RunbookCluster site) {
		return isMultipath(site) ? List.of(List.of("Disks hang or fail; `multipath -ll` shows `failed faulty`", Headings.link(LOST))) : List.of();
	}

	public static void trouble(RunbookCluster site, DocumentBuilder out) {
		if (!isMultipath(site)) {
			return;
		}
		out.section(LOST);
		out.run(site.onAll(), "multipath -ll");
		out.items(Stream.of("Some paths of a LUN are `failed`: **I/O continues on the other paths.** Repair the cable, port or switch; `multipathd` restores the path by itself. Leave the other fabric alone until then.",
				"All paths fail on one node: **its services hang or fail.** If the cluster has not fenced the node, fence it, so that they move. Repair its connection before [[" + Headings.BACK + "]].",
				"All paths fail on every node: **it is the array or the fabric.** Rebooting nodes does not help. Restore the storage, then see [[" + Headings.COLD_START
						+ "]] if file systems have gone read-only or have withdrawn.").filter(i -> site.nodes().size() > 1 || !i.contains(Headings.BACK)).toList());
		if (site.cluster().fencing().uses("fence_sbd")) {
			boolean trustsQuorum = site.cluster().quorum().disk().isEmpty();
			out.note("SBD cannot fence while its disks are lost. A node that loses them " + (trustsQuorum
					? "keeps running as long as it has quorum, and resets itself if it loses that too."
					: "resets itself, unless the watchdog's timeout covers the quorum device's sync timeout."));
		}
		out.warn("Never run `fsck` on a file system that is mounted on any node.");
	}
}
