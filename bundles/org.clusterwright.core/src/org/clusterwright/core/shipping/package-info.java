/** The desktop's way from a design to a site without Internet: what to carry, collecting it, and where bundles go. */
package org.clusterwright.core.shipping;
