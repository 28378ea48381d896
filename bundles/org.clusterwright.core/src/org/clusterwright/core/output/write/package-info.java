/**
 * Writing files into a directory that may hold others.
 * <p>
 * {@link TreeWriter#compare} says what {@link TreeWriter#write} will do, in the same words, for the desktop and the command line alike. {@link TreeMarker}, at the top of a written tree, has the cluster's name and the sums of what
 * was written; what differs from them was edited and stays. The new tree is made beside the old one, takes over by hard links what stays, and changes places with it in one step. What was there is compared once more before it is
 * deleted.
 */
package org.clusterwright.core.output.write;
