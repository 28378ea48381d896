package org.clusterwright.apply.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.status.readers.DrbdState;
import org.clusterwright.status.readers.DrbdState.Resource;

/** The DRBD resources of one node: what its files say, and what "drbdsetup events2 --now" says. */
public final class NodeDrbd {
	/** By resource and host: "address", and for each volume "0 minor", "0 backing" and "0 meta-disk". */
	private final Map<String, Map<String, Map<String, String>>> configured = new LinkedHashMap<>();
	/** By resource, with "" for the common section. */
	private final Map<String, Map<String, String>> connectionOptions = new HashMap<>();
	private final List<String> events = new ArrayList<>();
	private final Map<String, List<String>> adjustments = new HashMap<>();
	private final Map<String, String> metadata = new HashMap<>();
	private DrbdState state = DrbdState.NONE;
	private String currentResource = "";
	private Map<String, String> currentHost = new HashMap<>();
	private String currentVolume = "0";

	void read(String[] words) {
		switch (words[0]) {
			case "resource" -> currentResource = words[1];
			case "host" -> currentHost = configured.computeIfAbsent(currentResource, _ -> new LinkedHashMap<>())
					.computeIfAbsent(words[1], _ -> new TreeMap<>());
			case "volume" -> currentVolume = words[1];
			case "minor", "backing", "meta-disk" -> currentHost.put(currentVolume + " " + words[0], words[1]);
			case "address" -> currentHost.putIfAbsent("address", words[1] + " " + words[2]);
			case "connection-option" ->
				connectionOptions.computeIfAbsent(currentResource, _ -> new HashMap<>()).put(words[1], words[2]);
			case "exists" -> events.add(String.join(" ", words));
			case "adjust" -> adjustments.computeIfAbsent(words[1], _ -> new ArrayList<>()).add(words[2]);
			case "metadata" -> metadata.put(words[1], words.length > 2 ? words[2] : "");
			default -> {
				// A login script may print anything.
			}
		}
	}

	/** To be called after the last line. False if DRBD's state is cut off. Without the module there is none. */
	boolean finish() {
		Optional<DrbdState> read = DrbdState.read(String.join("\n", events));
		state = read.orElse(DrbdState.NONE);
		return read.isPresent() || events.isEmpty();
	}

	public Set<String> configuredResources() {
		return configured.keySet();
	}

	/** The settings of each host of a resource; empty if the node has no file for it. */
	public Map<String, Map<String, String>> hosts(String resource) {
		return configured.getOrDefault(resource, Map.of());
	}

	public Optional<String> connectionOption(String resource, String name) {
		return Stream.of(resource, "").map(key -> connectionOptions.getOrDefault(key, Map.of()))
				.filter(options -> options.containsKey(name)).map(options -> options.get(name)).findFirst();
	}

	private boolean is(String resource, Predicate<Resource> condition) {
		return state.resource(resource).filter(condition).isPresent();
	}

	public boolean isUp(String resource) {
		return state.resource(resource).isPresent();
	}

	/** What is wrong with a copy that is up. */
	public Optional<String> fault(String resource) {
		return state.resource(resource).flatMap(Resource::fault);
	}

	public boolean isPrimary(String resource) {
		return is(resource, Resource::isPrimary);
	}

	/** A peer's role is only known while it is connected. */
	public boolean seesPrimary(String resource) {
		return is(resource, r -> r.connections().stream().anyMatch(peer -> peer.role().equals("Primary")));
	}

	/** DRBD 8.4 lists no connection for a resource that has none. */
	public boolean isStandAlone(String resource) {
		return is(resource, r -> r.connections().isEmpty()
				|| r.connections().stream().anyMatch(connection -> connection.state().equals("StandAlone")));
	}

	public boolean isConnected(String resource) {
		return is(resource, Resource::isConnected);
	}

	public boolean isAttached(String resource, long volume) {
		return is(resource, r -> r.volumes().stream()
				.anyMatch(v -> v.number().equals(OptionalLong.of(volume)) && !v.disk().equals("Diskless")));
	}

	public boolean isUpToDate(String resource) {
		return is(resource, Resource::isUpToDate);
	}

	/** The calls of drbdsetup that "drbdadm adjust" would make with the node's present files. */
	public List<String> adjustments(String resource) {
		return adjustments.getOrDefault(resource, List.of());
	}

	/** What the metadata of RESOURCE/VOLUME says of its disk: "new", "consistent" or "inconsistent". */
	public Optional<String> metadata(String volume) {
		return Optional.ofNullable(metadata.get(volume));
	}
}
