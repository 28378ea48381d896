package org.clusterwright.core.bundle.packing;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.NetworkMount;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Settings;

/** What a design expects of a site's name servers and time servers. */
record SiteServices(EffectiveCluster cluster) {
	private static final Pattern HOST_NAME = Pattern.compile("(?!localhost$)(?=.*[A-Za-z])\\w[\\w.-]*");

	/** The host names that the nodes must resolve, each with its use. */
	Map<String, String> names() {
		Map<String, String> names = new TreeMap<>();
		Settings.list(cluster.design(), "ntp").forEach(server -> names.put(server.value(), "a time server"));
		cluster.daemons().value("qdevice", "host").ifPresent(host -> names.put(host.value(), "the quorum device"));
		NetworkMount.all(cluster).forEach(mount -> names.put(mount.value("host"), "a file server"));
		for (EffectiveGuest guest : cluster.guests().described()) {
			String source = guest.settingOrDefault("install").value();
			if (source.contains("://")) {
				names.put(source.replaceFirst(".*://([^/]*@)?([^/:]*).*", "$2"), "a guest's installation source");
			}
		}
		PacemakerNeeds.of(cluster).ifPresent(needs -> names.putAll(needs.hosts()));
		names.keySet().removeIf(HOST_NAME.asMatchPredicate().negate());
		return names;
	}

	/** Whether the design's network settings, which replace the installer's, leave the nodes with name servers. */
	boolean keepsNameServers() {
		return NetworkOwner.isAllExternal(cluster.design()) || !cluster.manages(ManagedPart.NETWORK)
				|| cluster.networks().all().stream().anyMatch(network -> !cluster.networks().dns(network).isEmpty());
	}

	Optional<String> timeAdvice() {
		if (!cluster.manages(ManagedPart.CLOCK) || !Settings.list(cluster.design(), "ntp").isEmpty()) {
			return Optional.empty();
		}
		return Optional.of("the design names no time server, and the system's default ones are on the Internet. Add "
				+ "\"ntp ADDRESS\" with a server or router at the site, or the nodes' clocks will drift apart.");
	}
}
