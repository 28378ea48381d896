package org.clusterwright.ui.diagram;

import java.util.List;
import java.util.Map;

import org.clusterwright.core.diagram.Scene;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;

/** A whole diagram inside a form. It takes no input, so that the wheel and Tab stay with the form. */
public final class StillDiagram {
	private final DiagramCanvas canvas;
	private List<Scene> arrangements = List.of();

	public StillDiagram(Composite parent) {
		canvas = new DiagramCanvas(parent);
		canvas.setEnabled(false);
		canvas.getHorizontalBar().setVisible(false);
		canvas.getVerticalBar().setVisible(false);
		canvas.addListener(SWT.Resize, e -> show(arrangements));
	}

	public Control control() {
		return canvas;
	}

	/** Shows the arrangement that fits best; nothing if there is none. */
	public void show(List<Scene> next) {
		arrangements = next;
		canvas.show(next.isEmpty() ? null : canvas.room().choose(next), Map.of());
	}
}
