package org.clusterwright.ui.diagram;

import java.util.List;
import org.clusterwright.core.diagram.whatif.PartBoxes;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Part;
import org.clusterwright.ui.selection.SelectedNodes;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.IWorkbenchPart;

/** What is selected in the diagram that the user is in. */
public final class PictureSelection {
	private PictureSelection() {
	}

	/** What several nodes have may be selected at each of them, and then names none. */
	static void publish(IWorkbenchPart part, DiagramCanvas canvas) {
		SelectedNodes.publish(part, canvas, () -> {
			List<String> nodes = canvas.scene().stream()
					.flatMap(scene -> canvas.selected().stream().flatMap(box -> scene.node(box).stream())).distinct()
					.toList();
			return nodes.size() == 1 ? nodes : List.of();
		});
	}
}
