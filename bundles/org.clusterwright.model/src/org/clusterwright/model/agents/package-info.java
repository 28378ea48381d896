/** What the values of resources mean: the kinds of their parameters, where they listen, and where their data lies. */
package org.clusterwright.model.agents;
