package org.clusterwright.status;

import java.util.Set;

/**
 * The cluster's manager lists a resource as running, but nothing shows that it still serves.
 *
 * @param service the design's name, or else the ID
 * @param ids     of the resources that it is about
 * @param why     a sentence
 */
public record RunDoubt(String service, Set<String> ids, String node, String why) {
}
