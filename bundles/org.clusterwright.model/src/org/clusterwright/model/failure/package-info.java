/**
 * What happens when parts of a cluster fail. {@link org.clusterwright.model.failure.Parts} names the parts, {@link org.clusterwright.model.failure.Wiring} is the
 * cabling, and {@link org.clusterwright.model.failure.Rack} says what has power and what reaches what once some have failed.
 */
package org.clusterwright.model.failure;
