package org.clusterwright.remote.ui.cluster;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.status.live.ClusterLogin;
import org.clusterwright.status.live.LoginChoices;
import org.clusterwright.status.live.Place;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.preferences.InstanceScope;
import org.osgi.service.prefs.BackingStoreException;
import org.osgi.service.prefs.Preferences;

/**
 * What the user has chosen for reaching the cluster of a design. It is kept with the workspace and not with the project: somebody else's project must not say by which way or with which key one logs in.
 *
 * @param practice the configuration of ssh that the practice cluster has left; absent where there is none
 * @param network  on whose addresses the nodes are reached
 * @param choices  by host
 * @param others   hosts that are not in the design
 */
record ClusterSettings(Place place, Optional<Path> practice, Optional<String> network, Map<String, LoginChoices> choices, List<String> others) {
	private static final String HOSTS = "hosts";

	private static Preferences node(IFile design) {
		return InstanceScope.INSTANCE.getNode("org.clusterwright.remote.ui").node("clusters").node(encoded(design.getFullPath().toPortableString()));
	}

	/** Preferences take a slash for a folder. */
	private static String encoded(String name) {
		return URLEncoder.encode(name, StandardCharsets.UTF_8);
	}

	static ClusterSettings of(IFile design) {
		Preferences node = node(design);
		Map<String, LoginChoices> choices = new HashMap<>();
		try {
			for (String host : node.node(HOSTS).childrenNames()) {
				Preferences of = node.node(HOSTS).node(host);
				choices.put(URLDecoder.decode(host, StandardCharsets.UTF_8), new LoginChoices(text(of, "address"), text(of, "user"), Optional.of(of.getInt("port", 0)).filter(p -> p > 0), text(of, "jump"),
						text(of, "key"), of.getBoolean("el6", false)));
			}
		} catch (BackingStoreException e) {
			ILog.of(ClusterSettings.class).error("the settings of the hosts cannot be read", e);
		}
		return new ClusterSettings(node.get("place", "").equals(Place.PRACTICE.name()) ? Place.PRACTICE : Place.SITE, text(node, "practice").map(Path::of), text(node, "network"), choices,
				node.get("others", "").lines().toList());
	}

	private static Optional<String> text(Preferences node, String key) {
		return Optional.of(node.get(key, "")).filter(t -> !t.isEmpty());
	}

	void save(IFile design) {
		Preferences node = node(design);
		try {
			node.put("place", place.name());
			node.put("practice", practice.map(Path::toString).orElse(""));
			node.put("network", network.orElse(""));
			node.put("others", String.join("\n", others));
			node.node(HOSTS).removeNode();
			choices.forEach((name, chosen) -> {
				Preferences host = node.node(HOSTS).node(encoded(name));
				host.put("address", chosen.address().orElse(""));
				host.put("user", chosen.user().orElse(""));
				host.putInt("port", chosen.port().orElse(0));
				host.put("jump", chosen.jump().orElse(""));
				host.put("key", chosen.key().orElse(""));
				host.putBoolean("el6", chosen.el6());
			});
			node.flush();
		} catch (BackingStoreException e) {
			ILog.of(ClusterSettings.class).error("the settings of the hosts cannot be kept", e);
		}
	}

	/** How the cluster is reached at one of its places. What was chosen for the site has no part in the other. */
	ClusterLogin login(Place where) {
		return switch (where) {
			case SITE -> new ClusterLogin(Place.SITE, SshConfig.ofUser(), network, choices, others);
			case PRACTICE -> new ClusterLogin(Place.PRACTICE, SshConfig.alone(practice.orElse(Path.of("/nonexistent/ssh_config"))));
		};
	}

	ClusterSettings at(Place next) {
		return new ClusterSettings(next, practice, network, choices, others);
	}

	ClusterSettings practisingWith(Path config) {
		return new ClusterSettings(Place.PRACTICE, Optional.of(config), network, choices, others);
	}

	/** With a choice for one host, which is a further one where the design does not have it. */
	ClusterSettings with(String host, LoginChoices chosen, boolean designed) {
		Map<String, LoginChoices> all = new HashMap<>(choices);
		all.put(host, chosen);
		List<String> more = new ArrayList<>(others);
		if (!designed && !more.contains(host)) {
			more.add(host);
		}
		return new ClusterSettings(place, practice, network, all, more);
	}

	ClusterSettings on(Optional<String> next) {
		return new ClusterSettings(place, practice, next, choices, others);
	}

	ClusterSettings without(String host) {
		Map<String, LoginChoices> all = new HashMap<>(choices);
		all.remove(host);
		return new ClusterSettings(place, practice, network, all, others.stream().filter(o -> !o.equals(host)).toList());
	}
}
