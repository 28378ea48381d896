package org.clusterwright.ui.diagram;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

import org.clusterwright.core.diagram.ConstraintScene;
import org.clusterwright.core.diagram.DiagramSpace;
import org.clusterwright.core.diagram.Look;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.ShapeStyle;
import org.clusterwright.core.diagram.Sign;
import org.clusterwright.core.diagram.StoragePaths;
import org.clusterwright.core.diagram.whatif.PartBoxes;
import org.clusterwright.ui.diagram.DiagramState.Viewport;
import org.eclipse.swt.SWT;
import org.eclipse.swt.accessibility.AccessibleAdapter;
import org.eclipse.swt.accessibility.AccessibleEvent;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.RGB;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.ScrollBar;

/**
 * Shows a scene: the wheel zooms at the pointer, dragging and the scroll bars move it, arrow keys go from box to box, Enter opens the selected one. A new
 * scene keeps zoom and place.
 */
final class DiagramCanvas extends Canvas {
	private static final double STEP = 1.2;
	/** Pixels that a line of an ordinary desktop font takes at most. */
	private static final double USUAL_LINE = 20;
	/** As a share of the full size. */
	private static final double TINY = 0.65;
	private static final int DRAG = 4;
	/** Milliseconds between tiles that are painted ahead. */
	private static final int AHEAD = 10;

	private final Surface surface = new Surface(this);
	private final List<Consumer<Box>> opened = new ArrayList<>();
	private final List<Consumer<Box>> clicked = new ArrayList<>();
	private Scene scene;
	private Map<Box, List<Sign>> signs = Map.of();
	private Map<Box, Look> looks = Map.of();
	private List<Box> selected = List.of();
	private StoragePaths paths = StoragePaths.NONE;
	private Set<Shape> path = Set.of();
	private VisibleArea sight = VisibleArea.FULL;
	private boolean paintsAhead;
	/** Set until the user zooms or moves: the diagram then follows the size of the window. */
	private boolean fitted = true;
	/** Whether the diagram scrolls rather than shrinks below what can be read, until the user asks for all of it. */
	private boolean keepsLegible;
	private boolean showsAll;
	private Runnable rearrange = () -> {
	};
	private Captions captions;
	private OverviewMap map;
	private boolean draggingMap;
	/** What the first diagram is to show; then nothing. */
	private Optional<Viewport> restored = Optional.empty();
	private Point pressed;
	private boolean dragged;
	private Box hovered;

	DiagramCanvas(Composite parent) {
		super(parent, SWT.DOUBLE_BUFFERED | SWT.NO_BACKGROUND | SWT.H_SCROLL | SWT.V_SCROLL);
		setData("org.clusterwright.id", "diagram.canvas");
		addListener(SWT.Paint, this::paint);
		addListener(SWT.Resize, e -> resized());
		addListener(SWT.MouseVerticalWheel, this::wheel);
		addListener(SWT.MouseHorizontalWheel, this::wheelSideways);
		addListener(SWT.MouseDown, this::press);
		addListener(SWT.MouseMove, this::move);
		addListener(SWT.MouseUp, this::release);
		addListener(SWT.MouseDoubleClick, e -> boxAt(e.x, e.y).ifPresent(this::open));
		addListener(SWT.KeyDown, this::key);
		addListener(SWT.Traverse, e -> e.doit = e.detail != SWT.TRAVERSE_RETURN);
		addListener(SWT.MenuDetect, this::placeMenu);
		addListener(SWT.FocusIn, e -> redraw());
		addListener(SWT.FocusOut, e -> redraw());
		addListener(SWT.Dispose, e -> surface.dispose());
		getHorizontalBar().addListener(SWT.Selection, e -> scrolled());
		getVerticalBar().addListener(SWT.Selection, e -> scrolled());
		getAccessible().addAccessibleListener(new AccessibleAdapter() {
			@Override
			public void getName(AccessibleEvent e) {
				e.result = spoken();
			}
		});
	}

	/** Is told of each box that is clicked twice or that Enter is pressed on. */
	void onOpen(Consumer<Box> listener) {
		opened.add(listener);
	}

	/** Is told of each box that is clicked. */
	void onClick(Consumer<Box> listener) {
		clicked.add(listener);
	}

	/** Is told when the user asks for all of the diagram, which another arrangement may show better. */
	void onFit(Runnable listener) {
		rearrange = listener;
	}

	void keepLegible(boolean wanted) {
		if (keepsLegible != wanted) {
			keepsLegible = wanted;
			resized();
		}
	}

	/** What a screen reader says: the selected box, else what the diagram is of. */
	private String spoken() {
		return selected.isEmpty() ? scene == null ? "" : scene.title() : described(selected.get(0));
	}

	private void selectionChanged() {
		path = paths.below(selected);
		setData("org.clusterwright.spoken", spoken());
		notifyListeners(SWT.Selection, new Event());
		redraw();
	}

	/** Null shows nothing. */
	void show(Scene next, Map<Box, List<Sign>> found) {
		show(next, StoragePaths.NONE, found);
	}

	void show(Scene next, StoragePaths itsPaths, Map<Box, List<Sign>> found) {
		paths = itsPaths;
		boolean first = scene == null;
		List<Box> marked = selected;
		Scene earlier = scene;
		scene = next;
		showsAll &= next != null;
		setData("org.clusterwright.scene", next);
		captions = next == null ? null : new Captions(next);
		map = next == null ? null : new OverviewMap(next);
		surface.forget();
		signs = Map.copyOf(found);
		looks = Map.of();
		selected = next == null ? List.of() : next.stops().stream().filter(b -> marked.stream().anyMatch(
				o -> o.kind() == b.kind() && o.text().equals(b.text()) && near(o, b)
						&& earlier.node(o).equals(next.node(b)))).toList();
		selectionChanged();
		hovered = null;
		setToolTipText(null);
		if (first && next != null && restored.isPresent()) {
			fitted = false;
			VisibleArea before = VisibleArea.of(restored.get());
			restored = Optional.empty();
			turnTo(before);
		} else if (first || fitted) {
			fit();
		} else {
			turnTo(sight);
		}
	}

	/** What lies over the scene from now on. @param how things look while their real state is known; empty for the design alone */
	void overlay(Map<Box, List<Sign>> found, Map<Box, Look> how) {
		// Nodes say every few seconds that all is as before.
		if (found.equals(signs) && how.equals(looks)) {
			return;
		}
		signs = Map.copyOf(found);
		looks = Map.copyOf(how);
		setData("org.clusterwright.signs", signs);
		surface.forget();
		redraw();
	}

	private static boolean near(Box a, Box b) {
		return Math.abs(a.x() - b.x()) < 400 && Math.abs(a.y() - b.y()) < 400;
	}

	/** The part that is seen; absent while all of it is made to fit. */
	Optional<Viewport> viewport() {
		return restored.isPresent() ? restored : fitted ? Optional.empty() : Optional.of(sight.viewport());
	}

	/** The next first diagram is shown so. */
	void restore(Optional<Viewport> viewport) {
		restored = viewport;
	}

	Optional<Scene> scene() {
		return Optional.ofNullable(scene);
	}

	List<Box> selected() {
		return selected;
	}

	/** Marks boxes and brings the first of them into sight. */
	void select(List<Box> boxes, boolean reveal) {
		if (selected.equals(boxes)) {
			return;
		}
		selected = List.copyOf(boxes);
		if (reveal && !boxes.isEmpty() && boxes.stream().noneMatch(b -> sight.holds(b, getClientArea()))) {
			go(sight.centred(boxes.get(0).centerX(), boxes.get(0).centerY(), getClientArea()));
		}
		selectionChanged();
	}

	Palette palette() {
		RGB ground = getBackground().getRGB();
		return ground.red + ground.green + ground.blue < 3 * 128 ? Palette.DARK : Palette.LIGHT;
	}

	void zoomIn() {
		zoomTo(sight.zoom() * STEP);
	}

	void zoomOut() {
		zoomTo(sight.zoom() / STEP);
	}

	void zoomTo(double next) {
		go(sight.zoomed(next, getClientArea().width / 2, getClientArea().height / 2));
	}

	void fitAll() {
		showsAll = true;
		fit();
		rearrange.run();
	}

	DiagramSpace room() {
		GC gc = new GC(this);
		double fullSize = Math.max(1, gc.getFontMetrics().getHeight() / USUAL_LINE);
		gc.dispose();
		return VisibleArea.room(getClientArea(), fullSize);
	}

	/** As large as all of it fits, up to what {@link DiagramSpace#fill} allows. */
	private void fit() {
		fitted = true;
		Rectangle area = getClientArea();
		if (scene == null || !VisibleArea.isRoom(area)) {
			redraw();
		} else {
			DiagramSpace room = room();
			double least = keepsLegible && !showsAll ? DiagramSpace.LEGIBLE * room.fullSize() : VisibleArea.LEAST;
			turnTo(VisibleArea.fromCorner(scene, area, Math.max(least, room.fill(scene))));
		}
	}

	/** Whether the scene would be cropped because other views take most of the window's height. */
	boolean isTooShortFor(Scene wanted) {
		return getSize().y < Math.min(wanted.height() * VisibleArea.READABLE, getShell().getSize().y / 2.0);
	}

	/** Whether the labels of the whole scene would be too small to read, and those of its summary larger. */
	boolean readsBetter(Scene summary, Scene whole) {
		DiagramSpace room = room();
		return room.zoom(whole) < TINY * room.fullSize() && room.zoom(summary) > room.zoom(whole);
	}

	private void resized() {
		if (fitted) {
			fit();
		} else {
			turnTo(sight);
		}
	}

	/** As the user wants it: from now on the size of the window changes nothing. */
	private void go(VisibleArea next) {
		fitted = false;
		turnTo(next);
	}

	private void turnTo(VisibleArea next) {
		sight = next;
		if (scene != null) {
			Rectangle area = getClientArea();
			sight = next.near(scene, area);
			bar(getHorizontalBar(), sight.left(), area.width / sight.zoom(), scene.width());
			bar(getVerticalBar(), sight.top(), area.height / sight.zoom(), scene.height());
		}
		setData("org.clusterwright.zoom", sight.zoom());
		setData("org.clusterwright.place", new Point((int) Math.round(sight.left()), (int) Math.round(sight.top())));
		redraw();
	}

	private void bar(ScrollBar bar, double start, double shown, double whole) {
		int margin = sight.barMargin();
		int range = (int) Math.ceil(whole) + 2 * margin;
		bar.setEnabled(range > shown);
		bar.setValues((int) start + margin, 0, Math.max(1, range), (int) Math.clamp(shown, 1, range), 24, (int) Math.max(1, shown * 0.8));
	}

	private void scrolled() {
		go(sight.atBars(getHorizontalBar().getSelection(), getVerticalBar().getSelection()));
	}

	private void paint(Event event) {
		Rectangle area = new Rectangle(event.x, event.y, event.width, event.height);
		if (scene == null) {
			surface.paintNothing(event.gc, area, palette());
		} else {
			surface.paint(event.gc, area, scene, sight, palette(),
					new ScenePainter.Overlay(selected, path, signs, looks));
			event.gc.setFont(getFont());
			setData("org.clusterwright.text", captions.paint(event.gc, sight, getClientArea(), palette()));
			map.paint(event.gc, sight, getClientArea(), palette(), looks);
			paintAheadSoon();
		}
	}

	/** One tile after the other, with events between them. */
	private void paintAheadSoon() {
		if (!paintsAhead) {
			paintsAhead = true;
			getDisplay().timerExec(AHEAD, () -> {
				paintsAhead = false;
				if (!isDisposed() && scene != null && isVisible()) {
					GC gc = new GC(this);
					boolean more = surface.paintAhead(gc, getClientArea(), sight);
					gc.dispose();
					if (more) {
						paintAheadSoon();
					}
				}
			});
		}
	}

	/** Badges stick out of their boxes, and count as part of them. */
	private Optional<Box> boxAt(int x, int y) {
		Point at = sight.at(x, y);
		return scene().filter(s -> !isOnMap(x, y)).flatMap(s -> s.boxes().stream().filter(b -> isBadgeAt(b, at)).findFirst().or(() -> s.at(at.x, at.y))
				.or(() -> ConstraintScene.tagNear(s, at.x, at.y, ShapeStyle.BADGE)));
	}

	private boolean isBadgeAt(Box box, Point at) {
		return Math.abs(at.y - box.y()) <= ShapeStyle.BADGE && (Math.abs(at.x - box.x()) <= ShapeStyle.BADGE && signs.containsKey(box)
				|| Math.abs(at.x - box.x() - box.width()) <= ShapeStyle.BADGE && ShapeStyle.hasBadge(box));
	}

	private boolean isOnMap(int x, int y) {
		return map != null && map.bounds(sight, getClientArea()).filter(r -> r.contains(x, y)).isPresent();
	}

	private void wheel(Event event) {
		if ((event.stateMask & SWT.SHIFT) != 0) {
			wheelSideways(event);
		} else if (event.count != 0) {
			go(sight.zoomed(event.count > 0 ? sight.zoom() * STEP : sight.zoom() / STEP, event.x, event.y));
		}
		event.doit = false;
	}

	private void wheelSideways(Event event) {
		go(sight.moved(-20 * event.count, 0));
		event.doit = false;
	}

	private void press(Event event) {
		setFocus();
		draggingMap = event.button == 1 && isOnMap(event.x, event.y);
		if (draggingMap) {
			move(event);
		} else if (event.button == 1 || event.button == 2) {
			pressed = new Point(event.x, event.y);
			dragged = false;
		} else if (event.button == 3) {
			// The menu is about what was clicked; a cable is stood for by its plug.
			Point at = sight.at(event.x, event.y);
			Optional<Box> box = boxAt(event.x, event.y);
			box.filter(b -> b.kind() != Shape.Kind.NODE).or(() -> scene().flatMap(s -> PartBoxes.plugNear(s, at.x, at.y, ShapeStyle.BADGE))).or(() -> box)
					.ifPresentOrElse(b -> select(List.of(b), false), () -> select(List.of(), false));
		}
	}

	private void move(Event event) {
		if (draggingMap && map != null) {
			go(map.panned(sight, getClientArea(), event.x, event.y));
			return;
		}
		if (pressed != null) {
			if (dragged || Math.abs(event.x - pressed.x) + Math.abs(event.y - pressed.y) > DRAG) {
				dragged = true;
				setCursor(getDisplay().getSystemCursor(SWT.CURSOR_SIZEALL));
				VisibleArea next = sight.moved(pressed.x - event.x, pressed.y - event.y);
				pressed = new Point(event.x, event.y);
				go(next);
			}
			return;
		}
		Box box = boxAt(event.x, event.y).orElse(null);
		if (!Objects.equals(box, hovered)) {
			hovered = box;
			setToolTipText(box == null ? null : described(box));
			setCursor(box == null || box.element().isEmpty() ? null : getDisplay().getSystemCursor(SWT.CURSOR_HAND));
		}
	}

	private void release(Event event) {
		boolean click = pressed != null && !dragged && event.button == 1;
		pressed = null;
		draggingMap = false;
		setCursor(null);
		if (click) {
			Optional<Box> box = boxAt(event.x, event.y);
			select(box.map(List::of).orElse(List.of()), false);
			box.ifPresent(b -> clicked.forEach(l -> l.accept(b)));
		}
	}

	void open(Box box) {
		// A dialog takes the release of the mouse button.
		pressed = null;
		opened.forEach(l -> l.accept(box));
	}

	private String described(Box box) {
		List<String> lines = new ArrayList<>(List.of(box.text()));
		box.tip().stream().filter(t -> !t.isBlank()).forEach(lines::add);
		signs.getOrDefault(box, List.of()).forEach(s -> lines.add(s.text()));
		// SWT takes & for a mnemonic.
		return String.join("\n", lines).replace("&", "&&");
	}

	/** From the keyboard, the menu opens at the selected box and not at the mouse pointer. */
	private void placeMenu(Event event) {
		if (event.detail == SWT.MENU_KEYBOARD) {
			Point at = toDisplay(selected.stream().filter(b -> sight.holds(b, getClientArea())).findFirst().map(sight::below).orElse(new Point(0, 0)));
			event.x = at.x;
			event.y = at.y;
		}
	}

	private void key(Event event) {
		switch (event.keyCode) {
			case SWT.ARROW_LEFT -> step(-1, 0);
			case SWT.ARROW_RIGHT -> step(1, 0);
			case SWT.ARROW_UP -> step(0, -1);
			case SWT.ARROW_DOWN -> step(0, 1);
			case SWT.HOME -> scene().flatMap(s -> s.stops().stream().findFirst()).ifPresent(b -> select(List.of(b), true));
			case SWT.CR, SWT.KEYPAD_CR -> selected.stream().findFirst().ifPresent(this::open);
			case SWT.ESC -> select(List.of(), false);
			case '+', '=', SWT.KEYPAD_ADD -> zoomIn();
			case '-', SWT.KEYPAD_SUBTRACT -> zoomOut();
			case '0', '1', SWT.KEYPAD_0 -> zoomTo(1);
			case 'f' -> fitAll();
			default -> {
				// Not ours.
			}
		}
	}

	/** To the nearest box in a direction. */
	private void step(int dx, int dy) {
		if (scene == null || scene.stops().isEmpty()) {
			return;
		}
		if (selected.isEmpty()) {
			select(List.of(scene.stops().get(0)), true);
			return;
		}
		scene.next(selected.get(0), dx, dy).ifPresent(next -> {
			select(List.of(next), true);
			getAccessible().setFocus(org.eclipse.swt.accessibility.ACC.CHILDID_SELF);
		});
	}
}
