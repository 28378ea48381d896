package org.clusterwright.core.imports.machines;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;

/** The NICs of a machine, and the IPv4 addresses that it has on them, through any bonds, VLANs and bridges. */
final class MachineNetwork {
	/** eth2 comes before eth10. */
	static final Comparator<String> BY_NAME = Comparator.comparing(name -> Pattern.compile("[0-9]{1,9}").matcher(name)
			.replaceAll(number -> "0".repeat(9 - number.group().length()) + number.group()));

	/**
	 * @param unplugged whether it is known to have no link; of a NIC that is down, nobody knows
	 * @param speed in Mbit/s; may be empty
	 */
	record Port(String name, String mac, boolean unplugged, String speed) {
	}

	/** An address and what carries it. Texts are empty where there is no such thing. */
	record Attachment(String device, Address address, Cidr subnet, boolean leased, String gateway, String mtu,
			String vlan, String bridge, String bondMode, List<Port> ports) {
		boolean isBonded() {
			return !bondMode.isEmpty() || ports.size() > 1;
		}
	}

	private record Link(String name, String kind, String mac, String mtu, String carrier, String speed, String mode) {
	}

	private static final String MAC = "(?:\\p{XDigit}{2}:){5}\\p{XDigit}{2}";
	private static final Pattern LINK = Pattern.compile("(\\S+) (\\w+) ([^,]*),([0-9]*),([01]?),([^,]*),(\\S*).*");
	private static final Pattern PAIR = Pattern.compile("(\\S+) (\\S+)");
	private static final Pattern VLAN = Pattern
			.compile("[0-9]+: ([^@\\s]+)@(\\S+): .* vlan (?:protocol \\S+ )?id ([0-9]+)\\b.*");
	private static final Pattern PERMANENT = Pattern.compile("[0-9]+: ([^@\\s]+)\\S*: .* permaddr (" + MAC + ").*");
	private static final Pattern ADDRESS = Pattern
			.compile("[0-9]+: (\\S+) +inet ([0-9.]+)/([1-9]|[12][0-9]|3[0-2]) (.*\\bscope global\\b.*)");
	private static final Pattern ROUTE = Pattern.compile("default .*\\bvia ([0-9.]+) dev (\\S+).*");

	private final Map<String, Link> links = new HashMap<>();
	private final Map<String, List<String>> lowers = new HashMap<>();
	private final Map<String, String> vlans = new HashMap<>();
	private final Map<String, Port> ports = new LinkedHashMap<>();
	private final List<Attachment> attachments = new ArrayList<>();

	/** @param facts the lines of machine.sh by their first word */
	MachineNetwork(Function<String, List<String>> facts) {
		lines(facts.apply("link"), LINK).forEach(m -> links.put(m.group(1),
				new Link(m.group(1), m.group(2), m.group(3), m.group(4), m.group(5), m.group(6), m.group(7))));
		lines(facts.apply("lower"), PAIR).forEach(m -> below(m.group(1)).add(m.group(2)));
		lines(facts.apply("details"), VLAN).forEach(m -> {
			vlans.put(m.group(1), m.group(3));
			below(m.group(1)).add(m.group(2));
		});
		Map<String, String> permanent = new HashMap<>();
		Stream.concat(lines(facts.apply("permanent"), PAIR), lines(facts.apply("details"), PERMANENT))
				.forEach(m -> permanent.put(m.group(1), m.group(2)));
		List<Matcher> addresses = lines(facts.apply("address"), ADDRESS)
				.filter(m -> !m.group(4).contains(" secondary") && !m.group(2).startsWith("169.254.")).toList();
		findPorts(permanent, addresses.stream().flatMap(m -> stack(m.group(1)).stream()).toList());
		List<Matcher> routes = lines(facts.apply("route"), ROUTE).limit(1).toList();
		addresses.forEach(m -> Address.read(m.group(2)).ifPresent(address -> attach(m, address, routes)));
		attachments.sort(Comparator.comparing((Attachment found) -> found.gateway().isEmpty())
				.thenComparing(found -> found.ports().getFirst().name(), BY_NAME)
				.thenComparing(Attachment::vlan, BY_NAME));
	}

	private static Stream<Matcher> lines(List<String> lines, Pattern form) {
		return lines.stream().map(form::matcher).filter(Matcher::matches);
	}

	private List<String> below(String device) {
		return lowers.computeIfAbsent(device, _ -> new ArrayList<>());
	}

	/** A device and all that it is made of. */
	private List<Link> stack(String device) {
		List<String> names = new ArrayList<>(List.of(device));
		for (int i = 0; i < names.size(); i++) {
			below(names.get(i)).stream().filter(name -> !names.contains(name)).forEach(names::add);
		}
		return names.stream().filter(links::containsKey).map(links::get).toList();
	}

	/**
	 * An idle NIC on USB mostly leads to the BMC. Interfaces made in software count only where there is nothing else,
	 * as in a container.
	 */
	private void findPorts(Map<String, String> permanent, List<Link> addressed) {
		List<Link> real = links.values().stream()
				.filter(link -> link.kind().equals("card") || link.kind().equals("usb") && addressed.contains(link))
				.toList();
		Stream<Link> candidates = !real.isEmpty() ? real.stream()
				: links.values().stream().filter(link -> link.kind().equals("software")
						&& below(link.name()).isEmpty());
		// Hyper-V puts a second NIC with the same MAC address below the one to configure.
		Set<String> hidden = new HashSet<>();
		real.forEach(link -> hidden.addAll(below(link.name())));
		candidates.filter(link -> !hidden.contains(link.name())).sorted(Comparator.comparing(Link::name, BY_NAME))
				.map(link -> new Port(link.name(),
						permanent.getOrDefault(link.name(), link.mac()).toUpperCase(Locale.ROOT),
						link.carrier().equals("0"), link.speed()))
				.filter(port -> port.mac().matches(MAC)).forEach(port -> ports.put(port.name(), port));
	}

	/** An address that no NIC carries, such as that of a bridge for containers, is left out. */
	private void attach(Matcher line, Address address, List<Matcher> routes) {
		String device = line.group(1);
		List<Link> stack = stack(device);
		List<Port> carriers = ports.values().stream()
				.filter(port -> stack.stream().anyMatch(link -> link.name().equals(port.name()))).toList();
		if (carriers.isEmpty()) {
			return;
		}
		Cidr subnet = Cidr.around(address, Integer.parseInt(line.group(3)));
		String gateway = routes.stream().filter(route -> route.group(2).equals(device)).map(route -> route.group(1))
				.filter(via -> Address.read(via).filter(subnet::contains).isPresent()).findFirst().orElse("");
		attachments.add(new Attachment(device, address, subnet, line.group(4).contains(" dynamic"), gateway,
				stack.getFirst().mtu(), first(stack, link -> vlans.getOrDefault(link.name(), "")),
				first(stack, link -> link.kind().equals("bridge") ? link.name() : ""), first(stack, Link::mode),
				carriers));
	}

	private static String first(List<Link> stack, Function<Link, String> property) {
		return stack.stream().map(property).filter(text -> !text.isEmpty()).findFirst().orElse("");
	}

	/** In the order of their names. */
	List<Port> ports() {
		return List.copyOf(ports.values());
	}

	Optional<Port> port(String name) {
		return Optional.ofNullable(ports.get(name));
	}

	/** The one with the default route comes first. */
	List<Attachment> attachments() {
		return attachments;
	}

	/** Those that carry no address. */
	List<Port> idlePorts() {
		return ports.values().stream()
				.filter(port -> attachments.stream().noneMatch(found -> found.ports().contains(port))).toList();
	}
}
