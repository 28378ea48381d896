package org.clusterwright.core.bundle.export;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.stack.pacemaker.QuorumDevice;
import org.clusterwright.model.text.AsciiWords;

/**
 * The quorum device's host, as the scripts of an export know it.
 *
 * @param name    under which apply logs in
 * @param subnets those from which the nodes may log in, as in authorized_keys; empty if they need no certificate
 */
record Arbiter(String name, String address, String port, String subnets) {
	static final String SCRIPT = "quorum-device.sh";

	static Optional<Arbiter> of(EffectiveCluster cluster) {
		Optional<QuorumDevice> device = QuorumDevice.of(cluster);
		Optional<String> address = device.flatMap(QuorumDevice::host).map(Effective::value);
		if (address.isEmpty() || !NextScript.isFor(cluster)) {
			return Optional.empty();
		}
		String name = device.get().loginName(cluster).orElseThrow();
		String port = cluster.daemons().value("qdevice", "port").orElseThrow().value();
		// These become words of a shell script and of an SSH configuration.
		if (!AsciiWords.isWord(name + address.get() + port, "_.:-")) {
			return Optional.empty();
		}
		boolean isPlain = cluster.daemons().value("qdevice", "tls").filter(tls -> tls.value().equals("off"))
				.isPresent();
		return Optional.of(new Arbiter(name, address.get(), port, isPlain ? "" : subnets(cluster)));
	}

	boolean signs() {
		return !subnets.isEmpty();
	}

	/** A node may have addresses that the design does not know, unless it sets up all networks. */
	private static String subnets(EffectiveCluster cluster) {
		boolean knowsAll = cluster.manages(ManagedPart.NETWORK) && cluster.networks().all().stream()
				.allMatch(network -> NetworkOwner.of(network.design()) == NetworkOwner.DESIGN);
		List<String> subnets = cluster.networks().all().stream()
				.flatMap(network -> cluster.subnets().all(network).stream()).map(subnet -> subnet.value().toString())
				.toList();
		return knowsAll && !subnets.isEmpty() ? String.join(",", subnets) : "*";
	}
}
