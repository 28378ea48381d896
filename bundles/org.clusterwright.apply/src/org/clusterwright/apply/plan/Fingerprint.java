package org.clusterwright.apply.plan;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.clusterwright.apply.cib.CibDifference;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibMerge;
import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.NodeState;
import org.clusterwright.core.files.Sha256;

/**
 * The cluster's configuration in a form that can be stored, to tell later where it has changed. It is made from
 * nothing secret.
 *
 * @param parts    a checksum for each file, machine and part of the CIB, by words that name it
 * @param epoch    the version of the CIB's configuration
 * @param ownNotes a checksum of what the cluster writes into its configuration as it runs
 */
public record Fingerprint(Map<String, String> parts, String epoch, String ownNotes) {
	static Fingerprint of(ClusterState state, Optional<CibSecrets> secrets) {
		Map<String, String> parts = new TreeMap<>();
		for (NodeState node : state.nodes()) {
			parts.put("the machine behind the name " + node.name(), sum(node.fact("machine-id") + node.fact("uname")));
			for (String path : node.paths()) {
				// A checksum of a private file would let somebody guess the password in it.
				String text = node.file(path).orElseThrow();
				boolean isPublic = node.mode(path).filter(mode -> (mode & 04) != 0).isPresent();
				parts.put(path + " on " + node.name(),
						sum(isPublic ? text : node.modified(path).orElse(null) + " " + text.lines().count()));
			}
		}
		Optional<CibElement> cib = secrets.flatMap(s -> state.cib());
		cib.ifPresent(live -> CibDifference.contents(live, secrets.orElseThrow())
				.forEach((owner, text) -> parts.put(owner + " in the CIB", sum(text))));
		String notes = cib.stream().flatMap(live -> live.configuration().all("nvpair")).filter(CibMerge::isClusters)
				.map(CibElement::head).collect(Collectors.joining());
		return new Fingerprint(parts, cib.map(live -> live.get("admin_epoch") + "." + live.get("epoch")).orElse(""),
				sum(notes));
	}

	private static String sum(String text) {
		return Sha256.of(text.getBytes(StandardCharsets.UTF_8)).substring(0, 16);
	}

	/** What has changed since the earlier one was taken. */
	public List<String> changesSince(Fingerprint earlier) {
		Set<String> places = new TreeSet<>(parts.keySet());
		places.addAll(earlier.parts.keySet());
		places.removeIf(place -> Objects.equals(parts.get(place), earlier.parts.get(place)));
		if (places.isEmpty() && !epoch.equals(earlier.epoch) && ownNotes.equals(earlier.ownNotes)) {
			return List.of("a password in the CIB, or a setting that was then changed back");
		}
		return List.copyOf(places);
	}
}
