package org.clusterwright.status.readers;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.status.readers.DrbdState.Connection;
import org.clusterwright.status.readers.DrbdState.Peer;
import org.clusterwright.status.readers.DrbdState.Resource;
import org.clusterwright.status.readers.DrbdState.Volume;

/** Reads the output of {@code drbdsetup events2 --now}, of DRBD 8.4 and 9, with or without {@code --statistics}. */
final class DrbdEvents {
	private static final String LAST_LINE = "exists -";

	/** A line such as "exists device name:r0 volume:0 disk:UpToDate". */
	private record Item(String kind, Map<String, String> fields) {
		static Item of(String[] words) {
			Map<String, String> fields = new HashMap<>();
			Stream.of(words).map(word -> word.split(":", 2)).filter(pair -> pair.length == 2)
					.forEach(pair -> fields.put(pair[0], pair[1]));
			return new Item(words[1], fields);
		}

		String get(String key, String otherwise) {
			return fields.getOrDefault(key, otherwise);
		}

		boolean is(String key) {
			return !get(key, "no").equals("no");
		}

		OptionalLong number(String key) {
			return Stream.of(get(key, "")).filter(n -> n.matches("\\d{1,18}")).mapToLong(Long::parseLong).findFirst();
		}

		boolean shares(String key, Item other) {
			return get(key, "").equals(other.get(key, ""));
		}
	}

	/** Those of one resource. */
	private final List<Item> items;

	private DrbdEvents(List<Item> items) {
		this.items = items;
	}

	static Optional<List<Resource>> read(List<String> lines) {
		if (!lines.contains(LAST_LINE)) {
			return Optional.empty();
		}
		List<Optional<Resource>> resources = lines.stream().map(line -> line.split("\\s+"))
				.filter(words -> words.length > 2 && words[0].equals("exists")).map(Item::of)
				.collect(Collectors.groupingBy(item -> item.get("name", ""), LinkedHashMap::new, Collectors.toList()))
				.values().stream().map(items -> new DrbdEvents(items).resource()).toList();
		return resources.contains(Optional.empty()) ? Optional.empty()
				: Optional.of(resources.stream().flatMap(Optional::stream).toList());
	}

	private Stream<Item> all(String kind) {
		return items.stream().filter(item -> item.kind().equals(kind));
	}

	private Optional<Resource> resource() {
		return all("resource").findFirst().map(resource -> new Resource(Optional.of(resource.get("name", "")),
				resource.get("role", "Unknown"), resource.is("suspended"),
				all("connection").map(this::connection).toList(), all("device").map(this::volume).toList()));
	}

	/** DRBD 8.4 calls its only connection "peer". */
	private Connection connection(Item connection) {
		return new Connection(Optional.ofNullable(connection.fields().get("conn-name"))
				.filter(name -> !name.equals("peer") || all("connection").count() > 1),
				connection.get("connection", "Unknown"), connection.get("role", "Unknown"));
	}

	private Volume volume(Item device) {
		return new Volume(device.number("volume"), device.number("minor"), device.get("disk", "DUnknown"),
				device.get("client", "no").equals("yes"), !device.get("quorum", "yes").equals("no"),
				device.is("blocked"), all("connection").map(connection -> peer(connection, device)).toList());
	}

	private Peer peer(Item connection, Item device) {
		Item copy = all("peer-device").filter(p -> p.shares("volume", device) && p.shares("conn-name", connection))
				.findFirst().orElse(new Item("peer-device", Map.of()));
		String replication = copy.get("replication", DrbdState.OFF);
		return new Peer(connection(connection), copy.get("peer-disk", "DUnknown"), replication,
				replication.matches("(Paused)?Sync.*") ? percentDone(copy, device) : OptionalDouble.empty(), "",
				copy.number("out-of-sync"));
	}

	/** Not every version of drbdsetup prints the percentage. */
	private static OptionalDouble percentDone(Item copy, Item device) {
		if (copy.get("done", "").matches("\\d{1,3}(\\.\\d{1,9})?")) {
			return OptionalDouble.of(Math.min(100, Double.parseDouble(copy.get("done", ""))));
		}
		long size = device.number("size").orElse(0);
		return copy.number("out-of-sync").stream().filter(_ -> size > 0)
				.mapToDouble(left -> Math.max(0, 100 - 100.0 * left / size)).findFirst();
	}
}
