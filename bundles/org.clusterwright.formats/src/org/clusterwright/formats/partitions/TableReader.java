package org.clusterwright.formats.partitions;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.formats.imports.TableLine;
import org.clusterwright.formats.partitions.FoundDisk.Part;
import org.clusterwright.model.effective.StableName;
import org.clusterwright.model.values.Size;

/** Reads partition tables as sfdisk -d, fdisk -l and parted print them, on EL6 and today, and as a partitioning step plans them. A text may list several disks. */
final class TableReader {
	private static final String N = "([0-9]{1,15})";
	private static final String DISK = "/dev/([A-Za-z][\\w.+-]{0,99}+(?:/[\\w.+-]{1,99}+){0,2})";
	private static final String PART = "/dev/\\S{0,250}[^0-9\\s]([0-9]{1,3})";
	private static final int MOST_PARTITIONS = 128;
	private static final Pattern HEADER = Pattern.compile("^(?:# partition table of|device:|# (?:Makes|Creates) the partitions of|Disk(?= \\S+:)) " + DISK + "|^" + DISK + ":[0-9]");
	private static final Pattern SFDISK_NAME = Pattern.compile("name=\"([^\"]*)\"");

	private record Rule(Pattern pattern, BiConsumer<TableReader, MatchResult> action) {
		Rule(String pattern, BiConsumer<TableReader, MatchResult> action) {
			this(Pattern.compile(pattern), action);
		}
	}

	/** Every rule that matches a line applies. */
	private static final List<Rule> PROPERTIES = List.of(
			new Rule("^Disk /dev/.* ([0-9]{1,18})(?: bytes|B$)", (r, m) -> r.bytes = number(m, 1)),
			new Rule("^(?:Disk )?/dev/\\S+?: ?" + N + "s\\b", (r, m) -> r.disk.sectors = number(m, 1)),
			new Rule("^(?:sectors=|# sectors: )" + N + "$", (r, m) -> r.disk.sectors = number(m, 1)),
			new Rule("^stable_name='(" + StableName.FORM + ")'$", (r, m) -> r.disk.stableName = m.group(1)),
			new Rule("^mark='([0-9a-f]{8})'$", (r, m) -> r.disk.identifier = m.group(1)),
			new Rule("^last-lba: " + N, (r, m) -> r.lastUsable = number(m, 1)),
			new Rule("^(?:Sector size \\S+ |sector-size: |sector=|/dev/[^:]+:[^:]+:\\w+:)(512|1024|2048|4096)(?![0-9])", (r, m) -> r.disk.sectorSize = number(m, 1)),
			new Rule("^(?:label=|Disk ?label type: |Partition Table: |/dev/\\S+:)(gpt|loop)\\b", TableReader::label),
			new Rule("^Units ?[=:] cylinders", (r, m) -> r.cylinders = true),
			new Rule("^Device .* Blocks ", (r, m) -> r.blocks = true),
			new Rule("^Number Start End ", (r, m) -> r.columns = r.line.source()));

	/** The first rule that matches a line applies. */
	private static final List<Rule> PARTITIONS = List.of(
			new Rule("^" + PART + " ?: start= ?" + N + ", size= ?" + N + ", (?:Id|type)= ?([\\p{XDigit}-]+)(.*)", TableReader::sfdisk),
			new Rule("^" + PART + " (\\* )?" + N + " " + N + " " + N + "([+-])? (?:[0-9.,]+[BKMGTP] )?(?:([0-9a-f]{1,2}) )?(\\S.*)", TableReader::fdisk),
			new Rule("^([0-9]{1,3}) " + N + " " + N + " [0-9.,]+[KMGTP] (.*)", (r, m) -> r.range(m, PartitionType.ofFdisk(m.group(4)), false, "", "")),
			new Rule("^([0-9]{1,3}):" + N + "s:" + N + "s:\\w+:(?!free)([^:]*):([^:]*):(.*);", (r, m) -> r.parted(m, m.group(4) + " " + m.group(6), m.group(5))),
			new Rule("^([0-9]{1,3}) " + N + "s " + N + "s \\w+s(.*)", TableReader::partedColumns),
			new Rule("^# " + PART + " \\w+ " + N + " to " + N + ", \\w+ sectors(?:, type (\\p{XDigit}+))?(, bootable)?(?:, (?:mounted at )?(swap|/\\S*))? ?(.*)",
					TableReader::planned),
			new Rule("^(mark|type_of) ([0-9]{1,3}) (\\w+)$", TableReader::marked),
			new Rule("^(?:" + PART + " (?!doesn)|[0-9]{1,3}[ :][0-9.,]+[A-Za-z](?!.*:free;))", (r, m) -> r.disk.unread.add(r.line)));

	private final List<FoundDisk> disks = new ArrayList<>();
	private FoundDisk disk;
	private TableLine line;
	private long bytes;
	private long lastUsable;
	private boolean cylinders;
	private boolean blocks;
	private boolean announcedGpt;
	/** The heading of parted's table. */
	private String columns = "";

	private TableReader() {
	}

	/** The node's own disks that have a partition table. */
	static List<FoundDisk> read(String text) {
		TableReader reader = new TableReader();
		TableLine.records(text).filter(line -> line.source().length() >= "label=gpt".length()).forEach(reader::read);
		reader.finishDisk();
		return reader.disks;
	}

	private void read(TableLine next) {
		line = next;
		String text = line.text();
		Matcher header = HEADER.matcher(text);
		if (header.lookingAt()) {
			finishDisk();
			disk = new FoundDisk(header.group(header.group(1) == null ? 2 : 1), line);
			disk.gpt = announcedGpt;
			announcedGpt = false;
		} else if (text.startsWith("label: ")) {
			// Today's sfdisk names the label before the device.
			announcedGpt = text.endsWith("gpt");
			return;
		}
		if (disk == null) {
			return;
		}
		PROPERTIES.forEach(rule -> applies(rule, text));
		for (Rule rule : PARTITIONS) {
			if (applies(rule, text)) {
				break;
			}
		}
	}

	private boolean applies(Rule rule, String text) {
		Matcher match = rule.pattern.matcher(text);
		boolean matches = match.lookingAt();
		if (matches) {
			rule.action.accept(this, match);
		}
		return matches;
	}

	private void finishDisk() {
		if (disk != null && disk.belongsToNode() && !(disk.parts.isEmpty() && disk.unread.isEmpty())) {
			if (disk.sectors == 0) {
				// A GPT ends with a copy of its header and of its 16 KiB of entries.
				disk.sectors = lastUsable > 0 ? lastUsable + 2 + 16 * Size.KIB / disk.sectorSize : bytes / disk.sectorSize;
			}
			findExtended();
			disks.add(disk);
		}
		bytes = 0;
		lastUsable = 0;
		cylinders = false;
		blocks = false;
	}

	/** parted -m does not say which partition is the extended one. */
	private void findExtended() {
		Optional.ofNullable(disk.parts.get(5L)).filter(p -> !disk.gpt).flatMap(Part::start).ifPresent(logical -> disk.parts.headMap(5L).replaceAll((number, p) ->
				p.type().isEmpty() && p.start().filter(s -> s < logical && logical < s + p.sectors()).isPresent() ? p.with(extended(p.line()), p.boot()) : p));
	}

	private static Optional<String> extended(TableLine line) {
		return Optional.of(line.source().contains("lba") ? "f" : "5");
	}

	/** To parted, a file system on a whole disk is a table of the kind loop. */
	private void label(MatchResult m) {
		if (m.group(1).equals("loop")) {
			disk = null;
		} else {
			disk.gpt = true;
		}
	}

	private void sfdisk(MatchResult m) {
		String name = line.find(SFDISK_NAME).map(n -> n.group(1)).orElse("");
		add(new Part(line, number(m, 1), Optional.of(number(m, 2)), number(m, 3), Optional.of(PartitionType.code(m.group(4))), m.group(5).endsWith("bootable"), name, ""));
	}

	/** Cylinders do not tell where a partition starts, but the blocks of 1 KiB still give its exact size. */
	private void fdisk(MatchResult m) {
		if (cylinders && !blocks) {
			disk.unread.add(line);
			return;
		}
		long sectors = cylinders ? number(m, 5) * Size.KIB / disk.sectorSize + ("+".equals(m.group(6)) ? 1 : 0) : number(m, 4) - number(m, 3) + 1;
		Optional<String> type = Optional.ofNullable(m.group(7)).or(() -> PartitionType.ofFdisk(m.group(8)));
		add(new Part(line, number(m, 1), Optional.of(number(m, 3)).filter(s -> !cylinders), sectors, type, m.group(2) != null, "", ""));
	}

	/** Only the columns tell a GPT's name from a file system or a flag. */
	private void partedColumns(MatchResult m) {
		int from = Math.min(columns.indexOf("Name"), line.length());
		int to = Math.min(columns.indexOf("Flags"), line.length());
		if (from < 0 || to < from) {
			parted(m, m.group(4), "");
		} else {
			parted(m, line.source().substring(0, from) + " " + line.source().substring(to), line.source().substring(from, to).strip());
		}
	}

	/** On a GPT, the boot flag marks the EFI system partition. */
	private void parted(MatchResult m, String words, String name) {
		boolean boot = words.contains(" boot");
		range(m, words.contains("extended") ? extended(line) : PartitionType.ofParted(boot && disk.gpt ? "esp" : words), boot && !disk.gpt, name, "");
	}

	private void planned(MatchResult m) {
		String use = Objects.toString(m.group(6), "");
		Optional<String> implied = line.words().get(2).equals("extended") ? Optional.of("5") : Optional.of("82").filter(t -> use.equals("swap"));
		range(m, Optional.ofNullable(m.group(4)).map(PartitionType::code).or(() -> implied), m.group(5) != null, m.group(7), use);
	}

	private void marked(MatchResult m) {
		boolean boot = m.group(3).equals("boot");
		Optional<String> type = m.group(1).equals("mark") ? PartitionType.ofParted(boot && disk.gpt ? "esp" : m.group(3)) : Optional.of(PartitionType.code(m.group(3)));
		disk.parts.computeIfPresent(number(m, 2), (n, p) -> p.with(type.or(p::type), p.boot() || boot && !disk.gpt));
	}

	/** The groups are the number, the first and the last sector. */
	private void range(MatchResult m, Optional<String> type, boolean boot, String name, String use) {
		add(new Part(line, number(m, 1), Optional.of(number(m, 2)), number(m, 3) - number(m, 2) + 1, type, boot, name, use));
	}

	/** EL6's fdisk and sfdisk cannot read a GPT and show a single partition of type ee. */
	private void add(Part part) {
		if (part.type().equals(Optional.of("ee")) || part.number() > MOST_PARTITIONS) {
			disk.unread.add(line);
		} else if (part.sectors() > 0) {
			disk.parts.put(part.number(), part);
		}
	}

	private static long number(MatchResult m, int group) {
		return Long.parseLong(m.group(group));
	}
}
