package org.clusterwright.dsl.validation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.connections.HostsLookup;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.IpVersion;

/**
 * Follows what a node is called on a ring to its address and NIC, for the checks of both families. Each problem has the
 * values {@code node}, {@code name} and {@code address}, and {@code fatal} if the node then cannot join.
 */
public class RingChecks extends DslChecks {
	/**
	 * @param key      what the file calls the value
	 * @param bySubnet whether any NIC in the address's subnet will do, and other nodes never send to the address
	 */
	public record Ring(EffectiveNode node, String key, Effective<String> name, boolean isFirst, boolean bySubnet) {
	}

	/** Each is compared with all others. A design with more than its stack allows has an error already. */
	protected List<EffectiveNode> nodesToCheck(EffectiveCluster cluster) {
		return cluster.nodes().size() > cluster.stack().limits().nodes() ? List.of() : cluster.nodes();
	}

	/** Reports the first place where the way breaks. A node that is alone needs no network. */
	protected void follow(EffectiveCluster cluster, Ring ring) {
		List<Effective<Address>> own = HostsLookup.of(cluster).on(ring.node(), ring.name());
		if (cluster.nodes().size() < 2 || isDesigned(cluster, ring.node(), own) && isNumeric(ring)) {
			return;
		}
		// With "multi on" in host.conf, getaddrinfo sorts a loopback address first, whatever the order of the lines.
		Optional<Effective<Address>> loopback = own.stream()
				.filter(address -> HostsLookup.isLoopback(address.value())).findFirst();
		if (loopback.isPresent() && !isDesigned(cluster, ring.node(), own)) {
			tell(Code.RING_ON_LOOPBACK, ring, loopback.get(), true, isNumeric(ring) ? "Write the node's real address"
					: "Remove the name from that line of /etc/hosts");
		} else if (!differs(cluster, ring) && !own.isEmpty() && !isDesigned(cluster, ring.node(), own)) {
			lacking(cluster, ring.node(), own, ring.bySubnet()).ifPresent(nics -> tell(Code.RING_ON_NO_NIC, ring,
					own.getFirst(), true, WordList.of(nics.addresses())));
		}
	}

	/** For a machine that the list of nodes does not name. It still finds itself by a listed address on its NICs. */
	protected void findByAddress(EffectiveCluster cluster, EffectiveNode node, List<Effective<String>> listed) {
		List<List<Effective<Address>>> found = listed.stream()
				.map(name -> HostsLookup.of(cluster).on(node, name)).toList();
		if (!found.isEmpty() && found.stream().noneMatch(List::isEmpty)) {
			lacking(cluster, node, found.stream().flatMap(List::stream).toList(), false)
					.ifPresent(_ -> reportOrigin(Code.HOST_IS_NO_NODE, node.systemName().origin(),
							node.systemName().value(), value("node", node.name().value()), value("fatal", true)));
		}
	}

	private boolean differs(EffectiveCluster cluster, Ring ring) {
		Map<EffectiveNode, List<Effective<Address>>> views = new LinkedHashMap<>();
		Stream.concat(Stream.of(ring.node()), cluster.nodes().stream())
				.forEach(node -> views.put(node, HostsLookup.of(cluster).on(node, ring.name())));
		views.values().removeIf(List::isEmpty);
		for (EffectiveNode other : views.keySet()) {
			EffectiveNode first = views.keySet().iterator().next();
			Set<Address> usual = views.get(first).stream().map(Effective::value).collect(Collectors.toSet());
			if (views.get(other).stream().map(Effective::value).noneMatch(usual::contains)) {
				tell(Code.RING_NAME_DIFFERS, ring, views.get(other).getFirst(), !ring.bySubnet(), other.name().value()
						+ ", but to " + views.get(first).getFirst().value() + " on " + first.name().value());
				return true;
			}
		}
		return false;
	}

	/** The node's NICs, if they are known and have none of the addresses. */
	private static Optional<NicAddresses> lacking(EffectiveCluster cluster, EffectiveNode node,
			List<Effective<Address>> wanted, boolean bySubnet) {
		IpVersion version = wanted.getFirst().value().version();
		return NicAddresses.of(cluster, node, version).filter(nics -> wanted.stream().map(Effective::value)
				.noneMatch(address -> address.version() != version || nics.addresses().contains(address)
						|| bySubnet && nics.hasSubnetOf(address)));
	}

	private static boolean isDesigned(EffectiveCluster cluster, EffectiveNode node, List<Effective<Address>> found) {
		return cluster.networks().all().stream().flatMap(net -> cluster.networks().addresses(node, net).stream())
				.map(Effective::value).toList().containsAll(found.stream().map(Effective::value).toList());
	}

	private void tell(Code code, Ring ring, Effective<Address> address, boolean isFatal, String detail) {
		String node = ring.node().name().value();
		String subject = "The " + ring.key() + " of node " + node
				+ (isNumeric(ring) ? " is" : ", '" + ring.name().value() + "', resolves in /etc/hosts to");
		EffectiveCluster cluster = effective(ring.node().design());
		boolean isCertain = code == Code.RING_ON_LOOPBACK || isFatal && knowsAllNics(cluster);
		List<String> own = cluster.networks().clusterNetwork().stream().filter(_ -> ring.isFirst())
				.flatMap(network -> cluster.networks().addresses(ring.node(), network).stream()).limit(1)
				.map(designed -> designed.value().toString()).toList();
		reportValue(code, isCertain && ring.isFirst() ? Severity.ERROR : Severity.WARNING, address,
				ring.node().design(), subject, Arg.of("address", address.value()), detail, value("node", node),
				value("name", ring.name().value()), value("fatal", isFatal && ring.isFirst()),
				FixArg.of("instead", own));
	}

	/** An import fills the gaps between its sources with defaults. */
	private static boolean knowsAllNics(EffectiveCluster cluster) {
		return cluster.unmanaged().isEmpty();
	}

	private static FixArg value(String name, Object value) {
		return FixArg.of(name, List.of(value.toString()));
	}

	private static boolean isNumeric(Ring ring) {
		return AddressOwners.address(ring.name().value()).isPresent();
	}
}
