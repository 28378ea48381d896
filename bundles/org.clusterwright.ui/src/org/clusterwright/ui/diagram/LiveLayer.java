package org.clusterwright.ui.diagram;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import org.clusterwright.core.diagram.LiveState;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.jface.action.IContributionItem;
import org.eclipse.swt.widgets.Composite;

/** What knows how the running cluster of a design is, and lays it over the design's diagrams. They do without until there is one; see {@link LiveLayers}. For the UI thread. */
public interface LiveLayer {
	/**
	 * Follows the running cluster of a design for one diagram.
	 *
	 * @param line above the diagram, in a grid of one column and hidden while nothing is shown: for what must be said with it
	 * @param show takes what lies over the diagram from now on; null while the cluster is not connected
	 * @return ends it, and empties the line
	 */
	Runnable follow(OpenDesign design, Composite line, Consumer<LiveState> show);

	/** What can be done with the selected box on the running cluster: at most seven items, besides separators. */
	default List<IContributionItem> menu(Scene scene, Optional<Box> selected) {
		return List.of();
	}
}
