/**
 * What happens when parts of a cluster fail. {@link org.clusterwright.model.failure.Parts} names the parts, {@link org.clusterwright.model.failure.Wiring} is the
 * cabling, and {@link org.clusterwright.model.failure.Rack} says what has power and what reaches what once some have failed.
 * {@link org.clusterwright.model.failure.WhatIf} plays a failure through: {@code Damage}, {@code Membership} with its fence {@code Attempt}s, {@code Mirrors}, {@code Recovery},
 * {@code Outcome}. What differs between stacks is behind {@link org.clusterwright.model.effective.Failover}.
 */
package org.clusterwright.model.failure;
