package org.clusterwright.formats.ifcfg;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.Translation;

/** The keyfile that means the same as an ifcfg file. Variables and defaults are those of NetworkManager's reader. */
final class IfcfgProfile {
	/** A variable that is yes or no, and the key that it sets if it is not {@code usual}. */
	private record Flag(String variable, boolean usual, String key, String value) {
	}

	private static final List<Flag> FLAGS = List.of(new Flag("ONBOOT", true, "connection.autoconnect", "false"),
			new Flag("DEFROUTE", true, "ipv4.never-default", "true"),
			new Flag("PEERDNS", true, "ipv4.ignore-auto-dns", "true"),
			new Flag("PEERROUTES", true, "ipv4.ignore-auto-routes", "true"),
			new Flag("IPV4_FAILURE_FATAL", false, "ipv4.may-fail", "false"),
			new Flag("IPV6_DEFROUTE", true, "ipv6.never-default", "true"),
			new Flag("IPV6_PEERDNS", true, "ipv6.ignore-auto-dns", "true"),
			new Flag("IPV6_PEERROUTES", true, "ipv6.ignore-auto-routes", "true"),
			new Flag("IPV6_FAILURE_FATAL", false, "ipv6.may-fail", "false"),
			new Flag("AUTOCONNECT_SLAVES", false, "connection.autoconnect-slaves", "1"));
	private static final List<Map.Entry<String, String>> COPIED = List.of(Map.entry("MTU", "ethernet.mtu"),
			Map.entry("HWADDR", "ethernet.mac-address"), Map.entry("MACADDR", "ethernet.cloned-mac-address"),
			Map.entry("ZONE", "connection.zone"), Map.entry("AUTOCONNECT_PRIORITY", "connection.autoconnect-priority"),
			Map.entry("IPV4_ROUTE_METRIC", "ipv4.route-metric"), Map.entry("IPV6_ROUTE_METRIC", "ipv6.route-metric"),
			Map.entry("DHCP_HOSTNAME", "ipv4.dhcp-hostname"), Map.entry("IPV6_ADDR_GEN_MODE", "ipv6.addr-gen-mode"));
	private static final Pattern DEFAULT = Pattern.compile("(?i)PROXY_METHOD=none|BROWSER_ONLY=no|IPV6_PRIVACY=no"
			+ "|(?:USERCTL|GVRP|MVRP|IPV6FORWARDING)=no|(?:REORDER_HDR|NM_CONTROLLED|HOTPLUG)=yes|\\w++="
			+ "|(?:NETWORK|BROADCAST|NETBOOT)=.*+");
	private static final Pattern OPTION = Pattern.compile("([a-z_]++)=(\\S++)");
	private static final Pattern LINK_MODE = Pattern.compile("(autoneg) (on|off)|(speed) ([0-9]++)|(duplex) (\\w++)");

	private final FoundDevice device;
	private final List<FoundDevice> siblings;
	private final ProfileText out = new ProfileText();

	/** @param siblings all devices of the same machine */
	IfcfgProfile(FoundDevice device, List<FoundDevice> siblings) {
		this.device = device;
		this.siblings = siblings;
	}

	/** Empty for teams, InfiniBand, tunnels, aliases and scripts. */
	static Optional<String> type(FoundDevice device) {
		String type = device.get("TYPE").orElse("ethernet").toLowerCase(Locale.ROOT);
		if (device.variables().isScript() || !device.name().matches("[A-Za-z0-9][\\w.-]{0,14}")
				|| device.has("TEAM_MASTER") || device.get("DEVICETYPE").filter(t -> !t.isEmpty()).isPresent()) {
			return Optional.empty();
		}
		if (type.equals("vlan") || type.equals("ethernet") && device.flag("VLAN", false)) {
			return Optional.of("vlan").filter(_ -> vlanId(device).isPresent() && vlanParent(device).isPresent());
		}
		return device.isBridge() ? Optional.of("bridge")
				: device.isBond() ? Optional.of("bond") : Optional.of(type).filter("ethernet"::equals);
	}

	private static Optional<String> vlanId(FoundDevice device) {
		return device.get("VLAN_ID").or(() -> Optional.of(device.name().replaceFirst("^(?:.*\\.|vlan)0*", "")))
				.filter(id -> id.matches("[1-9][0-9]{0,3}"));
	}

	private static Optional<String> vlanParent(FoundDevice device) {
		return device.get("PHYSDEV").or(() -> Optional.of(device.name()).filter(name -> name.contains("."))
				.map(name -> name.substring(0, name.lastIndexOf('.'))));
	}

	Translation translate(List<FoundDevice> aliases, List<FoundFile> routes) {
		String type = type(device).orElseThrow();
		put("connection.id", device.name());
		put("connection.uuid", "of-" + device.name(), "UUID"); // references to the real one are resolved here
		put("connection.type", type, "TYPE", "BONDING_MASTER", "VLAN");
		put("connection.interface-name", device.name(), "DEVICE");
		switch (type) {
			case "bond" -> bond();
			case "bridge" -> bridge();
			case "vlan" -> {
				put("vlan.id", vlanId(device).orElseThrow(), "VLAN_ID");
				put("vlan.parent", named(vlanParent(device).orElseThrow()), "PHYSDEV");
			}
			default -> linkMode();
		}
		boolean port = port("bond", "MASTER") || port("bridge", "BRIDGE");
		if (!port) {
			ProfileAddresses addresses = new ProfileAddresses(device, out);
			addresses.ipv4(aliases);
			addresses.ipv6();
			routes.forEach(addresses::routes);
		}
		plainVariables(port);
		aliases.forEach(alias -> out.idle(ProfileText.lines(alias, "DEVICE", "NAME", "ONBOOT", "ONPARENT", "BOOTPROTO"),
				"the alias becomes another address of " + device.name()));
		return out.finish(device, Stream.of(Stream.of(device.file()), aliases.stream().map(FoundDevice::file),
				routes.stream()).flatMap(files -> files).toList());
	}

	private void plainVariables(boolean port) {
		boolean ipv6 = !port && device.flag("IPV6INIT", false) && !device.flag("IPV6_DISABLED", false);
		for (Flag flag : FLAGS) {
			if (device.flag(flag.variable(), flag.usual()) != flag.usual() && applies(flag.key(), port, ipv6)) {
				put(flag.key(), flag.value(), flag.variable());
			} else {
				out.idle(ProfileText.lines(device, flag.variable()), "it is the default, or has no effect here");
			}
		}
		for (Map.Entry<String, String> copied : COPIED) {
			if (applies(copied.getValue(), port, ipv6)) {
				device.get(copied.getKey()).ifPresent(value -> put(copied.getValue(), value, copied.getKey()));
			} else {
				out.idle(ProfileText.lines(device, copied.getKey()), "it has no effect here");
			}
		}
		device.variables().assignments().forEach((name, assignment) -> {
			if (DEFAULT.matcher(name + "=" + assignment.value()).matches()
					|| port && name.matches("BOOTPROTO|IPV6INIT|IPV6_AUTOCONF|IPV6_DISABLED")) {
				out.idle(ProfileText.lines(device, name), "it is the default, or has no effect here");
			}
		});
		out.idle(ProfileText.lines(device, "NAME"), "generated profiles are named after their devices");
		out.idle(ProfileText.lines(device, "NM_CONTROLLED"), "on el9, NetworkManager runs every interface");
	}

	private static boolean applies(String key, boolean port, boolean ipv6) {
		return key.startsWith("ipv6.") ? ipv6 : !port || !key.startsWith("ipv4.");
	}

	private boolean port(String type, String variable) {
		Optional<String> master = device.get(variable + "_UUID").filter(uuid -> !named(uuid).equals(uuid))
				.or(() -> device.get(variable)).map(this::named);
		master.ifPresent(name -> {
			put("connection.master", name, variable, variable + "_UUID");
			put("connection.slave-type", type, "SLAVE");
		});
		return master.isPresent();
	}

	/** A device may be referred to by the UUID or the name of its profile. */
	private String named(String reference) {
		return siblings.stream().anyMatch(other -> other.name().equals(reference)) ? reference : siblings.stream()
				.filter(other -> Stream.of("UUID", "NAME").anyMatch(v -> other.get(v).equals(Optional.of(reference))))
				.map(FoundDevice::name).findFirst().orElse(reference);
	}

	private void bond() {
		put("bond.mode", "balance-rr"); // the kernel's default
		OPTION.matcher(device.get("BONDING_OPTS").orElse("")).results()
				.forEach(option -> put("bond." + option.group(1), option.group(2), "BONDING_OPTS"));
	}

	private void bridge() {
		if (device.flag("STP", false)) {
			out.idle(ProfileText.lines(device, "STP"), "it is the default of a keyfile");
			device.get("DELAY").ifPresent(delay -> put("bridge.forward-delay", delay, "DELAY"));
		} else {
			put("bridge.stp", "false", "STP");
			out.idle(ProfileText.lines(device, "DELAY"), "it has no effect without STP");
		}
		String options = device.get("BRIDGING_OPTS").orElse("");
		if (options.matches("(?: *+(?:priority|hello_time|max_age|ageing_time|multicast_snooping)=[0-9]++)++ *+")) {
			OPTION.matcher(options).results().forEach(option -> put("bridge." + option.group(1).replace('_', '-'),
					option.group(1).equals("multicast_snooping") ? String.valueOf(!option.group(2).equals("0"))
							: option.group(2), "BRIDGING_OPTS"));
		}
	}

	/** Other uses of ethtool are reported as left out. */
	private void linkMode() {
		String options = device.get("ETHTOOL_OPTS").orElse("");
		if (LINK_MODE.matcher(options).replaceAll("").isBlank()) {
			for (Matcher mode = LINK_MODE.matcher(options); mode.find();) {
				String[] words = mode.group().split(" ");
				boolean flag = words[0].equals("autoneg");
				put("ethernet." + (flag ? "auto-negotiate" : words[0]),
						flag ? String.valueOf(words[1].equals("on")) : words[1], "ETHTOOL_OPTS");
			}
		}
	}

	private void put(String key, String value, String... variables) {
		out.put(key, value, ProfileText.lines(device, variables));
	}
}
