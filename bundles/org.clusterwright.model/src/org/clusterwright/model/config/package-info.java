/**
 * Native files that are trees (the CIB, corosync.conf) as values, and the {@code configure} blocks of a design, which add to them and override them. A stack derives a
 * {@link ConfigElement} and applies the blocks to it. Import and edit in place go the other way: they write the difference between two trees as such a block.
 */
package org.clusterwright.model.config;
