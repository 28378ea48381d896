/**
 * Diagrams. A {@link Scene} has boxes and lines with integer places and no colours: {@link StorageScene} after the tutorial's figure, {@link NetworkScene} with switches and PDUs as bars across all nodes.
 * <p>
 * Both lie on a grid of characters, so one layout serves three renderers: {@link TextFigure}, {@link SvgPicture} (painted as PNG by {@link PngPicture}) and the desktop. {@link ShapeStyle} says how a shape is drawn, {@link Palette} in
 * which colours. Live status is a {@link LiveState} laid over the diagram: signs, and how elements look ({@link Look}) while the status is known.
 */
package org.clusterwright.core.diagram;
