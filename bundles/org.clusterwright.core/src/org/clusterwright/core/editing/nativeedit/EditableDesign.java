package org.clusterwright.core.editing.nativeedit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.editing.nativeedit.NativeEdit.Offer;
import org.clusterwright.core.editing.nativeedit.NativeEdit.OfferKind;
import org.clusterwright.core.editing.nativeedit.NativeEdit.OtherFile;
import org.clusterwright.core.editing.nativeedit.NativeEdit.Proposal;
import org.clusterwright.core.editing.nativeedit.NativeEdit.Refused;
import org.clusterwright.core.editing.nativeedit.NativeEdit.Unchanged;
import org.clusterwright.core.output.diff.TextLines;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.edits.FileEditors;
import org.clusterwright.formats.lines.PlacedLines;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.stack.Stacks;

/**
 * One state of a design's text, of which generated files are edited. An edit is led back by the file's trace, applied to the text, and believed only
 * when the file is generated anew as it was edited. If it only means the same, the edit is an offer; otherwise it is refused with a reason. For one thread.
 */
public final class EditableDesign {
	/** No edit adds more than this. */
	private static final int LONGEST = 200_000;
	private static final int MOST_ADDED_LINES = 1_000;

	private final ClusterLanguage language;
	private final String text;
	private final ParsedDesign parsed;
	private final Optional<EffectiveCluster> effective;
	private final Optional<Plan> plan;
	private final Map<String, EditableFormat> editors = new HashMap<>();
	/** The errors that keep a design, as it is or as it would become, from being edited this way. */
	private final Predicate<Finding> isObstacle;
	private BooleanSupplier isCanceled = () -> false;
	private boolean isExact;
	private boolean keepsLines;
	/** Whether the files are as their formats write them, without anchored raw text. */
	private final boolean isUnplaced;
	private final TriedDesigns tried;

	public EditableDesign(ClusterLanguage language, String text) {
		this(language, text, Finding::isMistake);
	}

	/** For a design of a cluster that runs, with whatever dangers it has. The caller judges those. */
	public static EditableDesign despiteHazards(ClusterLanguage language, String text) {
		return new EditableDesign(language, text, f -> f.isError() && !f.code().isHazard());
	}

	private EditableDesign(ClusterLanguage language, String text, Predicate<Finding> isObstacle) {
		this(language, text, language.validate(text), isObstacle, false, new TriedDesigns(language));
	}

	private EditableDesign(ClusterLanguage language, String text, ParsedDesign parsed, Predicate<Finding> isObstacle,
			boolean isUnplaced, TriedDesigns tried) {
		this.tried = tried;
		this.isUnplaced = isUnplaced;
		this.isObstacle = isObstacle;
		this.language = Objects.requireNonNull(language);
		this.text = Objects.requireNonNull(text);
		this.parsed = parsed;
		this.effective = parsed.root().map(Stacks::effective);
		this.plan = effective.flatMap(e -> plan(e, parsed));
	}

	/** As {@link #propose(String, NativePath, String)} for a text that was edited when the file was {@code base}: what the design has changed in it since is put together with the edit. */
	public NativeEdit propose(String node, NativePath path, String base, String pasted) {
		String edited = withLineFeeds(pasted);
		Optional<String> generated = plan.flatMap(p -> p.tree(node)).flatMap(t -> t.file(path.text())).map(f -> f.content().text());
		if (generated.isEmpty() || generated.get().equals(base)) {
			return propose(node, path, edited);
		}
		return TextLines.merge(base, edited, generated.get()).map(merged -> propose(node, path, merged))
				.orElseGet(() -> refused(Place.START, "A change to the design affects the lines you are editing. Your edits are kept; discard them to see the current file."));
	}

	/** All files that are made here end their lines as Unix does, the last one too; what is typed or pasted otherwise is taken so. */
	private static String withLineFeeds(String text) {
		String lines = text.replace("\r\n", "\n");
		return lines.isEmpty() || lines.endsWith("\n") ? lines : lines + "\n";
	}

	/** What to do in the design so that a node's file becomes {@code pasted}, whatever ends its lines. */
	public NativeEdit propose(String node, NativePath path, String pasted) {
		String edited = withLineFeeds(pasted);
		if (plan.isEmpty()) {
			Optional<Finding> error = parsed.findings().stream().filter(Finding::isMistake).findFirst();
			return new Refused(Place.START, "The design has an error; fix it first: " + error.map(Finding::message).orElse("it cannot be read"), error.map(Finding::place), List.of());
		}
		Optional<NodeTree> tree = plan.get().tree(node);
		Optional<NativeFile> file = tree.flatMap(t -> t.file(path.text()));
		if (file.isEmpty()) {
			return refused(Place.START, "The design no longer generates " + path + " for " + node + ".");
		}
		if (file.get().content().text().equals(edited)) {
			return new Unchanged();
		}
		if (edited.length() > file.get().content().text().length() + LONGEST || edited.lines().count() > file.get().content().text().lines().count() + MOST_ADDED_LINES) {
			return refused(Place.START, "The text is too long for this file.");
		}
		NativeEdit answer = answer(node, file.get(), edited);
		if (!isExact) {
			answer = new SecondTruths(this, TextLines.difference(file.get().content().text(), edited).place()).removedFrom(answer);
		}
		return keepsLines ? new NeedlessStatements(language, this, node, path).removedFrom(answer) : answer;
	}

	private NativeEdit answer(String node, NativeFile file, String edited) {
		if (keepsLines && PlacedLines.fitInto(file) || PlacedLines.without(file) != file) {
			return new LineEdit(language, this, node, file, edited).answer();
		}
		return isExact ? search(node, file, edited, generated -> false)
				: new MeantEdit(language, this, node, file, edited).answer();
	}

	/** For the files of a running cluster, whose IDs must stay, and in which nothing follows from anything else. */
	public EditableDesign exactly() {
		isExact = true;
		return this;
	}

	/** For what a person types: a line that no statement says stays where it is, on all nodes unless it is about one. */
	public EditableDesign keepingLines() {
		keepsLines = true;
		return this;
	}

	/** The caller anchors the raw text anew, so a lost anchor is no obstacle. It is told of all others. */
	EditableDesign withoutPlacedLines(Consumer<Finding> obstacles) {
		EditableDesign unplaced = new EditableDesign(language, text, parsed, finding -> {
			boolean counts = finding.code() != Code.RAW_ANCHOR && isObstacle.test(finding);
			if (counts) {
				obstacles.accept(finding);
			}
			return counts;
		}, true, tried);
		unplaced.isExact = isExact;
		return unplaced.canceledBy(isCanceled);
	}

	/** Once this is true, proposing ends with a {@link CancellationException}. */
	public EditableDesign canceledBy(BooleanSupplier canceled) {
		isCanceled = canceled;
		return this;
	}

	void checkCanceled() {
		if (isCanceled.getAsBoolean()) {
			throw new CancellationException();
		}
	}

	EditableDesign with(String other) {
		return new EditableDesign(language, other, validate(other), isObstacle, isUnplaced, tried).canceledBy(isCanceled);
	}

	/** Of another text. Nobody may change its model. */
	ParsedDesign validate(String other) {
		return tried.validate(other);
	}

	List<NodeTree> trees() {
		return plan.orElseThrow().trees();
	}

	ParsedDesign parsed() {
		return parsed;
	}

	EffectiveCluster cluster() {
		return effective.orElseThrow();
	}

	/** Unlike its name, a node's position outlasts a rename. */
	int position(String node) {
		return plan.orElseThrow().trees().indexOf(plan.get().tree(node).orElseThrow());
	}

	/** Empty if the design has errors, or does not generate it. */
	public Optional<NativeFile> file(String node, NativePath path) {
		return plan.flatMap(p -> p.tree(node)).flatMap(tree -> tree.file(path.text()));
	}

	Optional<NativeFile> fileAt(int position, NativePath path) {
		return plan.flatMap(p -> fileAt(p, position, path));
	}

	private static Optional<NativeFile> fileAt(Plan plan, int position, NativePath path) {
		return plan.trees().stream().limit(position + 1).reduce((a, b) -> b).flatMap(t -> t.file(path.text()));
	}

	boolean hasTheFilesOf(EditableDesign other) {
		return plan.filter(own -> ChangedFiles.between(other.plan.orElseThrow(), own).isEmpty()).isPresent();
	}

	/** Makes the whole plan anew. Empty if the design has errors, or lacks the file. */
	Optional<Offer> offer(OfferKind kind, Attempt.Made attempt, String node, NativePath path) {
		ParsedDesign design = attempt.design();
		Set<String> known = parsed.findings().stream().map(EditableDesign::identity).collect(Collectors.toSet());
		List<Finding> fresh = design.findings().stream().filter(f -> !known.contains(identity(f))).toList();
		String name = plan.orElseThrow().tree(node).orElseThrow().name();
		return design.root().flatMap(r -> plan(Stacks.effective(r), design)).flatMap(after -> fileAt(after, position(node), path).map(file -> {
			List<OtherFile> others = ChangedFiles.between(plan.get(), after).stream().filter(o -> !o.node().equals(name) || !o.path().equals(path.text())).toList();
			return new Offer(kind, new Proposal(TextLines.replacements(text, design.text(), attempt.replacements()), design.text(), attempt.changes(), others, fresh), file.content().text());
		}));
	}

	/** By the format's rules or the file's trace. @param meansTheEdit whether another text is as good as the edited one */
	NativeEdit search(String node, NativeFile file, String edited, Predicate<String> meansTheEdit) {
		checkCanceled();
		Optional<NodeTree> tree = plan.orElseThrow().tree(node);
		NativePath path = file.path();
		EffectiveCluster cluster = effective.orElseThrow();
		EditableFormat format = editors.computeIfAbsent(node + path, k -> FileEditors.of(NativeFormats.of(cluster.stack()), cluster, tree.get().name(), path));
		List<NativeChange> changes = format.changes(cluster, tree.get().node(), file, edited);
		String before = file.content().text();
		Search search = new Search(tree.get().name(), path, edited, changes, new ReverseSearch(language, this::validate, format, text, tree.get().name(), path, before, edited, changes, isObstacle, meansTheEdit));
		NativeEdit result = search.result();
		return result instanceof Refused refused && refused.offers().stream().noneMatch(o -> o.kind() == OfferKind.RAW) ? withCommentsAtTheEnd(refused, format, tree.get(), file, edited) : result;
	}

	/** A comment of the author's own, wherever it was put, can be kept as raw text behind the file's lines. */
	private NativeEdit withCommentsAtTheEnd(Refused refused, EditableFormat format, NodeTree tree, NativeFile file, String edited) {
		Set<String> known = file.content().text().lines().collect(Collectors.toSet());
		StringBuilder lines = new StringBuilder();
		StringBuilder comments = new StringBuilder();
		edited.lines().forEach(l -> (l.strip().startsWith("#") && !known.contains(l) ? comments : lines).append(l).append('\n'));
		String moved = lines.toString() + comments;
		if (comments.isEmpty() || moved.equals(edited)) {
			return refused;
		}
		List<NativeChange> changes = format.changes(effective.orElseThrow(), tree.node(), file, moved);
		ReverseSearch attempts = new ReverseSearch(language, this::validate, format, text, tree.name(), file.path(), file.content().text(), moved, changes, isObstacle, generated -> false);
		Optional<Proposal> kept = attempts.run(ChangeSelection.RAW) instanceof Attempt.Made made ? new Search(tree.name(), file.path(), moved, changes, attempts).proposal(made, moved) : Optional.empty();
		List<Offer> offers = new ArrayList<>(refused.offers());
		kept.ifPresent(p -> offers.add(new Offer(OfferKind.RAW, p, moved)));
		return new Refused(refused.place(), refused.reason(), refused.design(), offers);
	}

	private static Refused refused(Place place, String reason) {
		return new Refused(place, reason, Optional.empty(), List.of());
	}

	private Optional<Plan> plan(EffectiveCluster cluster, ParsedDesign design) {
		return isUnplaced ? planAnew(cluster, design) : tried.plan(design, () -> planAnew(cluster, design));
	}

	private Optional<Plan> planAnew(EffectiveCluster cluster, ParsedDesign design) {
		return new Planner().plan(cluster, design.findings().stream().filter(isObstacle).toList()) instanceof Plan p
				? Optional.of(isUnplaced ? unplaced(p) : p) : Optional.empty();
	}

	private static Plan unplaced(Plan plan) {
		return new Plan(plan.cluster(), plan.trees().stream()
				.map(tree -> new NodeTree(tree.node(), tree.files().stream().map(PlacedLines::without).toList())).toList());
	}

	/** The search for an edit that holds the law: the best ways first, then others, then those that are only offered. */
	private final class Search {
		private final String node;
		private final NativePath path;
		private final String edited;
		private final List<NativeChange> changes;
		private final ReverseSearch attempts;

		Search(String node, NativePath path, String edited, List<NativeChange> changes, ReverseSearch attempts) {
			this.node = node;
			this.path = path;
			this.edited = edited;
			this.changes = changes;
			this.attempts = attempts;
		}

		NativeEdit result() {
			int ranks = changes.stream().mapToInt(c -> ChangeSelection.all(c, Reach.HERE).size()).max().orElse(0);
			Attempt.Failed reason = null;
			Attempt.Respelled respelled = null;
			for (int i = 0; i < ranks; i++) {
				checkCanceled();
				switch (attempts.run(ChangeSelection.here(i))) {
					case Attempt.Made made -> {
						Optional<Proposal> proposal = proposal(made, edited);
						if (proposal.isPresent()) {
							return proposal.get();
						}
					}
					case Attempt.Respelled other -> {
						respelled = respelled == null ? other : respelled;
						reason = reason == null ? new Attempt.Failed(other.place(), other.reason(), Optional.empty()) : reason;
					}
					case Attempt.Failed failed -> reason = reason == null ? failed : reason;
				}
			}
			List<Offer> offers = new ArrayList<>();
			if (respelled != null) {
				String text = respelled.text();
				proposal(respelled.made(), text).ifPresent(p -> offers.add(new Offer(OfferKind.RESPELLED, p, text)));
			}
			if (has(Reach.WIDER)) {
				Attempt attempt = attempts.run(ChangeSelection.WIDER);
				String text = attempt instanceof Attempt.Respelled other ? other.text() : edited;
				Optional<Proposal> wider = made(attempt).flatMap(m -> proposal(m, text));
				if (text.equals(edited) && wider.filter(p -> p.others().isEmpty()).isPresent()) {
					return wider.get();
				}
				wider.ifPresent(p -> offers.add(new Offer(OfferKind.WIDER, p, text)));
			}
			if (has(Reach.RAW)) {
				Stream.of(ChangeSelection.PARTLY_RAW, ChangeSelection.RAW).map(attempts::run).flatMap(a -> a instanceof Attempt.Made made ? proposal(made, edited).stream() : Stream.empty()).findFirst()
						.ifPresent(p -> offers.add(new Offer(OfferKind.RAW, p, edited)));
				// Raw text has a fixed place in the file, which may not be where it was typed.
				for (ChangeSelection selection : List.of(ChangeSelection.PARTLY_RAW, ChangeSelection.RAW)) {
					if (offers.isEmpty() && attempts.run(selection) instanceof Attempt.Respelled moved) {
						proposal(moved.made(), moved.text()).ifPresent(p -> offers.add(new Offer(OfferKind.RESPELLED, p, moved.text())));
					}
				}
			}
			if (reason == null) {
				reason = changes.isEmpty() ? new Attempt.Failed(Place.START, "This edit does not change any setting.", Optional.empty())
						: attempts.refused(changes.stream().filter(c -> !c.spelling()).findFirst().orElse(changes.getFirst()));
			}
			return new Refused(reason.place(), reason.reason(), reason.design(), offers);
		}

		private static Optional<Attempt.Made> made(Attempt attempt) {
			return switch (attempt) {
				case Attempt.Made made -> Optional.of(made);
				case Attempt.Respelled respelled -> Optional.of(respelled.made());
				case Attempt.Failed failed -> Optional.empty();
			};
		}

		private boolean has(Reach reach) {
			return changes.stream().anyMatch(c -> !ChangeSelection.all(c, reach).isEmpty());
		}

		/** Believes an attempt only after the whole plan was made anew and the file in it is the wanted text. */
		private Optional<Proposal> proposal(Attempt.Made attempt, String wanted) {
			checkCanceled();
			return offer(OfferKind.RESPELLED, attempt, node, path).filter(o -> o.text().equals(wanted)).map(Offer::proposal);
		}
	}

	private static String identity(Finding finding) {
		return finding.code() + " " + finding.args();
	}
}
