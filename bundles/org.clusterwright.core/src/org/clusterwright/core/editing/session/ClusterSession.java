package org.clusterwright.core.editing.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.clusterwright.core.output.diff.PlanChange;
import org.clusterwright.core.output.plan.ParallelTask;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.core.output.plan.Planning;
import org.clusterwright.core.output.trace.TraceIndex;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.edit.AffectedSpace;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.jface.text.DocumentEvent;
import org.eclipse.jface.text.IDocument;
import org.eclipse.jface.text.IDocumentExtension4;
import org.eclipse.jface.text.IDocumentListener;

/**
 * One open design: watches its document and publishes a snapshot of all that follows from the text, a moment after the last keystroke. The text is
 * the only state; snapshots are replaced, never changed. Made, asked and closed on the UI thread, where listeners are called too.
 */
public final class ClusterSession implements AutoCloseable {
	/** How long after the last change a snapshot is held back, in milliseconds: longer than between two keystrokes, shorter than a wait. */
	public static final long PAUSE = 120;
	/** When the work on it begins, so that the pause is not spent idle. By then the key has been painted. */
	public static final long HEAD_START = 10;
	/** Above so many characters, only the first of several quick keys gets it: parsing after each would stall typing. */
	private static final int SMALL = 16_000;

	/** A state of the text to be read. */
	private record Request(long stamp, String text) {
	}

	/** A change that is being worked out. Two of the same functions are two edits, so this is no record. */
	private static final class Edit {
		private final Function<String, EditResult> change;
		private final Consumer<EditResult> done;

		Edit(Function<String, EditResult> change, Consumer<EditResult> done) {
			this.change = Objects.requireNonNull(change);
			this.done = Objects.requireNonNull(done);
		}

		Function<String, EditResult> change() {
			return change;
		}

		Consumer<EditResult> done() {
			return done;
		}
	}

	private final IDocument document;
	/** Asked in the background only: making the language takes a second. */
	private final Supplier<ClusterLanguage> language;
	private final Planner planner;
	private final PlanCheck check;
	private final Background background;
	private final Executor ui;
	private final Consumer<RuntimeException> failures;
	private final IDocumentListener watch = new Watch();
	/** In the order they were asked for; touched on the UI thread only. */
	private final List<Edit> edits = new ArrayList<>();
	private Predicate<List<AffectedSpace>> consent = affected -> true;
	private final List<Consumer<ClusterSnapshot>> listeners = new CopyOnWriteArrayList<>();
	/** The newest state of the text; null when the session is closed. Work for any other request is stale. */
	private volatile Request latest;
	private volatile Request answered;
	private Predicate<Finding> shown = finding -> true;
	private ClusterSnapshot current;
	private ClusterSnapshot lastReadable;
	private volatile ClusterSnapshot lastPlanned;

	/**
	 * @param check says more of a design that has a plan
	 * @param failures is told, on the UI thread, of a programming error met in the background; the session goes on
	 */
	public ClusterSession(IDocument document, Supplier<ClusterLanguage> language, Planner planner, PlanCheck check, Background background, Executor ui, Consumer<RuntimeException> failures) {
		this.document = Objects.requireNonNull(document);
		this.language = Objects.requireNonNull(language);
		this.planner = Objects.requireNonNull(planner);
		this.check = Objects.requireNonNull(check);
		this.background = Objects.requireNonNull(background);
		this.ui = Objects.requireNonNull(ui);
		this.failures = Objects.requireNonNull(failures);
		document.addDocumentListener(watch);
		request(0);
	}

	public void addListener(Consumer<ClusterSnapshot> listener) {
		listeners.add(Objects.requireNonNull(listener));
	}

	public void removeListener(Consumer<ClusterSnapshot> listener) {
		listeners.remove(listener);
	}

	/** Asks, on the UI thread, before an edit moves or shrinks storage that it does not name; where the answer is no, nothing is edited. */
	public void askBeforeAffecting(Predicate<List<AffectedSpace>> question) {
		consent = Objects.requireNonNull(question);
	}

	/** Leaves the findings that fail the test out of later snapshots. */
	public void showOnly(Predicate<Finding> test) {
		shown = Objects.requireNonNull(test);
	}

	/** The newest snapshot; it may be older than the text. Absent until the first is there. */
	public Optional<ClusterSnapshot> current() {
		return Optional.ofNullable(current);
	}

	/** The newest snapshot of a text without syntax errors: what to show, greyed, while the author is in the middle of a word. */
	public Optional<ClusterSnapshot> lastReadable() {
		return Optional.ofNullable(lastReadable);
	}

	/** The newest snapshot that has a plan. */
	public Optional<ClusterSnapshot> lastPlanned() {
		return Optional.ofNullable(lastPlanned);
	}

	/** Reads the text again: what is checked beside it has changed. */
	public void refresh() {
		if (latest != null) {
			request(0);
		}
	}

	/** Whether a newer snapshot is on its way, so that work on the present one would be wasted. For any thread. */
	public boolean isBehind() {
		Request request = latest;
		return request != null && request != answered;
	}

	/** Whether a snapshot still speaks of the text as it is now. */
	public boolean isUpToDate(ClusterSnapshot snapshot) {
		// Results that arrive after closing would be shown on whatever text the editor has by then.
		return latest != null && snapshot.stamp() == stamp();
	}

	/**
	 * Changes the model and writes the change into the text as the smallest edit, undone in one step. The edit is worked out in the background, on a
	 * model of its own, and again when the text changed meanwhile; {@code change} may thus run several times and must find its elements by name.
	 *
	 * @param done is told the result on the UI thread, after the text changed
	 */
	public void edit(Consumer<Cluster> change, Consumer<EditResult> done) {
		rewrite(text -> new ClusterEditor(language.get()).edit(text, change), done);
	}

	/** As {@link #edit}, for a change that works out its text edits itself. */
	public void rewrite(Function<String, EditResult> change, Consumer<EditResult> done) {
		Edit edit = new Edit(change, done);
		edits.add(edit);
		compute(edit);
	}

	/** Works out something about the text in the background, and again when the text changed meanwhile; {@code done} is told on the UI thread. */
	public <T> void ask(Function<String, T> question, Consumer<T> done) {
		Request request = new Request(stamp(), document.get());
		background.after(0, () -> {
			try {
				T answer = question.apply(request.text());
				ui.execute(() -> {
					if (latest == null) {
						return;
					}
					if (request.stamp() == stamp()) {
						done.accept(answer);
					} else {
						ask(question, done);
					}
				});
			} catch (RuntimeException e) {
				// The boundary of the background job.
				ui.execute(() -> failures.accept(e));
			}
		});
	}

	/** Makes the edits that are still being worked out, here and now: before the text is saved. */
	public void finishEdits() {
		for (Edit edit : List.copyOf(edits)) {
			if (edits.contains(edit) && latest != null) {
				apply(edit, edit.change().apply(document.get()));
			}
		}
	}

	private void compute(Edit edit) {
		Request request = new Request(stamp(), document.get());
		background.after(0, () -> {
			try {
				EditResult result = edit.change().apply(request.text());
				ui.execute(() -> finish(request, edit, result));
			} catch (RuntimeException e) {
				// The boundary of the background job.
				ui.execute(() -> {
					edits.remove(edit);
					failures.accept(e);
				});
			}
		});
	}

	private void finish(Request request, Edit edit, EditResult result) {
		if (latest == null || !edits.contains(edit)) {
			return;
		}
		if (request.stamp() != stamp()) {
			compute(edit);
			return;
		}
		apply(edit, result);
	}

	private void apply(Edit edit, EditResult worked) {
		edits.remove(edit);
		EditResult result = worked;
		if (worked instanceof EditResult.Edited edited && !edited.affected().isEmpty()) {
			long asked = stamp();
			result = consent.test(edited.affected()) ? worked : new EditResult.Edited(List.of());
			if (latest == null) {
				return;
			} else if (asked != stamp()) {
				// The text changed behind the question.
				edits.add(edit);
				compute(edit);
				return;
			}
		}
		switch (result) {
			case EditResult.Edited edited -> DocumentEdit.apply(document, edited.replacements());
			case EditResult.Rejected rejected -> {
				// The text stays as it is; the caller shows why.
			}
		}
		edit.done().accept(result);
	}

	@Override
	public void close() {
		document.removeDocumentListener(watch);
		latest = null;
		listeners.clear();
		edits.clear();
	}

	private long stamp() {
		return ((IDocumentExtension4) document).getModificationStamp();
	}

	private void request(long pause) {
		Request request = new Request(stamp(), document.get());
		boolean startsEarly = pause > HEAD_START && (!isBehind() || request.text().length() <= SMALL);
		latest = request;
		ParallelTask<ClusterSnapshot> analysis = ParallelTask.of(() -> analyse(request));
		if (startsEarly) {
			background.after(HEAD_START, () -> {
				if (!isStale(request)) {
					analysis.run();
				}
			});
		}
		background.after(pause, () -> read(request, analysis));
	}

	private boolean isStale(Request request) {
		return latest != request;
	}

	private void read(Request request, ParallelTask<ClusterSnapshot> analysis) {
		if (isStale(request)) {
			return;
		}
		try {
			ClusterSnapshot snapshot = analysis.result();
			boolean readable = snapshot.isReadable();
			if (!isStale(request)) {
				ui.execute(() -> publish(request, snapshot.showing(shown.and(finding -> !isSideEffect(finding, readable)))));
			}
		} catch (RuntimeException e) {
			// The boundary of the background job: a bug in a rule or format must not end the session.
			ui.execute(() -> failures.accept(e));
		}
	}

	/** What a second processor makes of a text while the rules run on it, on effective values of its own. */
	private record Drafted(EffectiveCluster effective, Planning planning, Optional<TraceIndex> traces) {
	}

	private ClusterSnapshot analyse(Request request) {
		ParsedDesign parsed = language.get().parse(request.text());
		ParallelTask<Drafted> draft = ParallelTask.of(() -> drafted(parsed, request));
		if (parsed.isWhole() && !isStale(request)) {
			draft.start();
		}
		ParsedDesign design = language.get().check(parsed, () -> isStale(request));
		if (design.hasMistakes() || design.root().isEmpty() || isStale(request)) {
			return new ClusterSnapshot(request.stamp(), design, design.root().map(Stacks::effective), new Planning.Refused(design.findings()), Optional.empty(), PlanChange.NONE);
		}
		Drafted made = draft.result();
		return switch (made.planning()) {
			case Planning.Refused refused -> new ClusterSnapshot(request.stamp(), design, Optional.of(made.effective()), refused, made.traces(), PlanChange.NONE);
			case Plan plan -> new ClusterSnapshot(request.stamp(), design.with(check.findings(design, made.effective(), plan)), Optional.of(made.effective()), plan, made.traces(), change(plan));
		};
	}

	private Drafted drafted(ParsedDesign parsed, Request request) {
		EffectiveCluster effective = Stacks.effective(parsed.root().orElseThrow());
		Planning planning = planner.plan(effective, List.of(), () -> isStale(request));
		return new Drafted(effective, planning, switch (planning) {
			case Planning.Refused refused -> Optional.empty();
			case Plan plan -> Optional.of(TraceIndex.of(parsed, plan));
		});
	}

	private PlanChange change(Plan plan) {
		ClusterSnapshot before = lastPlanned;
		return before == null ? PlanChange.NONE : before.plan().map(p -> PlanChange.between(p, plan)).orElse(PlanChange.NONE);
	}

	/** When the parser gives up at a half-typed word, every name defined after it seems to be missing. */
	private boolean isSideEffect(Finding finding, boolean readable) {
		return !readable && finding.code() == Code.UNRESOLVED_REFERENCE && lastReadable != null
				&& lastReadable.findings().stream().noneMatch(old -> old.code() == finding.code() && old.args().equals(finding.args()));
	}

	private void publish(Request request, ClusterSnapshot snapshot) {
		if (isStale(request)) {
			return;
		}
		answered = request;
		current = snapshot;
		if (snapshot.isReadable()) {
			lastReadable = snapshot;
		}
		if (snapshot.plan().isPresent()) {
			lastPlanned = snapshot;
		}
		listeners.forEach(l -> l.accept(snapshot));
	}

	private final class Watch implements IDocumentListener {
		@Override
		public void documentAboutToBeChanged(DocumentEvent event) {
			// Only the result matters.
		}

		@Override
		public void documentChanged(DocumentEvent event) {
			request(PAUSE);
		}
	}
}
