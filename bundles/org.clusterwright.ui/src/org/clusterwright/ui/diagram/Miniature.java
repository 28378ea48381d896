package org.clusterwright.ui.diagram;

import java.util.List;
import org.clusterwright.core.diagram.DiagramSpace;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.diagram.Scene;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.resource.LocalResourceManager;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.RGB;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.graphics.Transform;
import org.eclipse.swt.widgets.Control;

/** Paints a whole diagram into a part of a control, like a photograph: its labels shrink with it. */
public final class Miniature {
	/** Below this zoom, even a hint of the labels is not worth the time to write them. */
	private static final double LEAST_WRITTEN = 0.25;
	/** Edges and badges stick out of a scene by a few pixels. */
	private static final int MARGIN = 3;

	private final ScenePainter painter;

	/** Its fonts are disposed of with the control. */
	public Miniature(Control owner) {
		painter = new ScenePainter(new LocalResourceManager(JFaceResources.getResources(), owner));
	}

	/** The colors that suit a control's background. */
	public static Palette palette(Control control) {
		RGB ground = control.getBackground().getRGB();
		return ground.red + ground.green + ground.blue < 3 * 128 ? Palette.DARK : Palette.LIGHT;
	}

	/** Paints the arrangement that fits best in the middle of the area, at most at its full size. */
	public void paint(GC gc, List<Scene> arrangements, Rectangle area, Palette palette) {
		if (arrangements.isEmpty() || Math.min(area.width, area.height) <= 2 * MARGIN) {
			return;
		}
		DiagramSpace room = new DiagramSpace(area.width - 2 * MARGIN, area.height - 2 * MARGIN, 1);
		Scene scene = room.choose(arrangements);
		double zoom = room.zoom(scene);
		Transform transform = new Transform(gc.getDevice());
		transform.translate(area.x + Math.round(area.width - scene.width() * zoom) / 2f,
				area.y + Math.round(area.height - scene.height() * zoom) / 2f);
		transform.scale((float) zoom, (float) zoom);
		gc.setTransform(transform);
		painter.paint(gc, scene, palette, new Rectangle(0, 0, scene.width(), scene.height()),
				zoom < LEAST_WRITTEN ? zoom : 1, ScenePainter.Overlay.NONE);
		gc.setTransform(null);
		transform.dispose();
	}
}
