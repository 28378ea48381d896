package org.clusterwright.model.netplan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The keys of netplan 1.0 and 1.1, from its src/parse.c. A path starts below {@code network}: type, ID, key. */
public final class NetplanKeys {
	/** What a key holds. */
	public enum Shape {
		TEXT, BOOLEAN,
		/** A later file replaces it. */
		LIST,
		/** A later file adds to it. */
		GROWING_LIST,
		/** Its keys are listed here. */
		MAPPING,
		/** Its content is not checked. */
		FREE
	}

	public static final String ETHERNETS = "ethernets";
	public static final String BONDS = "bonds";
	public static final String VLANS = "vlans";
	public static final String BRIDGES = "bridges";
	/** The types that a design has statements for. */
	public static final List<String> MODELED = List.of(ETHERNETS, BONDS, VLANS, BRIDGES);

	private static final Set<String> OTHER_TYPES = Set.of("tunnels", "vrfs", "wifis", "modems", "dummy-devices",
			"virtual-ethernets", "nm-devices");
	private static final Set<String> SECRETS = Set.of("password", "client-key-password", "pin", "private", "shared",
			"key");
	private static final String ADDRESS = "(?:[0-9]{1,3}(?:\\.[0-9]{1,3}){3}|\\p{XDigit}*+:[\\p{XDigit}:.]++)";
	private static final String DHCP = "hostname route-metric send-hostname? use-dns? use-domains use-hostname? "
			+ "use-mtu? use-ntp? use-routes?";
	/** The last character gives the shape: {@code ?} boolean, {@code ,} list, {@code +} growing, {@code *} free. */
	private static final String COMMON = "accept-ra? activation-mode addresses+ critical? ignore-carrier? dhcp4? "
			+ "dhcp6? dhcp-identifier gateway4 gateway6 ipv6-address-generation ipv6-address-token ipv6-mtu "
			+ "ipv6-privacy? link-local, macaddress mtu optional? optional-addresses+ renderer routes+ "
			+ "routing-policy+ hairpin? port-mac-learning? neigh-suppress? networkmanager* openvswitch* "
			+ below("nameservers", "addresses+ search+") + below("dhcp4-overrides", DHCP)
			+ below("dhcp6-overrides", DHCP) + below("ra-overrides", "use-dns? use-domains table");
	private static final Map<String, Map<String, Shape>> KEYS = Map.of(
			ETHERNETS, shapes(COMMON + below("match", "name macaddress driver*") + "set-name wakeonlan? wakeonwlan, "
					+ "emit-lldp? receive-checksum-offload? transmit-checksum-offload? tcp-segmentation-offload? "
					+ "tcp6-segmentation-offload? generic-segmentation-offload? generic-receive-offload? "
					+ "large-receive-offload? auth* link virtual-function-count embedded-switch-mode "
					+ "delay-virtual-functions-rebind? infiniband-mode"),
			BONDS, shapes(COMMON + "interfaces+ " + below("parameters", "mode lacp-rate mii-monitor-interval "
					+ "min-links transmit-hash-policy ad-select all-slaves-active? all-members-active? arp-interval "
					+ "arp-ip-targets, arp-validate arp-all-targets up-delay down-delay fail-over-mac-policy "
					+ "gratuitous-arp gratuitious-arp packets-per-slave packets-per-member primary-reselect-policy "
					+ "resend-igmp learn-packet-interval primary")),
			VLANS, shapes(COMMON + "id link"),
			BRIDGES, shapes(COMMON + "interfaces+ " + below("parameters", "ageing-time aging-time forward-delay "
					+ "hello-time max-age path-cost* port-priority* priority stp?")));
	private static final Map<String, Shape> OF_OTHER_TYPES = shapes(COMMON + "interfaces+ peers+");

	private NetplanKeys() {
	}

	private static String below(String mapping, String keys) {
		return mapping + ": " + mapping + "." + keys.replace(" ", " " + mapping + ".") + " ";
	}

	private static Map<String, Shape> shapes(String keys) {
		Map<String, Shape> shapes = new HashMap<>();
		for (String key : keys.split(" ")) {
			Shape shape = switch (key.charAt(key.length() - 1)) {
				case '?' -> Shape.BOOLEAN;
				case ',' -> Shape.LIST;
				case '+' -> Shape.GROWING_LIST;
				case ':' -> Shape.MAPPING;
				case '*' -> Shape.FREE;
				default -> Shape.TEXT;
			};
			shapes.put(shape == Shape.TEXT ? key : key.substring(0, key.length() - 1), shape);
		}
		return shapes;
	}

	/** Whether this key below {@code network} holds devices. */
	public static boolean isType(String key) {
		return MODELED.contains(key) || OTHER_TYPES.contains(key);
	}

	/** Empty for a key that netplan does not have. */
	public static Optional<Shape> shape(List<String> path) {
		String first = path.getFirst();
		if (!isType(first)) {
			return first.equals("openvswitch") ? Optional.of(Shape.FREE)
					: Optional.of(Shape.TEXT).filter(_ -> first.matches("version|renderer"));
		} else if (path.size() <= 2) {
			return Optional.of(path.getLast().equals("renderer") ? Shape.TEXT : Shape.MAPPING);
		}
		Map<String, Shape> shapes = KEYS.getOrDefault(first, OF_OTHER_TYPES);
		for (int end = 3; end <= path.size(); end++) {
			Shape shape = path.get(end - 1).contains(".") ? null : shapes.get(String.join(".", path.subList(2, end)));
			if (shape == Shape.FREE || shape != null && end == path.size()) {
				return Optional.of(shape);
			} else if (shape != Shape.MAPPING) {
				break;
			}
		}
		return Optional.of(Shape.FREE).filter(_ -> OTHER_TYPES.contains(first));
	}

	/** The shape of a device's key, which has dots between its levels. */
	public static Optional<Shape> shape(String type, String key) {
		return shape(List.of((type + ".ID." + key).split("\\.", -1)));
	}

	/** {@code true} or {@code false}, for any spelling that netplan takes. */
	public static Optional<String> bool(String text) {
		return text.matches("(?i)true|on|yes|y") ? Optional.of("true")
				: Optional.of("false").filter(_ -> text.matches("(?i)false|off|no|n"));
	}

	/** What a value should be instead, if it is one of the usual mistakes that netplan rejects. */
	static Optional<String> expected(List<String> path, String value) {
		String key = isType(path.getFirst()) ? String.join(".", path.subList(Math.min(2, path.size()), path.size()))
				: String.join(".", path);
		return Optional.ofNullable(switch (key) {
			case "version" -> value.equals("2") ? null : "the value 2";
			case "renderer" -> value.matches("networkd|NetworkManager|sriov") ? null : "networkd or NetworkManager";
			case "mtu", "id" -> value.matches("[0-9]+") ? null : "a number";
			case "addresses" -> value.matches(ADDRESS + "/[0-9]+") ? null : "addresses of the form ADDRESS/PREFIX";
			case "gateway4", "gateway6", "nameservers.addresses" -> value.matches(ADDRESS) ? null
					: "IP addresses without a prefix";
			default -> null;
		});
	}

	/** Whether a value is a password or a private key. A tunnel's key may also be a number or the path of a file. */
	public static boolean isSecret(String key, String value) {
		boolean isTunnelKey = key.matches("key|private|shared");
		return (SECRETS.contains(key) || key.matches(".*[.-](?:psk|password|private-key|preshared-key|wep-key[0-3])"))
				&& !value.isEmpty() && !(isTunnelKey && value.matches("[0-9.]+|/.*[^=]"));
	}
}
