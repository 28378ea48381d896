package org.clusterwright.model.effective;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.values.Address;

/** An address and TCP port at which an iSCSI target listens. */
public record Portal(Address address, int port) {
	/** RFC 7143. */
	public static final int USUAL_PORT = 3260;
	private static final Pattern WITH_PORT = Pattern.compile("(?:([0-9.]+)|\\[([^]]+)])(?::([0-9]{1,5}))?");
	private static final int LAST_PORT = 65_535;

	/** Reads {@code ADDRESS} or {@code ADDRESS:PORT}. Before a port, an IPv6 address stands in brackets. */
	public static Optional<Portal> read(String text) {
		Matcher parts = WITH_PORT.matcher(text);
		if (!parts.matches()) {
			return Address.read(text).map(address -> new Portal(address, USUAL_PORT));
		}
		int port = parts.group(3) == null ? USUAL_PORT : Integer.parseInt(parts.group(3));
		return Address.read(parts.group(parts.group(1) == null ? 2 : 1)).filter(_ -> port > 0 && port <= LAST_PORT)
				.map(address -> new Portal(address, port));
	}

	/** As iscsiadm takes it. */
	public String withPort() {
		return (address.isIpv6() ? "[" + address + "]" : address) + ":" + port;
	}

	/** As a design writes it. */
	@Override
	public String toString() {
		return port == USUAL_PORT ? address.toString() : withPort();
	}
}
