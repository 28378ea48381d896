package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;

/** What follows from the totem section. */
public record Totem(EffectiveCluster cluster) {
	public Effective<String> transport() {
		return value("transport");
	}

	public boolean isKnet() {
		return transport().value().equals("knet");
	}

	/** Before version 3, corosync has no knet. Every transport encrypts, and a second link is a redundant ring. */
	public boolean hasRings() {
		return StatedVersions.of(cluster).corosyncIsBefore("3");
	}

	public Effective<String> cipher() {
		return crypto("crypto-cipher");
	}

	public Effective<String> hash() {
		return crypto("crypto-hash");
	}

	/** The networks of link 0 and link 1. */
	public List<EffectiveNetwork> links() {
		return Stream.concat(cluster.networks().clusterNetwork().stream(), cluster.networks().withRole(NetworkRole.RING1).stream()).distinct().toList();
	}

	/** The token timeout at run time, which grows with the number of nodes. */
	public long tokenMillis() {
		return cluster.daemons().millis("totem", "token") + Math.max(0, cluster.nodes().size() - 2) * cluster.daemons().millis("totem", "token-coefficient");
	}

	Optional<Effective<String>> keyFile() {
		return Optional.of(value("keyfile")).filter(f -> !hash().value().equals("none"));
	}

	private Effective<String> crypto(String key) {
		Effective<String> value = value(key);
		return value.isSet() || isKnet() || hasRings() ? value : Effective.derived("none", value.origin().element(), "only knet encrypts", transport().origin());
	}

	private Effective<String> value(String key) {
		return cluster.daemons().value("totem", key).orElseThrow();
	}
}
