/**
 * The fields of the forms: how each reads, checks, explains and writes one value of a design.
 */
package org.clusterwright.core.editing.properties;
