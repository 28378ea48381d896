package org.clusterwright.apply.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** The client checks of one command: how they are made, and what they have found. */
public final class ClientLog {
	/** By the services' names, the ports that have answered. On its next node, nothing may show whose they are. */
	final Map<String, List<Integer>> knownPorts = new ConcurrentHashMap<>();
	/** The nodes on which the last search for ports has failed. They are not waited for a second time. */
	final Set<String> silentNodes = ConcurrentHashMap.newKeySet();
	/** The ports that the command may close to the other nodes on purpose. */
	volatile IntPredicate mayShutNodesOut = _ -> false;
	/** By floating address; empty where no real server runs. */
	private volatile Optional<Map<String, List<Integer>>> designedPorts = Optional.empty();
	private final ClientOptions options;
	private final boolean isDrill;
	private final List<ClientResult> results = new CopyOnWriteArrayList<>();

	/** @param isDrill whether every service that does not arrive or answer ends the command */
	public ClientLog(ClientOptions options, boolean isDrill) {
		this.options = options;
		this.isDrill = isDrill;
	}

	public ClientOptions options() {
		return options;
	}

	public boolean isDrill() {
		return isDrill;
	}

	public void expectNodesShutOut(IntPredicate ports) {
		mayShutNodesOut = ports;
	}

	/** Says that the servers are real, and which TCP ports the design names, by floating address. */
	public void expectServers(Map<String, List<Integer>> ports) {
		designedPorts = Optional.of(ports);
	}

	List<Integer> designedPorts(ClientService service) {
		return service.addresses().stream()
				.flatMap(address -> designedPorts.orElse(Map.of()).getOrDefault(address, List.of()).stream()).toList();
	}

	/** A service that serves anybody takes connections on one of these. Empty if nothing is known. */
	List<ClientPort> expectedPorts(ClientService service) {
		if (designedPorts.isEmpty()) {
			return List.of();
		}
		List<ClientPort> ports = new ArrayList<>();
		Stream.concat(designedPorts(service).stream(), service.knownPorts().stream()).distinct()
				.forEach(port -> service.addresses().forEach(address -> ports.add(ClientPort.stated(address, port))));
		return ports;
	}

	public void add(ClientResult result) {
		results.add(result);
	}

	/** In the order of their time. */
	public List<ClientResult> results() {
		return List.copyOf(results);
	}
}
