/** Design > Prove: runs the test plan on practice clusters and shows the results as they arrive. */
package org.clusterwright.ui.prove;
