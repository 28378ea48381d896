/** Compares a design with other versions of it, and restores them. */
package org.clusterwright.ui.history;
