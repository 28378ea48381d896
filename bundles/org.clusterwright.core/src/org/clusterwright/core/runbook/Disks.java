package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.partitions.PartitionSteps;
import org.clusterwright.model.design.PartitionKind;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.PlannedArray;
import org.clusterwright.model.effective.PlannedDisk;
import org.clusterwright.model.effective.PlannedPartition;
import org.clusterwright.model.effective.StorageLayout;

/** The partitions that the cluster needs, made by a script; how to make them by hand, with the arithmetic, is for the reference. */
public final class Disks {
	static final String TITLE = "Partition the disks";
	private static final String BY_HAND = "Reference: partitions by hand";

	private final RunbookCluster site;
	private final DocumentBuilder out;
	/** Whether to show fdisk's dialog and output, which are only known for util-linux 2.17. */
	private final boolean transcripts;
	private final Map<StorageLayout, List<EffectiveNode>> layouts = new LinkedHashMap<>();

	private Disks(RunbookCluster site, DocumentBuilder out, boolean transcripts) {
		this.transcripts = transcripts;
		this.site = site;
		this.out = out;
		for (EffectiveNode node : site.nodes()) {
			layouts.computeIfAbsent(site.cluster().partitions().isOwn(node) ? site.cluster().partitions().of(node) : site.cluster().partitions().common(), k -> new ArrayList<>()).add(node);
		}
		layouts.keySet().removeIf(l -> l.partitioned().noneMatch(PlannedDisk::isPlanned) && l.arrays().isEmpty());
	}

	/** Whether there is such a chapter. */
	static boolean any(RunbookCluster site) {
		return !new Disks(site, new DocumentBuilder(), false).layouts.isEmpty();
	}

	/** @param transcripts whether the runbook also has the {@link #reference} chapter */
	public static void write(RunbookCluster site, DocumentBuilder out, boolean transcripts) {
		Disks disks = new Disks(site, out, transcripts);
		if (!disks.layouts.isEmpty()) {
			disks.write();
		}
	}

	public static void reference(RunbookCluster site, DocumentBuilder out) {
		Disks disks = new Disks(site, out, true);
		if (disks.byHand().findAny().isPresent()) {
			disks.reference();
		}
	}

	private Stream<PlannedDisk> byHand() {
		return layouts.keySet().stream().flatMap(Disks::byHand);
	}

	/** Disks with partitions that the installer of the system does not make. */
	private static Stream<PlannedDisk> byHand(StorageLayout layout) {
		return layout.partitioned().filter(PlannedDisk::isPlanned).filter(d -> !PartitionSteps.fdiskKeys(d, layout.system()).isEmpty());
	}

	private void write() {
		out.chapter(TITLE);
		out.text("The scripts create what is missing and leave existing partitions alone. If the disk or a partition is not as planned, they stop before they write."
				+ (transcripts && byHand().findAny().isPresent() ? " [[" + BY_HAND + "]] has the same steps for `fdisk`." : ""));
		layouts.forEach((layout, nodes) -> {
			layout.disks().stream().filter(d -> d.isPlanned() && !d.shared().value()).forEach(d -> disk(layout, d, nodes, Procedure.partition(d.name())));
			layout.arrays().forEach(a -> array(layout, a, nodes));
		});
		StorageLayout common = site.cluster().partitions().common();
		common.disks().stream().filter(d -> d.isPlanned() && d.shared().value()).forEach(d -> disk(common, d, site.nodes(), Procedure.partition(d.name())));
		reread();
	}

	/** The disk as the administrator can recognize it, in rich text. */
	static String describe(StorageLayout layout, PlannedDisk disk) {
		return layout.stableName(disk).filter(name -> disk.sectors().isPresent())
				.map(name -> "the disk for " + RunbookCluster.code(name.name())
						+ String.format(Locale.ROOT, " (%.1f GB)",
						disk.sectors().get().value() * disk.sectorSize().value() / 1e9))
				.orElseGet(() -> RichText.value(disk.device()));
	}

	private String title(String device, List<EffectiveNode> nodes) {
		return device + (layouts.size() > 1 ? " on " + String.join(", ", nodes.stream().map(n -> n.name().value()).toList()) : "");
	}

	private void disk(StorageLayout layout, PlannedDisk disk, List<EffectiveNode> nodes, String step) {
		out.section(title(layout.stableName(disk).map(n -> "The disk for " + n.name().value()).orElse(disk.device()),
				nodes));
		String device = ShellWords.quote(disk.device());
		boolean installed = PartitionSteps.fdiskKeys(disk, layout.system()).isEmpty();
		if (installed) {
			out.text("The OS installer has already created all of its partitions. There is nothing to add.");
		}
		boolean script = !installed && nodes.stream().anyMatch(n -> site.step(n, step).isPresent());
		boolean shared = disk.shared().value() && nodes.size() > 1;
		if (shared) {
			out.text("This disk is shared, so only " + RunbookCluster.code(site.first()) + " writes to it. On the other nodes the script checks the table and loads it.");
		}
		String where = shared ? "On " + RunbookCluster.code(site.first()) + " first, then on " + RunbookCluster.names(nodes.subList(1, nodes.size())) + ":" : site.on(nodes);
		if (script && layout.stableName(disk).isPresent()) {
			out.text("The kernel's names for disks can change at any boot, so the script "
					+ "finds the disk, shows it, and names the partitions. If several disks fit, it lists them and "
					+ "stops; run it again with the right one as its argument.");
			out.run(where, "sh " + ShellWords.quote("steps/" + step));
			table(disk);
			out.check(RunbookCluster.boxes(nodes),
					"the script ends by listing the partitions under their stable names");
			return;
		}
		if (layout.stableName(disk).isPresent()) {
			table(disk);
			return;
		}
		out.run(where, (script ? "sh " + ShellWords.quote("steps/" + step) + "\n" : "") + (disk.isGpt() ? "parted " + device + " unit s print" : "fdisk -lu " + device));
		table(disk);
		out.check(RunbookCluster.boxes(nodes), "the partition table matches exactly");
	}

	private void reference() {
		out.chapter(BY_HAND);
		out.warn("These sector numbers are for disks of exactly the planned size. On any other disk they destroy data.");
		out.text("""
				Partitions for data should begin on a 64 KiB boundary, which is (64 x 1024) / 512 = 128 sectors of 512 bytes. To find the next boundary, take the first free sector, add 127, divide by 128, drop the fraction, and multiply
				by 128. LVM's extents are multiples of 64 KiB, so everything above stays aligned. If the design sets a different alignment, the calculations below use it.
				""");
		layouts.forEach((layout, nodes) -> byHand(layout).filter(d -> !d.shared().value() || nodes.contains(site.first()))
				.forEach(d -> typed(layout, d, d.shared().value() ? List.of(site.first()) : nodes)));
	}

	private void typed(StorageLayout layout, PlannedDisk disk, List<EffectiveNode> nodes) {
		out.section(title(disk.device() + " by hand", nodes));
		String device = ShellWords.quote(disk.device());
		long size = disk.sectorSize().value();
		long sectors = disk.sectors().map(Effective::value).orElse(0L);
		out.run(site.on(nodes), "blockdev --getss " + device + "\nblockdev --getsize64 " + device);
		out.expect("", size + "\n" + sectors * size);
		out.text("That is " + sectors + " sectors of " + size + " bytes" + (disk.spareSectors() > 0 ? "; the disk may be up to 1% larger" : "")
				+ ". Stop if you see anything else.");
		if (disk.isGpt()) {
			out.text("Use `parted` for a GPT, and enter only the lines for missing partitions. A blank disk needs `mklabel gpt` first; on any other disk that command wipes the partition table.");
			out.run("In `parted -a none " + RichText.plain(disk.device()) + "`:", "unit s\n" + RunbookCluster.lines(PartitionSteps.partedCommands(disk, layout.system())));
		} else {
			out.text("Turn off DOS compatibility with `c`, print the table with `p`, then enter the lines below, one partition at a time.");
			out.run(site.on(nodes), "fdisk -u " + device);
			out.run("In `fdisk`:", "c\np");
		}
		Map<PlannedPartition, List<String>> keys = PartitionSteps.fdiskKeys(disk, layout.system());
		disk.partitions().stream().filter(keys::containsKey).forEach(p -> partition(disk, p, keys.get(p)));
		if (!disk.isGpt()) {
			out.run("In `fdisk`, review the result. Write it with `w` only if it matches the table in [[" + TITLE + "]]; otherwise quit with `q` to discard the changes:", "p\nw");
		}
	}

	private void partition(PlannedDisk disk, PlannedPartition p, List<String> keys) {
		String use = use(p);
		out.text("**" + RichText.plain(p.device()) + "**" + (disk.isGpt() ? "" : ", " + p.kind().getLiteral()) + (use.isEmpty() ? "" : ", " + use) + ":");
		out.items(p.arithmetic().stream().map(RichText::plain).toList());
		if (!disk.isGpt()) {
			List<String> lines = new ArrayList<>(keys);
			if (!p.typeCode().value().equals("83") && p.kind() != PartitionKind.EXTENDED) {
				lines.addAll(disk.partitions().size() == 1 ? List.of("t", p.typeCode().value()) : List.of("t", String.valueOf(p.number()), p.typeCode().value()));
			}
			out.run("In `fdisk`:", RunbookCluster.lines(lines));
		}
	}

	/** What the partition is for. */
	private String use(PlannedPartition p) {
		if (p.kind() == PartitionKind.EXTENDED) {
			return "contains the logical partitions";
		}
		return site.cluster().replication().resources().stream().filter(r -> r.volumes().stream().flatMap(v -> v.disks().stream()).anyMatch(d -> d.disk()
				.filter(x -> x.value().equals(p.device())).isPresent()))
				.findFirst().map(r -> "backing disk of DRBD resource " + RunbookCluster.code(r.name())).orElse("");
	}

	/** As fdisk prints it. */
	private void table(PlannedDisk disk) {
		long size = disk.sectorSize().value();
		long bytes = disk.sectors().map(Effective::value).orElse(0L) * size;
		if (disk.isGpt() || !transcripts) {
			out.table(List.of("Partition", "Start", "End", "Sectors"), disk.partitions().stream().map(p -> List.of(RichText.value(p.device()), String.valueOf(p.start()
					.orElseThrow().value()), String.valueOf(p.end().orElseThrow().value()),
					String.valueOf(p.sectors()))).toList());
			return;
		}
		int width = Math.max(9, disk.partitions().stream().mapToInt(p -> p.device().length()).max().orElse(0));
		StringBuilder text = new StringBuilder(String.format(Locale.ROOT, "Disk %s: %.1f GB, %d bytes%n".replace("%n", "\n"), disk.device(), bytes / 1e9, bytes));
		text.append(String.format(Locale.ROOT, "\n%" + width + "s Boot      Start         End      Blocks   Id  System\n", "Device"));
		for (PlannedPartition p : disk.partitions()) {
			long blocks = p.sectors() * size / 1024;
			String odd = p.sectors() * size % 1024 == 0 ? " " : "+";
			text.append(String.format(Locale.ROOT, "%-" + width + "s  %s  %11d %11d %11d%s  %2s  %s\n", p.device(), p.design().isBoot() ? "*" : " ", p.start()
					.orElseThrow().value(), p.end().orElseThrow().value(), blocks, odd,
					p.typeCode().value(), system(p.typeCode().value())).replaceAll("[ ]+\n", "\n"));
		}
		out.expect("", text.toString());
	}

	private static String system(String code) {
		return switch (code) {
			case "83" -> "Linux";
			case "82" -> "Linux swap / Solaris";
			case "5" -> "Extended";
			case "8e" -> "Linux LVM";
			case "fd" -> "Linux raid autodetect";
			default -> "";
		};
	}

	private void array(StorageLayout layout, PlannedArray array, List<EffectiveNode> nodes) {
		out.section(title(array.device() + ", software RAID " + array.level().value(), nodes));
		boolean installed = layout.system().isOn(array);
		out.text("Its members are " + RunbookCluster.listed(array.members().stream().map(RunbookCluster::code).toList()) + "." + (installed ? " The OS installer has already created it." : ""));
		out.run(site.on(nodes), (installed ? "" : "sh " + ShellWords.quote("steps/" + Procedure.createArray(array.name())) + "\n") + "cat /proc/mdstat");
		if (array.disk().isPlanned()) {
			disk(layout, array.disk(), nodes, Procedure.partitionArray(array.name()));
		}
	}

	private String rereadCommand(PlannedDisk disk) {
		return layouts.keySet().stream().anyMatch(l -> l.stableName(disk).isPresent())
				? "sh " + ShellWords.quote("steps/" + Procedure.partition(disk.name()))
				: "partprobe " + ShellWords.quote(disk.device());
	}

	private void reread() {
		List<String> disks = byHand().filter(d -> !d.isMultipath() && !d.shared().value()).map(this::rereadCommand)
				.distinct().toList();
		if (disks.isEmpty()) {
			return;
		}
		out.section("If the kernel keeps the old table");
		out.text("If the disk is in use, the kernel may refuse to read the new table (\u201cDevice or resource busy\u201d). Try again:");
		out.run(site.onAll(), RunbookCluster.lines(disks) + "cat /proc/partitions");
		out.text("If a new partition is still missing, the node must reboot. Take it out of the cluster first, or it will be fenced:");
		out.run("On that node:", site.commands().stop() + "\nreboot");
		out.run("When it is back:", site.commands().start() + "\n" + site.commands().members());
		out.check(site.boxes(), "`/proc/partitions` lists every partition");
	}
}
