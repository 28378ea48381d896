/** Changes that are planned from two designs alone: for a site without SSH, and to preview an edit. */
package org.clusterwright.apply.offline;
