package org.clusterwright.core.diagram;

import java.util.List;

/**
 * The pixels that a diagram may take.
 *
 * @param fullSize the zoom at which labels match the desktop's font: 1, or more with a large font
 */
public record DiagramSpace(int width, int height, double fullSize) {
	/** The share of the full size down to which all labels can be read. */
	public static final double LEGIBLE = 0.8;
	/** An earlier arrangement is kept unless a later one is larger by this factor. */
	private static final double BETTER = 1.05;
	/** A storage diagram grows up to this multiple of the full size. */
	private static final double LARGEST = 1.6;

	/** The zoom at which all of a scene fits, up to the full size. */
	public double zoom(Scene scene) {
		return Math.min(fullSize, Math.min((double) width / Math.max(1, scene.width()),
				(double) height / Math.max(1, scene.height())));
	}

	/** The zoom at which a scene opens. A storage diagram grows beyond the full size to fill the room. */
	public double fill(Scene scene) {
		return (StorageDiagram.drew(scene) ? new DiagramSpace(width, height, LARGEST * fullSize) : this).zoom(scene);
	}

	/** Whether all of a scene fits at a zoom at which its labels can be read. */
	public boolean isLegible(Scene scene) {
		return zoom(scene) >= LEGIBLE * fullSize;
	}

	/** Of several arrangements of one diagram, the one that can be shown largest. */
	public Scene choose(List<Scene> arrangements) {
		return arrangements.stream().reduce((best, next) -> zoom(next) > BETTER * zoom(best) ? next : best)
				.orElseThrow();
	}
}
