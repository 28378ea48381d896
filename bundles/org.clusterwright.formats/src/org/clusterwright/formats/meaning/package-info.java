/** What files say to the programs that read them, apart from layout, comments and incidental order. */
package org.clusterwright.formats.meaning;
