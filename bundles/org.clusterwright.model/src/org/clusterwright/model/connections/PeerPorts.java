package org.clusterwright.model.connections;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.effective.Firewall.Opening;
import org.clusterwright.model.effective.Firewall.Protocol;
import org.clusterwright.model.effective.NodeSenders.Sender;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.IpVersion;
import org.clusterwright.model.values.PortRange;

/**
 * Collects the ports that every node opens to the others. A stack first opens a port to the nodes on the network that
 * has the role, and then admits the real ends. So a design whose ends are those addresses gets no further rule.
 */
public final class PeerPorts {
	/** A target gives each arriving guest one of these; see migration_port_min in libvirt's qemu.conf. */
	private static final PortRange MIGRATION = new PortRange(49_152, 49_215);
	private static final PortRange SSH = new PortRange(22, 22);

	private final EffectiveCluster cluster;
	private final List<Opening> found = new ArrayList<>();
	private final Set<List<Object>> rules = new HashSet<>();

	public PeerPorts(EffectiveCluster cluster) {
		this.cluster = cluster;
	}

	/** In the order in which they were opened. */
	public List<Opening> all() {
		return List.copyOf(found);
	}

	public void add(Opening opening) {
		if (rules.add(List.of(opening.protocol(), opening.ports().map(Effective::value),
				opening.source().map(Effective::value)))) {
			found.add(opening);
		}
	}

	/** Opens ports to the nodes on a network, and to their peers. */
	public void open(String purpose, Protocol protocol, PortRange ports, EffectiveNetwork network, Sender sender) {
		cluster.firewall().betweenNodes(purpose, protocol, ports, network, sender).forEach(this::add);
	}

	/** Opens ports to each of the senders that cannot reach them yet. */
	public void admit(String purpose, Protocol protocol, Effective<PortRange> ports, List<Effective<Address>> senders) {
		for (Effective<Address> sender : senders) {
			if (found.stream().noneMatch(opening -> admits(opening, protocol, ports.value(), sender.value()))) {
				add(new Opening(purpose, protocol, Optional.of(ports), Optional.of(sender.map(String::valueOf)),
						sender.origin()));
			}
		}
	}

	/** The same for ports that the design cannot change. */
	public void admit(String purpose, Protocol protocol, PortRange ports, List<Effective<Address>> senders) {
		admit(purpose, protocol, Effective.byDefault(ports, cluster.design(), "the ports of " + purpose), senders);
	}

	private static boolean admits(Opening opening, Protocol protocol, PortRange ports, Address sender) {
		if (opening.protocol() != protocol) {
			return false;
		}
		PortRange open = opening.ports().orElseThrow().value();
		String source = opening.source().orElseThrow().value();
		return open.first() <= ports.first() && ports.last() <= open.last()
				&& (source.contains("/") ? Cidr.parseAny(source).contains(sender) : source.equals(sender.toString()));
	}

	/** Opens the ports of live migration to its usual network, and returns whether the design has any use for them. */
	public boolean openMigration() {
		if (cluster.guests().all().isEmpty() || cluster.nodes().size() < 2) {
			return false;
		}
		Optional<EffectiveNetwork> own = cluster.networks().migrationNetwork();
		for (EffectiveNetwork network : own.map(List::of).orElseGet(cluster.hostNames()::hostNetworks)) {
			open("live migration", Protocol.TCP, MIGRATION, network, Sender.UNBOUND);
		}
		own.ifPresent(network -> found.addAll(Firewall.openings(cluster, "ssh", Protocol.TCP, SSH, network)));
		return true;
	}

	/** @param target gives the name or address to which a guest's memory is sent on its way to a node */
	public void admitMigration(Function<EffectiveNode, Effective<String>> target) {
		admit("live migration", Protocol.TCP, MIGRATION, callers(target));
	}

	/**
	 * SSH is open to the nodes already, except on a network that is only for replication: its firewalld zone has
	 * nothing but DRBD's ports.
	 *
	 * @param target gives the name or address at which libvirt logs in to a node
	 */
	public void admitLogin(Function<EffectiveNode, Effective<String>> target) {
		Optional<EffectiveNetwork> closed = cluster.networks().replicationNetwork()
				.filter(network -> !cluster.replication().resources().isEmpty() && !cluster.networks().isRing(network));
		closed.ifPresent(network -> admit("ssh", Protocol.TCP, SSH, callers(target).stream()
				.filter(caller -> cluster.subnets().containing(network, caller.value()).isPresent()).toList()));
	}

	/** A program that binds no address calls from the one that its node has on the network of the target. */
	private List<Effective<Address>> callers(Function<EffectiveNode, Effective<String>> target) {
		HostsLookup hosts = HostsLookup.of(cluster);
		List<Effective<Address>> callers = new ArrayList<>();
		List<Address> targets = cluster.nodes().stream().flatMap(node -> hosts.onAny(target.apply(node)).stream())
				.map(Effective::value).toList();
		for (EffectiveNetwork network : cluster.networks().all()) {
			for (IpVersion version : IpVersion.values()) {
				if (targets.stream().anyMatch(address -> address.version() == version
						&& cluster.subnets().containing(network, address).isPresent())) {
					cluster.nodes().forEach(
							node -> cluster.networks().address(node, network, version).ifPresent(callers::add));
				}
			}
		}
		return callers;
	}
}
