package org.clusterwright.formats.ifupdown;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.devices.FoundInterface;
import org.clusterwright.formats.ifcfg.DeviceDescription;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.EffectiveInterface.Kind;

/** The devices in the interfaces files of one node. */
final class NodeStanzas {
	private static final Pattern SYSFS = Pattern.compile("up echo ([\\w.,:+-]+) > /sys/class/net/([^/]+)/(bonding|bridge)/(\\w+)");

	private final Node node;
	private final Map<FoundFile, List<Stanza>> files = new LinkedHashMap<>();
	/** The first stanza of each device and address family; later ones only add addresses. */
	private final Set<Stanza> primary = new HashSet<>();
	private final Map<String, Device> devices = new LinkedHashMap<>();

	private record Device(FoundFile file, Map<String, String> values, List<String> routes, List<String> comments) {
		List<String> words(String key) {
			return Stream.of(values.getOrDefault(key, "").split(" ")).filter(w -> !w.matches("|none|all|regex")).toList();
		}
	}

	NodeStanzas(Node node, List<FoundFile> found) {
		this.node = node;
		found.forEach(f -> files.put(f, new InterfacesParser().read(f.text()).tree()));
		Set<List<String>> seen = new HashSet<>();
		files.forEach((file, stanzas) -> stanzas.stream().filter(s -> s.isInterface() ? seen.add(s.head().subList(1, 3)) : !s.started().isEmpty()).forEach(s -> add(file, s)));
		devices.values().removeIf(d -> d.values().keySet().equals(Set.of(StanzaPrinter.AUTO)));
		List.copyOf(devices.keySet()).forEach(this::joinBond);
		List.copyOf(devices.values()).forEach(d -> Stream.concat(d.words("bond-slaves").stream(), d.words("bridge_ports").stream().limit(1)).forEach(p -> imply(p, d)));
		List.copyOf(devices.keySet()).stream().filter(n -> n.contains(".")).forEach(n -> imply(n.split("\\.", 2)[0], devices.get(n)));
	}

	private void add(FoundFile file, Stanza stanza) {
		primary.add(stanza);
		List<StanzaOption> options = StanzaOption.of(stanza);
		device(options.getFirst().device(), file).comments().addAll(stanza.comments());
		for (StanzaOption option : options) {
			Device device = device(option.device(), file);
			device.values().put(option.key(), option.value());
			// Any other command may prepare the routes after it, so it ends those that become statements.
			if (option.key().matches("(?:inet6\\.)?up .*") && !SYSFS.matcher(option.key()).matches()) {
				device.routes().add(option.route().orElse(option.key().startsWith(StanzaPrinter.INET6) ? "::" : ""));
			}
		}
	}

	private Device device(String name, FoundFile file) {
		return devices.computeIfAbsent(name, n -> new Device(file, new LinkedHashMap<>(), new ArrayList<>(), new ArrayList<>()));
	}

	/** A port may name its bond instead of the other way round. */
	private void joinBond(String port) {
		Map<String, String> values = devices.get(port).values();
		Optional.ofNullable(devices.get(values.get("bond-master"))).ifPresent(bond -> {
			values.remove("bond-master");
			Optional.ofNullable(values.remove("bond-primary")).ifPresent(p -> bond.values().putIfAbsent("bond-primary", p));
			bond.values().put("bond-slaves", Stream.concat(bond.words("bond-slaves").stream(), Stream.of(port)).distinct().collect(Collectors.joining(" ")));
		});
	}

	/** What a device stands on comes up with it, and needs no stanza. */
	private void imply(String name, Device above) {
		device(name, above.file()).values().put(StanzaPrinter.AUTO, "");
	}

	Node node() {
		return node;
	}

	Map<FoundFile, List<Stanza>> files() {
		return files;
	}

	boolean isPrimary(Stanza stanza) {
		return primary.contains(stanza);
	}

	/** The ports of a bond, in order. */
	List<String> ports(String bond) {
		return devices.get(bond).words("bond-slaves");
	}

	List<FoundInterface> interfaces() {
		return devices.entrySet().stream().filter(e -> !e.getKey().equals("lo")).map(e -> new FoundInterface(node, describe(e.getKey(), e.getValue()),
				withoutImplied(e.getKey(), e.getValue().values()), e.getValue().routes(), e.getValue().comments())).toList();
	}

	/** Drops what follows from the other keys, so that it never shows up as a difference. */
	static Map<String, String> withoutImplied(String name, Map<String, String> all) {
		Map<String, String> values = new LinkedHashMap<>(all);
		values.remove(StanzaPrinter.METHOD, values.containsKey("address") ? "static" : "manual");
		values.remove(StanzaPrinter.INET6 + StanzaPrinter.METHOD, "static");
		values.remove("vlan-raw-device", name.split("\\.", 2)[0]);
		return values;
	}

	private DeviceDescription describe(String name, Device found) {
		Map<String, String> values = found.values();
		Kind kind = values.containsKey("bridge_ports") ? Kind.BRIDGE : name.contains(".") || values.containsKey("vlan-raw-device") ? Kind.VLAN
				: values.containsKey("bond-slaves") || values.containsKey("bond-mode") && holder("bond-slaves", name).isEmpty() ? Kind.BOND : Kind.NIC;
		DeviceDescription device = new DeviceDescription(found.file(), name, kind, found.comments().stream().findFirst().filter(c -> found.comments().size() == 1 && c.length() <= 40));
		device.set("MASTER", holder("bond-slaves", name).orElse(null)).set("MTU", values.get("mtu"));
		device.set("BRIDGE", holder("bridge_ports", name).filter(b -> devices.get(b).words("bridge_ports").indexOf(name) == 0).orElse(null));
		Stream<String> bonding = values.keySet().stream().filter(k -> k.startsWith("bond-") && StanzaPrinter.IFENSLAVE.contains(driverName(k)))
				.map(k -> driverName(k) + "=" + values.get(k).replace(' ', ','));
		device.set("BONDING_OPTS", kind == Kind.BOND ? Stream.concat(bonding, sysfs(name, "bonding")).collect(Collectors.joining(" ")) : null);
		device.set("STP", "on".equals(values.get("bridge_stp")) ? "yes" : "no").set("DELAY", values.get("bridge_fd"));
		device.set("BRIDGING_OPTS", sysfs(name, "bridge").collect(Collectors.joining(" ")));
		Stream.of("", StanzaPrinter.INET6).filter(f -> values.containsKey(f + "address")).forEach(f -> device.address(values.get(f + "address"), values.get(f + "gateway")));
		device.nameServers(values.getOrDefault("dns-nameservers", ""));
		String ethtool = "pre-up ethtool -s " + name + " ";
		values.keySet().stream().filter(k -> k.matches(Pattern.quote(ethtool) + "[a-z][\\w ]*")).findFirst().ifPresent(k -> device.set("ETHTOOL_OPTS", k.substring(ethtool.length())));
		return device;
	}

	static String driverName(String bondOption) {
		return bondOption.substring("bond-".length()).replace('-', '_');
	}

	private Stream<String> sysfs(String name, String directory) {
		return devices.get(name).values().keySet().stream().map(SYSFS::matcher)
				.filter(m -> m.matches() && m.group(2).equals(name) && m.group(3).equals(directory) && !StanzaPrinter.IFENSLAVE.contains(m.group(4)))
				.map(m -> m.group(4) + "=" + m.group(1));
	}

	private Optional<String> holder(String key, String port) {
		return devices.keySet().stream().filter(n -> devices.get(n).values().containsKey(key) && devices.get(n).words(key).contains(port)).findFirst();
	}
}
