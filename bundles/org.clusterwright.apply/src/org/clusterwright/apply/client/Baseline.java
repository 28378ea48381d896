package org.clusterwright.apply.client;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** How all services answered when a command began. A later answer is compared with that. For one thread. */
public final class Baseline {
	private final List<Departure> services;

	Baseline(List<Departure> services) {
		this.services = services;
	}

	/** A change may have given a service another name, or other addresses. */
	Optional<Departure> of(ClientService service) {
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

	public boolean wasFlawed(ClientService service) {
		return of(service).filter(Departure::wasFlawed).isPresent();
	}

	/** Whether each service that ran is among these. */
	public boolean isWithin(Collection<ClientService> running) {
		return running.stream().flatMap(service -> of(service).stream()).toList().containsAll(services);
	}
}
