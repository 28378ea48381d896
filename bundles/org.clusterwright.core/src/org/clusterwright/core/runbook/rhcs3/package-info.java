/** The chapters of the runbook and the test plan that are specific to EL6; {@link Rhcs3Manual} puts them in order. */
package org.clusterwright.core.runbook.rhcs3;
