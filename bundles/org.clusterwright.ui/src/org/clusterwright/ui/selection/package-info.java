/** Which nodes the user has selected, in whichever part shows them. */
package org.clusterwright.ui.selection;
