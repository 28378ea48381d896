/**
 * Bundles that install a design at a site without Internet; see {@code docs/run/offline.md}.
 * <p>
 * {@link BundleExport} writes the plan that was shown. {@code BundleContents} says what is in a bundle, {@code Manifest} what the scripts on the node know. {@code StagedExport} writes everything beside its place, then {@code Switchover}
 * replaces all of it in one step. install.sh, verify.sh and rollback.sh are fixed texts from {@code scripts}; all that differs from node to node is data. No clock, host, user or JDK has a part in the bytes.
 */
package org.clusterwright.core.bundle.export;
