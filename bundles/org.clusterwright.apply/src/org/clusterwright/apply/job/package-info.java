/**
 * An operator's jobs that take several steps: updates, reboots, stops, starts and fencing. They are made of apply's
 * steps, but go by the cluster as it runs. The design only says how its nodes are called and reached.
 */
package org.clusterwright.apply.job;
