package org.clusterwright.core.runbook.pacemaker;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Simulates a network failure with an nftables table of its own, which leaves the firewall alone and is gone after a reboot. */
final class PacketFilter {
	static final String REMOVE = "nft delete table inet cluster_test";

	private PacketFilter() {
	}

	/** One command, so that both directions fail at the same moment. */
	static String drop(String... matches) {
		String rules = Stream.of(matches).map(m -> m + " drop; ").collect(Collectors.joining());
		return "nft 'table inet cluster_test { chain rx { type filter hook input priority -10; " + rules + "}; chain tx { type filter hook output priority -10; " + rules + "}; }'";
	}
}
