package org.clusterwright.ui.diagram;

import java.util.List;
import java.util.Optional;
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

	/** What can fail at the selected box. {@code cluster} is the one that the diagram was drawn from. */
	public static List<Part> parts(EffectiveCluster cluster) {
		if (Display.getCurrent().getFocusControl() instanceof DiagramCanvas canvas && !canvas.selected().isEmpty()) {
			return canvas.scene().map(scene -> new PartBoxes(scene).at(canvas.selected().getFirst(), cluster)).orElse(List.of());
		}
		return List.of();
	}

	/** The name of the node on which the selected thing is shown: what several nodes have is written once in the design, but stands at each of them in the diagram. */
	public static Optional<String> node() {
		return Display.getCurrent().getFocusControl() instanceof DiagramCanvas canvas ? canvas.scene().flatMap(s -> canvas.selected().stream().findFirst().flatMap(s::node)) : Optional.empty();
	}
}
