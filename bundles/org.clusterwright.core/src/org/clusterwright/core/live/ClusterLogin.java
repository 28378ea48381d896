package org.clusterwright.core.live;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshHost;

/**
 * How the hosts of a cluster are reached: what the user has chosen, then what his configuration of ssh says, then what the design knows.
 *
 * @param config  of the practice cluster its own file, see {@link SshConfig#alone}
 * @param network on whose addresses the nodes are reached, whatever the configuration says
 * @param choices by the host's name
 * @param others  hosts that are not in the design
 */
public record ClusterLogin(Place place, SshConfig config, Optional<String> network, Map<String, LoginChoices> choices, List<String> others) {
	/** What runs a cluster is root's; the configuration may name another user. */
	private static final String USER = "root";

	public ClusterLogin {
		choices = Map.copyOf(choices);
		others = List.copyOf(others);
	}

	public ClusterLogin(Place place, SshConfig config) {
		this(place, config, Optional.empty(), Map.of(), List.of());
	}

	public SshHost host(DesignNode node) throws IOException {
		LoginChoices chosen = choices.getOrDefault(node.name(), LoginChoices.NONE);
		SshConfig with = config.with(chosen.options());
		if (place == Place.PRACTICE && !with.names(node.name())) {
			// Its address in the design is that of the real one.
			throw new IOException("the practice cluster is not running, or has no node " + node.name());
		}
		SshHost host = SshHost.of(node.name(), new SshHost.Known(node.address(), USER), with);
		Optional<String> wanted = place == Place.PRACTICE || chosen.address().isPresent() ? Optional.empty() : network.map(node.addresses()::get);
		host = wanted.map(host::at).orElse(host);
		return chosen.el6() ? host.withEl6() : host;
	}
}
