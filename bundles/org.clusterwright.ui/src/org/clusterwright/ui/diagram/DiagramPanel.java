package org.clusterwright.ui.diagram;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.LiveState;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.whatif.BrokenParts;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.EditedDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.design.SelectedRegion;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.action.ActionContributionItem;
import org.eclipse.jface.action.IAction;
import org.eclipse.jface.action.IContributionItem;
import org.eclipse.jface.action.MenuManager;
import org.eclipse.jface.action.Separator;
import org.eclipse.jface.action.ToolBarManager;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.window.Window;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StackLayout;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;
import org.osgi.service.prefs.BackingStoreException;

/** The diagrams of a design with their tools, for the view and the editor's page. A diagram is made in the background from the newest state that can be read. */
public final class DiagramPanel extends Composite {
	/** Which diagram is shown. */
	enum Kind {
		STORAGE, NETWORK, CONSTRAINTS
	}

	final DiagramCanvas canvas;
	private final Label empty;
	private final StackLayout stack = new StackLayout();
	private final Composite body;
	private final ToolBarManager tools;
	/** The toolbar's entries again, because Tab does not reach this toolbar on GTK. */
	private final MenuManager viewMenu = new MenuManager(Messages.diagram_view);
	private final DiagramExport export = new DiagramExport(this);
	private final String place;
	private final Legend legend;
	private final Composite liveLine;
	private final FailureLayer failures;
	private final PictureMenu menu;
	private final Runnable layers = this::followLive;
	private IAction withLive;
	/** What runs, laid over the diagram; null while nobody knows. */
	private LiveState live;
	private Runnable leaveLive = () -> {
	};
	private Kind kind;
	private final KindChoice kinds;
	private DiagramOptions options;
	private final Link filtered;
	private ClusterSnapshot shown;
	/** What the canvas shows; null at first. */
	private DiagramSnapshot drawn;
	/** The same as {@link #drawn}, unless its summary or another arrangement is shown. */
	private DiagramSnapshot whole;
	/** Which of its arrangements is shown. It stays while the user has zoomed or moved the diagram. */
	private int arrangement;
	private boolean isOverview;
	private int caret = -1;
	private Box clicked;
	private Job drawing;
	private OpenDesign design;
	private ClusterSession session;
	/** What the user is at; null while no editor has been heard of. */
	private SelectedRegion region;
	private final Consumer<ClusterSession> sessions = this::turnTo;
	private final Consumer<ClusterSnapshot> snapshots = this::changed;
	private final Runnable moves = () -> caretAt(region.caret());

	/** @param place under which name its state is remembered until the next start */
	public DiagramPanel(Composite parent, String place) {
		super(parent, SWT.NONE);
		this.place = place;
		DiagramState state = DiagramState.load(place);
		kind = state.kind();
		kinds = new KindChoice(kind);
		options = DiagramOptions.ALL.withSizes(state.hasSizes());
		GridLayoutFactory.fillDefaults().spacing(0, 0).applyTo(this);
		tools = new ToolBarManager(SWT.FLAT | SWT.RIGHT);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(tools.createControl(this));
		filtered = new Link(this, SWT.NONE);
		filtered.setText(Messages.diagram_filtered);
		filtered.setVisible(false);
		filtered.addListener(SWT.Selection, e -> filter(options.unfiltered()));
		GridDataFactory.fillDefaults().indent(8, 0).exclude(true).applyTo(filtered);
		liveLine = new Composite(this, SWT.NONE);
		GridLayoutFactory.fillDefaults().applyTo(liveLine);
		GridDataFactory.fillDefaults().grab(true, false).exclude(true).applyTo(liveLine);
		failures = new FailureLayer(this, this::overlay);
		body = new Composite(this, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, true).applyTo(body);
		body.setLayout(stack);
		Composite middle = new Composite(body, SWT.NONE);
		GridLayoutFactory.fillDefaults().margins(20, 20).applyTo(middle);
		empty = new Label(middle, SWT.WRAP | SWT.CENTER);
		GridDataFactory.fillDefaults().align(SWT.CENTER, SWT.CENTER).grab(true, true).applyTo(empty);
		empty.setData("org.clusterwright.id", "diagram.empty");
		empty.setText(Messages.diagram_open);
		canvas = new DiagramCanvas(body);
		canvas.onFit(this::overlay);
		canvas.addListener(SWT.Resize, e -> overlay());
		ConstraintBar constraints = new ConstraintBar(this, () -> design, () -> kind == Kind.CONSTRAINTS ? shown : null);
		canvas.onOpen(box -> placeOf(box).filter(p -> !constraints.edit(box))
				.ifPresent(p -> design.showForm(p)));
		// A page stays where it is: the text is seen only when it is asked for.
		canvas.onClick(box -> placeOf(box).ifPresent(p -> {
			clicked = box;
			design.edited().ifPresentOrElse(e -> e.selectText(p), () -> caretAt(p.offset()));
		}));
		canvas.restore(state.viewport());
		stack.topControl = middle;
		legend = new Legend(this);
		GridDataFactory.fillDefaults().grab(true, false).exclude(!state.hasLegend()).applyTo(legend);
		legend.setVisible(state.hasLegend());
		legend.show(kind);
		fillTools();
		failures.attach(canvas, () -> Optional.ofNullable(shown).flatMap(ClusterSnapshot::effective));
		menu = new PictureMenu(canvas, viewMenu, export, failures, constraints);
		LiveLayers.addListener(layers);
		addListener(SWT.Dispose, e -> {
			remember();
			LiveLayers.removeListener(layers);
			follow(null);
			if (drawing != null) {
				drawing.cancel();
			}
			tools.dispose();
		});
	}

	private void fillTools() {
		kinds.fill(tools, k -> {
			if (kind != k) {
				turn(k);
				setFocus();
			}
		});
		withLive = DiagramTool.of("live", Messages.diagram_live, IAction.AS_CHECK_BOX, a -> overlay());
		withLive.setChecked(true);
		withLive.setEnabled(false);
		tools.add(new Separator());
		tools.add(withLive);
		IAction withSizes = DiagramTool.of("sizes", Messages.diagram_sizes, IAction.AS_CHECK_BOX, a -> {
			options = options.withSizes(a.isChecked());
			draw();
		});
		withSizes.setChecked(options.sizes());
		tools.add(withSizes);
		tools.add(DiagramTool.of("show", Messages.diagram_show, IAction.AS_PUSH_BUTTON, a -> choose()));
		tools.add(new Separator());
		tools.add(DiagramTool.of("zoom-out", Messages.diagram_zoomOut, IAction.AS_PUSH_BUTTON, a -> canvas.zoomOut()));
		tools.add(DiagramTool.of("zoom-in", Messages.diagram_zoomIn, IAction.AS_PUSH_BUTTON, a -> canvas.zoomIn()));
		tools.add(DiagramTool.of("zoom-fit", Messages.diagram_fit, IAction.AS_PUSH_BUTTON, a -> canvas.fitAll()));
		tools.add(DiagramTool.of("zoom-100", Messages.diagram_full, IAction.AS_PUSH_BUTTON, a -> canvas.zoomTo(1)));
		tools.add(new Separator());
		IAction withLegend = DiagramTool.of("legend", Messages.diagram_legend, IAction.AS_CHECK_BOX, a -> {
			Controls.show(legend, a.isChecked());
			layout();
		});
		withLegend.setChecked(legend.getVisible());
		tools.add(withLegend);
		for (IContributionItem item : tools.getItems()) {
			viewMenu.add(item instanceof ActionContributionItem tool ? new ActionContributionItem(tool.getAction()) : new Separator());
		}
		tools.add(DiagramTool.of("export", Messages.diagram_export, IAction.AS_PUSH_BUTTON, a -> export.save()));
		tools.add(DiagramTool.of("copy", Messages.diagram_copy, IAction.AS_PUSH_BUTTON, a -> export.openCopyMenu()));
		tools.add(DiagramTool.of("print", Messages.diagram_print, IAction.AS_PUSH_BUTTON, a -> export.print()));
		tools.update(true);
	}

	/** Beside the design, where that is a file; else at home. */
	Path folder() {
		IFile file = design == null ? null : design.file().orElse(null);
		return file == null || file.getLocation() == null ? Path.of(System.getProperty("user.home")) : file.getLocation().toFile().toPath().getParent();
	}

	private Optional<Place> placeOf(Box box) {
		return Optional.ofNullable(drawn).filter(d -> design != null).flatMap(d -> d.places().of(box));
	}

	/** Begins to follow the running cluster of the design that is shown. */
	private void followLive() {
		leaveLive.run();
		leaveLive = () -> {
		};
		show((LiveState) null);
		if (design != null && !isDisposed()) {
			LiveLayers.present().ifPresent(l -> leaveLive = l.follow(design, liveLine, this::show));
		}
	}

	private void show(LiveState next) {
		boolean justBroken = live instanceof BrokenParts before && next instanceof BrokenParts now && !before.names().equals(now.names());
		live = next;
		if (isDisposed()) {
			return;
		}
		if (justBroken) {
			// An earlier prediction would hide what happens now.
			failures.restore();
		}
		withLive.setEnabled(next != null);
		overlay();
	}

	/** Lays over the diagram what is predicted, else what runs, else what is wrong with the text. */
	private void overlay() {
		// States and predictions are shown on nodes, and the constraints diagram has none.
		boolean hasNodes = kind != Kind.CONSTRAINTS;
		Optional<LiveState> predicted = failures.state().filter(s -> hasNodes);
		boolean shows = hasNodes && live != null && withLive.isChecked() && predicted.isEmpty();
		Optional<LiveState> over = shows ? Optional.of(live) : predicted;
		if (liveLine.getVisible() != shows || ((GridData) liveLine.getLayoutData()).exclude == shows) {
			Controls.show(liveLine, shows);
			layout();
		}
		if (drawn != null && canvas.scene().isPresent()) {
			DiagramSnapshot arranged = arranged();
			DiagramSnapshot fitting = whole.summary().filter(s -> over.isPresent())
					.map(s -> s.arrangements().get(s.bestFor(canvas.room())))
					.filter(s -> canvas.isTooShortFor(arranged.scene()) || canvas.readsBetter(s.scene(), arranged.scene()))
					.orElse(arranged);
			if (fitting != drawn) {
				boolean summarizes = fitting != arranged || whole.summary().stream()
						.flatMap(s -> s.arrangements().stream()).anyMatch(s -> s == drawn);
				drawn = fitting;
				if (summarizes) {
					canvas.show(null, Map.of());
				}
				canvas.show(drawn.scene(), drawn.paths(), drawn.signs());
			}
			canvas.overlay(over.map(s -> s.signs(drawn.scene())).orElse(drawn.signs()), over.map(s -> s.looks(drawn.scene())).orElse(Map.of()));
		}
	}

	/** Whether all nodes must be in sight from now on, even if the labels are then too small to read. */
	void setOverview(boolean wanted) {
		isOverview = wanted;
		overlay();
	}

	/** A node that is out of sight would hide its state. */
	private boolean mayScroll() {
		return !isOverview && !liveLine.getVisible();
	}

	private DiagramSnapshot arranged() {
		canvas.keepLegible(mayScroll() && kind == Kind.NETWORK
				&& whole.scene().boxes().stream().filter(b -> b.kind() == Shape.Kind.NODE).count() <= 2);
		if (canvas.viewport().isEmpty() || canvas.scene().isEmpty() || arrangement >= whole.arrangements().size()) {
			arrangement = whole.bestFor(canvas.room());
		}
		return whole.arrangements().get(arrangement);
	}

	private void turn(Kind next) {
		kind = next;
		legend.show(next);
		layout();
		canvas.show(null, Map.of());
		draw();
	}

	void showMain(ClusterSnapshot snapshot) {
		kinds.chooseMain(snapshot);
		openOn(kinds.open(snapshot));
	}

	private void openOn(Kind first) {
		if (first != kind) {
			canvas.restore(Optional.empty());
			turn(first);
		}
	}

	private void choose() {
		Optional.ofNullable(shown).flatMap(ClusterSnapshot::root).ifPresent(root -> {
			ShowDialog dialog = new ShowDialog(getShell(), Statements.all(root, Node.class).stream().map(n -> String.valueOf(n.getName())).distinct().toList(), options);
			if (dialog.open() == Window.OK) {
				filter(dialog.options());
			}
		});
	}

	private void filter(DiagramOptions next) {
		if (!next.equals(options)) {
			options = next;
			Controls.show(filtered, !next.equals(next.unfiltered()));
			turn(kind);
		}
	}

	private void remember() {
		try {
			new DiagramState(kinds.chosen(), options.sizes(), legend.getVisible(),
					canvas.viewport().filter(v -> kind == kinds.chosen())).store(place);
		} catch (BackingStoreException e) {
			ILog.of(getClass()).error("the state of the diagram is not remembered", e);
		}
	}

	Optional<Scene> wholeScene(boolean asText) {
		return canvas.scene().map(s -> asText ? whole.text() : whole.scene());
	}

	Kind kind() {
		return kind;
	}

	void offer(DiagramEdits edits) {
		menu.offer(edits::fill);
		tools.insert(Kind.values().length, edits.addButton());
		tools.insert(Kind.values().length, new Separator());
		tools.update(true);
	}

	DiagramCanvas canvas() {
		return canvas;
	}

	/** Shows a design from now on; null shows none. */
	public void follow(OpenDesign next) {
		if (design != null) {
			design.removeSessionListener(sessions);
		}
		if (session != null) {
			session.removeListener(snapshots);
			session = null;
		}
		if (region != null) {
			region.removeListener(moves);
			region = null;
		}
		// The same file in another editor, or in none, has nearly the same diagram: it stays until there is a new one.
		boolean same = design != null && next != null && design.file().isPresent() && design.file().equals(next.file());
		design = next;
		if (!same && !isDisposed()) {
			show((ClusterSnapshot) null);
			filter(options.unfiltered());
		}
		if (next != null) {
			next.addSessionListener(sessions);
		}
		failures.follow(next);
		followLive();
	}

	private void turnTo(ClusterSession next) {
		if (session != null) {
			session.removeListener(snapshots);
		}
		session = next;
		next.addListener(snapshots);
		next.lastReadable().or(next::current).ifPresent(this::changed);
	}

	private void changed(ClusterSnapshot snapshot) {
		if (region == null) {
			region = design.edited().flatMap(EditedDesign::selectedRegion).orElse(null);
			if (region != null) {
				region.addListener(moves);
				caretAt(region.caret());
			}
		}
		show(snapshot);
	}

	/** The state of the text that the diagram is to show: the newest that can be read; null shows none. */
	private void show(ClusterSnapshot snapshot) {
		if (snapshot == null) {
			shown = null;
			drawn = null;
			canvas.show(null, Map.of());
			say(design == null ? Messages.diagram_open : Messages.generated_reading);
		} else if (snapshot.isReadable()) {
			if (shown == null) {
				openOn(kinds.open(snapshot));
			}
			shown = snapshot;
			draw();
		} else if (shown == null) {
			say(Messages.diagram_unreadable);
		}
	}

	/** In place of a diagram. */
	private void say(String words) {
		empty.setText(words);
		top(empty.getParent());
		empty.getParent().layout();
	}

	private void top(org.eclipse.swt.widgets.Control control) {
		if (stack.topControl != control) {
			boolean waiting = body.isFocusControl();
			stack.topControl = control;
			body.layout();
			if (waiting) {
				setFocus();
			}
		}
	}

	private void draw() {
		if (drawing != null) {
			drawing.cancel();
		}
		ClusterSnapshot snapshot = shown;
		if (snapshot == null || snapshot.root().isEmpty()) {
			return;
		}
		Kind what = kind;
		DiagramOptions wanted = options;
		Display display = getDisplay();
		Job job = Job.createSystem(Messages.diagram_drawing, monitor -> {
			DiagramSnapshot next = DiagramSnapshot.of(snapshot, what, wanted);
			if (!monitor.isCanceled() && !display.isDisposed()) {
				display.asyncExec(() -> {
					if (!isDisposed() && shown == snapshot && kind == what && options.equals(wanted)) {
						whole = next;
						drawn = arranged();
						canvas.show(drawn.scene(), drawn.paths(), drawn.signs());
						if (live != null || failures.state().isPresent()) {
							overlay();
						}
						if (next.scene().stops().isEmpty()) {
							say(what == Kind.CONSTRAINTS ? Messages.diagram_noResources : Messages.diagram_nothing);
						} else {
							top(canvas);
						}
						if (!canvas.isFocusControl() || canvas.selected().isEmpty()) {
							highlight();
						}
					}
				});
			}
		});
		job.setPriority(Job.SHORT);
		drawing = job;
		job.schedule();
	}

	/** Marks what stands at a place of the text. */
	private void caretAt(int offset) {
		caret = offset;
		highlight();
	}

	/** Of the boxes of one thing, that which was clicked stays the only one selected. */
	private void highlight() {
		if (caret >= 0 && drawn != null && canvas.scene().isPresent()) {
			List<Box> boxes = drawn.at(caret);
			if (clicked != null && !boxes.contains(clicked)) {
				clicked = null;
			}
			canvas.select(clicked == null ? boxes : List.of(clicked), true);
		}
	}

	/** The canvas is hidden until the first diagram is drawn; its parent holds the focus for it. */
	@Override
	public boolean setFocus() {
		return canvas.setFocus() || body.forceFocus();
	}
}
