/** Tells whether two names are those of one machine. */
package org.clusterwright.formats.nodenames;
