/** What the values of resources mean: the kinds of their parameters, where they listen, and the paths they need. */
package org.clusterwright.model.agents;
