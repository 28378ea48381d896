/**
 * What a Pacemaker node needs besides its files and its storage, as one list: {@code BuildSteps}. The runbook prints
 * it, the bundle ships it as step scripts, and apply runs those. See docs/run/build.md.
 */
package org.clusterwright.formats.setup;
