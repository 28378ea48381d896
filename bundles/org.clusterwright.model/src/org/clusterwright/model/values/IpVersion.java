package org.clusterwright.model.values;

/** The two address families. */
public enum IpVersion {
	V4(32), V6(128);

	private final int width;

	IpVersion(int width) {
		this.width = width;
	}

	/** The version that an address, subnet or address pattern is meant to have, whether or not it is valid. */
	public static IpVersion of(String text) {
		return text.indexOf(':') != text.lastIndexOf(':') ? V6 : V4;
	}

	/** @throws IllegalArgumentException with a message for the user when the text is not an address of this version */
	public Address parse(String text) {
		return this == V4 ? Address.parse(text) : Ipv6Text.parse(text);
	}

	/** Bits in an address. */
	public int width() {
		return width;
	}

	@Override
	public String toString() {
		return this == V4 ? "IPv4" : "IPv6";
	}
}
