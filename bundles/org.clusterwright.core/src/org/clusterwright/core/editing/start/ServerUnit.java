package org.clusterwright.core.editing.start;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.model.catalog.ResourceAgents;
import org.clusterwright.model.catalog.ServiceProgram;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.DataServers;
import org.clusterwright.model.stack.Stacks;

/**
 * The unit that a new service starts. Pacemaker must watch the server itself, and not a unit that only stands for it.
 *
 * @param instance the unit that runs the server, if the named one does not
 */
record ServerUnit(String name, ServiceProgram program, Optional<String> instance) {
	private static final String DEFAULT_INSTANCE = "@-";

	/** A stack lists a unit's default instance, such as postfix@-, only where the unit itself runs nothing. */
	static ServerUnit of(Cluster cluster, String unit) {
		ResourceAgents agents = Stacks.catalog(cluster).resourceAgents();
		String name = unit.replaceFirst(DEFAULT_INSTANCE + "$", "");
		String instance = name + DEFAULT_INSTANCE;
		if (agents.program(instance).equals(ServiceProgram.unknown(instance))) {
			return new ServerUnit(unit, agents.program(unit), Optional.empty());
		}
		return new ServerUnit(name, agents.program(name), Optional.of(instance));
	}

	boolean isUnknown() {
		return program.equals(ServiceProgram.unknown(name));
	}

	/** The answer to propose for its TCP ports. It is empty where the stack opens them by itself. */
	String usualPorts() {
		return program.tcp().isEmpty() ? String.join(", ", DataServers.usualPorts(name)) : "";
	}

	ServiceResource start(Block parent, String type) {
		ServiceResource resource = Elements.start(parent, type, name);
		instance.ifPresent(unit -> Parameters.set(resource, "unit", unit));
		return resource;
	}

	/** The ports for the service to list. An instance opens none by itself, so those of its server are written out. */
	List<String> tcpPorts(List<String> given) {
		if (instance.isEmpty()) {
			return given;
		}
		Set<String> ports = new LinkedHashSet<>();
		program.tcp().forEach(port -> ports.add(port.toString()));
		ports.addAll(given);
		return List.copyOf(ports);
	}
}
