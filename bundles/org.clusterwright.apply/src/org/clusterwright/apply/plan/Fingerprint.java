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
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.core.files.Sha256;
import org.clusterwright.model.cib.CibOwnership;

/**
 * The cluster's configuration in a form that can be stored, to tell later where it has changed. It is made from
 * nothing secret.
 *
 * @param parts    a checksum for each file, machine and part of the CIB, by words that name it
 * @param epoch    the version of the CIB's configuration
 * @param ownNotes a checksum of what the cluster writes into its configuration as it runs
 * @param writer   the program that last changed the configuration; null in the plans of release 1.2.0 and older
 */
public record Fingerprint(Map<String, String> parts, String epoch, String ownNotes, String writer) {
	static Fingerprint of(ClusterState state, Optional<LiveCib> compared) {
		Map<String, String> parts = new TreeMap<>();
		for (SurveyedNode node : state.nodes()) {
			parts.put("the machine behind the name " + node.name(), sum(node.fact("machine-id") + node.fact("uname")));
			for (String path : node.paths()) {
				// A checksum of a private file would let somebody guess the password in it.
				String text = node.file(path).orElseThrow();
				boolean isPublic = node.mode(path).filter(mode -> (mode & 04) != 0).isPresent();
				parts.put(path + " on " + node.name(),
						sum(isPublic ? text : node.modified(path).orElse(null) + " " + text.lines().count()));
			}
		}
		Optional<CibElement> cib = compared.flatMap(_ -> state.cib());
		CibOwnership ownership = compared.map(LiveCib::ownership).orElse(CibOwnership.BUILT_IN);
		cib.ifPresent(live -> CibDifference.contents(live, compared.orElseThrow().secrets(), ownership)
				.forEach((owner, text) -> parts.put(owner + " in the CIB", sum(text))));
		String notes = cib.stream().flatMap(live -> live.configuration().all().stream())
				.filter(element -> element.mayBeClusters(ownership)).map(CibElement::head)
				.collect(Collectors.joining());
		return new Fingerprint(parts, cib.map(live -> live.get("admin_epoch") + "." + live.get("epoch")).orElse(""),
				sum(notes), cib.map(live -> live.get("update-client")).orElse(""));
	}

	private static String sum(String text) {
		return Sha256.of(text.getBytes(StandardCharsets.UTF_8)).substring(0, 16);
	}

	/** What has changed since the earlier one was taken. */
	public List<String> changesSince(Fingerprint earlier) {
		Set<String> places = new TreeSet<>(parts.keySet());
		places.addAll(earlier.parts.keySet());
		places.removeIf(place -> Objects.equals(parts.get(place), earlier.parts.get(place)));
		// After a failover and back, an agent has its old values again. Its tool cannot change a resource.
		boolean isByAgent = "crm_attribute".equals(writer);
		if (places.isEmpty() && !isByAgent && !epoch.equals(earlier.epoch) && ownNotes.equals(earlier.ownNotes)) {
			return List.of("a password in the CIB, or a setting that was then changed back");
		}
		return List.copyOf(places);
	}
}
