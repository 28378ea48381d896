/** What an import had to guess. */
package org.clusterwright.model.guesses;
