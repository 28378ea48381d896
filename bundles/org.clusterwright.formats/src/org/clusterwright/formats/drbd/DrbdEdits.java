package org.clusterwright.formats.drbd;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.NativeDiff;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.RawRegions;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.DrbdLayout;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.findings.Place;
import org.eclipse.emf.ecore.EObject;

/** One edit of a DRBD file. The file is the same on every node, so a change applies to all of them. */
final class DrbdEdits {
	private final EffectiveCluster cluster;
	private final Drbd drbd;
	/** The last resource in the file, at whose end raw text can go. */
	private final Optional<ReplicatedResource> last;
	private final NativeFile file;
	private final Lines places;
	private final DrbdLines before;
	private final DrbdLines now;
	private final RawRegions raw;
	private final Map<String, DrbdToDesign> resources = new HashMap<>();
	private final String bodyEnd;

	DrbdEdits(EffectiveCluster cluster, Drbd drbd, NativeFile file, String edited) {
		this.cluster = cluster;
		this.drbd = drbd;
		this.file = file;
		this.places = new Lines(edited);
		this.before = new DrbdLines(file.content().text());
		this.now = new DrbdLines(edited);
		this.raw = new RawRegions(file.content(), before.lines());
		List<ReplicatedResource> inside = cluster.replication().resources().stream().filter(r -> r.file().equals(file.path().text())).toList();
		for (ReplicatedResource resource : inside) {
			Optional<String> port = now.portOfAll(section(resource), resource.hosts().stream().map(h -> "on " + h.name().value()).toList());
			resources.put(section(resource), new DrbdToDesign(cluster, resource, file.content(), port));
		}
		this.last = inside.reversed().stream().findFirst();
		this.bodyEnd = DrbdLines.key(last.map(DrbdEdits::section).stream().toList(), "}");
	}

	private static String section(ReplicatedResource resource) {
		return "resource " + resource.name().value();
	}

	private StatementEdits ways(DrbdLines.Statement statement) {
		return statement.sections().stream().findFirst().<StatementEdits>map(resources::get).orElseGet(() -> new CommonEdits(cluster, drbd, file.content()));
	}

	List<NativeChange> changes() {
		if (!now.errors().isEmpty()) {
			var first = now.errors().get(0);
			return List.of(change(first.place(), List.of(), "Syntax error: " + first.message() + ".", Optional.empty()));
		}
		List<NativeDiff> differences = NativeDiff.of(before.lines(), now.lines(), (b, a) -> b.key().endsWith("/{") && a.key().endsWith("/{"), l -> l.key().equals(bodyEnd) || raw.of(l).isPresent());
		List<NativeChange> changes = new ArrayList<>();
		for (NativeDiff difference : differences) {
			changes.add(raw.way(difference).map(w -> change(difference.place(places), List.of(w), "The raw block cannot be changed this way.", Optional.empty()))
					.orElseGet(() -> change(difference, differences)));
		}
		return changes;
	}

	private NativeChange change(NativeDiff difference, List<NativeDiff> all) {
		Place place = difference.place(places);
		return switch (difference) {
			case NativeDiff.Changed c -> changed(place, c);
			case NativeDiff.Removed r -> removed(place, r.before(), all);
			case NativeDiff.Added a -> added(place, a, all);
		};
	}

	private NativeChange changed(Place place, NativeDiff.Changed change) {
		Optional<DrbdLines.Statement> was = before.statement(change.before());
		Optional<DrbdLines.Statement> is = now.statement(change.after());
		Origin origin = origin(change.before());
		if (was.isEmpty() || is.isEmpty()) {
			return bare(change.before()).equals(bare(change.after())) ? spelling(place, change.before())
					: labelled(origin).map(r -> label(place, change.after(), r)).orElseGet(() -> form(place, change.before()));
		}
		if (was.get().values().equals(is.get().values())) {
			return bare(change.before()).equals(bare(change.after())) ? spelling(place, change.before())
					: change(place, List.of(), "The design cannot store a comment after a statement.", Optional.empty());
		}
		return attempt(place, origin, was.get().key() + " cannot be changed this way: ", () -> ways(was.get()).change(was.get(), is.get().values()),
				"The design cannot express this value of " + was.get().key() + ".");
	}

	private NativeChange removed(Place place, NativeLine line, List<NativeDiff> all) {
		Optional<DrbdLines.Statement> was = before.statement(line);
		if (DrbdComments.explainsAnOption(line.source().replaceFirst("#", "").strip())) {
			return NativeChange.spelling(place, "This comment is generated with the option below it.");
		}
		if (was.isEmpty()) {
			return line.source().isBlank() || isSection(line) && (now.hasSection(line.key()) || isOfOptions(line)) ? spelling(place, line) : form(place, line);
		}
		if (now.says(was.get())) {
			return NativeChange.spelling(place, "Each statement in a section must be on its own line.");
		}
		Optional<NativeLine> elsewhere = all.stream().filter(d -> d instanceof NativeDiff.Added a && a.after().key().equals(line.key())).map(d -> ((NativeDiff.Added) d).after()).findFirst();
		if (elsewhere.isPresent()) {
			return moved(place, was.get().key(), line, elsewhere.get());
		}
		Origin origin = origin(line);
		return attempt(place, origin, was.get().key() + " cannot be removed: ", () -> ways(was.get()).remove(was.get(), origin),
				was.get().key() + " is always in the file: " + why(origin) + ".");
	}

	private NativeChange added(Place place, NativeDiff.Added added, List<NativeDiff> all) {
		Optional<DrbdLines.Statement> is = now.statement(added.after());
		NativeLine line = added.after();
		Optional<NativeLine> elsewhere = all.stream().filter(d -> d instanceof NativeDiff.Removed r && r.before().key().equals(line.key())).map(d -> ((NativeDiff.Removed) d).before()).findFirst();
		if (is.isPresent() && elsewhere.isPresent()) {
			return moved(place, is.get().key(), elsewhere.get(), line);
		}
		if (is.isPresent() && (!is.get().sections().isEmpty() || before.says(is.get())) && before.lines().stream().anyMatch(l -> l.key().equals(line.key()))) {
			return change(place, List.of(), is.get().key() + " appears twice. Change the first line instead.", Optional.empty());
		}
		List<DrbdLines.Statement> inner = now.inner(line);
		if (is.isEmpty() && isSection(line) && (inner.isEmpty() ? before.hasSection(line.key()) : inner.stream().allMatch(before::says))) {
			return NativeChange.spelling(place, "Sections cannot be moved or reformatted; their layout is fixed.");
		}
		List<DesignChange> found = new ArrayList<>(oneLine(inner));
		String refusal = is.isEmpty() ? "Your own comments, blank lines and sections can only go at the end of the resource or file, as a raw block."
				: "The design cannot express " + is.get().key() + " here.";
		if (is.filter(s -> s.key().equals("hosts") && s.sections().contains("connection-mesh")).isPresent()) {
			cluster.replication().resources().stream().filter(r -> is.get().sections().contains(section(r))).map(ReplicatedResource::design).forEach(r -> found.add(
					new DesignChange(Reach.HERE, DesignWords.title(r) + ": layout mesh", () -> Parameters.set(r, DrbdLayout.KEY, Stream.concat(
							Settings.list(r, DrbdLayout.KEY).stream().map(Effective::value), Stream.of(DrbdLayout.MESH.word())).distinct().map(Parameters::text).toList()))));
		} else if (is.isPresent()) {
			try {
				found.addAll(ways(is.get()).add(is.get(), behind(line)));
			} catch (IllegalArgumentException e) {
				refusal = is.get().key() + " cannot be added: " + e.getMessage() + ".";
			}
		}
		if (added.last()) {
			found.add(raw(added));
		}
		return new NativeChange(place, found, refusal, Optional.of(last.<EObject>map(ReplicatedResource::design).orElse(drbd)), line.source().isBlank());
	}

	/** Such a section goes with its last option. */
	private boolean isOfOptions(NativeLine line) {
		return cluster.replication().dialect().sections().stream().anyMatch(name -> line.key().matches(".*/" + name + "/[{}]"));
	}

	private static boolean isSection(NativeLine line) {
		return line.key().endsWith("/{") || line.key().endsWith("/}");
	}

	/** A section on one line is all that is in it. */
	private List<DesignChange> oneLine(List<DrbdLines.Statement> statements) {
		List<DesignChange> all = new ArrayList<>();
		for (DrbdLines.Statement statement : statements) {
			try {
				Optional<DesignChange> way = ways(statement).add(statement, Optional::empty).stream().findFirst();
				if (way.isEmpty()) {
					return List.of();
				}
				all.add(way.get());
			} catch (IllegalArgumentException e) {
				return List.of();
			}
		}
		return all.isEmpty() ? List.of() : List.of(DrbdToDesign.all(all));
	}

	/** What the design says the statement above a new line with: one of the design already, or one that is new too. */
	private Supplier<Optional<Statement>> behind(NativeLine line) {
		List<NativeLine> lines = now.lines();
		int at = lines.indexOf(line);
		String above = at <= 0 ? "" : lines.get(at - 1).key();
		Optional<Statement> written = before.lines().stream().filter(l -> l.key().equals(above) && before.statement(l).isPresent()).findFirst().map(this::origin)
				.filter(o -> o.element() instanceof Statement).map(o -> (Statement) o.element());
		return () -> written.or(() -> resources.values().stream().flatMap(r -> r.made(above).stream()).findFirst());
	}

	/** Before the last brace the text is the resource's, behind it the file's. */
	private DesignChange raw(NativeDiff.Added added) {
		NativeLine line = added.after();
		Optional<ReplicatedResource> inside = last.filter(
				resource -> added.previous().filter(p -> p.key().equals(bodyEnd) || raw.of(p).filter(r -> r.eContainer() != resource.design()).isPresent()).isEmpty());
		Block owner = inside.<Block>map(ReplicatedResource::design).orElse(cluster.design());
		String text = line.source().endsWith("\n") ? line.source() : line.source() + "\n";
		return new DesignChange(Reach.RAW, inside.map(DrbdEdits::section).orElse("cluster") + ": keep \u201c" + line.shown() + "\u201d as raw text of " + file.path(),
				() -> Parameters.append(owner, file.path().text(), text));
	}

	private Optional<ReplicatedResource> labelled(Origin origin) {
		return cluster.replication().resources().stream().filter(r -> r.label().origin().equals(origin)).findFirst();
	}

	private static NativeChange label(Place place, NativeLine line, ReplicatedResource resource) {
		String text = line.source().strip();
		if (!text.startsWith("#") || text.substring(1).isBlank()) {
			return change(place, List.of(), "The first line must be \u201c# \u201d followed by the resource's label.", Optional.of(resource.design()));
		}
		String label = text.substring(1).strip();
		return change(place, List.of(new DesignChange(Reach.HERE, "resource " + resource.name().value() + ": label \u201c" + label + "\u201d", () -> resource.design().setLabel(label))),
				"The resource's label cannot be changed this way.", Optional.of(resource.design()));
	}

	private NativeChange form(Place place, NativeLine line) {
		String refusal = line.key().endsWith("{") || line.key().endsWith("}")
				? "The section at \u201c" + line.shown() + "\u201d is generated. It cannot be renamed here, and it remains as long as it has any settings."
				: "The line \u201c" + line.shown() + "\u201d is always generated and cannot be changed.";
		return change(place, List.of(), refusal, Optional.of(origin(line).element()));
	}

	private static NativeChange attempt(Place place, Origin origin, String cannot, Supplier<List<DesignChange>> make, String otherwise) {
		try {
			return change(place, make.get(), otherwise, Optional.of(origin.element()));
		} catch (IllegalArgumentException e) {
			return change(place, List.of(), cannot + e.getMessage() + ".", Optional.of(origin.element()));
		}
	}

	private static String why(Origin origin) {
		return switch (origin) {
			case Origin.Set s -> "it is set in " + DesignWords.title(s.element());
			case Origin.Derived d -> "it is derived from " + d.rule();
			case Origin.Default d -> d.source();
		};
	}

	private static NativeChange moved(Place place, String key, NativeLine was, NativeLine is) {
		String refusal = key + " cannot be moved; the order of the lines is fixed.";
		return new NativeChange(place, List.of(), refusal, Optional.empty(), bare(was).equals(bare(is)));
	}

	private static NativeChange spelling(Place place, NativeLine line) {
		return NativeChange.spelling(place, line.source().isBlank() ? "Blank lines are generated and cannot be changed."
				: "Only the formatting changed. This line is always written as \u201c" + line.shown() + "\u201d.");
	}

	private static String bare(NativeLine line) {
		return line.source().replaceAll("[\\s\"]+", " ").replace(" ;", ";").strip();
	}

	/** What made the value of a line; what made the line where it has none. */
	private Origin origin(NativeLine line) {
		int at = before.statement(line).filter(s -> !s.words().isEmpty()).map(s -> s.words().get(0).offset()).orElse(line.offset());
		return file.content().originAt(at).orElseThrow();
	}

	private static NativeChange change(Place place, List<DesignChange> ways, String refusal, Optional<EObject> element) {
		return NativeChange.of(place, ways, refusal, element);
	}
}
