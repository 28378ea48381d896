/** What reading the CIB and corosync.conf have in common: both become a tree, and what the design does not derive becomes a {@code configure} block. */
package org.clusterwright.formats.config;
