package org.clusterwright.model.netplan;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Entries merged the way netplan merges files: a later value replaces an earlier one, and most lists grow. */
public final class NetplanConfig {
	/** By path, then by the meaning of an item; a value that is no item has the empty key. */
	private final Map<List<String>, Map<String, NetplanEntry>> entries = new LinkedHashMap<>();

	public static NetplanConfig of(List<NetplanEntry> entries) {
		NetplanConfig config = new NetplanConfig();
		entries.forEach(config::add);
		return config;
	}

	public void add(NetplanEntry entry) {
		Map<String, NetplanEntry> known = entries.computeIfAbsent(entry.path(), _ -> new LinkedHashMap<>());
		if (entry.isItem()) {
			known.remove("");
			known.putIfAbsent(entry.meaning(), entry);
		} else if (known.isEmpty() || known.containsKey("") && !(entry.value() instanceof Yaml.Fields)) {
			known.put("", entry);
		}
	}

	/** Removes a key with everything below it. */
	public void remove(List<String> path) {
		entries.keySet().removeIf(known -> known.size() >= path.size() && known.subList(0, path.size()).equals(path));
	}

	public List<NetplanEntry> all() {
		return entries.values().stream().flatMap(known -> known.values().stream()).toList();
	}

	/** The value of a key, or the items of its list. */
	public List<NetplanEntry> at(List<String> path) {
		return List.copyOf(entries.getOrDefault(path, Map.of()).values());
	}

	/** @param key has dots between its levels */
	public List<NetplanEntry> at(List<String> device, String key) {
		return at(path(device, key));
	}

	public Optional<String> text(List<String> device, String key) {
		return texts(device, key).stream().findFirst();
	}

	/** The scalars of a key: its value, or those in its list. */
	public List<String> texts(List<String> device, String key) {
		return at(device, key).stream().map(NetplanEntry::value)
				.flatMap(value -> value instanceof Yaml.Items list ? list.items().stream() : Stream.of(value))
				.flatMap(value -> value.text().stream()).toList();
	}

	/** Whether the same is said here. */
	public boolean has(NetplanEntry entry) {
		NetplanEntry known = entries.getOrDefault(entry.path(), Map.of()).get(entry.isItem() ? entry.meaning() : "");
		return known != null && known.meaning().equals(entry.meaning());
	}

	/** The path of a device's key, which has dots between its levels. */
	public static List<String> path(List<String> device, String key) {
		return Stream.concat(device.stream(), Stream.of(key.split("\\.", -1))).toList();
	}
}
