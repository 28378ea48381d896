/** Says what is wrong in status output that somebody saved or pasted. {@code SavedStatus} is the entry. */
package org.clusterwright.status.saved;
