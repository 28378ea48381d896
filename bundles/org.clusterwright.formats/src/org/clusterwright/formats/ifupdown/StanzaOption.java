package org.clusterwright.formats.ifupdown;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativeValues;
import org.clusterwright.formats.devices.DeviceSettings;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.model.values.Address;

/** One thing that a stanza says about a device, with the key and spelling that {@link StanzaPrinter} uses. A command is all key. */
record StanzaOption(String device, String key, String value, NativeLine line) {
	private static final Pattern ROUTE = Pattern.compile("(?:inet6\\.)?up ip route add (\\S+) via (\\S+) dev (\\S+)");
	private static final Map<String, String> ALIASES = Map.of("slaves", "bond-slaves", "post-up", "up", "pre-down", "down");

	static List<StanzaOption> in(String text) {
		return new InterfacesParser().read(text).tree().stream().flatMap(s -> of(s).stream()).toList();
	}

	/** Stanzas that are not about one device give an option with an empty device for each line. */
	static List<StanzaOption> of(Stanza stanza) {
		List<NativeLine> lines = stanza.content();
		if (!stanza.started().isEmpty()) {
			return stanza.started().stream().map(d -> new StanzaOption(d, StanzaPrinter.AUTO, "", lines.getFirst())).toList();
		} else if (!stanza.isInterface()) {
			return lines.stream().map(l -> new StanzaOption("", l.key(), "", l)).toList();
		}
		String device = stanza.head().get(1);
		String family = stanza.head().get(2).equals("inet6") ? StanzaPrinter.INET6 : "";
		Map<String, String> values = new HashMap<>();
		Map<NativeLine, String> keys = new LinkedHashMap<>();
		for (NativeLine line : lines) {
			String[] words = line == lines.getFirst() ? new String[] { StanzaPrinter.METHOD, stanza.head().get(3) } : (line.key() + " ").split("\\s+", 2);
			String name = name(words[0]);
			boolean command = StanzaPrinter.isCommand(name);
			keys.put(line, command ? name + " " + words[1].strip() : name);
			values.merge(keys.get(line), command ? "" : value(name, words[1].strip().replaceAll("\\s+", " ")), (a, b) -> (a + " " + b).strip());
		}
		prefix(values.getOrDefault("netmask", "")).filter(p -> values.getOrDefault("address", "").matches("[^/ ]+")).ifPresent(prefix -> {
			values.merge("address", "/" + prefix, String::concat);
			keys.replaceAll((line, key) -> key.equals("netmask") ? "address" : key);
		});
		return lines.stream().map(l -> new StanzaOption(device, family + keys.get(l), values.get(keys.get(l)), l)).toList();
	}

	/** The hook scripts get options as variables, so hyphens and underscores are the same to them. */
	private static String name(String word) {
		return word.startsWith("bridge") ? word.replace('-', '_') : word.matches("(?:bond|vlan|dns).*") ? word.replace('_', '-') : ALIASES.getOrDefault(word, word);
	}

	private static String value(String name, String value) {
		return switch (name) {
			case "bond-mode" -> DeviceSettings.modeName(value);
			case "bridge_stp" -> Map.of("no", "off", "yes", "on").getOrDefault(value, value);
			default -> value;
		};
	}

	private static Optional<String> prefix(String mask) {
		return mask.matches("[0-9]{1,3}") ? Optional.of(mask) : NativeValues.parsed(mask, Address::parse).map(m -> String.valueOf(Long.bitCount(m.bits())));
	}

	/** {@code DESTINATION,GATEWAY}, if this is a route in the form that the printer writes. */
	Optional<String> route() {
		return Optional.of(ROUTE.matcher(key)).filter(m -> m.matches() && m.group(3).equals(device)).map(m -> m.group(1) + "," + m.group(2));
	}

	NativeFact fact() {
		return new NativeFact((device + " " + key).strip(), value, line.offset(), line.length());
	}
}
