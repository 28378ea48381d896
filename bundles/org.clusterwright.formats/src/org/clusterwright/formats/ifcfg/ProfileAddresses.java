package org.clusterwright.formats.ifcfg;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeValues;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.Translation.Line;
import org.clusterwright.model.values.Address;

/** The addresses, name servers and routes of an ifcfg file, as NetworkManager reads them. */
final class ProfileAddresses {
	private static final Pattern ROUTE = Pattern.compile(
			"(default|[0-9a-f:./]++) via ([0-9a-f:.]++)(?: metric ([0-9]++))?");
	private static final int MOST_ROUTES = 500;

	private final FoundDevice device;
	private final ProfileText out;

	ProfileAddresses(FoundDevice device, ProfileText out) {
		this.device = device;
		this.out = out;
	}

	/** @param aliases the files such as ifcfg-eth0:1, whose addresses follow the device's own */
	void ipv4(List<FoundDevice> aliases) {
		Stream.concat(Stream.of(device), aliases.stream()).forEach(this::addresses);
		String method = switch (device.get("BOOTPROTO").orElse("").toLowerCase(Locale.ROOT)) {
			case "dhcp", "bootp" -> "auto";
			case "autoip" -> "link-local";
			case "shared" -> "shared";
			default -> out.has("ipv4.address1") ? "manual" : "disabled";
		};
		out.put("ipv4.method", method, ProfileText.lines(device, "BOOTPROTO"));
		nameServers("ipv4.dns", false);
		device.get("DOMAIN").ifPresent(domains -> out.put("ipv4.dns-search",
				String.join(";", domains.strip().split(" +")) + ";", ProfileText.lines(device, "DOMAIN")));
	}

	private void addresses(FoundDevice from) {
		List<String> numbers = Stream.concat(Stream.of(""), IntStream.range(0, 256).mapToObj(String::valueOf)).toList();
		for (String n : numbers) {
			address(from, n).ifPresent(address -> {
				List<Line> lines = new ArrayList<>(ProfileText.lines(from, "IPADDR" + n, "PREFIX" + n, "NETMASK" + n));
				Optional<String> gateway = device.variable(FoundDevice.GATEWAYS).filter(_ -> !out.has("ipv4.address1"));
				gateway.ifPresent(name -> lines.addAll(ProfileText.lines(device, name)));
				out.putNumbered("ipv4.address", address + gateway.flatMap(device::get).map(g -> "," + g).orElse(""),
						lines);
			});
		}
	}

	/** Without a prefix or mask, the class of the address counts. */
	private static Optional<String> address(FoundDevice from, String n) {
		Optional<String> prefix = from.get("PREFIX" + n).filter(p -> p.matches("[12]?[0-9]|3[0-2]"))
				.or(() -> from.address(List.of("NETMASK" + n)).map(mask -> String.valueOf(Long.bitCount(mask.bits()))));
		return from.get("IPADDR" + n).filter(text -> text.matches("[0-9.]++/[0-9]{1,2}"))
				.or(() -> from.address(List.of("IPADDR" + n)).map(address -> address + "/"
						+ prefix.orElse(address.bits() >> 24 < 128 ? "8" : address.bits() >> 24 < 192 ? "16" : "24")));
	}

	void ipv6() {
		List<Line> lines = ProfileText.lines(device, "IPV6INIT", "IPV6_DISABLED", "IPV6_AUTOCONF", "DHCPV6C");
		if (device.flag("IPV6_DISABLED", false) || !device.flag("IPV6INIT", false)) {
			out.put("ipv6.method", device.flag("IPV6_DISABLED", false) ? "disabled" : "ignore", lines);
			return;
		}
		for (String variable : List.of("IPV6ADDR", "IPV6ADDR_SECONDARIES")) {
			device.get(variable).stream().flatMap(list -> Stream.of(list.strip().split(" +"))).forEach(address -> {
				Optional<String> gateway = device.get("IPV6_DEFAULTGW").filter(_ -> !out.has("ipv6.address1"));
				out.putNumbered("ipv6.address", (address.contains("/") ? address : address + "/64")
						+ gateway.map(g -> "," + g.replaceFirst("%.*", "")).orElse(""),
						ProfileText.lines(device, variable, gateway.isPresent() ? "IPV6_DEFAULTGW" : ""));
			});
		}
		String fixed = out.has("ipv6.address1") ? "manual" : "link-local";
		out.put("ipv6.method", device.flag("IPV6_AUTOCONF", !device.flag("IPV6FORWARDING", false)) ? "auto"
				: device.flag("DHCPV6C", false) ? "dhcp" : fixed, lines);
		nameServers("ipv6.dns", true);
	}

	private void nameServers(String key, boolean ipv6) {
		String[] names = IntStream.rangeClosed(1, 10).mapToObj(i -> "DNS" + i).filter(name -> device.get(name)
				.flatMap(text -> NativeValues.parsed(text, Address::parseAny)).filter(a -> a.isIpv6() == ipv6)
				.isPresent()).toArray(String[]::new);
		if (names.length > 0) {
			out.put(key, String.join(";", Stream.of(names).map(name -> device.get(name).orElseThrow()).toList()) + ";",
					ProfileText.lines(device, names));
		}
	}

	void routes(FoundFile file) {
		for (RouteLine route : RouteLine.all(file.text(), device.name()).stream().limit(MOST_ROUTES).toList()) {
			Matcher words = ROUTE.matcher(route.text());
			if (words.matches()) {
				boolean ipv6 = words.group(2).contains(":");
				int last = ProfileText.line(file, route.offset() + route.length() - 1).number();
				out.putNumbered(ipv6 ? "ipv6.route" : "ipv4.route",
						words.group(1).replace("default", ipv6 ? "::/0" : "0.0.0.0/0") + "," + words.group(2)
								+ (words.group(3) == null ? "" : "," + words.group(3)),
						IntStream.rangeClosed(ProfileText.line(file, route.offset()).number(), last)
								.mapToObj(number -> new Line(file.name(), number)).toList());
			}
		}
	}
}
