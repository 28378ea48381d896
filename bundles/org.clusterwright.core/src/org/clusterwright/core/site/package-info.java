/** The steps that a bundle's next.sh takes, as the writers of a procedure note them. */
package org.clusterwright.core.site;
