package org.clusterwright.dsl.validation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.failure.CloudAddresses;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.validation.Check;

/** Addresses that services carry from node to node: nobody else's, and in a network where the nodes have addresses themselves. */
public class FloatingAddressChecks extends DslChecks {

	@Check
	public void floatingAddressesAreFree(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Map<EffectiveResource, Address> floating = effective.services().floatingAddresses();
		if (floating.isEmpty()) {
			return;
		}
		List<Cidr> subnets = effective.networks().all().stream().flatMap(n -> effective.subnets().all(n).stream()).map(Effective::value).toList();
		Map<Address, String> seen = new HashMap<>();
		floating.forEach((ip, address) -> {
			String written = ip.name().value();
			// The checks of the CIB find a stated address that is used twice.
			boolean isStated = ip.design() instanceof ResourceStatement;
			boolean isHostRoute = Stacks.resources(effective).isPresent()
					&& written.endsWith(address.isIpv6() ? "/128" : "/32");
			String other = seen.putIfAbsent(address, "ip " + written);
			// A further line of /etc/hosts may well name a floating address.
			Optional<String> owner = effective.addressOwners().of(address).filter(o -> o.kind() != AddressOwners.Kind.HOST).map(String::valueOf)
					.or(() -> Optional.ofNullable(other).filter(o -> !isStated && !o.equals("ip " + written)));
			if (owner.isPresent()) {
				report(Code.FLOATING_ADDRESS_TAKEN, ip.design(), Literals.NAMED__NAME, Arg.of("address", address), owner.get());
			} else if (!subnets.isEmpty() && !(address.isIpv6() && hasUnplannedIpv6(cluster))
					// One that a provider routes to the node lies in no subnet, and names its interface.
					&& !(ip.parameter("nic").isPresent() && (isHostRoute || CloudAddresses.of(effective)
							.isRouted(address)))
					&& subnets.stream().noneMatch(s -> s.isHost(address) && (isHostRoute || !written.contains("/") || written.endsWith("/" + s.prefix())))) {
				report(Code.FLOATING_ADDRESS_NOWHERE, ip.design(), Literals.NAMED__NAME, written, Wording.list(subnets));
			}
		});
	}

	/** Options and raw text can give the nodes IPv6 addresses in subnets that the design does not know. */
	private static boolean hasUnplannedIpv6(Cluster cluster) {
		return EcoreUtil2.getAllContentsOfType(cluster, Statement.class).stream()
				.anyMatch(s -> s instanceof Option o && String.valueOf(o.getKey()).startsWith("IPV6") || s instanceof Raw r && String.valueOf(r.getText()).contains("IPV6"));
	}
}
