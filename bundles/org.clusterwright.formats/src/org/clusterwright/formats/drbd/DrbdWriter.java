package org.clusterwright.formats.drbd;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.formats.drbd.DrbdTree.Quotes;
import org.clusterwright.formats.drbd.DrbdTree.Word;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.DrbdFiles;
import org.clusterwright.model.effective.DrbdLayout;
import org.clusterwright.model.effective.DrbdOption;
import org.clusterwright.model.effective.DrbdOptions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Partitions;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicaVolume;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.effective.Statements;

/** From the effective values to the trees of DRBD's files. */
final class DrbdWriter {
	private static final Set<String> COMMANDS = Set.of("handlers");
	private static final Set<String> TEXTS = Set.of("shared-secret");

	private final Cluster cluster;
	private final Replication replication;

	DrbdWriter(Cluster cluster, Replication replication) {
		this.cluster = cluster;
		this.replication = replication;
	}

	/** The contents of every file by its path. */
	Map<String, List<DrbdTree>> files(Drbd design) {
		DrbdFiles paths = new DrbdFiles(design);
		Origin fixed = new Origin.Default(design, "DRBD's own /etc/drbd.conf");
		Map<String, List<DrbdTree>> files = new LinkedHashMap<>();
		paths.all().forEach(path -> files.put(path, new ArrayList<>()));
		files.get(paths.common()).addAll(globalCommon(design, paths.common()));
		List<DrbdTree> main = files.get(DrbdFiles.MAIN);
		if (main.isEmpty() && replication.resources().stream().noneMatch(r -> r.file().equals(DrbdFiles.MAIN))) {
			main.addAll(comment(fixed, DrbdComments.MAIN));
		}
		paths.includes().forEach(p -> main.add(new DrbdTree.Entry(p.origin(), DrbdFiles.INCLUDE, List.of(new Word(Quotes.ALWAYS, List.of(p))))));
		for (ReplicatedResource resource : replication.resources()) {
			List<DrbdTree> file = files.get(resource.file());
			if (!file.isEmpty()) {
				file.add(new DrbdTree.Blank(fixed));
			}
			file.addAll(resource(resource));
		}
		files.forEach((path, file) -> file.addAll(fragments(path, Optional.empty())));
		return files;
	}

	private List<DrbdTree> globalCommon(Drbd design, String path) {
		Origin fixed = new Origin.Default(design, "drbd.conf(5), DRBD 8.3: the global and common sections");
		List<DrbdTree> file = new ArrayList<>(comment(fixed, DrbdComments.COMMON));
		List<DrbdTree> global = new ArrayList<>(replication.globals().stream().map(o -> entry("global", o)).toList());
		Statements.section(design, "global").ifPresent(s -> global.addAll(fragments(s)));
		global.addAll(fragments(path, Optional.of("global")));
		if (!global.isEmpty()) {
			file.addAll(List.of(new DrbdTree.Section(fixed, List.of("global"), global), new DrbdTree.Blank(fixed)));
		}
		List<DrbdTree> common = new ArrayList<>();
		replication.protocol().filter(p -> p.isSet() || replication.leftOut("protocol").isEmpty()).ifPresent(p -> common.add(value("protocol", p)));
		Replication.passedThrough(design).stream().filter(o -> !o.name().equals("protocol")).forEach(o -> common.add(entry("common", o)));
		sections(design, replication.common(), Optional.of(path), fixed, common);
		common.addAll(fragments(path, Optional.of("common")));
		// DRBD allows one common section, so an empty one would clash with that of a file which is only included.
		if (!common.isEmpty()) {
			file.add(new DrbdTree.Section(fixed, List.of("common"), common));
		}
		return file;
	}

	List<DrbdTree> resource(ReplicatedResource resource) {
		DrbdResource design = resource.design();
		Origin form = new Origin.Default(design, "drbd.conf(5), DRBD 8.3: the resource section");
		List<ReplicaDisk> disks = resource.volume().disks();
		List<DrbdTree> body = new ArrayList<>();
		resource.protocol().ifPresent(p -> body.add(value("protocol", p)));
		if (!DrbdLayout.DEVICE_PER_HOST.appliesTo(design)) {
			body.addAll(comment(form, DrbdComments.DEVICE));
			body.add(device(resource));
		}
		commonDisk(design).ifPresent(d -> body.add(value("disk", d)));
		boolean sameMeta = disks.stream().map(d -> d.metaDisk().value()).distinct().count() <= 1 && !DrbdLayout.META_DISK_PER_HOST.appliesTo(design);
		if (sameMeta && !passesMetaDisk(design) && !disks.isEmpty()) {
			body.add(new DrbdTree.Blank(form));
			body.addAll(comment(form, disks.get(0).metaDisk().value().equals("internal") ? DrbdComments.INTERNAL : DrbdComments.EXTERNAL));
			body.add(metaDisk(disks.get(0)));
		}
		Replication.passedThrough(design).stream().filter(o -> !o.name().equals("protocol")).forEach(o -> body.add(entry("resource", o)));
		sections(design, resource.options(), Optional.empty(), form, body);
		body.add(new DrbdTree.Blank(form));
		body.addAll(comment(form, DrbdComments.HOSTS));
		disks.forEach(d -> body.add(host(resource, d, sameMeta)));
		Statements.all(design, Raw.class).stream().filter(r -> r.getAnchor() == null).forEach(r -> body.add(verbatim(r)));
		return List.of(new DrbdTree.Comment(resource.label().origin(), resource.label().value()),
				new DrbdTree.Section(resource.name().origin(), List.of("resource", resource.name().value()), body));
	}

	private static List<DrbdTree.Comment> comment(Origin origin, List<String> lines) {
		return lines.stream().map(line -> new DrbdTree.Comment(origin, line)).toList();
	}

	private static Optional<Effective<String>> commonDisk(DrbdResource design) {
		return Optional.ofNullable(design.getDisk()).filter(d -> DrbdLayout.COMMON_DISK.appliesTo(design))
				.map(d -> Effective.set(Partitions.devicePath(d), design, Literals.DRBD_RESOURCE__DISK));
	}

	private static boolean passesMetaDisk(Block block) {
		return Replication.passedThrough(block).stream().anyMatch(o -> o.name().endsWith("meta-disk"));
	}

	private static DrbdTree device(ReplicatedResource resource) {
		ReplicaVolume volume = resource.volume();
		boolean named = !volume.device().value().equals("/dev/drbd" + volume.minor().value());
		List<Word> words = new ArrayList<>();
		if (named || !DrbdLayout.MINOR_ONLY.appliesTo(resource.design())) {
			words.add(bare(volume.device()));
		}
		if (named || words.isEmpty() || DrbdLayout.EXPLICIT_MINOR.appliesTo(resource.design())) {
			words.addAll(List.of(bare(volume.minor().map(m -> "minor")), bare(volume.minor().map(String::valueOf))));
		}
		return new DrbdTree.Entry(volume.device().origin(), "device", words);
	}

	private static Word bare(Effective<String> text) {
		return new Word(Quotes.NEVER, List.of(text));
	}

	private static DrbdTree metaDisk(ReplicaDisk disk) {
		return new DrbdTree.Entry(disk.metaDisk().origin(), "meta-disk", List.of(bare(disk.metaDisk())));
	}

	private static DrbdTree host(ReplicatedResource resource, ReplicaDisk disk, boolean sameMeta) {
		ReplicaHost host = disk.host();
		List<DrbdTree> body = new ArrayList<>();
		if (DrbdLayout.DEVICE_PER_HOST.appliesTo(resource.design())) {
			body.add(device(resource));
		}
		host.address().ifPresent(a -> {
			Word address = new Word(Quotes.NEVER, List.of(a.map(String::valueOf), host.port().map(p -> ":" + p)));
			boolean family = DrbdLayout.ADDRESS_FAMILY.appliesTo(resource.design());
			body.add(new DrbdTree.Entry(a.origin(), "address", family ? List.of(bare(a.map(x -> "ipv4")), address) : List.of(address)));
		});
		disk.disk().filter(d -> !disk.disk().equals(commonDisk(resource.design()))).ifPresent(d -> body.add(value("disk", d)));
		if (!sameMeta && host.peer().filter(DrbdWriter::passesMetaDisk).isEmpty()) {
			body.add(metaDisk(disk));
		}
		host.peer().ifPresent(p -> Replication.passedThrough(p).forEach(o -> body.add(entry("on", o))));
		return new DrbdTree.Section(host.name().origin(), List.of("on", host.name().value()), body);
	}

	/** The sections that a block fills, and the fragments in them. */
	private void sections(Block block, DrbdOptions options, Optional<String> path, Origin fixed, List<DrbdTree> body) {
		for (String section : options.sections()) {
			List<DrbdTree> entries = new ArrayList<>();
			for (DrbdOption option : options.in(section)) {
				if (path.isPresent()) {
					entries.addAll(comment(fixed, DrbdComments.of(option.name())));
				}
				entries.add(entry(section, option));
			}
			Statements.section(block, section).ifPresent(s -> entries.addAll(fragments(s)));
			Statements.all(block, Raw.class).stream().filter(r -> section.equals(r.getAnchor())).forEach(r -> entries.add(verbatim(r)));
			path.ifPresent(p -> entries.addAll(fragments(p, Optional.of(section))));
			if (!entries.isEmpty()) {
				body.add(new DrbdTree.Blank(fixed));
				body.add(new DrbdTree.Section(fixed, List.of(section), entries));
			}
		}
	}

	private static DrbdTree entry(String section, DrbdOption option) {
		Quotes quotes = COMMANDS.contains(section) || TEXTS.contains(option.name()) ? Quotes.ALWAYS : Quotes.NEEDED;
		return new DrbdTree.Entry(option.origin(), option.name(), option.values().stream().map(v -> new Word(quotes, List.of(new Effective<>(v, option.origin())))).toList());
	}

	private static DrbdTree value(String key, Effective<String> value) {
		return new DrbdTree.Entry(value.origin(), key, List.of(new Word(Quotes.NEEDED, List.of(value))));
	}

	private List<DrbdTree> fragments(Block block) {
		return Statements.all(block, Raw.class).stream().map(DrbdWriter::verbatim).toList();
	}

	private List<DrbdTree> fragments(String path, Optional<String> anchor) {
		return Statements.all(cluster, Raw.class).stream().filter(r -> path.equals(r.getPath()) && anchor.equals(Optional.ofNullable(r.getAnchor()))).map(DrbdWriter::verbatim).toList();
	}

	private static DrbdTree verbatim(Raw raw) {
		return new DrbdTree.Verbatim(new Origin.Set(raw, Literals.RAW__TEXT), raw.getText() == null ? "" : raw.getText());
	}
}
