package org.clusterwright.model.values;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The text form of IPv6 addresses: reads all forms of RFC 4291, writes the one of RFC 5952. */
final class Ipv6Text {
	private static final int GROUPS = 8;
	private static final Pattern GROUP = Pattern.compile("[0-9A-Fa-f]{1,4}");

	private Ipv6Text() {
	}

	static Address parse(String text) {
		List<List<String>> halves = Stream.of(withoutDots(text).split("::", -1)).map(h -> h.isEmpty() ? List.<String>of() : List.of(h.split(":", -1))).toList();
		List<String> groups = new ArrayList<>();
		halves.forEach(groups::addAll);
		boolean complete = halves.size() == 1 ? groups.size() == GROUPS : halves.size() == 2 && groups.size() < GROUPS;
		if (!complete || !groups.stream().allMatch(GROUP.asMatchPredicate())) {
			throw new IllegalArgumentException("'" + text + "' is not an IPv6 address, such as 2001:db8:30::1");
		}
		groups.addAll(halves.get(0).size(), Collections.nCopies(GROUPS - groups.size(), "0"));
		return new Address(IpVersion.V6, bits(groups.subList(0, 4)), bits(groups.subList(4, GROUPS)));
	}

	/** The last 32 bits may be written like an IPv4 address. */
	private static String withoutDots(String text) {
		int last = text.lastIndexOf(':') + 1;
		if (text.indexOf('.', last) < 0) {
			return text;
		}
		long bits = Address.parse(text.substring(last)).bits();
		return text.substring(0, last) + Long.toHexString(bits >> 16) + ":" + Long.toHexString(bits & 0xFFFF);
	}

	private static long bits(List<String> groups) {
		return groups.stream().mapToLong(g -> Long.parseLong(g, 16)).reduce(0, (bits, group) -> bits << 16 | group);
	}

	static String print(Address address) {
		List<String> groups = IntStream.range(0, GROUPS).mapToObj(i -> Long.toHexString((i < 4 ? address.high() : address.bits()) >>> 48 - i % 4 * 16 & 0xFFFF)).toList();
		for (int zeros = GROUPS; zeros > 1; zeros--) {
			int start = Collections.indexOfSubList(groups, Collections.nCopies(zeros, "0"));
			if (start >= 0) {
				return String.join(":", groups.subList(0, start)) + "::" + String.join(":", groups.subList(start + zeros, GROUPS));
			}
		}
		return String.join(":", groups);
	}
}
