package org.clusterwright.core.imports;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterwright.formats.NativeValues;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;

/**
 * The subnets that the cluster uses although no interface file has them. No file tells the subnet of a lease, so it is
 * taken from a floating address, or guessed. Only IPv4 is considered.
 */
final class LeasedSubnets {
	private static final int USUAL_PREFIX = 24;
	private static final int SHORTEST_PREFIX = 16;
	private static final int LONGEST_PREFIX = 30;
	private static final int MOST_SUBNETS = 8;

	/** @param addresses by the name of the node */
	record Subnet(Cidr cidr, boolean isGuess, Map<String, Address> addresses, List<NetworkRole> roles) {
	}

	private final DesignDraft draft;
	private final EffectiveCluster cluster;
	private final List<Cidr> taken = new ArrayList<>();
	private final List<Subnet> found = new ArrayList<>();

	private LeasedSubnets(DesignDraft draft) {
		this.draft = draft;
		cluster = draft.effective();
		cluster.networks().all().forEach(network -> cluster.subnets().all(network).forEach(s -> taken.add(s.value())));
	}

	static List<Subnet> of(DesignDraft finished) {
		return new LeasedSubnets(finished).find();
	}

	private List<Subnet> find() {
		// A cloud's agent routes an address that is in no subnet.
		boolean routed = cluster.services().defined().stream().flatMap(resource -> resource.parameter("type").stream())
				.anyMatch(agent -> agent.value().value().contains("-vpc-"));
		List<String> floating = routed ? List.of()
				: cluster.services().floatingAddresses().keySet().stream().map(ip -> ip.name().value()).toList();
		floating.stream().flatMap(text -> NativeValues.parsed(text, Cidr::around).stream())
				.filter(cidr -> !cidr.network().isIpv6() && cidr.prefix() > 0 && cidr.prefix() <= LONGEST_PREFIX)
				.forEach(cidr -> add(cidr, false));
		Stream.of(NetworkRole.CLUSTER, NetworkRole.RING1).map(this::link).forEach(this::guess);
		floating.stream().flatMap(LeasedSubnets::address).map(List::of).forEach(this::guess);
		return found;
	}

	private void guess(List<Address> addresses) {
		if (!addresses.isEmpty()) {
			Stream.iterate(Cidr.around(addresses.getFirst(), USUAL_PREFIX), c -> c.prefix() >= SHORTEST_PREFIX,
					Cidr::wider).filter(cidr -> addresses.stream().allMatch(cidr::isHost)).findFirst()
					.ifPresent(cidr -> add(cidr, true));
		}
	}

	private void add(Cidr cidr, boolean isGuess) {
		if (found.size() == MOST_SUBNETS || taken.stream().anyMatch(cidr::overlaps)) {
			return;
		}
		taken.add(cidr);
		Map<String, Address> addresses = new LinkedHashMap<>();
		for (EffectiveNode node : cluster.nodes()) {
			Stream.concat(draft.linkAddresses(node.design()).stream(),
					Stream.of(node.hostName().value(), node.name().value())).flatMap(this::resolved)
					.filter(cidr::isHost).findFirst().ifPresent(own -> addresses.put(node.name().value(), own));
		}
		found.add(new Subnet(cidr, isGuess, addresses, Stream.of(NetworkRole.CLUSTER, NetworkRole.RING1)
				.filter(role -> !link(role).isEmpty() && link(role).stream().allMatch(cidr::contains)).toList()));
	}

	private List<Address> link(NetworkRole role) {
		return draft.links().entrySet().stream().filter(link -> link.getValue() == role).map(Map.Entry::getKey)
				.flatMap(text -> resolved(text).limit(1)).sorted().toList();
	}

	private Stream<Address> resolved(String host) {
		return Stream.concat(Stream.of(host), draft.hostNames().entrySet().stream()
				.filter(line -> line.getValue().contains(host)).map(Map.Entry::getKey)).flatMap(LeasedSubnets::address);
	}

	private static Stream<Address> address(String text) {
		return NativeValues.parsed(text, Address::parse).filter(_ -> !text.startsWith("127.")).stream();
	}
}
