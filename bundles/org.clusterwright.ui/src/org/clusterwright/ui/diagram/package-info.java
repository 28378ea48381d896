/**
 * Diagrams on the screen. Only what is in sight is painted. A large diagram is painted in tiles, which are kept while it is moved and painted ahead of it.
 */
package org.clusterwright.ui.diagram;
