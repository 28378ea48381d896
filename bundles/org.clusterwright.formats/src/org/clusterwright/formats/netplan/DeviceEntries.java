package org.clusterwright.formats.netplan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.formats.devices.DeviceSettings;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveBond.DriverOption;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.netplan.BondParameters;
import org.clusterwright.model.netplan.NetplanConfig;
import org.clusterwright.model.netplan.NetplanDevice;
import org.clusterwright.model.netplan.NetplanEntry;
import org.clusterwright.model.netplan.NetplanKeys;
import org.clusterwright.model.netplan.NetplanKeys.Shape;
import org.clusterwright.model.netplan.Yaml;
import org.clusterwright.model.stack.pacemaker.Netplan;
import org.clusterwright.model.values.Duration;
import org.clusterwright.model.values.IpVersion;
import org.clusterwright.model.values.YesNo;

/** Works out the keys of one device. */
final class DeviceEntries {
	private final NodeEntries owner;
	private final EffectiveCluster cluster;
	private final EffectiveNode node;
	private final EffectiveInterface device;
	private final TracedConfig traced;
	private final DeviceSettings settings;
	private final List<String> path;

	DeviceEntries(NodeEntries owner, EffectiveInterface device) {
		this.owner = owner;
		this.device = device;
		cluster = owner.cluster();
		node = owner.node();
		traced = owner.traced();
		settings = new DeviceSettings(cluster, node, device);
		path = NetplanDevice.path(device);
	}

	/** @param hasRawText whether the design has raw text for this device */
	void add(boolean hasRawText) {
		List<Option> options = NetplanDevice.options(device);
		boolean isIdle = options.isEmpty() && !hasRawText
				&& device.nic().filter(nic -> nic.bond().isEmpty() && nic.networks().isEmpty()).isPresent();
		if (isIdle && device.nic().orElseThrow().mac().isEmpty()) {
			return;
		}
		traced.add(new NetplanEntry(path, new Yaml.Fields(List.of()), false, 0, 0), NetplanDevice.id(device).origin());
		switch (device.kind()) {
			case NIC -> nic(device.nic().orElseThrow(), isIdle);
			case BOND -> bond();
			case VLAN -> vlan(cluster.networks().of((Network) device.design()).orElseThrow());
			case BRIDGE -> bridge(device.network().orElseThrow());
		}
		device.mtu().ifPresent(mtu -> put("mtu", mtu));
		device.network().ifPresent(this::network);
		if (isIdle || carriesOnlyOthers()) {
			put("link-local", new Yaml.Items(List.of()), rule("the node has no address here, and should not get one"));
		}
		device.parameters().ifPresent(block -> Settings.list(block, "leave-out")
				.forEach(key -> traced.config().remove(NetplanConfig.path(path, key.value()))));
		options.forEach(this::option);
	}

	/** Netplan itself turns off link-local addresses on the ports of bonds and bridges. */
	private boolean carriesOnlyOthers() {
		return device.bridge().isEmpty() && device.network().filter(n -> !n.subnets().isEmpty()).isEmpty()
				&& device.nic().filter(nic -> nic.bond().isPresent() || nic.networks().isEmpty()).isEmpty();
	}

	private void nic(EffectiveNic nic, boolean isIdle) {
		if (NetplanDevice.isMatchedByMac(cluster, device)) {
			put("match.macaddress",
					nic.mac().orElseThrow().map(mac -> NetplanDevice.keepsName(device) ? mac.text() : mac.lowerCase()));
			put("set-name", device.device());
		} else if (!path.getLast().equals(device.device().value())) {
			put("match.name", device.device());
		}
		if (isIdle || nic.bond().isPresent()) {
			put("optional", new Yaml.Text("true"), rule("the boot does not wait for a NIC that the node can spare"));
		} else if (!nic.networks().isEmpty()) {
			put("ignore-carrier", new Yaml.Text("true"),
					rule("corosync and DRBD need their addresses while a link is down"));
		}
	}

	private void bond() {
		cluster.hardware().members(node, device.bond().orElseThrow()).stream()
				.sorted(Comparator.comparing(nic -> nic.link().orElseThrow().value()))
				.forEach(nic -> item("interfaces", owner.id(cluster.nicNames().device(nic.design()))));
		for (DriverOption option : settings.bondOptions()) {
			Effective<String> given = option.value();
			BondParameters.key(option.name()).ifPresent(key -> BondParameters.value(option.name(), given.value())
					.ifPresent(value -> bondParameter(key, given.map(_ -> value))));
		}
	}

	private void bondParameter(String key, Effective<String> value) {
		if (key.equals("arp-ip-targets")) {
			put("parameters." + key, list(Stream.of(value.value().split(","))), value.origin());
		} else {
			put("parameters." + key, key.equals("primary") ? owner.id(value) : value);
		}
	}

	private void vlan(EffectiveNetwork network) {
		put("id", Effective.set(network.design().getVlan(), network.design(), DesignPackage.Literals.NETWORK__VLAN));
		put("link", owner.id(network.link()));
	}

	private void bridge(EffectiveNetwork network) {
		Effective<Boolean> stp = cluster.networks().bridgeSetting(network, "stp", "no").map(YesNo::parse);
		Effective<Long> delay = cluster.networks().bridgeSetting(network, "delay", "0s")
				.map(text -> Duration.parse(text).millis() / 1000);
		if (!network.carrier().value().isEmpty()) {
			item("interfaces", owner.id(network.carrier()));
		}
		put("parameters.stp", stp);
		// With spanning tree the kernel rejects a delay of 0.
		if (delay.isSet() || !stp.value()) {
			put("parameters.forward-delay", delay);
		}
	}

	private void network(EffectiveNetwork network) {
		List<IpVersion> versions = new ArrayList<>();
		for (IpVersion version : IpVersion.values()) {
			Optional<Effective<String>> prefix = cluster.subnets().of(node, network, version)
					.map(subnet -> subnet.map(cidr -> "/" + cidr.prefix()));
			cluster.networks().address(node, network, version).filter(_ -> prefix.isPresent()).ifPresent(address -> {
				versions.add(version);
				item("addresses", traced.text(address, prefix.orElseThrow()), address.origin());
			});
		}
		owner.floatingAddress(network).ifPresent(address -> put("critical", new Yaml.Text("true"), Origin.derived(
				network.design(), "a restart of systemd-networkd would remove floating addresses", address.origin())));
		routes(network, versions);
		cluster.networks().dns(network).forEach(server -> item("nameservers.addresses", server));
	}

	/** In the order of the design, where the gateway is the default route. */
	private void routes(EffectiveNetwork network, List<IpVersion> versions) {
		Optional<Setting> gateway = Settings.find(network.design(), "gateway");
		Set<Route> reachable = Set.copyOf(cluster.subnets().routes(node, network));
		if (gateway.isEmpty()) {
			versions.forEach(version -> gateway(network, version));
		}
		network.design().getStatements().forEach(statement -> {
			if (statement == gateway.orElse(null)) {
				versions.forEach(version -> gateway(network, version));
			} else if (statement instanceof Route route && reachable.contains(route)) {
				route(Effective.set(route.getDestination(), route, DesignPackage.Literals.ROUTE__DESTINATION),
						Effective.set(route.getGateway(), route, DesignPackage.Literals.ROUTE__GATEWAY));
			}
		});
	}

	private void gateway(EffectiveNetwork network, IpVersion version) {
		String syntax = Settings.text(network.design(), Netplan.GATEWAY_SYNTAX).map(Effective::value).orElse("");
		settings.gateway(version).ifPresent(gateway -> {
			switch (syntax) {
				case Netplan.GATEWAY_KEY -> put(gatewayKey(version), gateway);
				case Netplan.TO_PREFIX -> route(gateway.map(_ -> everywhere(version)), gateway);
				default -> route(gateway.map(_ -> "default"), gateway);
			}
		});
	}

	static String gatewayKey(IpVersion version) {
		return version == IpVersion.V4 ? "gateway4" : "gateway6";
	}

	static String everywhere(IpVersion version) {
		return version == IpVersion.V4 ? "0.0.0.0/0" : "::/0";
	}

	private void route(Effective<?> destination, Effective<?> gateway) {
		item("routes", new Yaml.Fields(List.of(new Yaml.Field(new Yaml.Text("to"), traced.text(destination)),
				new Yaml.Field(new Yaml.Text("via"), traced.text(gateway)))), destination.origin());
	}

	/** An option replaces the generated value, but adds to a list that netplan's own files would add to. */
	private void option(Option option) {
		String key = option.getKey();
		List<String> values = Parameters.texts(option.getValues());
		Origin origin = new Origin.Set(option, DesignPackage.Literals.OPTION__VALUES);
		Shape shape = NetplanKeys.shape(path.getFirst(), key).orElseThrow();
		if (!cluster.files().isInterfaceVariable(key, String.join(" ", values))) {
			return;
		} else if (shape == Shape.GROWING_LIST) {
			values.forEach(value -> item(key, new Yaml.Text(value), origin));
		} else if (shape == Shape.LIST || values.size() > 1) {
			put(key, list(values.stream().filter(value -> !value.equals("none"))), origin);
		} else {
			put(key, new Yaml.Text(NetplanKeys.bool(values.getFirst()).filter(_ -> shape == Shape.BOOLEAN)
					.orElse(values.getFirst())), origin);
		}
	}

	private static Yaml list(Stream<String> values) {
		return new Yaml.Items(values.map(Yaml.Text::new).toList());
	}

	private Origin rule(String why) {
		return Origin.derived(device.design(), why);
	}

	private void put(String key, Effective<?> value) {
		put(key, traced.text(value), value.origin());
	}

	private void put(String key, Yaml value, Origin origin) {
		traced.add(new NetplanEntry(NetplanConfig.path(path, key), value, false, 0, 0), origin);
	}

	private void item(String key, Effective<?> value) {
		item(key, traced.text(value), value.origin());
	}

	private void item(String key, Yaml value, Origin origin) {
		traced.add(new NetplanEntry(NetplanConfig.path(path, key), value, true, 0, 0), origin);
	}
}
