package org.clusterwright.apply.walk;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.stack.pacemaker.MigrationTargets;
import org.clusterwright.model.values.Address;

/** What the resources of a CIB need of the nodes' networks. */
final class ResourceNeeds {
	/**
	 * Connections from each node to each other one.
	 *
	 * @param host gives the name by which a node is called
	 */
	record Calls(String purpose, String protocol, int port, Function<EffectiveNode, String> host) {
	}

	private static final int SSH = 22;
	/** The first of the ports on which libvirt receives a guest. */
	private static final int MIGRATION = 49_152;

	private final Set<Address> floating = new LinkedHashSet<>();
	private final Map<String, String> fenceDevices = new LinkedHashMap<>();
	private final List<Calls> calls = new ArrayList<>();
	private final boolean stopsAll;

	ResourceNeeds(CibElement cib) {
		stopsAll = cib.configuration().section("crm_config").pair("cluster_property_set", LiveCib.STOP_ALL)
				.filter(pair -> CibElement.isTrue(pair.get("value"))).isPresent();
		ResourceGraph graph = cib.graph();
		for (CibResource resource : graph.resources()) {
			if (resource.isPrimitive() && !resource.isDisabled()) {
				add(resource);
			}
		}
		for (MigrationTargets targets : MigrationTargets.in(graph)) {
			calls.add(new Calls("live migration", "tcp", SSH, node -> targets.login(node).value()));
			calls.add(new Calls("live migration", "tcp", targets.isTunnelled() ? SSH : MIGRATION,
					node -> (targets.isTunnelled() ? targets.login(node) : targets.data(node)).value()));
		}
	}

	private void add(CibResource resource) {
		if (resource.isFenceDevice()) {
			resource.parameter("ip").or(() -> resource.parameter("ipaddr"))
					.ifPresent(host -> fenceDevices.put(resource.id(), host));
			return;
		}
		for (String key : AgentNeeds.facts(resource.agent(), "holds")) {
			resource.parameter(key).flatMap(AddressOwners::address).ifPresent(floating::add);
		}
		for (AgentNeeds.Port port : resource.needs().ports()) {
			if (port.isForNodes()) {
				calls.add(new Calls(resource.id(), port.protocol().name().toLowerCase(Locale.ROOT),
						port.range().value().first(), node -> node.uname().value()));
			}
		}
	}

	/** Whether stop-all-resources is set. */
	boolean stopsAll() {
		return stopsAll;
	}

	Set<Address> floating() {
		return floating;
	}

	/** The name or address of each, by its ID. */
	Map<String, String> fenceDevices() {
		return fenceDevices;
	}

	List<Calls> calls() {
		return calls;
	}
}
