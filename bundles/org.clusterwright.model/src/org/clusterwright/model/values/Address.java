package org.clusterwright.model.values;

import java.util.Comparator;
import java.util.Optional;

/** An IP address. For IPv4, {@code bits} is 0 to 2^32-1 and {@code high} is 0; for IPv6 they are the lower and the upper 64 bits. */
public record Address(IpVersion version, long high, long bits) implements Comparable<Address> {
	private static final Comparator<Address> ORDER = Comparator.comparing(Address::version).thenComparing(Address::high, Long::compareUnsigned)
			.thenComparing(Address::bits, Long::compareUnsigned);

	/** An IPv4 address. */
	public Address(long bits) {
		this(IpVersion.V4, 0, bits);
	}

	/** @throws IllegalArgumentException with a message for the user when the text is neither an IPv4 nor an IPv6 address */
	public static Address parseAny(String text) {
		return IpVersion.of(text).parse(text);
	}

	/** @throws IllegalArgumentException with a message for the user when the text is no IPv4 address */
	public static Address parse(String text) {
		return read(text).orElseThrow(() -> new IllegalArgumentException(complaint(text)));
	}

	/** The IPv4 address that the text is, if it is one. */
	public static Optional<Address> read(String text) {
		long bits = 0;
		int at = 0;
		for (int part = 0; part < 4; part++) {
			int start = at;
			int octet = 0;
			while (at < text.length() && at - start < 3 && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
				octet = octet * 10 + text.charAt(at++) - '0';
			}
			boolean ends = part < 3 ? text.startsWith(".", at) : at == text.length();
			if (!ends || at == start || octet > 255 || at - start > 1 && text.charAt(start) == '0') {
				return Optional.empty();
			}
			bits = bits << 8 | octet;
			at++;
		}
		return Optional.of(new Address(bits));
	}

	private static String complaint(String text) {
		if (isIpv6(text)) {
			return ipv6(text);
		}
		int slash = text.indexOf('/');
		return "'" + text + "' is not an IPv4 address; " + (slash > 0
				? "write it without a prefix length: " + text.substring(0, slash)
				: "use four numbers from 0 to 255 without leading zeros, such as 10.20.0.1");
	}

	static boolean isIpv6(String text) {
		return text.indexOf(':') >= 0 && text.matches("[0-9A-Fa-f:.]+(/[0-9]+)?") && (text.contains("::") || text.chars().filter(c -> c == ':').count() == 7);
	}

	static String ipv6(String text) {
		return "'" + text + "' is IPv6, but only IPv4 is supported here";
	}

	public boolean isIpv6() {
		return version == IpVersion.V6;
	}

	/** The address that many places further on. Callers check that it is still in their subnet. */
	public Address plus(long offset) {
		return new Address(version, high, bits + offset);
	}

	@Override
	public int compareTo(Address other) {
		return ORDER.compare(this, other);
	}

	@Override
	public String toString() {
		return isIpv6() ? Ipv6Text.print(this) : (bits >> 24 & 255) + "." + (bits >> 16 & 255) + "." + (bits >> 8 & 255) + "." + (bits & 255);
	}
}
