/**
 * The runbook and the test plan: the chapters that all stacks share. Each stack has a subpackage with its own chapters behind {@link Manual}.
 * <p>
 * A runbook starts with troubleshooting, continues with planned work and replacements, then the first build, and ends with reference material. The files
 * it lists come from the plan, and it has no steps for what the design lacks.
 */
package org.clusterwright.core.runbook;
