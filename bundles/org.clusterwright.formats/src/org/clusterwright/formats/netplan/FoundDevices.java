package org.clusterwright.formats.netplan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.formats.NativeValues;
import org.clusterwright.formats.ifcfg.DeviceDescription;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.EffectiveInterface.Kind;
import org.clusterwright.model.netplan.BondParameters;
import org.clusterwright.model.netplan.NetplanConfig;
import org.clusterwright.model.netplan.NetplanDevice;
import org.clusterwright.model.netplan.NetplanEntry;
import org.clusterwright.model.netplan.NetplanText;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.Duration;
import org.clusterwright.model.values.IpVersion;

/** The merged netplan files of one node, and those of its devices that a design has statements for. */
final class FoundDevices {
	private static final String NAME = "[A-Za-z0-9][A-Za-z0-9_-]{0,14}";
	private static final String INTERFACES = "interfaces";
	/** Further devices are kept as raw text, because the time to model them grows faster than their number. */
	private static final int MOST_DEVICES = 250;
	private static final int LONGEST_IPV4_PREFIX = 30;

	/** {@code name} is what the design calls it at first; for a VLAN that is LINK.VLAN. */
	record Device(Kind kind, List<String> path, String name, DeviceDescription description) {
	}

	private final DesignDraft draft;
	private final Node node;
	private final NetplanConfig config = new NetplanConfig();
	private final Map<List<String>, FoundFile> definedIn = new LinkedHashMap<>();
	private final Map<String, Device> devices = new LinkedHashMap<>();
	private final Map<List<String>, List<String>> comments = new LinkedHashMap<>();
	private final Set<String> names = new HashSet<>();
	/** The IDs of the ports of bonds and bridges. */
	private final Set<String> ports = new HashSet<>();
	private final List<Cidr> subnets = new ArrayList<>();
	private final Map<String, FoundRoutes> routes = new HashMap<>();

	/** @param files in the order in which netplan reads them */
	FoundDevices(DesignDraft draft, Node node, Map<FoundFile, NetplanText> files) {
		this.draft = draft;
		this.node = node;
		files.forEach(this::merge);
		config.all().stream().filter(NetplanEntry::isOfDevice).filter(entry -> entry.key().equals(INTERFACES))
				.filter(entry -> entry.path().getFirst().matches("bonds|bridges"))
				.forEach(entry -> entry.value().text().ifPresent(ports::add));
		candidates(Kind.NIC).forEach(this::nic);
		candidates(Kind.BOND).forEach(this::bond);
		candidates(Kind.VLAN).forEach(this::vlan);
		candidates(Kind.BRIDGE).forEach(this::bridge);
		// The cluster needs a network with IPv4, and takes the first one unless another has the role.
		devices.values().stream().filter(this::hasIpv4).forEach(this::addressing);
		if (!subnets.isEmpty()) {
			devices.values().stream().filter(device -> !hasIpv4(device)).forEach(this::addressing);
		}
	}

	private void merge(FoundFile file, NetplanText text) {
		YamlComments.byDevice(file.text(), text.entries())
				.forEach((device, own) -> comments.computeIfAbsent(device, _ -> new ArrayList<>()).addAll(own));
		Set<NetplanEntry> ignored = text.inheritedRenderers().stream()
				.filter(entry -> definedIn.containsKey(entry.device())).collect(Collectors.toSet());
		ignored.forEach(entry -> draft.leaveAlone(file, entry.offset(),
				"netplan applies it only to devices that no earlier file has"));
		text.entries().stream().filter(entry -> !ignored.contains(entry)).forEach(entry -> {
			config.add(entry);
			definedIn.putIfAbsent(entry.device(), file);
		});
	}

	Node node() {
		return node;
	}

	NetplanConfig config() {
		return config;
	}

	/** By the type and ID of their device. */
	Map<List<String>, List<String>> comments() {
		return comments;
	}

	List<Device> devices() {
		return List.copyOf(devices.values());
	}

	/** The routes of the device with this ID, if it holds an address of the design. */
	Optional<FoundRoutes> routes(String id) {
		return Optional.ofNullable(routes.get(id));
	}

	private List<List<String>> candidates(Kind kind) {
		Set<List<String>> virtualSwitch = config.all().stream().filter(entry -> entry.key().startsWith("openvswitch"))
				.map(NetplanEntry::device).collect(Collectors.toSet());
		return definedIn.keySet().stream().filter(path -> path.getFirst().equals(NetplanDevice.type(kind)))
				.filter(path -> path.getLast().matches("[\\w.-]{1,100}") && !virtualSwitch.contains(path))
				.limit(MOST_DEVICES).toList();
	}

	private Optional<DeviceDescription> add(Kind kind, List<String> path, String name) {
		if (devices.containsKey(path.getLast()) || !names.add(name)) {
			return Optional.empty();
		}
		DeviceDescription description = new DeviceDescription(definedIn.get(path), name, kind, Optional.empty());
		devices.put(path.getLast(), new Device(kind, path, name, description));
		return Optional.of(description.set("MTU", config.text(path, "mtu").orElse(null)));
	}

	private void nic(List<String> path) {
		String name = config.text(path, "set-name").or(() -> config.text(path, "match.name"))
				.filter(text -> text.matches(NAME)).orElse(path.getLast());
		if (name.matches(NAME) && !name.matches("lo|bond[0-9]+")) {
			// No NIC has a multicast address, and a design refuses one.
			add(Kind.NIC, path, name).ifPresent(nic -> nic.set("HWADDR", config.text(path, "match.macaddress")
					.filter(mac -> mac.matches("(?i).[02468ace]:.*") && !mac.matches("[0:]+")).orElse(null)));
		}
	}

	private void bond(List<String> path) {
		List<String> members = config.texts(path, INTERFACES);
		if (!path.getLast().matches(NAME) || members.isEmpty()
				|| !members.stream().allMatch(id -> device(id, Kind.NIC).isPresent())) {
			return;
		}
		add(Kind.BOND, path, path.getLast()).ifPresent(bond -> {
			members.forEach(id -> devices.get(id).description().set("MASTER", path.getLast()));
			bond.set("BONDING_OPTS", config.all().stream().filter(entry -> entry.device().equals(path))
					.filter(entry -> entry.path().size() == 4 && entry.key().startsWith("parameters."))
					.flatMap(entry -> driverOption(entry).stream()).collect(Collectors.joining(" ")));
		});
	}

	private Optional<String> driverOption(NetplanEntry entry) {
		String text = String.join(",", config.texts(entry.device(), entry.key()));
		return BondParameters.option(entry.path().getLast()).flatMap(option -> (switch (option) {
			case "primary" -> device(text, Kind.NIC).map(Device::name);
			case "miimon", "updelay", "downdelay", "arp_interval" -> millis(text);
			case "all_slaves_active" -> Optional.of(text.equals("true") ? "1" : "0");
			default -> BondParameters.value(option, text);
		}).filter(value -> value.matches("[\\w.,+-]+")).map(value -> option + "=" + value));
	}

	/** A time of a bond, which is in milliseconds unless it has a unit. */
	static Optional<String> millis(String text) {
		return text.matches("[0-9]+") ? Optional.of(text)
				: NativeValues.parsed(text, Duration::parse).map(time -> String.valueOf(time.millis()));
	}

	private void vlan(List<String> path) {
		Optional<String> number = config.text(path, "id")
				.filter(id -> id.matches("[1-9][0-9]{0,3}") && Integer.parseInt(id) <= 4094);
		Optional<Device> link = config.text(path, "link").flatMap(id -> device(id, Kind.BOND)
				.or(() -> device(id, Kind.NIC).filter(_ -> !isInBond(id))));
		if (number.isPresent() && link.isPresent() && path.getLast().matches("[A-Za-z0-9][\\w.-]{0,14}")) {
			add(Kind.VLAN, path, link.get().name() + "." + number.get());
		}
	}

	private boolean isInBond(String id) {
		return devices.values().stream()
				.anyMatch(bond -> bond.kind() == Kind.BOND && config.texts(bond.path(), INTERFACES).contains(id));
	}

	/** A network has one link, so further ports stay an option. */
	private void bridge(List<String> path) {
		config.texts(path, INTERFACES).stream().filter(id -> devices.containsKey(id) && !isInBond(id)
				&& devices.get(id).kind() != Kind.BRIDGE && path.getLast().matches(NAME)).findFirst()
				.ifPresent(port -> add(Kind.BRIDGE, path, path.getLast()).ifPresent(bridge -> {
					devices.get(port).description().set("BRIDGE", path.getLast())
							.set("MTU", config.text(path, "mtu").orElse(null));
					// Any parameter turns spanning tree on, unless stp says otherwise.
					boolean hasParameters = config.all().stream()
							.anyMatch(entry -> entry.device().equals(path) && entry.key().startsWith("parameters"));
					boolean stp = config.text(path, "parameters.stp").map("true"::equals).orElse(hasParameters);
					bridge.set("STP", stp ? "yes" : "no");
					bridge.set("DELAY", config.text(path, "parameters.forward-delay")
							.filter(delay -> !stp || !delay.equals("1")).orElse(null));
				}));
	}

	private boolean hasIpv4(Device device) {
		return config.texts(device.path(), "addresses").stream().filter(text -> IpVersion.of(text) == IpVersion.V4)
				.findFirst().filter(text -> NativeValues.parsed(text, Cidr::around)
						.filter(subnet -> subnet.prefix() <= LONGEST_IPV4_PREFIX).isPresent()).isPresent();
	}

	private void addressing(Device device) {
		String id = device.path().getLast();
		if (ports.contains(id)) {
			return;
		}
		Map<IpVersion, String> first = new HashMap<>();
		config.texts(device.path(), "addresses").forEach(address -> first.putIfAbsent(IpVersion.of(address), address));
		first.values().removeIf(address -> subnet(address).isEmpty());
		List<Cidr> own = first.values().stream().map(Cidr::around).toList();
		subnets.addAll(own);
		boolean hasGateway = routes.values().stream().anyMatch(other -> !other.gateways().isEmpty());
		FoundRoutes found = FoundRoutes.of(config, device.path(), own, !hasGateway);
		routes.put(id, found);
		first.forEach((version, address) -> device.description().address(address, found.gateways().get(version)));
		device.description().nameServers(String.join(" ", config.texts(device.path(), "nameservers.addresses")));
	}

	/** The subnet of an address that can be a node's, on a network that no other device has. */
	private Optional<Cidr> subnet(String text) {
		return NativeValues.parsed(text, Cidr::around).filter(subnet -> subnet.prefix() > 0)
				.filter(subnet -> NativeValues.parsed(text.replaceFirst("/.*", ""), Address::parseAny)
						.filter(address -> subnet.isHost(address) && text.equals(address + "/" + subnet.prefix()))
						.isPresent())
				.filter(subnet -> subnet.prefix() <= (subnet.version() == IpVersion.V4 ? LONGEST_IPV4_PREFIX : 126))
				.filter(subnet -> subnets.stream().noneMatch(subnet::overlaps));
	}

	private Optional<Device> device(String id, Kind kind) {
		return Optional.ofNullable(devices.get(id)).filter(device -> device.kind() == kind);
	}
}
