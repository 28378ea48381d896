package org.clusterwright.formats.netboot;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativeValues;
import org.clusterwright.model.values.Mac;

/** A udev rule that does nothing but name the card with a MAC address. */
record NamingRule(String name, Mac mac) {
	/** Conditions that any Ethernet card meets. */
	private static final Set<String> USUAL = Set.of("SUBSYSTEM==\"net\"", "ACTION==\"add\"", "DRIVERS==\"?*\"", "ATTR{type}==\"1\"", "KERNEL==\"eth*\"",
			"ATTR{dev_id}==\"0x0\"");
	private static final Pattern REST = Pattern.compile("ATTR\\{address\\}==\"([0-9A-Fa-f:]{17})\",NAME=\"([A-Za-z0-9][\\w-]{0,14})\"");

	static Optional<NamingRule> of(NativeLine line) {
		Matcher rest = REST.matcher(Stream.of(line.key().split(",")).map(String::strip).filter(k -> !USUAL.contains(k)).sorted().collect(Collectors.joining(",")));
		return rest.matches() ? NativeValues.parsed(rest.group(1), Mac::parse).map(mac -> new NamingRule(rest.group(2), mac)) : Optional.empty();
	}

	static String normalForm(NativeLine line) {
		return of(line).map(r -> r.name + " " + r.mac.lowerCase()).orElse(line.key());
	}
}
