package org.clusterwright.status.live;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.model.catalog.SshHop;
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
		List<SshHop> route = place == Place.PRACTICE ? List.of() : node.route();
		boolean isOverridden = config.names(node.name()) || chosen.address().isPresent() || network.isPresent();
		SshHost host = route.isEmpty() || isOverridden ? SshHost.of(node.name(),
				new SshHost.Known(node.address(), route.isEmpty() ? USER : route.getLast().user()), with)
				: along(route, chosen.options()).named(node.name());
		Optional<String> wanted = place == Place.PRACTICE || chosen.address().isPresent() ? Optional.empty() : network.map(node.addresses()::get);
		host = wanted.map(host::at).orElse(host);
		return chosen.el6() ? host.withEl6() : host;
	}

	/** @param chosen the user's options for the last hop */
	private SshHost along(List<SshHop> route, Map<String, String> chosen) throws IOException {
		SshHop last = route.getLast();
		Map<String, String> options = new HashMap<>(chosen);
		last.port().ifPresent(port -> options.putIfAbsent("port", String.valueOf(port)));
		SshHost host = SshHost.of(last.host(), new SshHost.Known(Optional.empty(), last.user()), config.with(options));
		if (route.size() == 1) {
			return host;
		}
		SshHost jump = along(route.subList(0, route.size() - 1), Map.of());
		return host.beside(jump).behind(jump);
	}
}
