package org.clusterwright.core.diagram;

import java.util.List;
import java.util.Map;
import org.clusterwright.core.diagram.Shape.Box;

/** What diagrams show beside the design itself. It comes and goes while the diagram stays, so it is laid over it: the problems of the text ({@link ProblemSigns}), or what running nodes say. */
@FunctionalInterface
public interface LiveState {
	/** The signs at boxes of a diagram, the most urgent first. What stands in the frame of a node is on that node. */
	Map<Box, List<Sign>> signs(Scene scene);

	/** How things look then. What is not named looks as in the design. */
	default Map<Box, Look> looks(Scene scene) {
		return Map.of();
	}
}
