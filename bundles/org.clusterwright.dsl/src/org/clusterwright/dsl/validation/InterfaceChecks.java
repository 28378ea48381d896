package org.clusterwright.dsl.validation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.SecretValue;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.Bonding;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.HostNames;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.Address;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.xtext.validation.Check;

/** Names of devices and hosts as the nodes will have them, bridges, and native options that are passed through. */
public class InterfaceChecks extends DslChecks {
	private static final int LONGEST_DEVICE_NAME = 15;
	/** HOST_NAME_MAX of Linux. */
	private static final int LONGEST_HOST_NAME = 64;
	private static final Pattern DEVICE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]*");
	private static final Pattern HOST = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,254}");
	private static final Pattern FILE_SUFFIX = Pattern.compile("[A-Za-z0-9_.+@%=,-]{1,190}");
	private static final Pattern UNKNOWN_PLACEHOLDER = Pattern.compile("\\{(?!(?:name|host|uname)\\})\\w*\\}");
	private static final Pattern DRIVER_OPTION = Pattern.compile("[a-z][a-z0-9_]*");
	private static final Pattern DRIVER_VALUE = Pattern.compile("[A-Za-z0-9_.,:+-]+");

	@Check
	public void deviceNamesAreUnique(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		for (EffectiveNode node : effective.nodes()) {
			Map<String, List<EffectiveInterface>> seen = new LinkedHashMap<>();
			effective.interfaces().of(node).forEach(i -> seen.computeIfAbsent(i.device().value(), k -> new ArrayList<>()).add(i));
			Set<String> files = new HashSet<>();
			seen.values().stream().map(same -> same.getFirst().fileSuffix()).filter(f -> !files.add(f))
					.forEach(f -> report(Code.DEVICE_NAME_TWICE, node.design(), DesignPackage.Literals.NAMED__NAME, node.name().value(), f));
			seen.values().stream().filter(same -> same.size() > 1 && same.stream().map(EffectiveInterface::kind).distinct().count() > 1)
					.forEach(same -> report(Code.DEVICE_NAME_TWICE, node.design(), DesignPackage.Literals.NAMED__NAME, node.name().value(), same.get(0).device().value()));
		}
	}

	@Check
	public void nicName(Nic nic) {
		checkDevice(nic.getName(), nic, DesignPackage.Literals.NAMED__NAME);
	}

	@Check
	public void bondNames(Bonds bonds) {
		bonds.getBonds().forEach(b -> checkDevice(b.getName(), b, DesignPackage.Literals.NAMED__NAME));
	}

	@Check
	public void bridgeAndVlanNames(Network network) {
		if (network.getNic() != null) {
			checkDevice(network.getNic(), network, DesignPackage.Literals.NETWORK__NIC);
		}
		effective(network).networks().of(network).ifPresent(n -> {
			if (network.getBridge() != null) {
				checkDevice(network.getBridge().getName(), network.getBridge(), DesignPackage.Literals.NAMED__NAME);
			}
			if (network.getVlan() != null && n.carrier().value().length() > LONGEST_DEVICE_NAME) {
				report(Code.DEVICE_NAME_TOO_LONG, network, DesignPackage.Literals.NETWORK__VLAN, n.carrier().value());
			}
		});
	}

	private void checkDevice(String name, EObject element, EStructuralFeature feature) {
		if (name == null) {
			return;
		}
		if (name.length() > LONGEST_DEVICE_NAME) {
			report(Code.DEVICE_NAME_TOO_LONG, element, feature, name);
		}
		if (!DEVICE.matcher(name).matches()) {
			report(Code.DEVICE_NAME_UNSAFE, element, feature, printable(name));
		}
	}

	/** Of a domain that makes all names too long the longest name is told, once. */
	@Check
	public void hostNamesFitTheKernel(Cluster cluster) {
		Map<EObject, EffectiveNode> longest = new LinkedHashMap<>();
		EffectiveCluster effective = effective(cluster);
		for (EffectiveNode node : effective.nodes()) {
			if (node.hostName().value().length() > LONGEST_HOST_NAME) {
				EObject place = effective.domain().filter(d -> !node.hostName().isSet() && d.value().length() > LONGEST_HOST_NAME / 2).map(d -> d.origin().element()).orElse(node.design());
				longest.merge(place, node, (one, other) -> one.hostName().value().length() >= other.hostName().value().length() ? one : other);
			}
		}
		longest.forEach((place, node) -> report(Code.HOST_NAME_TOO_LONG, place, place instanceof Named ? DesignPackage.Literals.NAMED__NAME : DesignPackage.Literals.SETTING__VALUES,
				node.hostName().value(), node.hostName().value().length()));
	}

	/** A name in /etc/hosts has one address for each IP version, and is nothing but a name: no blank, line break or comment sign can follow it. */
	@Check
	public void hostNames(Cluster cluster) {
		Optional<Effective<String>> domain = effective(cluster).domain().filter(d -> !HOST.matcher(d.value()).matches());
		if (domain.isPresent()) {
			report(Code.HOST_NAME_UNSAFE, domain.get().origin().element(), feature(domain.get().origin()), printable(domain.get().value()));
			return; // all names end in it
		}
		Map<String, Set<Address>> addresses = new HashMap<>();
		List<Effective<String>> names = new ArrayList<>();
		for (HostNames.Group group : effective(cluster).hostNames().groups()) {
			for (HostNames.Line line : group.lines()) {
				for (Effective<String> name : line.names()) {
					names.add(name);
					addresses.computeIfAbsent(name.value(), k -> new TreeSet<>()).add(line.address().value());
				}
			}
		}
		Set<String> reported = new TreeSet<>();
		for (Effective<String> name : names) {
			Set<Address> same = addresses.get(name.value());
			if (same.size() > same.stream().map(Address::version).distinct().count() && reported.add(name.value())) {
				report(Code.HOST_NAME_TWICE, name.origin().element(), feature(name.origin()), printable(name.value()), same.stream().map(String::valueOf).collect(Collectors.joining(", ")));
			}
			if (!HOST.matcher(name.value()).matches() && reported.add(name.value())) {
				report(Code.HOST_NAME_UNSAFE, name.origin().element(), feature(name.origin()), printable(name.value()));
			}
		}
	}

	@Check
	public void fileParameters(Setting setting) {
		if (!(setting.eContainer() instanceof Block block) || setting.getKey() == null || !(block instanceof Cluster) && !ofNetworkFiles(block)) {
			return;
		}
		List<String> values = setting.getValues().stream().map(Settings::text).toList();
		switch (setting.getKey()) {
			case "localhost-names", "localhost6-names" -> values.stream().filter(v -> !HOST.matcher(v).matches())
					.forEach(v -> report(Code.HOST_NAME_UNSAFE, setting, DesignPackage.Literals.SETTING__VALUES, printable(v)));
			case "file-suffix" -> values.stream().filter(v -> !FILE_SUFFIX.matcher(v).matches())
					.forEach(v -> report(Code.DEVICE_NAME_UNSAFE, setting, DesignPackage.Literals.SETTING__VALUES, printable(v)));
			case "names" -> nodeNames(setting);
			default -> {
				// checked against the catalogue
			}
		}
	}

	private void nodeNames(Setting names) {
		EffectiveCluster cluster = effective(names);
		for (int i = 0; i < names.getValues().size(); i++) {
			Matcher unknown = UNKNOWN_PLACEHOLDER.matcher(Settings.text(names.getValues().get(i)));
			if (unknown.find()) {
				reportAt(Code.BAD_VALUE, names, DesignPackage.Literals.SETTING__VALUES, i, "names", unknown.group() + " is unknown here; use {name}, {host} or {uname}");
			}
		}
		if (cluster.networks().clusterNetwork().filter(n -> n.design() == names.eContainer()).isEmpty()) {
			return;
		}
		Set<String> known = cluster.hostNames().groups().stream().flatMap(g -> g.lines().stream()).flatMap(l -> l.names().stream()).map(Effective::value)
				.collect(Collectors.toSet());
		cluster.nodes().stream().map(n -> n.hostName().value()).filter(n -> !known.contains(n)).findFirst()
				.ifPresent(n -> report(Code.NODE_NAME_NOT_IN_HOSTS, names, DesignPackage.Literals.SETTING__KEY, n));
	}

	@Check
	public void nativeOption(Option option) {
		if (!(option.eContainer() instanceof Block block) || option.getKey() == null || !ofNetworkFiles(block)) {
			return;
		}
		String text = option.getValues().stream().map(Settings::text).collect(Collectors.joining(","));
		if (block instanceof Bonds && Bonding.isDriverOption(option)) {
			if (!DRIVER_OPTION.matcher(option.getKey()).matches() || !DRIVER_VALUE.matcher(text).matches()) {
				report(Code.UNSAFE_OPTION, option, DesignPackage.Literals.OPTION__KEY, printable(option.getKey()), "a bonding option must be NAME=VALUE without spaces or quotes");
			}
		} else if (text.chars().anyMatch(c -> c < ' ' || c == 0x7f)) {
			report(Code.UNSAFE_OPTION, option, DesignPackage.Literals.OPTION__KEY, printable(option.getKey()), "its value contains a line break or control character");
		} else if (Secrets.isPassword(option.getKey()) && option.getValues().stream().anyMatch(v -> !(v instanceof SecretValue))) {
			report(Code.LITERAL_PASSWORD, option, DesignPackage.Literals.OPTION__VALUES, "option " + option.getKey());
		}
	}

	/** Whether an option is meant for the file of a network device rather than for the bonding driver. */
	public static boolean isForDeviceFile(Option option) {
		return option.getKey() != null && option.eContainer() instanceof Block block && ofNetworkFiles(block) && !(block instanceof Bonds && Bonding.isDriverOption(option));
	}

	private static boolean ofNetworkFiles(Block block) {
		return block instanceof Network || block instanceof Bonds || block instanceof Nic || block instanceof Section && block.eContainer() instanceof Network;
	}

	private static EStructuralFeature feature(Origin origin) {
		return origin instanceof Origin.Set set ? set.feature() : origin.element() instanceof Named ? DesignPackage.Literals.NAMED__NAME : null;
	}

	public static String printable(String text) {
		return text.replaceAll("[\\x00-\\x1f\\x7f]", "?");
	}
}
