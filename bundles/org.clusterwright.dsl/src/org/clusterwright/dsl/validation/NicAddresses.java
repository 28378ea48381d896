package org.clusterwright.dsl.validation;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.connections.HostsLookup;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.Contents;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.IpVersion;
import org.eclipse.xtext.EcoreUtil2;

/** All addresses that a node's NICs have in one IP version, and their subnets. */
record NicAddresses(List<Address> addresses, List<Cidr> subnets) {
	private static final Pattern ADDS_ADDRESS = Pattern.compile(
			"(?i)dhcp(?![46]:? (?:no|false))|ipv4.method auto|method=auto|[0-9](?:\\.[0-9]{1,3}){3}|:[0-9a-f]*+/[0-9]");
	private static final Pattern OF_OTHERS = Pattern
			.compile("(?i)\\s*+(?:#|(?:ipv[46]\\.)?(?:dns|gateway|broadcast|netmask|network[ =]|route))");

	/** Absent if the node may have more: from DHCP, from another tool, or from options and raw text. */
	static Optional<NicAddresses> of(EffectiveCluster cluster, EffectiveNode node, IpVersion version) {
		List<EffectiveNetwork> networks = cluster.networks().all();
		List<Address> addresses = networks.stream()
				.flatMap(network -> cluster.networks().address(node, network, version).stream()).map(Effective::value)
				.toList();
		if (addresses.isEmpty() || Statements.first(node.design(), Nic.class).isEmpty()
				|| networks.stream().anyMatch(network -> NetworkOwner.isExternal(network.design()))
				|| passedThrough(cluster, node)
						.anyMatch(line -> ADDS_ADDRESS.matcher(line).find() && !OF_OTHERS.matcher(line).lookingAt())) {
			return Optional.empty();
		}
		return Optional.of(new NicAddresses(addresses, networks.stream()
				.flatMap(network -> cluster.subnets().of(node, network, version).stream()).map(Effective::value)
				.toList()));
	}

	boolean hasSubnetOf(Address address) {
		return subnets.stream().anyMatch(subnet -> subnet.contains(address));
	}

	private static Stream<String> passedThrough(EffectiveCluster cluster, EffectiveNode node) {
		Stream<String> raw = Contents.all(cluster, Raw.class).stream()
				.filter(text -> HostsLookup.isFor(node, text) && text.getText() != null
						&& String.valueOf(text.getPath()).matches("(?i).*/net(?:work|plan)(?!.*/route).*"))
				.flatMap(text -> text.getText().lines());
		return Stream.concat(raw, Contents.all(cluster, Option.class).stream()
				.filter(option -> HostsLookup.isFor(node, option) && Stream.of(Nic.class, Bond.class, Network.class)
						.anyMatch(type -> EcoreUtil2.getContainerOfType(option, type) != null))
				.flatMap(option -> option.getValues().stream().map(v -> option.getKey() + " " + Settings.text(v))));
	}
}
