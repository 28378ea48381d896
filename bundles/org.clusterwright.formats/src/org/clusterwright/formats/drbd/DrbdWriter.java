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
import org.clusterwright.model.effective.DrbdOption;
import org.clusterwright.model.effective.DrbdOptions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.effective.Statements;

/** From the effective values to the trees of DRBD's files. */
final class DrbdWriter {
	private static final Set<String> COMMANDS = Set.of("handlers");
	private static final Set<String> TEXTS = Set.of("shared-secret", "template-file", "include");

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
		Origin fixed = new Origin.Default(design, manual() + ": the global and common sections");
		List<DrbdTree> file = new ArrayList<>(comment(fixed, DrbdComments.COMMON));
		List<DrbdTree> global = new ArrayList<>(replication.globals().stream().map(o -> entry("global", o)).toList());
		Statements.section(design, "global").ifPresent(s -> global.addAll(fragments(s)));
		global.addAll(fragments(path, Optional.of("global")));
		if (!global.isEmpty()) {
			file.addAll(List.of(new DrbdTree.Section(fixed, List.of("global"), global), new DrbdTree.Blank(fixed)));
		}
		List<DrbdTree> common = new ArrayList<>();
		replication.protocol().filter(p -> p.isSet() || replication.leftOut("protocol").isEmpty()).filter(p -> !replication.dialect().hasNetProtocol())
				.ifPresent(p -> common.add(value("protocol", p)));
		common.addAll(passedThrough(design));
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
		Origin form = new Origin.Default(design, manual() + ": the resource section");
		ResourceWriter parts = new ResourceWriter(resource, replication.dialect(), form);
		List<DrbdTree> body = new ArrayList<>();
		resource.protocol().filter(p -> !replication.dialect().hasNetProtocol()).ifPresent(p -> body.add(value("protocol", p)));
		body.addAll(parts.volumes());
		body.addAll(passedThrough(design));
		sections(design, resource.options(), Optional.empty(), form, body);
		body.add(new DrbdTree.Blank(form));
		body.addAll(comment(form, DrbdComments.HOSTS));
		body.addAll(parts.hosts());
		body.addAll(parts.connections());
		Statements.all(design, Raw.class).stream().filter(r -> r.getAnchor() == null).forEach(r -> body.add(verbatim(r)));
		return List.of(new DrbdTree.Comment(resource.label().origin(), resource.label().value()),
				new DrbdTree.Section(resource.name().origin(), List.of("resource", resource.name().value()), body));
	}

	private String manual() {
		return "drbd.conf(5), DRBD " + replication.dialect().version();
	}

	private List<DrbdTree> passedThrough(Block block) {
		return Replication.passedThrough(block).stream().filter(o -> replication.dialect().hasNetProtocol() || !o.name().equals("protocol")).map(o -> entry("", o)).toList();
	}

	static List<DrbdTree.Comment> comment(Origin origin, List<String> lines) {
		return lines.stream().map(line -> new DrbdTree.Comment(origin, line)).toList();
	}

	/** The sections that a block fills, and the fragments in them. */
	private void sections(Block block, DrbdOptions options, Optional<String> path, Origin fixed, List<DrbdTree> body) {
		for (String section : options.sections()) {
			List<DrbdTree> entries = new ArrayList<>();
			for (DrbdOption option : options.in(section)) {
				if (path.isPresent()) {
					entries.addAll(comment(fixed, DrbdComments.of(replication.dialect(), option.name())));
				}
				entries.add(entry(section, option));
			}
			Statements.section(block, section).ifPresent(s -> entries.addAll(fragments(s)));
			Statements.all(block, Raw.class).stream().filter(r -> section.equals(r.getAnchor())).forEach(r -> entries.add(verbatim(r)));
			path.ifPresent(p -> entries.addAll(fragments(p, Optional.of(section))));
			if (!entries.isEmpty()) {
				if (!body.isEmpty()) {
					body.add(new DrbdTree.Blank(fixed));
				}
				body.add(new DrbdTree.Section(fixed, List.of(section), entries));
			}
		}
	}

	static DrbdTree entry(String section, DrbdOption option) {
		Quotes quotes = COMMANDS.contains(section) || TEXTS.contains(option.name()) ? Quotes.ALWAYS : Quotes.NEEDED;
		return new DrbdTree.Entry(option.origin(), option.name(), option.values().stream().map(v -> new Word(quotes, List.of(new Effective<>(v, option.origin())))).toList());
	}

	static DrbdTree value(String key, Effective<String> value) {
		return new DrbdTree.Entry(value.origin(), key, List.of(new Word(Quotes.NEEDED, List.of(value))));
	}

	private List<DrbdTree> fragments(Block block) {
		return Statements.all(block, Raw.class).stream().map(DrbdWriter::verbatim).toList();
	}

	private List<DrbdTree> fragments(String path, Optional<String> anchor) {
		return Statements.all(cluster, Raw.class).stream().filter(r -> path.equals(r.getPath()) && anchor.equals(Optional.ofNullable(r.getAnchor()))).map(DrbdWriter::verbatim).toList();
	}

	static DrbdTree verbatim(Raw raw) {
		return new DrbdTree.Verbatim(new Origin.Set(raw, Literals.RAW__TEXT), raw.getText() == null ? "" : raw.getText());
	}
}
