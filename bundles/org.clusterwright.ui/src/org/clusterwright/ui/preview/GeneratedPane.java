package org.clusterwright.ui.preview;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.output.diff.PlanChange;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.trace.GeneratedLines;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.EditedDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.design.SelectedRegion;
import org.clusterwright.ui.design.SnapshotFeed;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.ListenerList;
import org.eclipse.jface.dialogs.IPageChangeProvider;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.text.source.SourceViewer;
import org.eclipse.jface.text.source.SourceViewerConfiguration;
import org.eclipse.jface.viewers.ISelectionProvider;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.ui.IWorkbenchPart;
import org.eclipse.ui.IWorkbenchPartSite;
import org.eclipse.ui.texteditor.ITextEditor;

/**
 * The native files that a design makes, node by node, fresh while it is typed; what is selected in the design is marked in them, and what is clicked in them
 * shows in the design. While the design has errors the last good files stay, grey, and a line says why. Beside the design and in the Generated view.
 */
public final class GeneratedPane {
	/** How long the caret must rest before its lines are looked up. */
	private static final int REST = 60;

	/** The data of the file's text that names its pane. */
	static final String WIDGET = "org.clusterwright.pane";

	/** A file that is shown, and what it was made from. */
	public record Shown(FileRef ref, NativeFile file, ClusterSnapshot snapshot) {
	}

	private final Composite pane;
	private final IWorkbenchPartSite site;
	private final FileChooser chooser;
	private final MessageBar message;
	private final Composite files;
	private final PaneTree tree;
	private final NativeText text;
	private final NativeEditing editing;
	private final FileTools fileTools;
	private final CibForm form = new CibForm(this::showSelected);
	private final OriginBar why;
	private final GeneratedLinesLookup lookup;
	private final FileFollower follower;
	private final PaneNeed need;
	private final WrittenFilesWatch disk;
	private final ListenerList<Consumer<Optional<Shown>>> shownListeners = new ListenerList<>();
	private final Consumer<ClusterSnapshot> snapshots = this::changed;
	private final Consumer<ClusterSession> sessions = this::follow;
	private final Runnable moved = this::designMoved;
	private final Runnable drafted = this::drafted;
	private final Runnable rested = this::lookUp;
	private OpenDesign design;
	private ClusterSession session;
	/** The last state with files; null when none are shown. */
	private ClusterSnapshot shown;
	/** The file that is selected in the list, or was last. */
	private GeneratedEntry.File chosen;
	/** Whether it is still selected; the text is empty otherwise. */
	private boolean selected;
	/** Whether the badges were left out of date because nobody could see them. */
	private boolean stale;
	/** Whether the lines that the selection makes are being looked up in new files. */
	private boolean awaitsMade;
	/** Whether the footer explains the cursor of the file, and not the selection of the design. */
	private boolean explainsCursor;
	private FileBadges marks = FileBadges.NONE;

	public GeneratedPane(Composite parent, IWorkbenchPartSite site) {
		this(parent, site, Optional.empty());
	}

	/** @param width empty in a view */
	public GeneratedPane(Composite parent, IWorkbenchPartSite site, Optional<PaneWidth> width) {
		this.site = site;
		pane = new Composite(parent, SWT.NONE);
		pane.setData("org.clusterwright.id", "generated.pane");
		GridLayoutFactory.fillDefaults().spacing(0, 0).applyTo(pane);
		message = new MessageBar(pane);
		files = new Composite(pane, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, true).applyTo(files);
		GridLayoutFactory.fillDefaults().spacing(0, 0).applyTo(files);
		chooser = new FileChooser(files, this, this::showSelected);
		tree = chooser.tree();
		text = new NativeText(files);
		text.widget().setData(WIDGET, this);
		follower = new FileFollower(pane, tree, rested);
		need = new PaneNeed(pane, width);
		chooser.onPick(() -> follower.setChecked(false));
		fileTools = new FileTools(width, text, new FindBar(files, site, text), form, follower);
		chooser.addTools(fileTools.tools());
		EditBar bar = new EditBar(files);
		why = new OriginBar(files, p -> design().ifPresent(e -> e.reveal(p)));
		editing = new NativeEditing(this, bar, text, form);
		PaneKeys.track(text.widget(), PaneKeys.TEXT, site);
		PaneKeys.track(tree.control(), PaneKeys.TREE, site);
		PaneKeys.onUserCaret(text.widget(), this::nativeMoved);
		text.widget().addListener(SWT.MouseDoubleClick, e -> {
			// where one can type, a double click selects a word
			if (!text.widget().getEditable()) {
				openOrigin();
			}
		});
		text.widget().addCaretListener(e -> {
			if (explainsCursor || text.widget().isFocusControl()) {
				explainCursor();
			}
		});
		PaneMenu.addTo(tree.control(), site, PaneMenu.FILES, List.of());
		PaneMenu.addTo(text.widget(), site, PaneMenu.TEXT, fileTools.actions());
		pane.addListener(SWT.Resize, e -> fileTools.showWidth());
		text.widget().addListener(SWT.Paint, e -> {
			if (stale) {
				updateBadges();
			}
		});
		lookup = new GeneratedLinesLookup(pane.getDisplay(), this::showMade);
		disk = new WrittenFilesWatch(pane.getShell(), (export, nodes) -> mark(marks.withDisk(export, nodes)));
		pane.addDisposeListener(e -> close());
	}

	/** The pane of a part: of the Generated view, or beside the design in an editor. */
	public static Optional<GeneratedPane> of(IWorkbenchPart part) {
		return part == null ? Optional.empty() : Optional.ofNullable(part.getAdapter(GeneratedPane.class));
	}

	/** Shows a place in a generated file next to its design, opening the files there if they are closed. */
	public static void reveal(EditedDesign design, FileRef file, Place place) {
		if (design instanceof PaneHost host && !host.isBesideOpen()) {
			host.toggleBeside();
		}
		of(design.part()).ifPresent(pane -> SnapshotFeed.whenChecked(design, snapshot -> {
			if (!pane.pane.isDisposed()) {
				pane.clearFilters();
				pane.select(file);
				if (place.length() > 0 && pane.chosen().equals(Optional.of(file))) {
					pane.reveal(pane.editing.isEdited() ? place : pane.form.place(place));
				}
			}
		}));
	}

	private void clearFilters() {
		chooser.header().clearFilter();
		setOnlyMade(false);
	}

	FileTools fileTools() {
		return fileTools;
	}

	public Composite control() {
		return pane;
	}

	/** The viewer of the file's text. */
	public SourceViewer viewer() {
		return text.viewer();
	}

	/** What the viewer was configured with, its hovers among it. */
	public SourceViewerConfiguration configuration() {
		return text.configuration();
	}

	public Optional<Shown> shown() {
		return shown == null || !selected ? Optional.empty() : tree.contents().file(chosen).map(f -> new Shown(chosen.ref(), f, shown));
	}

	public Optional<OpenDesign> design() {
		return Optional.ofNullable(design);
	}

	/** The design where it is in an editor: else nothing is selected there, and the files are not edited here. */
	Optional<EditedDesign> edited() {
		return design().flatMap(OpenDesign::edited);
	}

	private Optional<SelectedRegion> region() {
		return edited().flatMap(EditedDesign::selectedRegion);
	}

	private List<FileRef> drafts() {
		return edited().map(e -> e.drafts().files()).orElse(List.of());
	}

	/** The plan whose files are shown. */
	public Optional<Plan> plan() {
		return shown == null ? Optional.empty() : shown.plan();
	}

	public Optional<IFile> designFile() {
		return design().flatMap(OpenDesign::file);
	}

	ISelectionProvider tree() {
		return tree.viewer();
	}

	/** Shows the files of a design; null for none. */
	public void show(OpenDesign next) {
		leave();
		design = next;
		showFiles(null);
		message.show(next == null ? Messages.generated_open : Messages.generated_reading);
		disk.use(designFile().orElse(null));
		if (next != null) {
			next.addSessionListener(sessions);
			region().ifPresent(r -> r.addListener(moved));
			edited().ifPresent(e -> e.drafts().addListener(drafted));
		}
	}

	private void leave() {
		if (design != null) {
			design.removeSessionListener(sessions);
			region().ifPresent(r -> r.removeListener(moved));
			edited().ifPresent(e -> e.drafts().removeListener(drafted));
		}
		if (session != null) {
			session.removeListener(snapshots);
			session = null;
		}
		lookup.cancel();
	}

	private void follow(ClusterSession next) {
		if (session != null) {
			session.removeListener(snapshots);
		}
		session = next;
		disk.use(designFile().orElse(null));
		next.addListener(snapshots);
		next.lastPlanned().filter(p -> next.current().filter(c -> c != p).isPresent()).ifPresent(snapshots);
		next.current().ifPresent(snapshots);
	}

	private void changed(ClusterSnapshot snapshot) {
		if (snapshot.plan().isPresent()) {
			showFiles(snapshot);
			message.hide();
		} else {
			setOld(true);
		}
		OpenDesign of = design;
		boolean filesAreOld = shown != null && snapshot.plan().isEmpty();
		snapshot.findings().stream().filter(Finding::isError).findFirst().ifPresent(e -> message.show(e, filesAreOld, () -> of.showProblem(e)));
	}

	private void setOld(boolean old) {
		tree.setOld(old);
		text.setOld(old);
	}

	/** Null shows none. */
	private void showFiles(ClusterSnapshot next) {
		shown = next;
		boolean visible = next != null;
		if (files.isVisible() != visible || ((GridData) files.getLayoutData()).exclude == visible) {
			Controls.show(files, visible);
			files.requestLayout();
		}
		Plan plan = visible ? next.plan().orElseThrow() : null;
		marks = visible ? marks.withEdit(edited().filter(EditedDesign::isTextDirty).isPresent() ? next.change() : PlanChange.NONE).withMade(GeneratedLines.NOTHING).withDrafts(drafts()) : FileBadges.NONE;
		// The marks of the selection follow at once. Clearing them until then would only make them flicker.
		awaitsMade = visible && pane.isVisible() && region().isPresent() && session != null && session.isUpToDate(next);
		tree.show(plan, marks, chosen, !awaitsMade);
		setOld(false);
		showSelected();
		updateBadges();
	}

	/** Badges take a look at every file of every node, so they wait until the pane can be seen. */
	private void updateBadges() {
		stale = !pane.isVisible();
		disk.show(stale ? null : plan().orElse(null));
		lookUp();
	}

	private void showSelected() {
		GeneratedEntry.File before = chosen;
		tree.selected().ifPresent(f -> chosen = f);
		selected = tree.selected().isPresent();
		NativeFile file = shown().map(Shown::file).orElse(null);
		chooser.refresh();
		text.show(form.shown(file, editing.current()), shown == null ? null : shown.trace().orElse(null), editing.isEdited(), editing::document);
		editing.refresh();
		fileTools.finder().refresh();
		text.showChanges(file == null ? List.of() : form.changes(marks.edit().in(chosen.ref())));
		boolean other = before != null && !before.equals(chosen);
		explainsCursor &= !other;
		if (other || !awaitsMade) {
			highlight(other);
		}
		Optional<Shown> now = shown();
		shownListeners.forEach(l -> l.accept(now));
	}

	/** Shows the chosen file anew. */
	void showAgain() {
		showSelected();
	}

	Optional<ClusterSession> session() {
		return Optional.ofNullable(session);
	}

	private void mark(FileBadges next) {
		marks = next;
		tree.mark(next);
		chooser.refresh();
	}

	private void drafted() {
		mark(marks.withDrafts(drafts()));
	}

	private void designMoved() {
		if (!pane.isDisposed()) {
			explainsCursor &= text.widget().isFocusControl();
			need.forget();
			lookup.cancel();
			pane.getDisplay().timerExec(REST, rested);
		}
	}

	/** While the text is ahead of the files its places are not theirs; the next files bring the marks up to date. */
	private void lookUp() {
		if (pane.isDisposed()) {
			return;
		}
		stale |= !pane.isVisible();
		// Beside a form, the lines decide whether a hidden pane comes back.
		boolean isWanted = pane.isVisible() || pane.getParent().isVisible() && isOnForm();
		if (isWanted && shown != null && session != null && session.isUpToDate(shown)) {
			region().filter(r -> !r.isBehindText()).ifPresent(r -> lookup.ask(shown, r));
		}
	}

	private boolean isOnForm() {
		return region().filter(SelectedRegion::isOnForm).isPresent();
	}

	private void showMade(ClusterSnapshot of, GeneratedLinesLookup.Lines made) {
		if (pane.isDisposed() || of != shown) {
			return;
		}
		awaitsMade = false;
		mark(marks.withMade(made.nearest()));
		if (isOnForm()) {
			need.found(!made.ofElement().isEmpty());
		}
		if (!editing.isEdited()) {
			follower.follow(of.plan().orElseThrow(), made.nearest(), isOnForm());
		}
		highlight(region().filter(r -> r.isInText() || r.isGiven() && !text.widget().isFocusControl()).isPresent());
	}

	private void highlight(boolean reveal) {
		text.highlight(shown().map(s -> form.lines(marks.made().lines(s.file()))).orElse(List.of()));
		if (reveal) {
			text.revealHighlighted();
		}
		showWhy();
	}

	private void showWhy() {
		Optional<Origin> origin = explainsCursor || text.isEdited() ? text.originAtCaret()
				: shown().flatMap(s -> marks.made().firstOrigin(s.file()));
		why.show(shown().flatMap(s -> s.snapshot().trace()).flatMap(trace -> origin.map(trace::why)),
				isOnForm() && !explainsCursor && marks.made().isEmpty());
	}

	/** The user moved the caret of the native text: what is written in the design is selected there, the focus stays here. */
	private void nativeMoved() {
		explainCursor();
		if (!fileTools.isWide() && text.originAtCaret().orElse(null) instanceof Origin.Set origin) {
			edited().ifPresent(e -> place(origin).ifPresent(p -> {
				boolean here = text.widget().isFocusControl();
				e.select(origin.element(), p);
				if (here) {
					text.widget().setFocus();
				}
			}));
		}
	}

	private Optional<Place> place(Origin origin) {
		return shown != null && session != null && session.isUpToDate(shown) ? shown.trace().flatMap(t -> t.place(origin)) : Optional.empty();
	}

	/** Goes to where the design says what is at the caret of the native text, or what that follows from. */
	public void openOrigin() {
		// Whoever works beside the source stays there.
		boolean isInSource = site.getPage().getActivePart() == design && design instanceof IPageChangeProvider pages
				&& pages.getSelectedPage() instanceof ITextEditor;
		text.originAtCaret().flatMap(this::place).ifPresentOrElse(
				isInSource ? design::reveal : place -> design.showForm(place), pane.getDisplay()::beep);
	}

	/** Goes to the next line that the selection of the design makes, in this file or the next that has any. */
	public void nextMade(int step) {
		NextMadeLine.find(text, tree, chosen, step).ifPresent(line -> {
			text.goTo(line.number());
			explainCursor();
		});
	}

	private void explainCursor() {
		explainsCursor = true;
		showWhy();
	}

	/** Whether the user has picked a file, works in the pane, or has a draft that is not applied. */
	public boolean isInUse() {
		return follower.isHeld() || !drafts().isEmpty();
	}

	public boolean isOnlyMade() {
		return tree.isOnlyMade();
	}

	public void setOnlyMade(boolean only) {
		tree.setOnlyMade(only);
	}

	/** Selects a file in the tree and shows it, even if a filter hid it. */
	public void select(FileRef file) {
		follower.pause();
		if (tree.contents().file(GeneratedEntry.File.of(file)).isPresent() && !tree.listed().contains(GeneratedEntry.File.of(file))) {
			clearFilters();
		}
		tree.select(GeneratedEntry.File.of(file));
	}

	/** Shows a place of the file in the text and puts the caret there. */
	void reveal(Place place) {
		editing.reveal(place);
	}

	/** The file to show first, when there are files, and until the user turns to the design. */
	public void prefer(FileRef file) {
		follower.keepRestored();
		tree.prefer(GeneratedEntry.File.of(file));
	}

	/** The file that is shown, or was last. */
	public Optional<FileRef> chosen() {
		return Optional.ofNullable(chosen).map(GeneratedEntry.File::ref);
	}

	public IWorkbenchPartSite site() {
		return site;
	}

	public void setFocus() {
		if (files.isVisible()) {
			chooser.setFocus();
		} else {
			message.setFocus();
		}
	}

	private void close() {
		leave();
		disk.close();
	}
}
