package org.clusterwright.ui.diagram;

import java.util.List;
import org.clusterwright.core.diagram.DiagramSpace;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.diagram.Scene;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.swt.SWT;
import org.eclipse.swt.accessibility.AccessibleListener;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Event;

/** A whole diagram inside a form. It takes neither the focus nor the wheel, so that both stay with the form. */
public final class StillDiagram {
	/** Pixels that a line of an ordinary desktop font takes at most. */
	private static final double USUAL_LINE = 20;

	private final Canvas canvas;
	private final Surface surface;
	private List<Scene> arrangements = List.of();

	public StillDiagram(Composite parent) {
		canvas = new Canvas(parent, SWT.DOUBLE_BUFFERED | SWT.NO_FOCUS);
		surface = new Surface(canvas);
		canvas.addListener(SWT.Paint, this::paint);
		canvas.addListener(SWT.Dispose, _ -> surface.dispose());
		canvas.getAccessible().addAccessibleListener(AccessibleListener
				.getNameAdapter(e -> e.result = arrangements.isEmpty() ? "" : arrangements.getFirst().title()));
	}

	public Control control() {
		return canvas;
	}

	/** Shows the arrangement that fits best; nothing if there is none. */
	public void show(List<Scene> next) {
		arrangements = next;
		canvas.setData("org.clusterwright.scene", next.isEmpty() ? null : next.getFirst());
		canvas.redraw();
	}

	/** The height that the diagram needs at a width, up to a limit; 0 if there is none. All are in pixels. */
	public int height(int width, int most) {
		if (arrangements.isEmpty()) {
			return 0;
		}
		DiagramSpace room = room(new Rectangle(0, 0, width, most));
		Scene scene = room.choose(arrangements);
		return (int) Math.ceil(scene.height() * room.zoom(scene)) + most - room.height();
	}

	private DiagramSpace room(Rectangle area) {
		return VisibleArea.room(area,
				Math.max(1, new PixelConverter(canvas).convertHeightInCharsToPixels(1) / USUAL_LINE));
	}

	private void paint(Event event) {
		Rectangle area = canvas.getClientArea();
		Palette palette = Miniature.palette(canvas);
		if (arrangements.isEmpty() || !VisibleArea.isRoom(area)) {
			surface.paintNothing(event.gc, area, palette);
			return;
		}
		DiagramSpace room = room(area);
		Scene scene = room.choose(arrangements);
		VisibleArea sight = VisibleArea.fromCorner(scene, area, Math.max(VisibleArea.LEAST, room.zoom(scene)));
		surface.paint(event.gc, event.getBounds(), scene, sight, palette, ScenePainter.Overlay.NONE);
		event.gc.setFont(canvas.getFont());
		new Captions(scene).paint(event.gc, sight, area, palette);
	}
}
