package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.design.Service;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.stack.pacemaker.CibDraft.Need;
import org.eclipse.emf.ecore.EObject;

/** A pgsql resource with streaming replication. Its agent only works as a promotable clone, and expects the service address to follow the primary. */
record ReplicatedPostgres(EffectiveCluster cluster, EffectiveResource defined) {
	/** Present if a resource has {@code rep-mode sync} or {@code async}. */
	static Optional<ReplicatedPostgres> of(EffectiveCluster cluster, EffectiveResource resource) {
		return Optional.of(new ReplicatedPostgres(cluster, cluster.services().definition(resource)))
				.filter(p -> p.defined.type().equals("pgsql") && p.value("rep_mode").filter(m -> m.value().matches("a?sync")).isPresent());
	}

	/** A parameter by the agent's name for it. */
	private Optional<Effective<String>> value(String name) {
		return Optional.ofNullable(Primitives.written(cluster, defined).pairs().get(name));
	}

	Origin origin() {
		return value("rep_mode").orElseThrow().origin();
	}

	/** The agent compares these with Pacemaker's node names. */
	Effective<String> nodeList() {
		return value("node_list").map(list -> list.map(names -> Stream.of(names.strip().split("\\s+")).map(this::uname).collect(Collectors.joining(" "))))
				.orElseGet(() -> Effective.derived(cluster.nodes().stream().map(n -> n.uname().value()).collect(Collectors.joining(" ")), defined.design(), "all nodes"));
	}

	private String uname(String name) {
		return cluster.nodes().stream().filter(n -> n.name().value().equals(name)).findFirst().map(n -> n.uname().value()).orElse(name);
	}

	/** What it needs besides the usual ones. Pacemaker tells the two monitors apart by their intervals. */
	List<Operation> operations(Operation monitor) {
		EObject at = defined.design();
		return List.of(new Operation("monitor", Operation.advised(at, monitor.interval().value().equals("9s") ? "8s" : "9s"), monitor.timeout(), Map.of("role", "Promoted")),
				Operation.once("promote", Operation.advised(at, "120s")), Operation.once("demote", Operation.advised(at, "120s")),
				Operation.once("notify", Operation.advised(at, "90s")));
	}

	/** The service that has the primary's address. */
	Optional<EffectiveService> addressService() {
		return value("master_ip").flatMap(address -> cluster.services().all().stream().filter(s -> !(s.design() instanceof Service design && design.isPerNode()))
				.filter(s -> s.all().stream().anyMatch(r -> r.type().equals("ip") && AddressOwners.address(r.name().value().replaceFirst("/.*", ""))
						.filter(own -> AddressOwners.address(address.value()).equals(Optional.of(own))).isPresent())).findFirst());
	}

	/** The address goes only after the demotion, so that the standbys get the last of the log. */
	void tie(CibDraft cib, String clone, String address) {
		Origin origin = Origin.derived(defined.design(), "master-ip runs with the primary", origin());
		Need primary = new Need(clone, true);
		cib.colocate(address, primary, "INFINITY", origin);
		cib.order(primary, address, origin).set("symmetrical", "false");
		cib.constraints.add("rsc_order", origin).set("id", cib.id("order-" + clone + "-" + address + "-stop")).set("first", clone).set("first-action", "demote")
				.set("then", address).set("then-action", "stop").set("kind", "Optional").set("symmetrical", "false");
	}
}
