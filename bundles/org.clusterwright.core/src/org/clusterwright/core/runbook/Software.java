package org.clusterwright.core.runbook;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.editing.facts.SizeTexts;
import org.clusterwright.model.catalog.ServiceProgram;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.ServicePrograms;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.effective.VolumeSize;

/** Installing the operating system, and the list of packages. */
public final class Software {
	public static final String TITLE = "Install the software";

	private Software() {
	}

	public static void system(RunbookCluster site, DocumentBuilder out) {
		out.section("The operating system");
		out.text("A minimal installation is enough. In the installer, give " + (site.nodes().size() == 1 ? "the machine its full name:" : "each machine its full host name, exactly as shown:"));
		out.table(List.of("Node", "Host name"), site.nodes().stream().map(n -> List.of(RunbookCluster.code(n), RunbookCluster.code(n.systemName()))).toList());
		disks(site, out);
		arrays(site, out);
		List<EffectiveVolume> volumes = site.cluster().volumes().all().stream().filter(site.cluster().volumes()::isInstalled).toList();
		if (!volumes.isEmpty()) {
			out.text("Create these logical volumes in the installer too. DRBD's backing volumes get no file system and no mount point.");
			out.table(List.of("Volume", "Size", "For"), volumes.stream().map(v -> List.of(RunbookCluster.code(v.device()), size(v), use(site, v))).toList());
		}
		out.run(site.onAll(), "uname -n");
		out.text("In the end, this must print exactly the name in the table: the cluster and the step scripts know a "
				+ "node by it. " + naming(site));
	}

	private static String naming(RunbookCluster site) {
		Optional<String> file = Stream.of("/etc/hostname", "/etc/sysconfig/network").filter(site::allHave).findFirst();
		if (file.isEmpty()) {
			return "The bundle does not set the name. If it differs, correct it and reboot before you go on.";
		}
		boolean debian = site.system().title().startsWith("Debian");
		return "For now, the part before the first dot is enough"
				+ (debian ? ", and Debian's installer sets no more than that. " : ". ")
				+ "The bundle's " + RichText.value(file.get()) + " sets the full name at the next reboot.";
	}

	private static void disks(RunbookCluster site, DocumentBuilder out) {
		List<StorageLayout> layouts = site.nodes().stream().map(site.cluster().partitions()::of).toList();
		if (Disks.any(site) && layouts.stream().anyMatch(l -> l.partitioned().anyMatch(d -> holdsSystem(l, d)))) {
			out.text("Create only the partitions that the system itself needs, without LVM unless the design has it there, and leave the rest of the disk free. [[" + Disks.TITLE + "]] has the sizes.");
		}
		List<String> data = Stream.concat(layouts.stream().flatMap(l -> l.partitioned().filter(d -> !holdsSystem(l, d))
				.map(d -> Disks.describe(l, d))), SharedDisks.devices(site).stream().map(RichText::value))
				.distinct().toList();
		if (!data.isEmpty()) {
			out.text("Leave " + RunbookCluster.listed(data) + " alone in the installer: " + (data.size() == 1 ? "it is" : "they are") + " for the cluster.");
		}
	}

	private static boolean holdsSystem(StorageLayout layout, PlannedDisk disk) {
		return disk.partitions().stream().anyMatch(layout.system()::isOn);
	}

	private static void arrays(RunbookCluster site, DocumentBuilder out) {
		List<List<String>> rows = site.nodes().stream().map(site.cluster().partitions()::of).flatMap(l -> l.arrays().stream().filter(l.system()::isOn))
				.map(a -> List.of(RichText.value(a.device()), RichText.plain(a.level().value()), RunbookCluster.listed(a.members().stream().map(RunbookCluster::code).toList()),
						a.use().map(RichText::value).orElse(RunbookCluster.NOTHING), Optional.ofNullable(a.design().getFileSystem()).map(RichText::plain).orElse(RunbookCluster.NOTHING)))
				.distinct().toList();
		if (!rows.isEmpty()) {
			out.text("Create these RAID arrays in the installer too:");
			out.table(List.of("Array", "Level", "Members", "For", "File system"), rows);
		}
	}

	private static String size(EffectiveVolume volume) {
		VolumeSize size = volume.size().value();
		return size.bytes().isPresent() ? SizeTexts.of(size.bytes().getAsLong()) : RichText.value(size.amount());
	}

	private static String use(RunbookCluster site, EffectiveVolume volume) {
		return site.cluster().replication().resources().stream().filter(r -> DrbdChapter.isOn(site, r, volume)).findFirst().map(r -> "DRBD resource " + RunbookCluster.code(r.name()))
				.or(() -> volume.mount().map(m -> RunbookCluster.code(m.point()))).orElse(volume.isSwap() ? "swap" : "");
	}

	public static List<EffectiveNode> drbdNodes(RunbookCluster site) {
		return site.nodes().stream().filter(n -> site.cluster().replication().resources().stream().anyMatch(r -> r.isOn(n))).toList();
	}

	public static void packages(RunbookCluster site, DocumentBuilder out) {
		out.section("Packages");
		out.table(List.of("Package", "From", "For"), site.cluster().packages().stream().map(n -> List.of(RichText.value(n.name()), RichText.plain(n.source()), RichText.plain(n.why()))).toList());
		// A service that is tied to one of several nodes starts the node's own storage.
		List<String> own = site.cluster().services().all().stream().filter(s -> s.nodes().size() > 1 || site.nodes().size() == 1)
				.flatMap(s -> site.cluster().servicePrograms().of(s).stream()).map(ServicePrograms.Used::program).filter(p -> p.equals(ServiceProgram.unknown(p.script())))
				.map(p -> RichText.value(p.script())).distinct().toList();
		if (!own.isEmpty()) {
			out.text("The services also start " + RunbookCluster.listed(own) + ", for which no package is known. Install " + (own.size() == 1 ? "it" : "them")
					+ " yourself on every node that may run the service.");
		}
	}
}
