/**
 * The rules, a class for each theme.
 * <p>
 * docs/develop/extending.md lists the steps for a new rule and its quick fix.
 */
package org.clusterwright.dsl.validation;
