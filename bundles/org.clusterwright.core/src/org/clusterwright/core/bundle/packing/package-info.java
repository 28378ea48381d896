/** What must be carried to a site without Internet: the list of it, collecting it, and what a bundle still lacks. */
package org.clusterwright.core.bundle.packing;
