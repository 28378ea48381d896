package org.clusterwright.apply.storage;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The DRBD resources of one node: what its files say, and what "drbdsetup events2 --now" says. */
final class NodeDrbd {
	/** By resource and host: "address", and for each volume "0 minor", "0 backing" and "0 meta-disk". */
	private final Map<String, Map<String, Map<String, String>>> configured = new LinkedHashMap<>();
	/** By resource, with "" for the common section. */
	private final Map<String, Map<String, String>> connectionOptions = new HashMap<>();
	private final List<Map<String, String>> events = new ArrayList<>();
	private final Map<String, List<String>> adjustments = new HashMap<>();
	private final Set<String> externalMetadata = new HashSet<>();
	private String currentResource = "";
	private Map<String, String> currentHost = new HashMap<>();
	private String currentVolume = "0";

	void read(String[] words) {
		switch (words[0]) {
			case "resource" -> currentResource = words[1];
			case "host" -> currentHost = configured.computeIfAbsent(currentResource, name -> new LinkedHashMap<>())
					.computeIfAbsent(words[1], name -> new TreeMap<>());
			case "volume" -> currentVolume = words[1];
			case "minor", "backing", "meta-disk" -> currentHost.put(currentVolume + " " + words[0], words[1]);
			case "address" -> currentHost.putIfAbsent("address", words[1] + " " + words[2]);
			case "connection-option" ->
				connectionOptions.computeIfAbsent(currentResource, name -> new HashMap<>()).put(words[1], words[2]);
			case "exists" -> events.add(fields(words));
			case "adjust" -> adjustments.computeIfAbsent(words[1], name -> new ArrayList<>()).add(words[2]);
			case "metadata" -> externalMetadata.add(words[1]);
			default -> {
				// A login script may print anything.
			}
		}
	}

	private static Map<String, String> fields(String[] words) {
		Map<String, String> fields = new HashMap<>(Map.of("object", words[1]));
		Stream.of(words).map(word -> word.split(":", 2)).filter(pair -> pair.length == 2)
				.forEach(pair -> fields.put(pair[0], pair[1]));
		return fields;
	}

	Set<String> configuredResources() {
		return configured.keySet();
	}

	/** The settings of each host of a resource; empty if the node has no file for it. */
	Map<String, Map<String, String>> hosts(String resource) {
		return configured.getOrDefault(resource, Map.of());
	}

	Optional<String> connectionOption(String resource, String name) {
		return Stream.of(resource, "").map(key -> connectionOptions.getOrDefault(key, Map.of()))
				.filter(options -> options.containsKey(name)).map(options -> options.get(name)).findFirst();
	}

	private List<String> values(String resource, String object, String field) {
		return events.stream().filter(event -> object.equals(event.get("object")) && resource.equals(event.get("name")))
				.map(event -> event.getOrDefault(field, "")).toList();
	}

	boolean isUp(String resource) {
		return !values(resource, "resource", "role").isEmpty();
	}

	boolean isPrimary(String resource) {
		return values(resource, "resource", "role").contains("Primary");
	}

	/** A peer's role is only known while it is connected. */
	boolean seesPrimary(String resource) {
		return values(resource, "connection", "role").contains("Primary");
	}

	/** DRBD 8.4 lists no connection for a resource that has none. */
	boolean isStandAlone(String resource) {
		List<String> states = values(resource, "connection", "connection");
		return isUp(resource) && (states.isEmpty() || states.contains("StandAlone"));
	}

	boolean isConnected(String resource) {
		List<String> states = values(resource, "connection", "connection");
		return !states.isEmpty() && states.stream().allMatch("Connected"::equals);
	}

	boolean isAttached(String resource, long volume) {
		return events.stream().anyMatch(event -> "device".equals(event.get("object"))
				&& resource.equals(event.get("name")) && String.valueOf(volume).equals(event.get("volume"))
				&& !"Diskless".equals(event.get("disk")));
	}

	boolean isUpToDate(String resource) {
		List<String> states = values(resource, "device", "disk");
		return !states.isEmpty() && states.stream().allMatch("UpToDate"::equals);
	}

	/** The calls of drbdsetup that "drbdadm adjust" would make with the node's present files. */
	List<String> adjustments(String resource) {
		return adjustments.getOrDefault(resource, List.of());
	}

	boolean hasExternalMetadata(String volume) {
		return externalMetadata.contains(volume);
	}
}
