package org.clusterwright.apply.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import com.google.gson.reflect.TypeToken;

/** How all services answered when a command began. A later answer is compared with that. For one thread. */
public final class ClientBaseline {
	/** What is kept of a service on the nodes. Its checks are the design's or the user's, and are not stored. */
	private record Kept(List<ClientPort> ports, boolean passesOwnChecks) {
	}

	private final List<WatchedService> services;

	ClientBaseline(List<WatchedService> services) {
		this.services = services;
	}

	/** One line, from which {@link #earlier} makes it again. */
	public String json() {
		Map<String, Kept> kept = new LinkedHashMap<>();
		services.forEach(one -> kept.put(one.service.id(),
				new Kept(one.ownPorts(), !one.ownChecks.isEmpty() && !one.ownChecks.containsValue(false))));
		// The scripts need the nulls within an answer, but Gson reads none in place of one.
		return new Gson().newBuilder().serializeNulls().create().toJson(kept).replace("\"inside\":null,", "");
	}

	/** The same services where they are now, with the answers that an earlier command has kept. */
	public ClientBaseline earlier(String json) {
		Map<String, Kept> kept;
		try {
			kept = new Gson().fromJson(json, new TypeToken<Map<String, Kept>>() { });
		} catch (JsonParseException e) {
			// The command was cut off while it wrote this, and so before it did anything.
			kept = null;
		}
		List<WatchedService> earlier = new ArrayList<>();
		for (WatchedService now : services) {
			Kept then = kept == null ? null : kept.get(now.service.id());
			if (then != null) {
				WatchedService departure = new WatchedService(now.service, now.from);
				departure.ports.addAll(then.ports());
				now.ownChecks.keySet().forEach(check -> departure.ownChecks.put(check, then.passesOwnChecks()));
				departure.peerChecks.addAll(now.peerChecks);
				earlier.add(departure);
			}
		}
		return new ClientBaseline(earlier);
	}

	/** For a rollback, which may take back what a failed apply has improved. A port that fails now stays as it is. */
	public void returnTo(ClientBaseline earlier) {
		for (WatchedService now : services) {
			List<ClientPort> then = earlier.of(now.service).map(one -> one.ports).orElse(List.of());
			now.ports.replaceAll(port -> then.stream()
					.filter(old -> old.key().equals(port.key()) && !now.flawedPorts.containsKey(port.key()))
					.findFirst().orElse(port));
		}
	}

	/** A service that has no port now is as it was earlier, so that a second interruption does not forget its ports. */
	public ClientBaseline withLostPortsOf(ClientBaseline earlier) {
		return new ClientBaseline(services.stream()
				.map(now -> now.hasPorts() ? now : earlier.of(now.service).filter(WatchedService::hasPorts).orElse(now))
				.toList());
	}

	public boolean has(ClientService service) {
		return of(service).isPresent();
	}

	/** A change may have given a service another name, or other addresses. */
	Optional<WatchedService> of(ClientService service) {
		return services.stream().filter(one -> one.service.name().equals(service.name())).findFirst()
				.or(() -> services.stream()
						.filter(one -> !Collections.disjoint(one.service.addresses(), service.addresses()))
						.findFirst());
	}

	/** The node on which a service ran, by the design's name; empty if it did not run. */
	public Optional<String> placeOf(ClientService service) {
		return of(service).map(one -> one.from);
	}

	/** As they were found then. */
	public List<ClientService> services() {
		return services.stream().map(one -> one.service).toList();
	}

	/** A port that took no connection does not count, since a cured server may be slow to listen. */
	public boolean wasFlawed(ClientService service) {
		return of(service).filter(one -> one.wasFlawed() && one.ports.stream().allMatch(port -> port.lost().isEmpty()))
				.isPresent();
	}

	/** Whether each service that ran is among these, unless it is meant to be gone. */
	public boolean isWithin(Collection<ClientService> running, Predicate<ClientService> isRetired) {
		return running.stream().flatMap(service -> of(service).stream()).toList()
				.containsAll(services.stream().filter(one -> !isRetired.test(one.service)).toList());
	}
}
