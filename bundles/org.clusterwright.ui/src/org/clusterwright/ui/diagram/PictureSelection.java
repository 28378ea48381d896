package org.clusterwright.ui.diagram;

import java.util.Optional;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.swt.widgets.Display;

/** What is selected in the diagram that the user is in. */
public final class PictureSelection {
	private PictureSelection() {
	}

	/** The element of the design that the selected box stands for. */
	public static Optional<EObject> element() {
		return Display.getCurrent().getFocusControl() instanceof DiagramCanvas canvas ? canvas.selected().stream().findFirst().flatMap(box -> box.element()) : Optional.empty();
	}

	/** The name of the node on which the selected thing is shown: what several nodes have is written once in the design, but stands at each of them in the diagram. */
	public static Optional<String> node() {
		return Display.getCurrent().getFocusControl() instanceof DiagramCanvas canvas ? canvas.scene().flatMap(s -> canvas.selected().stream().findFirst().flatMap(s::node)) : Optional.empty();
	}
}
