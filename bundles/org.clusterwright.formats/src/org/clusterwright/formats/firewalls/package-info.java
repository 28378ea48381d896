/** The firewalls of today's distributions: firewalld and plain nftables. Which ports they open is decided in {@code model.effective.Firewall}. */
package org.clusterwright.formats.firewalls;
