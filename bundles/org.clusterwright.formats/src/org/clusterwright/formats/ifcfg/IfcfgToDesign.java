package org.clusterwright.formats.ifcfg;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.NetworkValues;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveInterface.Kind;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.Counts;
import org.clusterwright.model.values.IpVersion;
import org.clusterwright.model.values.Mac;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** How the design says a variable of an ifcfg file: the inverse of {@link IfcfgPrinter}. Methods throw IllegalArgumentException, with words for the author, for a bad value. */
final class IfcfgToDesign {
	private final EffectiveCluster cluster;
	private final EffectiveNode node;
	private final EffectiveInterface device;

	IfcfgToDesign(EffectiveCluster cluster, EffectiveNode node, EffectiveInterface device) {
		this.cluster = cluster;
		this.node = node;
		this.device = device;
	}

	static boolean isOption(Origin origin) {
		return origin instanceof Origin.Set set && set.element() instanceof Option;
	}

	List<DesignChange> change(String name, Origin origin, String was, String is) {
		if (name.equals("BONDING_OPTS") && device.bond().isPresent() && !isOption(origin)) {
			return new BondingToDesign(cluster, node, device.bond().get()).change(was, is);
		}
		if (name.equals("IPV6ADDR") && !isOption(origin) && ipv6().isPresent()) {
			return List.of(ipv6().get().address(is));
		}
		return switch (origin) {
			case Origin.Set set -> List.of(here(set, name, was, is));
			case Origin.Derived derived -> override(name, was, is);
			case Origin.Default fixed -> override(name, was, is);
		};
	}

	List<DesignChange> remove(String name, Origin origin, String was) {
		if (!(origin instanceof Origin.Set set)) {
			return List.of();
		}
		Runnable removal = switch (set.element()) {
			case Option option -> () -> EcoreUtil.remove(option);
			case NodeAddress address -> () -> EcoreUtil.remove(address);
			case Nic nic when set.feature() == DesignPackage.Literals.NIC__MAC -> () -> nic.setMac(null);
			case Setting setting -> {
				List<String> texts = Parameters.texts(setting.getValues());
				int index = index(name, texts);
				yield index >= 0 && texts.size() > 1 ? () -> {
					texts.remove(index);
					Parameters.set(setting.getValues(), texts);
				} : () -> EcoreUtil.remove(setting);
			}
			default -> null;
		};
		return removal == null ? List.of() : List.of(new DesignChange(Reach.HERE, DesignWords.title(set.element()) + ": remove " + name + " (was \u201c" + was + "\u201d)", removal));
	}

	List<DesignChange> add(String name, String value) {
		List<DesignChange> ways = new ArrayList<>();
		Nic nic = device.kind() == Kind.NIC ? device.nic().orElseThrow().design() : null;
		if (nic != null && name.equals("HWADDR")) {
			Mac mac = Mac.parse(value);
			return List.of(new DesignChange(Reach.HERE, "NIC " + nic.getName() + ": MAC address " + value, () -> nic.setMac(mac)));
		}
		if (nic != null && name.equals("ETHTOOL_OPTS")) {
			ways.add(new DesignChange(Reach.HERE, "NIC " + nic.getName() + ": ethtool " + value, () -> Parameters.set(nic, "ethtool", value)));
		}
		ways.addAll(override(name, null, value));
		return ways;
	}

	/** Why a variable cannot be another one for this file alone. */
	String shared(String name) {
		return switch (device.kind()) {
			case NIC -> "The design has no parameter for " + name + " on this NIC alone.";
			case BOND -> name + " of " + device.device().value() + " is the same on every node, because it is set on the bond.";
			case VLAN, BRIDGE -> name + " of " + device.device().value() + " is the same on every node, because it is set on the network.";
		};
	}

	/** Why a variable cannot be taken away. */
	String always(String name, Origin origin) {
		return switch (origin) {
			case Origin.Derived derived -> name + " is derived from " + derived.rule() + " and cannot be removed.";
			case Origin.Default fixed -> name + " is always written (" + fixed.source() + "); give it another value instead.";
			case Origin.Set set -> name + " is derived from the design and cannot be removed.";
		};
	}

	/** Another value where the design says one. */
	private static Runnable written(String name, Origin.Set set, String is) {
		return switch (set.element()) {
			case NodeAddress address -> {
				Address parsed = Address.parse(is);
				yield () -> address.setAddress(parsed);
			}
			case Nic nic when set.feature() == DesignPackage.Literals.NIC__MAC -> {
				Mac mac = Mac.parse(is);
				yield () -> nic.setMac(mac);
			}
			case Network network when network.eGet(set.feature()) instanceof Cidr old -> {
				Cidr subnet = subnet(old, is);
				yield () -> NetworkValues.setSubnet(network, subnet);
			}
			case Option option -> () -> Parameters.set(option.getValues(), List.of(is));
			case Setting setting -> {
				List<String> texts = Parameters.texts(setting.getValues());
				int index = Math.max(0, index(name, texts));
				if (index >= texts.size()) {
					throw new IllegalArgumentException("the design has only " + texts.size() + " values there");
				}
				texts.set(index, said(name, is, texts.get(index)));
				yield () -> Parameters.set(setting.getValues(), texts);
			}
			default -> throw new IllegalArgumentException("it is part of another setting in the design");
		};
	}

	/** A value that the design does not say yet: where it can be said for this file alone, and where for all. */
	private List<DesignChange> override(String name, String was, String is) {
		List<DesignChange> ways = new ArrayList<>();
		Optional<EffectiveNetwork> network = device.network();
		String wide = network.map(n -> "network " + n.name().value()).orElse("");
		switch (name) {
			case "IPADDR" -> network.ifPresent(n -> ways.add(address(n, was, Address.parse(is))));
			case "IPV6ADDR" -> ipv6().ifPresent(v -> ways.add(v.address(is)));
			case "IPV6_DEFAULTGW" -> ipv6().filter(v -> !is.contains("%")).ifPresent(v -> ways.add(v.gateway(is)));
			case "GATEWAY" -> network.ifPresent(n -> {
				Address gateway = Address.parse(is);
				ways.add(new DesignChange(Reach.WIDER, wide + ": gateway " + gateway + " on every node", () -> NetworkValues.setGateway(n.design(), gateway)));
			});
			case "MTU" -> network.ifPresent(n -> ways.add(setting(n.design(), "mtu", checked(name, is), wide)));
			case "DEFROUTE" -> network.ifPresent(n -> ways.add(setting(n.design(), "default-route", checked(name, is), wide)));
			case "DNS1", "DNS2", "DNS3" -> network.ifPresent(n -> dns(n.design(), Address.parseAny(is).toString()).ifPresent(ways::add));
			case "DELAY", "STP", "BRIDGING_OPTS" -> {
				if (device.kind() == Kind.BRIDGE) {
					String key = name.equals("BRIDGING_OPTS") ? "multicast-snooping" : name.toLowerCase(Locale.ROOT);
					String value = said(name, is, "");
					ways.add(new DesignChange(Reach.WIDER, wide + ", bridge " + device.device().value() + ": " + key + " " + value + " on every node",
							() -> Parameters.set(Parameters.section(network.orElseThrow().design(), "bridge"), key, value)));
				}
			}
			default -> {
				// a variable that the design knows only as an option
			}
		}
		// As an option of a bond or network, an address would be on every node.
		boolean address = name.equals("IPADDR") || name.equals("NETMASK") || name.equals("IPV6ADDR") && device.kind() != Kind.NIC;
		if (!address && ways.stream().noneMatch(w -> w.reach() == Reach.HERE)) {
			option(name, is).ifPresent(w -> ways.add(w.reach() == Reach.HERE ? 0 : ways.size(), w));
		}
		return ways;
	}

	/** Absent on the networks that the cluster itself uses. */
	private Optional<Ipv6ToDesign> ipv6() {
		return device.network().filter(n -> n.design().getRoles().isEmpty()).map(n -> new Ipv6ToDesign(cluster, node, n));
	}

	/** Which value of a list parameter a variable holds; -1 if the parameter is not a list. */
	private static int index(String name, List<String> texts) {
		return switch (name) {
			case "GATEWAY" -> texts.stream().map(IpVersion::of).toList().indexOf(IpVersion.V4);
			case "IPV6_DEFAULTGW" -> texts.stream().map(IpVersion::of).toList().indexOf(IpVersion.V6);
			default -> name.matches("DNS[1-9]") ? name.charAt(3) - '1' : -1;
		};
	}

	private DesignChange address(EffectiveNetwork network, String was, Address is) {
		return new DesignChange(Reach.HERE, "node " + node.name().value() + ": address on " + network.name().value() + " " + is + (was == null ? "" : " instead of the derived " + was), () -> {
			NodeAddress made = DesignFactory.eINSTANCE.createNodeAddress();
			made.setNetwork(network.design());
			made.setAddress(is);
			Insertions.put(node.design(), made);
		});
	}

	private DesignChange setting(Block block, String key, String value, String where) {
		return new DesignChange(Reach.WIDER, where + ": " + key + " " + value + " on every node", () -> Parameters.set(block, key, value));
	}

	/** A further name server where the network has some; the first one otherwise. */
	private static Optional<DesignChange> dns(Network network, String server) {
		Optional<Setting> list = Settings.find(network, "dns");
		String what = "network " + network.getName() + ": name server " + server;
		return Optional.of(list.isPresent() ? new DesignChange(Reach.HERE, what, () -> {
			List<String> texts = Parameters.texts(list.get().getValues());
			texts.add(server);
			Parameters.set(list.get().getValues(), texts);
		}) : new DesignChange(Reach.WIDER, what + " on every node", () -> Parameters.set(network, "dns", server)));
	}

	/** The variable as a native option: of the NIC, or of what is the same on every node. */
	private Optional<DesignChange> option(String name, String value) {
		return switch (device.kind()) {
			case NIC -> device.nic().map(n -> new DesignChange(Reach.HERE, "NIC " + n.name().value() + ": option " + name + " " + value,
					() -> Parameters.option(n.design(), name, List.of(value))));
			case BOND -> device.bond().map(b -> new DesignChange(Reach.WIDER, "bonds of the same block as " + b.name().value() + ": option " + name + " " + value + " on every node",
					() -> Parameters.option(b.block(), name, List.of(value))));
			case VLAN -> device.network().map(n -> new DesignChange(Reach.WIDER, "network " + n.name().value() + ": option " + name + " " + value + " on every node",
					() -> Parameters.option(n.design(), name, List.of(value))));
			case BRIDGE -> device.network().map(n -> new DesignChange(Reach.WIDER, "bridge " + device.device().value() + ": option " + name + " " + value + " on every node",
					() -> Parameters.option(Parameters.section(n.design(), "bridge"), name, List.of(value))));
		};
	}

	private static DesignChange here(Origin.Set set, String name, String was, String is) {
		return new DesignChange(Reach.HERE, DesignWords.title(set.element()) + ": " + name + " \u201c" + is + "\u201d instead of \u201c" + was + "\u201d", written(name, set, is));
	}

	/** A variable's value in the design's spelling; flags keep the style of the old word. */
	private static String said(String name, String value, String old) {
		return switch (name) {
			case "DELAY" -> Counts.parse(value) + "s";
			case "STP", "DEFROUTE" -> flag(value, old);
			case "MTU" -> String.valueOf(Counts.parse(value));
			case "GATEWAY" -> Address.parse(value).toString();
			case "IPV6_DEFAULTGW" -> IpVersion.V6.parse(value).toString();
			case "DNS1", "DNS2", "DNS3" -> Address.parseAny(value).toString();
			case "BRIDGING_OPTS" -> switch (value) {
				case "multicast_snooping=0" -> flag("no", old);
				case "multicast_snooping=1" -> flag("yes", old);
				default -> throw new IllegalArgumentException("the design only supports multicast_snooping=0 or =1");
			};
			default -> value;
		};
	}

	private static String checked(String name, String value) {
		return said(name, value, "");
	}

	private static String flag(String value, String old) {
		if (!value.equals("yes") && !value.equals("no")) {
			throw new IllegalArgumentException("it must be yes or no");
		}
		boolean on = value.equals("yes");
		return switch (old) {
			case "on", "off" -> on ? "on" : "off";
			case "true", "false" -> on ? "true" : "false";
			case "1", "0" -> on ? "1" : "0";
			default -> value;
		};
	}

	private static Cidr subnet(Cidr old, String mask) {
		long bits = Address.parse(mask).bits();
		int prefix = Long.bitCount(bits);
		if (bits != (prefix == 0 ? 0 : 0xFFFFFFFFL << 32 - prefix & 0xFFFFFFFFL)) {
			throw new IllegalArgumentException("the bits of a netmask must be contiguous");
		}
		return Cidr.parse(old.network() + "/" + prefix);
	}
}
