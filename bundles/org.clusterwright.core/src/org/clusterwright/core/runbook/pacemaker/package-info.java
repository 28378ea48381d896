/** The chapters of the runbook and the test plan for corosync 3 and Pacemaker; {@link PacemakerManual} puts them in order. */
package org.clusterwright.core.runbook.pacemaker;
