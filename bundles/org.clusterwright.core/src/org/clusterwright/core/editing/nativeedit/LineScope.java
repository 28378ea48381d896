package org.clusterwright.core.editing.nativeedit;

import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.formats.NativePath;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;

/** Guesses whether added lines are about one node. The user can choose otherwise. */
final class LineScope {
	/** Two nodes must never get the same address for a device. */
	private static final Pattern DEVICE_ADDRESS = Pattern.compile("(?im)^\\s*+(?:(?:address(?:es)?|ipaddr|ipv6addr\\w*)"
			+ "[0-9]*[\\s=:]|- \"?[\\p{XDigit}.:]+/)|\\bip (?:-6 )?a\\w* add\\b"
			+ "|\\b(?:\\p{XDigit}{2}:){5}\\p{XDigit}{2}\\b");
	/** There, a node's name or address is what the others need to know. */
	private static final Pattern LISTS_PEERS = Pattern.compile("/etc/hosts|.*/pg_hba\\.conf");
	private static final Pattern SENDER = Pattern.compile("(?:saddr |<source \\w+=)\\S+");

	private LineScope() {
	}

	static boolean isAbout(EffectiveNode node, EffectiveCluster cluster, NativePath path, String lines) {
		if (LISTS_PEERS.matcher(path.text()).matches()) {
			return false;
		}
		String text = SENDER.matcher(lines.replaceAll("(?m)^[ \\t]*#.*", "")).replaceAll("");
		return DEVICE_ADDRESS.matcher(text).find()
				|| cluster.nodes().stream().allMatch(one -> isNamed(one, cluster, text) == one.equals(node));
	}

	private static boolean isNamed(EffectiveNode node, EffectiveCluster cluster, String text) {
		Stream<String> addresses = cluster.networks().all().stream()
				.flatMap(network -> cluster.networks().addresses(node, network).stream())
				.map(address -> address.value().toString());
		return Stream.concat(Stream.of(node.name().value(), node.shortName().value()), addresses).anyMatch(
				word -> Pattern.compile("(?<![\\w.])" + Pattern.quote(word) + "(?!\\w)").matcher(text).find());
	}
}
