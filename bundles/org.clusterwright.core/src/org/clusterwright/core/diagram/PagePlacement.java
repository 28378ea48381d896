package org.clusterwright.core.diagram;

/** Where a scene goes on a page, in dots: as large as fits inside the margins, centered at the top. */
public record PagePlacement(double scale, double left, double top) {
	private static final double MARGIN_INCHES = 0.4;

	/**
	 * @param width dots that can be printed on
	 * @param height the same downward
	 */
	public static PagePlacement of(Scene scene, int width, int height, int dotsPerInch) {
		double margin = Math.min(MARGIN_INCHES * dotsPerInch, Math.min(width, height) / 10.0);
		double scale = Math.min((width - 2 * margin) / Math.max(1, scene.width()), (height - 2 * margin) / Math.max(1, scene.height()));
		return new PagePlacement(scale, (width - scale * scene.width()) / 2, margin);
	}
}
