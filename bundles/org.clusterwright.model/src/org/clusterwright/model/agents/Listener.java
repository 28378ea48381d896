package org.clusterwright.model.agents;

import java.util.Optional;

import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.PortRange;

/**
 * A socket on which a resource listens.
 *
 * @param address empty if it is not known
 * @param origin  a default if the design leaves the address and the port as they are packaged
 */
public record Listener(Optional<Address> address, PortRange ports, Firewall.Protocol protocol, Origin origin) {
	/** Whether it is known to get what is sent to an address. */
	public boolean answersAt(Address target) {
		return address.filter(own -> own.equals(target)
				|| Endpoint.isWildcard(own) && own.version() == target.version()).isPresent();
	}

	/** Whether one node cannot have both. */
	public boolean overlaps(Listener other) {
		return protocol == other.protocol && ports.first() <= other.ports.last() && other.ports.first() <= ports.last()
				&& (other.address.filter(this::answersAt).isPresent() || address.filter(other::answersAt).isPresent());
	}

	/** Its address in words. */
	public String place() {
		return address.map(own -> !Endpoint.isWildcard(own) ? own.toString()
				: own.isIpv6() ? "all IPv6 addresses" : "all IPv4 addresses").orElse("an unknown address");
	}
}
