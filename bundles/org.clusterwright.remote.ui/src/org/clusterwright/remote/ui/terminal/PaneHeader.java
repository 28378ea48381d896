package org.clusterwright.remote.ui.terminal;

import org.clusterwright.remote.ui.cluster.PlaceBadge;
import org.clusterwright.status.live.Place;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Event;

/** The line over a terminal: which node, SITE or PRACTICE, what runs there, and whether it is typed to together with others. Painted, since a theme would colour labels as it likes. */
final class PaneHeader extends Composite {
	/** Behind the names of terminals that get the same keys. */
	static final Color TOGETHER = new Color(0xF2, 0xA1, 0x1E);
	private static final Color ON_TOGETHER = new Color(0x20, 0x16, 0x00);
	private static final int MARGIN = 5;

	private final Canvas name;
	private final Canvas about;
	private String nodeText;
	private String aboutText = "";
	private boolean focused;
	private boolean together;

	PaneHeader(Composite parent, String node, Place place, Runnable close) {
		super(parent, SWT.NONE);
		nodeText = node;
		GridLayoutFactory.fillDefaults().numColumns(4).spacing(4, 0).applyTo(this);
		setData("org.eclipse.e4.ui.css.disabled", Boolean.TRUE);
		name = text(true);
		PlaceBadge badge = new PlaceBadge(this);
		badge.show(place);
		GridDataFactory.fillDefaults().align(SWT.CENTER, SWT.CENTER).applyTo(badge);
		about = text(false);
		GridDataFactory.fillDefaults().grab(true, false).hint(1, heightOf(about)).applyTo(about);
		Canvas cross = new Canvas(this, SWT.DOUBLE_BUFFERED | SWT.NO_FOCUS);
		cross.setToolTipText(Messages.pane_close);
		cross.addListener(SWT.Paint, e -> cross(e.gc, cross.getSize()));
		cross.addListener(SWT.MouseUp, e -> close.run());
		int size = heightOf(name);
		GridDataFactory.fillDefaults().hint(size, size).applyTo(cross);
		paintGround(cross);
		colour();
	}

	private Canvas text(boolean bold) {
		Canvas canvas = new Canvas(this, SWT.DOUBLE_BUFFERED | SWT.NO_FOCUS);
		canvas.setFont(bold ? JFaceResources.getFontRegistry().getBold(JFaceResources.DEFAULT_FONT) : JFaceResources.getDefaultFont());
		canvas.addListener(SWT.Paint, e -> {
			e.gc.setForeground(foreground());
			int y = (canvas.getSize().y - e.gc.getFontMetrics().getHeight()) / 2;
			e.gc.drawString(shown(canvas), bold ? MARGIN : 0, y, true);
		});
		paintGround(canvas);
		GC gc = new GC(canvas);
		GridDataFactory.fillDefaults().hint(bold ? gc.stringExtent(nodeText).x + MARGIN : 1, heightOf(canvas)).applyTo(canvas);
		gc.dispose();
		return canvas;
	}

	private static int heightOf(Control control) {
		GC gc = new GC(control);
		int height = gc.getFontMetrics().getHeight();
		gc.dispose();
		return height + 4;
	}

	private static void paintGround(Canvas canvas) {
		canvas.setData("org.eclipse.e4.ui.css.disabled", Boolean.TRUE);
	}

	private String shown(Canvas canvas) {
		return canvas == name ? nodeText : aboutText;
	}

	private void cross(GC gc, Point size) {
		gc.setAntialias(SWT.ON);
		gc.setForeground(foreground());
		gc.setLineWidth(Math.max(1, size.y / 12));
		int arm = size.y / 5;
		gc.drawLine(size.x / 2 - arm, size.y / 2 - arm, size.x / 2 + arm, size.y / 2 + arm);
		gc.drawLine(size.x / 2 - arm, size.y / 2 + arm, size.x / 2 + arm, size.y / 2 - arm);
	}

	private Color foreground() {
		Color ground = getBackground();
		boolean dark = ground.getRed() + ground.getGreen() + ground.getBlue() < 3 * 128;
		return together ? ON_TOGETHER : getDisplay().getSystemColor(focused ? SWT.COLOR_LIST_SELECTION_TEXT : dark ? SWT.COLOR_WHITE : SWT.COLOR_BLACK);
	}

	private void colour() {
		// The shell's is the theme's, a system colour the desktop's.
		Color ground = together ? TOGETHER : focused ? getDisplay().getSystemColor(SWT.COLOR_LIST_SELECTION) : getShell().getBackground();
		setBackground(ground);
		for (Control child : getChildren()) {
			child.setBackground(ground);
			child.redraw();
		}
	}

	/** What runs there; the host's choice, drawn as it is. */
	void about(String text) {
		if (!text.equals(aboutText)) {
			aboutText = text;
			about.redraw();
		}
	}

	void node(String node) {
		if (!node.equals(nodeText)) {
			nodeText = node;
			GC gc = new GC(name);
			((GridData) name.getLayoutData()).widthHint = gc.stringExtent(node).x + MARGIN;
			gc.dispose();
			layout();
		}
	}

	void focused(boolean now) {
		focused = now;
		colour();
	}

	void together(boolean now) {
		together = now;
		colour();
	}

	/** Lets the mouse do something with the header, as give the keyboard to its terminal. */
	void whenClicked(Runnable clicked) {
		for (Control child : new Control[] { name, about }) {
			child.addListener(SWT.MouseDown, (Event e) -> clicked.run());
		}
	}
}
