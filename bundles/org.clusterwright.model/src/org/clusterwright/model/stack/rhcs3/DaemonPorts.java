package org.clusterwright.model.stack.rhcs3;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.model.connections.HostsLookup;
import org.clusterwright.model.connections.PeerPorts;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.effective.Firewall.Opening;
import org.clusterwright.model.effective.Firewall.Protocol;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.PortRange;

/** The ports of corosync 1, dlm, ricci, modclusterd and live migration. */
final class DaemonPorts {
	private static final Map<PortRange, String> OWNERS = Map.of(new PortRange(22, 22), "sshd", new PortRange(111, 111), "rpcbind", new PortRange(5404, 5405), "corosync",
			new PortRange(8084, 8084), "luci", new PortRange(11111, 11111), "ricci", new PortRange(16514, 16514), "libvirtd", new PortRange(16851, 16851), "modclusterd",
			new PortRange(21064, 21064), "dlm", new PortRange(49_152, 49_215), "live migration");

	private final EffectiveCluster cluster;
	private final PeerPorts found;

	DaemonPorts(EffectiveCluster cluster) {
		this.cluster = cluster;
		found = new PeerPorts(cluster);
		ringNetworks().forEach(this::corosync);
		if (cluster.quorum().multicast().isPresent() && !found.all().isEmpty()) {
			// Queriers ask from addresses of their own, even 0.0.0.0. A node that does not answer gets no multicast after some minutes.
			found.add(new Opening("corosync", Protocol.IGMP, Optional.empty(), Optional.empty(), found.all().getFirst().origin()));
		}
		dlm();
		cluster.networks().clusterNetwork().ifPresent(n -> {
			open("ricci", Protocol.TCP, 11111, n);
			open("modclusterd", Protocol.TCP, 16851, n);
		});
		admitNames();
		if (found.openMigration()) {
			cluster.services().all().stream().filter(EffectiveService::isVm).map(this::migrationTargets).distinct().forEach(targets -> {
				found.admitLogin(node -> node.hostName().map(name -> targets.getOrDefault(name, name)));
				found.admitMigration(node -> node.hostName().map(name -> targets.getOrDefault(name, name)));
			});
		}
	}

	/** The daemons speak wherever /etc/hosts puts the names of cluster.conf, so those get the ports of the first ring's network. */
	private void admitNames() {
		HostsLookup hosts = HostsLookup.of(cluster);
		List<Effective<Address>> names = cluster.nodes().stream().flatMap(node -> hosts.onAny(node.hostName()).stream()).toList();
		List<Effective<Address>> altnames = cluster.nodes().stream().flatMap(node -> Settings.text(node.design(), "ring1-name").stream())
				.flatMap(name -> hosts.onAny(name).stream()).toList();
		for (Opening usual : found.all()) {
			usual.ports().ifPresent(ports -> {
				found.admit(usual.purpose(), usual.protocol(), ports, names);
				if (usual.protocol() == Protocol.UDP) {
					found.admit(usual.purpose(), usual.protocol(), ports, altnames);
				}
			});
		}
		if (!altnames.isEmpty() && !hasOneRing()) {
			found.admit("dlm", Protocol.SCTP, new PortRange(21064, 21064), Stream.concat(names.stream(), altnames.stream()).toList());
		}
	}

	/** Live migration goes by SSH and a port of its own, both to the name that cluster.conf maps the node to. */
	private Map<String, String> migrationTargets(EffectiveService guest) {
		Map<String, String> targets = new HashMap<>();
		for (Parameter parameter : guest.parameters()) {
			if (parameter.key().replace('_', '-').equals("migration-mapping")) {
				Stream.of(parameter.value().value().split(",")).map(entry -> entry.strip().split(":", 2)).filter(entry -> entry.length == 2)
						.forEach(entry -> targets.putIfAbsent(entry[0], entry[1]));
			}
		}
		return targets;
	}

	static Optional<String> owner(int port) {
		return OWNERS.entrySet().stream().filter(e -> e.getKey().first() <= port && port <= e.getKey().last()).map(Map.Entry::getValue).findFirst();
	}

	List<Opening> openings() {
		return found.all();
	}

	/** Corosync speaks on the cluster's network and on a second ring's. */
	private List<EffectiveNetwork> ringNetworks() {
		Set<EffectiveNetwork> rings = new LinkedHashSet<>();
		cluster.networks().clusterNetwork().ifPresent(rings::add);
		cluster.networks().withRole(NetworkRole.RING1).ifPresent(rings::add);
		return List.copyOf(rings);
	}

	/** It receives on its port and sends from the one before. */
	private void corosync(EffectiveNetwork network) {
		Optional<Effective<PortRange>> written = cluster.daemons().section("cman").flatMap(s -> Settings.parsed(s, "port", DaemonPorts::pair));
		Firewall.opening(cluster, "corosync", Protocol.UDP, pair(String.valueOf(cluster.catalog().defaultNumber("cman", "port"))), network).ifPresent(usual -> {
			Opening udp = written.map(p -> new Opening("corosync", Protocol.UDP, Optional.of(p), usual.source(), p.origin())).orElse(usual);
			found.add(udp);
			if (cluster.quorum().multicast().isPresent()) {
				found.add(new Opening("corosync", Protocol.MULTICAST, Optional.empty(), udp.source(), udp.origin()));
			}
		});
	}

	private static PortRange pair(String text) {
		PortRange port = PortRange.parse(text);
		return new PortRange(port.first() - 1, port.first());
	}

	/** dlm_controld(8), option -r: TCP, and SCTP where corosync has two rings, over both. */
	private void dlm() {
		cluster.networks().clusterNetwork().ifPresent(n -> open("dlm", Protocol.TCP, 21064, n));
		List<EffectiveNetwork> rings = ringNetworks();
		if (rings.size() > 1 && !hasOneRing()) {
			rings.forEach(n -> open("dlm", Protocol.SCTP, 21064, n));
		}
	}

	private boolean hasOneRing() {
		return cluster.daemons().section("totem").flatMap(s -> Settings.text(s, "rrp")).filter(r -> r.value().equals("none")).isPresent();
	}

	private void open(String purpose, Protocol protocol, int port, EffectiveNetwork network) {
		Firewall.opening(cluster, purpose, protocol, new PortRange(port, port), network).ifPresent(found::add);
	}
}
