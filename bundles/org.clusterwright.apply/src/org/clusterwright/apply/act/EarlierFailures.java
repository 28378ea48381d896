package org.clusterwright.apply.act;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.client.ClientCheck;
import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.core.readiness.ServedRecord;

/**
 * Keeps a job that is given again from taking a broken service for the norm. It would then go on to the one node on
 * which that service has worked.
 *
 * @param check one that has learned nothing yet
 */
record EarlierFailures(Shells shells, ClientCheck check) {
	private static final Duration PATIENCE = Duration.ofSeconds(20);

	/**
	 * @param places the services that run on the nodes that stay
	 * @throws Refusal if one of them has failed a client check on its node, and still does not answer
	 */
	void requireNone(String leaving, Map<ClientService, String> places) throws IOException {
		Map<String, Set<String>> failed = Shells.inParallel(Set.copyOf(places.values()), this::failedOn);
		Map<ClientService, String> suspects = new LinkedHashMap<>(places);
		suspects.entrySet().removeIf(place -> !failed.get(place.getValue()).contains(place.getKey().id()));
		List<String> unserved = check.unserved(places, List.copyOf(suspects.keySet()));
		if (!unserved.isEmpty()) {
			throw new Refusal(RefusalCode.NOT_IN_SERVICE, String.join(" ", unserved) + " It may work only on "
					+ leaving + ", so that node is left alone. Repair the service, or move it. To go on as it is, use "
					+ AdvisedOption.SKIP.with(Skip.CLIENTS.word()) + ".");
		}
	}

	private Set<String> failedOn(String node) throws IOException {
		return shells.onAny(List.of(node), ServedRecord.FUNCTIONS + "show_served", PATIENCE).stream()
				.flatMap(result -> result.output().lines()).flatMap(line -> ServedRecord.of(line).stream())
				.filter(ServedRecord::hasFailed).map(ServedRecord::resource).collect(Collectors.toSet());
	}
}
