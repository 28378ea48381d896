package org.clusterwright.core.imports;

import java.util.Optional;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SshHost;

/**
 * A node that was found from the address of another one.
 *
 * @param name    as the cluster calls it
 * @param link    open if the node has answered; otherwise it tells why not, and goes on trying where that can help
 * @param failure why it could not be read, as a sentence that names it
 */
public record FoundMember(String name, SshHost host, HostLink link, Optional<String> failure) {
}
