package org.clusterwright.model.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.clusterwright.model.constraints.Bundle;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;

/** Places a bundle: the containers like the instances of a clone, then what belongs to each, then the roles. */
final class Replicas {
	/** How much a connection prefers the node of its container. */
	private static final int NEAR_CONTAINER = 10_000;

	private record Parts(Item container, Optional<Item> address, Optional<Item> connection) {
		int node() {
			return connection.orElseThrow().remoteNode;
		}
	}

	private final Scheduler scheduler;
	private final Nodes nodes;
	private final Item owner;
	private final Bundle bundle;
	private final boolean firstStart;
	private final List<Parts> all = new ArrayList<>();

	/** The owner has its containers already. {@code create} makes the item of an address or a connection. */
	Replicas(Scheduler scheduler, Nodes nodes, Item owner, Layout before, Function<CibResource, Item> create) {
		this.scheduler = scheduler;
		this.nodes = nodes;
		this.owner = owner;
		firstStart = before.running().isEmpty();
		bundle = scheduler.graph().implied().bundle(owner.resource);
		for (Bundle.Replica replica : bundle.replicas()) {
			Item container = owner.children.get(all.size());
			container.number = all.size();
			container.wasPromoted = replica.connection()
					.filter(connection -> before.promotedOn(bundle.inner().get()).contains(connection.id()))
					.isPresent();
			Parts parts = new Parts(container, replica.address().map(create), replica.connection().map(create));
			parts.address().ifPresent(address -> Tie.of(address, container, Scores.INFINITY, true).register());
			// Only a container that has to start anyway heeds what its connection prefers.
			boolean lost = container.previous != Item.NOWHERE && !nodes.isOnline(container.previous);
			parts.connection().ifPresent(connection -> Tie.of(connection, container, NEAR_CONTAINER, lost).register());
			all.add(parts);
		}
	}

	int perHost() {
		return bundle.perHost();
	}

	/** Pacemaker reads a promotion score from the host only once the container runs there. */
	boolean defersPromotion() {
		return firstStart && owner.traits.promotable() && keepsScoresOnHost() && active().findAny().isPresent();
	}

	private boolean keepsScoresOnHost() {
		return bundle.inner().flatMap(inner -> inner.meta("container-attribute-target")).filter("host"::equals)
				.isPresent();
	}

	Stream<Item> addresses() {
		return all.stream().flatMap(parts -> parts.address().stream());
	}

	/** Once the containers have their nodes. */
	void placeRest(Assignment assignment) {
		for (Parts parts : all) {
			parts.address().ifPresent(address -> assignment.place(address, Item.NOWHERE));
			parts.connection().ifPresent(connection -> {
				// A container on a remote node is reached from where that node is.
				assignment.connectionTo(parts.container().node)
						.ifPresent(outer -> Tie.of(connection, outer, Scores.INFINITY, true).register());
				assignment.place(connection, Item.NOWHERE);
			});
		}
		if (owner.traits.promotable()) {
			owner.children.forEach(container -> container.role = Role.UNPROMOTED);
			active().filter(parts -> parts.container().managed ? score(parts) >= 0 : parts.container().wasPromoted)
					.sorted(Comparator.<Parts>comparingInt(parts -> -score(parts))
							.thenComparing(parts -> !parts.container().wasPromoted || hasMoved(parts))
							.thenComparing(Replicas::hasMoved))
					.limit(bundle.promotedMax()).forEach(parts -> parts.container().role = Role.PROMOTED);
		}
	}

	/** The primitive inside the containers, once for each that runs it. */
	Stream<Item> inner() {
		return active().map(parts -> {
			CibResource primitive = bundle.inner().orElseThrow();
			Item item = new Item(primitive, scheduler.traits(primitive), null, 0, true);
			item.node = parts.node();
			item.role = parts.container().role;
			return item;
		});
	}

	private Stream<Parts> active() {
		return all.stream().filter(parts -> parts.container().node != Item.NOWHERE
				&& parts.connection().filter(link -> link.node != Item.NOWHERE && link.remoteNode != Item.NOWHERE)
						.isPresent() && !scheduler.isDisabled(bundle.inner().orElseThrow()));
	}

	private static boolean hasMoved(Parts parts) {
		return parts.container().node != parts.container().previous;
	}

	private int score(Parts parts) {
		CibResource primitive = bundle.inner().orElseThrow();
		int own = new Promotion(nodes, owner).score(keepsScoresOnHost() ? parts.container().node : parts.node());
		return scheduler.traits(primitive).neverPromoted() || defersPromotion() ? -Scores.INFINITY
				: Scores.add(own, owner.promotionBonus[parts.node()]);
	}
}
