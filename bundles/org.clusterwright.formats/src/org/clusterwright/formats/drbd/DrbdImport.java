package org.clusterwright.formats.drbd;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.ReadError;
import org.clusterwright.formats.drbd.DrbdFileTree.Entry;
import org.clusterwright.formats.drbd.DrbdFileTree.Section;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.DrbdDefaults;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.DrbdDialect;
import org.clusterwright.model.effective.DrbdFiles;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Imports DRBD's files. A resource that would not be generated again word for word stays raw text; so does a whole file with syntax errors. */
final class DrbdImport {
	static final int MOST_SECTIONS = 600;
	private static final int MOST_STATEMENTS = 10_000;
	private static final int LARGEST_FILE_KIB = 512;
	private static final Pattern CONTENT = Pattern.compile("(?m)^[ \\t]*+(?:(?:resource\\s++[^\\s{]++|common)\\s*+(?:#.*+\\s*+)?\\{|include\\s++\"?[^\"\\n]*(?:drbd|\\.res))");
	private static final Pattern GLOBAL = Pattern.compile("(?m)^[ \\t]*+global\\s*+\\{");
	private static final Pattern OF_LVM = Pattern.compile("(?m)^[ \\t]*+(?:(?:devices|activation) \\{|[\\w \\t{]++=)");

	/** A top-level section or statement. */
	private record Piece(DrbdSource source, DrbdFileTree tree) {
		boolean is(String name) {
			return tree instanceof Section section && section.name().equals(name);
		}
	}

	private final DesignDraft draft;
	private final Drbd drbd = DesignFactory.eINSTANCE.createDrbd();
	private final DrbdFiles paths = new DrbdFiles(drbd);
	private final List<Piece> raw = new ArrayList<>();
	private DrbdDialect dialect;

	DrbdImport(DesignDraft draft) {
		this.draft = draft;
	}

	/** lvm.conf has a global section too. */
	static boolean recognises(String text) {
		return CONTENT.matcher(text).find() || GLOBAL.matcher(text).find() && !OF_LVM.matcher(text).find();
	}

	static boolean isHuge(FoundFile file) {
		return file.text().length() > LARGEST_FILE_KIB * Size.KIB;
	}

	void read(List<FoundFile> files) {
		Optional<FoundFile> huge = files.stream().filter(DrbdImport::isHuge).findFirst();
		if (huge.isPresent()) {
			draft.refuse(huge.get().name() + " is larger than " + LARGEST_FILE_KIB + " KiB, too large for a DRBD configuration");
			return;
		}
		if (files.stream().map(FoundFile::text).distinct().flatMapToInt(String::chars).filter(c -> c == ';' || c == '{' || c == '}').count() > MOST_STATEMENTS) {
			draft.refuse("the DRBD configuration has more than " + MOST_STATEMENTS + " statements, too many for one design");
			return;
		}
		List<DrbdSource> sources = DrbdSource.select(files, draft);
		List<DrbdSource> sound = sources.stream().filter(s -> !s.isBroken()).toList();
		List<Piece> pieces = pieces(sound);
		if (pieces.size() > MOST_SECTIONS) {
			draft.refuse("the DRBD configuration has more than " + MOST_SECTIONS + " resources, too many for one design");
			return;
		}
		Set<String> taken = sound.stream().map(DrbdSource::path).collect(Collectors.toSet());
		sources.stream().filter(DrbdSource::isBroken).forEach(s -> keepBroken(s, taken.add(s.path())));
		if (!sound.isEmpty()) {
			convert(sound, pieces);
		}
	}

	private void convert(List<DrbdSource> sources, List<Piece> pieces) {
		Insertions.put(draft.design(), drbd);
		chooseVersion(sources);
		Optional<DrbdSource> main = sources.stream().filter(s -> s.path().equals(DrbdFiles.MAIN)).findFirst();
		Stream.of("common", "global").flatMap(name -> pieces.stream().filter(p -> p.is(name))).map(Piece::source).findFirst().or(() -> main).map(DrbdSource::path)
				.filter(path -> !path.equals(paths.common())).ifPresent(path -> Parameters.set(drbd, DrbdFiles.KEY, path));
		Map<ResourceToDesign, Piece> resources = new LinkedHashMap<>();
		pieces.forEach(piece -> piece(piece, resources));
		defaults();
		OptionsToDesign.shorten(draft, drbd);
		resources(resources);
		main.map(DrbdSource::includes).filter(found -> !found.isEmpty() && !found.equals(paths.includes().stream().map(Effective::value).toList()))
				.ifPresent(found -> Parameters.set(drbd, DrbdFiles.INCLUDE, found.stream().map(Parameters::text).toList()));
		keepRaw();
	}

	private void chooseVersion(List<DrbdSource> sources) {
		Stack stack = Stacks.of(drbd);
		sources.stream().flatMap(s -> DrbdVersions.required(s.read().tree()).stream()).max(Comparator.naturalOrder())
				.filter(needed -> needed != stack.drbd() && stack.catalog().spec(drbd, DrbdDialect.KEY).isPresent())
				.ifPresent(needed -> Parameters.set(drbd, DrbdDialect.KEY, needed.version()));
		dialect = DrbdDialect.of(stack, drbd);
	}

	/** A section that an earlier file has, as with a dump next to the configuration files, is taken from that one. */
	private static List<Piece> pieces(List<DrbdSource> sources) {
		Map<String, DrbdSource> owners = new HashMap<>();
		return sources.stream().flatMap(s -> s.read().tree().stream().map(t -> new Piece(s, t)))
				.filter(p -> !(p.tree instanceof Section section) || owners.computeIfAbsent(section.name(), name -> p.source) == p.source).toList();
	}

	private void piece(Piece piece, Map<ResourceToDesign, Piece> resources) {
		if (piece.is("global")) {
			new OptionsToDesign(draft, piece.source, dialect).section(drbd, (Section) piece.tree);
		} else if (piece.is("common")) {
			common(piece.source, (Section) piece.tree);
		} else if (piece.tree instanceof Section section && section.key().equals("resource")) {
			ResourceToDesign resource = new ResourceToDesign(new OptionsToDesign(draft, piece.source, dialect), section);
			resource.obstacle().ifPresentOrElse(why -> giveUp(piece, why), () -> resources.put(resource, piece));
		} else if (piece.tree instanceof DrbdFileTree.Stray || piece.source.isInclude(piece.tree)) {
			draft.comment(drbd, piece.source.comments(piece.tree));
		} else {
			raw.add(piece);
		}
	}

	private void common(DrbdSource source, Section common) {
		OptionsToDesign options = new OptionsToDesign(draft, source, dialect);
		List<String> known = dialect.sections();
		draft.comment(drbd, source.comments(common));
		for (DrbdFileTree piece : common.body()) {
			if (piece instanceof Section section && known.contains(section.name())) {
				options.section(drbd, section);
			} else if (piece instanceof Entry entry && entry.key().equals("protocol") && OptionsToDesign.isPlain(entry)) {
				options.entry(drbd, entry);
			} else {
				options.raw(draft.design(), Optional.of("common"), piece);
			}
		}
	}

	/** The design must not add a default that the files lack, and need not repeat one that they have. */
	private void defaults() {
		Replication replication = draft.effective().replication();
		replication.globals().stream().filter(o -> o.name().equals("usage-count")).forEach(o -> compareWithDefault(o.name(), o.text()));
		compareWithDefault("protocol", replication.protocol().orElseThrow());
		replication.common().find("disk", "fencing").ifPresent(o -> compareWithDefault(o.name(), o.text()));
		dialect.handlers().forEach(name -> replication.common().find("handlers", name).ifPresent(o -> compareWithDefault(name, o.text())));
	}

	private void compareWithDefault(String option, Effective<String> value) {
		if (!value.isSet()) {
			DrbdDefaults.leaveOut(drbd, option);
		} else if (value.origin().element() instanceof Setting setting && draft.comments(setting).isEmpty() && Replication.passedThrough(drbd).stream().noneMatch(o -> o.name().equals(option))
				&& draft.effective().replication().defaultHandler(option)
						.or(() -> Stacks.catalog(drbd).spec((Block) setting.eContainer(), option).flatMap(SettingSpec::defaultText)).equals(Optional.of(value.value()))) {
			EcoreUtil.remove(setting);
		}
	}

	private void resources(Map<ResourceToDesign, Piece> resources) {
		DrbdHosts hosts = new DrbdHosts(draft);
		resources.keySet().forEach(r -> r.addTo(drbd, hosts));
		Replication replication = draft.effective().replication();
		for (ResourceToDesign differing : resources.keySet().stream().filter(r -> !r.comesBack(replication)).toList()) {
			EcoreUtil.remove(differing.resource());
			giveUp(resources.remove(differing), "its hosts differ in a way that the language cannot describe, or a statement is missing or repeated");
		}
		// A remark that every resource repeats came with a template and is about the syntax, not about this cluster.
		Predicate<String> boilerplate = remark -> resources.size() > 2 && resources.keySet().stream().allMatch(r -> r.remarks().contains(remark));
		resources.keySet().forEach(r -> draft.comment(r.resource(), r.remarks().stream().filter(boilerplate.negate()).flatMap(String::lines).toList()));
		DerivedValues derived = new DerivedValues(draft, drbd);
		derived.shortenResources();
		derived.markNetwork();
		RaceWinnerImport.shorten(draft, drbd);
	}

	private void giveUp(Piece piece, String why) {
		String name = DrbdFileTree.text(piece.tree.words());
		draft.note(piece.source.file(), piece.tree.offset(), piece.tree.key().length(), ImportNote.Kind.KEPT_RAW, name + " is kept as raw text: " + why);
		raw.add(piece);
	}

	/** Raw text is appended to a generated file; a file with nothing else in it is kept whole. */
	private void keepRaw() {
		List<String> generated = paths.all();
		Set<String> whole = new HashSet<>();
		for (Piece piece : raw) {
			if (generated.contains(piece.source.path())) {
				new OptionsToDesign(draft, piece.source, dialect).raw(draft.design(), Optional.empty(), piece.tree);
			} else if (whole.add(piece.source.path())) {
				draft.whole(draft.design(), piece.source.path(), piece.source.file());
			}
		}
	}

	private void keepBroken(DrbdSource source, boolean pathIsFree) {
		ReadError error = source.read().errors().get(0);
		ImportNote.Kind kind = pathIsFree ? ImportNote.Kind.KEPT_RAW : ImportNote.Kind.LEFT_OUT;
		draft.note(source.file(), error.place().offset(), error.place().length(), kind, "syntax error: " + error.message());
		if (pathIsFree) {
			draft.whole(draft.design(), source.path(), source.file());
		}
	}
}
