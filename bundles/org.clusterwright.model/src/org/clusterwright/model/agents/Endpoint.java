package org.clusterwright.model.agents;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.PortRange;

/**
 * A host and a port as servers write them: "80", "192.0.2.1:80", "[::]:80", ":::80", or only a host.
 *
 * @param host empty or "*" for all addresses
 */
public record Endpoint(String host, Optional<PortRange> port) {
	private static final Pattern WITH_PORT = Pattern.compile("(?:(.*):)?([0-9]{1,5}(?:-[0-9]{1,5})?)");

	/** @param needsPort whether the server demands one, so that the end of "2001:db8::1:80" is that port */
	public static Endpoint read(String text, boolean needsPort) {
		String plain = text.replaceFirst("^ipv6@\\*?(?=:[^:]*$)", "::").replaceFirst("^ipv[46]@", "");
		Matcher parts = WITH_PORT.matcher(plain);
		if (parts.matches() && ValueType.PORTS.accepts(parts.group(2))
				&& (needsPort || AddressOwners.address(plain).isEmpty())) {
			return new Endpoint(bare(Objects.toString(parts.group(1), "")),
					Optional.of(PortRange.parse(parts.group(2))));
		}
		return new Endpoint(bare(plain), Optional.empty());
	}

	private static String bare(String host) {
		return host.replace("[", "").replace("]", "");
	}

	/** Empty for "*", and for a name that the design does not know. */
	public Optional<Address> address(EffectiveCluster cluster) {
		return AddressOwners.address(host.equals("localhost") ? "127.0.0.1" : host)
				.or(() -> cluster.addressOwners().of(host).map(AddressOwners.Owner::address));
	}

	/** Whether an address stands for all of its IP version. */
	public static boolean isWildcard(Address address) {
		return address.high() == 0 && address.bits() == 0;
	}

	public static boolean isLoopback(Address address) {
		return address.toString().startsWith("127.") || address.toString().equals("::1");
	}
}
