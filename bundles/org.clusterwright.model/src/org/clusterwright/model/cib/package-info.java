/** What the statements in Pacemaker's own words mean: from resources, constraints and clauses to the CIB. */
package org.clusterwright.model.cib;
