/** What the formats have in common that patch a file of the node with awk instead of replacing it. */
package org.clusterwright.formats.patches;
