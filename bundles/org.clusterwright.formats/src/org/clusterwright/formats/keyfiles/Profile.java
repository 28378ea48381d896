package org.clusterwright.formats.keyfiles;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.formats.devices.DeviceSettings;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.ini.IniLine;
import org.clusterwright.formats.ini.IniParser;
import org.clusterwright.model.effective.EffectiveInterface.Kind;

/** What a keyfile says, with NetworkManager's many aliases reduced to the spelling that {@link KeyfilePrinter} uses. */
record Profile(List<IniLine> lines, Map<String, String> values) {
	static final String UUID_KEY = "connection.uuid";
	private static final Map<String, String> ALIASES = Map.of("connection.controller", "connection.master", "connection.port-type", "connection.slave-type");
	/** Bookkeeping, and defaults that tools like to spell out. */
	private static final Pattern NOISE = Pattern.compile("connection\\.(?:timestamp=.*|autoconnect=true)|ipv6\\.addr-gen-mode=default|vlan\\.flags=1|[^=]*=");

	static Profile of(String text) {
		List<IniLine> lines = IniParser.entries(text);
		Map<String, String> values = new LinkedHashMap<>();
		lines.forEach(l -> values.put(key(l), value(key(l), l.value())));
		values.entrySet().removeIf(e -> NOISE.matcher(e.getKey() + "=" + e.getValue()).matches());
		for (String family : List.of("ipv4", "ipv6")) {
			if (values.containsKey(family + ".gateway")) {
				values.computeIfPresent(family + ".address1", (k, address) -> address.split(",", 2)[0] + "," + values.get(family + ".gateway"));
				values.keySet().removeIf(k -> k.equals(family + ".gateway") && values.containsKey(family + ".address1"));
			}
		}
		return new Profile(lines, values);
	}

	static String key(IniLine line) {
		String key = line.name().replaceFirst("^802-3-ethernet\\.", "ethernet.");
		return ALIASES.getOrDefault(key, key);
	}

	private static String value(String key, String value) {
		return switch (key) {
			case "connection.type" -> value.replace("802-3-", "");
			case "ethernet.mac-address" -> value.toUpperCase(Locale.ROOT);
			case "bond.mode" -> DeviceSettings.modeName(value);
			case "ipv4.dns", "ipv6.dns" -> value.isEmpty() || value.endsWith(";") ? value : value + ";";
			default -> value;
		};
	}

	String get(String key) {
		return values.getOrDefault(key, "");
	}

	/** Empty for Wi-Fi, VPNs, teams and the like. */
	Optional<Kind> kind() {
		return Optional.ofNullable(Map.of("ethernet", Kind.NIC, "bond", Kind.BOND, "vlan", Kind.VLAN, "bridge", Kind.BRIDGE).get(get("connection.type")));
	}

	List<NativeFact> facts() {
		List<NativeFact> facts = new ArrayList<>();
		for (IniLine line : lines) {
			String key = values.containsKey(key(line)) ? key(line) : key(line).replace(".gateway", ".address1");
			if (values.containsKey(key)) {
				facts.add(line.fact(get("connection.id") + " " + key, get(key)));
			}
		}
		// Of a repeated key the last line counts, so it has to be found first.
		return facts.reversed();
	}
}
