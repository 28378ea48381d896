package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.effective.DrbdSums;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Volumes;

/** DRBD's configuration and metadata. */
public final class DrbdChapter {
	/** Skips the disks that have metadata, so it also serves after a disk has been replaced. */
	static final String CREATE_METADATA = "sh steps/" + Procedure.DRBD_METADATA;

	private final RunbookCluster site;
	private final DocumentBuilder out;
	private final List<ReplicatedResource> resources;

	private DrbdChapter(RunbookCluster site, DocumentBuilder out) {
		this.site = site;
		this.out = out;
		this.resources = site.replicated();
	}

	/** Begins the chapter; the stack continues it with the first start. */
	public static void begin(RunbookCluster site, DocumentBuilder out) {
		DrbdChapter chapter = new DrbdChapter(site, out);
		out.chapter("DRBD");
		chapter.undeclaredVolumes();
		chapter.configuration();
		chapter.metadata();
	}

	private List<ReplicatedResource> on(EffectiveNode node) {
		return resources.stream().filter(r -> r.isOn(node)).toList();
	}

	private List<EffectiveNode> nodes() {
		return Software.drbdNodes(site);
	}

	/** Whether the resource's data is on the volume, on any node. */
	static boolean isOn(RunbookCluster site, ReplicatedResource resource, EffectiveVolume volume) {
		return resource.volume().disks().stream().flatMap(d -> d.disk().stream()).anyMatch(d -> site.cluster().volumes().at(d.value()).filter(volume::equals).isPresent());
	}

	private void undeclaredVolumes() {
		List<EffectiveNode> nodes = nodes().stream().filter(n -> !undeclared(n).isEmpty()).toList();
		if (nodes.isEmpty()) {
			return;
		}
		out.section("Create the backing volumes");
		out.text("The design does not create these logical volumes. Unless they exist, create them now in an existing volume group, with the same size on every node and no file system. "
				+ "Replace `SIZE` with a size like `200G`.");
		site.runEach(out, n -> undeclared(n).stream().map(DrbdChapter::lvcreate).toList());
		out.check(RunbookCluster.boxes(nodes), "`lvs` lists each volume, with the same size as on the other nodes");
	}

	private List<String> undeclared(EffectiveNode node) {
		return on(node).stream().flatMap(r -> r.volumes().stream()).flatMap(v -> v.on(node).stream()).flatMap(d -> d.disk().stream()).map(Effective::value)
				.filter(site.cluster().volumes()::isUndeclared).toList();
	}

	/** For /dev/GROUP/VOLUME, of a size that only the administrator knows. */
	static String lvcreate(String path) {
		String[] names = path.split("/");
		return "lvcreate -L SIZE -n " + ShellWords.quote(names[3]) + " " + ShellWords.quote(names[2]);
	}

	private void configuration() {
		out.section("Check the configuration");
		List<List<String>> rows = new ArrayList<>();
		for (ReplicatedResource r : resources) {
			rows.add(List.of(RunbookCluster.code(r.name()), RunbookCluster.code(r.volume().device()), RunbookCluster.listed(r.volume().disks().stream().map(d -> d.disk().map(RunbookCluster::code).orElse(RunbookCluster.NOTHING)
					+ " of " + RunbookCluster.code(d.host().node())).toList()),
					r.hosts().isEmpty() ? RunbookCluster.NOTHING : RunbookCluster.listed(r.hosts().stream().map(h -> String.valueOf(h.port().value())).distinct().toList()), r.label().isSet()
							? RichText.plain(r.label().value()) : ""));
		}
		out.table(List.of("Resource", "Device", "Backing devices", "Port", "Purpose"), rows);
		List<String> networks = new ReplicationNetworks(site.cluster()).all().stream().map(n -> "the " + RichText.plain(n.title())).toList();
		if (!networks.isEmpty()) {
			out.text("They replicate over " + RunbookCluster.listed(networks) + ".");
		}
		out.run(site.on(nodes()), "drbdadm dump");
		out.check(RunbookCluster.boxes(nodes()), "no errors; disks and ports match the table");
	}

	private void metadata() {
		out.section("Create the metadata");
		List<String> others = resources.stream().flatMap(r -> r.volume().disks().stream()).flatMap(d -> d.metaDevice().stream()).distinct().map(RichText::value).toList();
		out.warn("This overwrites the end of every disk in the table" + (others.isEmpty() ? "" : ", and what is on " + RunbookCluster.listed(others)) + ". Answer `yes` only if you are sure that nothing there is needed.");
		out.text("The script first checks that each disk is unused and blank, and that it has the planned size.");
		Volumes volumes = site.cluster().volumes();
		List<EffectiveVolume> installed = volumes.all().stream().filter(v -> volumes.isInstalled(v) && resources.stream().anyMatch(r -> isOn(site, r, v))).toList();
		if (!installed.isEmpty()) {
			out.text("DRBD's backing volumes must exist. If you did not create them in the installer, do so now:");
			site.runEach(out, n -> installed.stream().filter(v -> v.nodes().contains(n)).map(v -> "lvcreate " + v.size().value().option() + " " + v.size().value().amount() + " -n "
					+ ShellWords.quote(v.name().value()) + " " + ShellWords.quote(v.group().value())).toList());
			out.text("Then write the metadata:");
		}
		site.runEach(out, n -> on(n).isEmpty() ? List.of() : List.of(CREATE_METADATA));
		site.expectEach(out, "**Predicted**, for each resource in turn", this::created);
		if (nodes().stream().anyMatch(n -> !created(n).isEmpty())) {
			out.text("The offsets may be omitted for a blank disk.");
		}
		out.warn("If the script finds data on a disk, stop. This runbook is for empty disks, and the steps that follow destroy what is there. "
				+ "Back it up and restore it later, or convert the disk as the DRBD User's Guide describes, with room for the metadata and a full initial sync.");
		out.text("With `--wipe`, the script makes the same other checks, shows what it found, and asks before it wipes "
				+ "the start of that disk.");
		out.run("Only if the data on the disk is no longer needed:", CREATE_METADATA + " --wipe");
		nodes().forEach(n -> out.check(List.of(RunbookCluster.plain(n)), "`successfully created` for " + RunbookCluster.listed(on(n).stream().map(r -> RunbookCluster.code(r.name())).toList())));
	}

	/** Where DRBD's own data lies on each disk, and how much is left. */
	public static void reference(RunbookCluster site, DocumentBuilder out) {
		new DrbdChapter(site, out).sizes();
	}

	private void sizes() {
		List<List<String>> rows = new ArrayList<>();
		for (ReplicatedResource r : resources) {
			for (ReplicaDisk d : r.volume().disks()) {
				sums(d).ifPresent(s -> rows.add(List.of(RunbookCluster.code(r.name()), RunbookCluster.code(d.host().node()), d.disk().map(RunbookCluster::code).orElse(RunbookCluster.NOTHING), String.valueOf(s.deviceBytes()),
						s.usableKib() + " KiB")));
			}
		}
		if (rows.isEmpty()) {
			return;
		}
		out.section("DRBD's metadata");
		out.text("DRBD stores its metadata at the end of each disk: a superblock of 4 KiB, an activity log of 32 KiB, and a bitmap with one bit for every 4 KiB.");
		out.table(List.of("Resource", "Node", "Disk", "Bytes", "Usable for data"), rows);
		resources.stream().flatMap(r -> r.volume().disks().stream()).filter(d -> sums(d).isPresent()).findFirst().ifPresent(d -> arithmetic(d, sums(d).get()));
	}

	private void arithmetic(ReplicaDisk disk, DrbdSums s) {
		out.text("The calculation for " + disk.disk().map(RunbookCluster::code).orElse("the first") + " of " + RunbookCluster.code(disk.host().node()) + ":");
		out.items(List.of("md_offset: " + s.deviceBytes() + (s.deviceBytes() % 4096 == 0 ? "" : ", rounded down to " + s.deviceBytes() / 4096 * 4096 + ",") + " - 4096 = "
				+ s.mdOffset(), "al_offset: " + s.mdOffset() + " - 32768 = " + s.alOffset(),
				"bitmap: " + s.deviceBytes() + " / 4096 / 8 bytes, rounded up to a multiple of 4096 = " + (s.alOffset() - s.bmOffset()), "bm_offset: " + s.alOffset() + " - "
						+ (s.alOffset() - s.bmOffset()) + " = " + s.bmOffset(), "left: " + s.bmOffset() + " / 1024 = " + s.usableKib() + " KiB"));
	}

	private static Optional<DrbdSums> sums(ReplicaDisk disk) {
		return disk.metaDisk().value().equals("internal") ? disk.sums() : Optional.empty();
	}

	private String created(EffectiveNode node) {
		StringBuilder text = new StringBuilder();
		for (ReplicatedResource r : on(node)) {
			r.volume().on(node).flatMap(DrbdChapter::sums)
					.ifPresent(s -> text.append("md_offset ").append(s.mdOffset()).append("\nal_offset ").append(s.alOffset()).append("\nbm_offset ").append(s.bmOffset())
					.append("\n\u2026\nNew drbd meta data block successfully created.\n"));
		}
		return text.toString();
	}

	public static String names(List<ReplicatedResource> resources) {
		return resources.stream().map(r -> ShellWords.quote(r.name().value())).collect(Collectors.joining(" "));
	}

	/** Writes the commands of an update. DRBD's module is looked for while the old kernel still runs. */
	public static void updateAndReboot(RunbookCluster site, DocumentBuilder out, String update) {
		out.run("On the node that you took out:", update + (site.hasDrbd() ? "" : "\nreboot"));
		if (site.hasDrbd()) {
			out.text("Before the reboot, check that the newest kernel has a module for DRBD "
					+ site.cluster().replication().dialect().version() + ". If not, install one or remove that kernel.");
			out.run("On that node:",
					"modinfo -F version -k \"$(ls /boot | sed -n 's/^vmlinuz-//p' | sort -V | tail -n 1)\" drbd");
			out.run("Only if it has, on that node:", "reboot");
		}
	}
}
