package org.clusterwright.apply.state;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.values.Address;

/**
 * A node's /etc/hosts.
 *
 * @param addresses the first one of each name
 */
public record HostsFile(Map<String, String> addresses) {
	public static final String PATH = "/etc/hosts";

	public static HostsFile parse(String text) {
		Map<String, String> addresses = new LinkedHashMap<>();
		for (String line : text.lines().toList()) {
			String[] words = line.split("#", 2)[0].strip().split("\\s+");
			for (int i = 1; i < words.length; i++) {
				addresses.putIfAbsent(words[i], words[0]);
			}
		}
		return new HostsFile(Collections.unmodifiableMap(addresses));
	}

	/** An address stands for itself. Empty if the file lacks the name, which DNS may have. */
	public Optional<Address> resolve(String host) {
		return AddressOwners.address(addresses.getOrDefault(host, host));
	}
}
