package org.clusterwright.dsl.validation.pacemaker;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.dsl.validation.InterfaceChecks;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveBond.DriverOption;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Networks;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.WholeTexts;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.lines.LineAnchor;
import org.clusterwright.model.netplan.BondParameters;
import org.clusterwright.model.netplan.NetplanDevice;
import org.clusterwright.model.netplan.NetplanKeys;
import org.clusterwright.model.netplan.NetplanKeys.Shape;
import org.clusterwright.model.netplan.NetplanText;
import org.clusterwright.model.secrets.StandIns;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.FloatingNetworks;
import org.clusterwright.model.stack.pacemaker.Netplan;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.validation.Check;

/** What netplan rejects, and what it has no key for. One bad key leaves the node without a network. */
@ForStack(family = StackFamily.PACEMAKER)
public class NetplanChecks extends DslChecks {
	private boolean usesNetplan(EObject element) {
		return Distribution.of(effective(element).stack().name()).network() instanceof Netplan;
	}

	@Check
	public void parameterFitsNetplan(Setting setting) {
		if (setting.getKey() == null || setting.getValues().isEmpty() || !usesNetplan(setting)) {
			return;
		}
		String value = Settings.text(setting.getValues().getFirst());
		switch (setting.getKey()) {
			case Netplan.FILE -> require(setting, Netplan.FILES.matcher(value).matches(),
					"netplan reads only files in /etc/netplan whose names end in .yaml");
			case NetplanDevice.ID -> require(setting, value.matches("[\\w.-]{1,100}") && !value.equals("renderer"),
					"use letters, digits, dots, hyphens and underscores");
			case Networks.VLAN_DEVICE -> {
				require(setting, value.matches("[A-Za-z0-9][\\w.-]*"),
						"use letters, digits, dots, hyphens and underscores");
				if (setting.eContainer() instanceof Network network && network.getVlan() == null) {
					report(Code.NETWORK_SETTING_IGNORED, setting, Literals.SETTING__KEY, "'vlan-device'",
							"the network has no VLAN");
				}
			}
			case "ethtool" -> devices(effective(setting), EcoreUtil2.getContainerOfType(setting, Node.class))
					.filter(nic -> nic.design() == setting.eContainer()
							&& !NetplanDevice.isMatchedByMac(effective(setting), nic))
					.forEach(_ -> report(Code.NETWORK_SETTING_IGNORED, setting, Literals.SETTING__KEY, "'ethtool'",
							"it is applied when netplan names the NIC, so the NIC needs a 'mac'"));
			default -> {
				// the same as with other network systems
			}
		}
	}

	private void require(Setting setting, boolean isValid, String advice) {
		if (!isValid) {
			report(Code.BAD_VALUE, setting, Literals.SETTING__VALUES, Arg.of("parameter", setting.getKey()), advice);
		}
	}

	@Check
	public void otherNetworksKeepTheirFile(Cluster design) {
		Settings.text(design, Netplan.FILE).filter(_ -> usesNetplan(design)).ifPresent(file -> {
			EffectiveCluster cluster = effective(design);
			// The design can take the installer's place by configuring DHCP itself. cloud-init would undo that.
			boolean harms = file.value().equals(Netplan.CLOUD_INIT_FILE)
					|| file.value().matches(".*/(?:[0-9]+-installer-config.*|01-netcfg\\.yaml)") && !asksDhcp(design);
			if (harms && devices(cluster, null).findAny().isPresent()) {
				cluster.networks().all().stream().filter(network -> NetworkOwner.isExternal(network.design()))
						.findFirst().ifPresent(network -> reportOrigin(Code.NETPLAN_FILE_OF_OTHERS, file.origin(),
								InterfaceChecks.printable(file.value()), network.name().value(),
								NetworkOwner.of(network.design()).title()));
			}
		});
	}

	private static boolean asksDhcp(Cluster design) {
		return EcoreUtil2.getAllContentsOfType(design, Statement.class).stream()
				.anyMatch(statement -> statement instanceof Option option && "dhcp4".equals(option.getKey())
						|| statement instanceof Raw raw && String.valueOf(raw.getText()).contains("dhcp4"));
	}

	@Check
	public void bondOptionsHaveKeys(Bonds block) {
		EffectiveCluster cluster = effective(block);
		if (!usesNetplan(block) || block.getBonds().isEmpty() || cluster.nodes().isEmpty()) {
			return;
		}
		List<DriverOption> options = cluster.bonding().of(block.getBonds().getFirst())
				.map(bond -> cluster.bonding().options(bond, cluster.nodes().getFirst())).orElse(List.of());
		Set<String> counts = new HashSet<>();
		for (DriverOption option : options) {
			String value = option.value().value();
			String shown = "The bonding option " + InterfaceChecks.printable(option.name() + "=" + value);
			if (!BondParameters.takesEffect(option.name(), value)
					&& !NetplanDevice.isOption(NetplanKeys.BONDS, option.name())) {
				reportValue(Code.NO_EQUIVALENT, Code.NO_EQUIVALENT.severity(), option.value(), block, shown,
						"Netplan cannot set it, so the driver's default applies.");
			} else if (option.name().matches("num_grat_arp|num_unsol_na") && counts.add(value) && counts.size() > 1) {
				reportValue(Code.NO_EQUIVALENT, Code.NO_EQUIVALENT.severity(), option.value(), block, shown,
						"It also replaces num-grat-arp, because the kernel has one counter for both.");
			}
		}
	}

	@Check
	public void optionFitsItsDevice(Option option) {
		if (option.getKey() == null || !usesNetplan(option)
				|| NetplanKeys.MODELED.stream().noneMatch(type -> NetplanDevice.isOption(type, option.getKey()))) {
			return;
		}
		List<String> values = Parameters.texts(option.getValues());
		type(option.eContainer()).ifPresent(type -> {
			Optional<Shape> shape = NetplanKeys.shape(type, option.getKey());
			if (shape.isEmpty()) {
				report(Code.UNSAFE_OPTION, option, Literals.OPTION__KEY, option.getKey(),
						"netplan has no such key for " + type);
			} else if (shape.get() == Shape.BOOLEAN
					&& (values.size() != 1 || NetplanKeys.bool(values.getFirst()).isEmpty())) {
				report(Code.UNSAFE_OPTION, option, Literals.OPTION__KEY, option.getKey(), "it takes true or false");
			} else if (shape.get() == Shape.TEXT && values.size() > 1) {
				report(Code.UNSAFE_OPTION, option, Literals.OPTION__KEY, option.getKey(), "it takes one value");
			}
		});
	}

	/** The type of the device that gets the options of a block. */
	private static Optional<String> type(EObject block) {
		return Optional.ofNullable(switch (block) {
			case Nic _ -> NetplanKeys.ETHERNETS;
			case Bonds _ -> NetplanKeys.BONDS;
			case Section bridge when bridge.eContainer() instanceof Network -> NetplanKeys.BRIDGES;
			case Network network -> network.getBridge() != null ? NetplanKeys.BRIDGES
					: network.getVlan() != null ? NetplanKeys.VLANS
					: network.getBond() != null ? NetplanKeys.BONDS : NetplanKeys.ETHERNETS;
			default -> null;
		});
	}

	@Check
	public void rawTextIsNetplan(Raw raw) {
		if (raw.getText() == null || !String.valueOf(raw.getPath()).startsWith(NetplanDevice.DIRECTORY)
				|| !usesNetplan(raw)) {
			return;
		} else if (WholeTexts.isWhole(effective(raw).files(), raw)) {
			check(raw, NetplanText.ofFile(StandIns.asWritten(raw.getText())));
		} else if (raw.getAnchor() == null || LineAnchor.isOn(raw)) {
			check(raw, NetplanText.below(List.of(), LineAnchor.withYamlParents(raw)));
		} else {
			Node owner = EcoreUtil2.getContainerOfType(raw, Node.class);
			devices(effective(raw), owner).filter(device -> device.device().value().equals(raw.getAnchor())).findFirst()
					.ifPresentOrElse(device -> check(raw, NetplanText.below(NetplanDevice.path(device), raw.getText())),
							() -> report(Code.NETWORK_SETTING_IGNORED, raw, Literals.RAW__ANCHOR, "This text",
									"there is no interface called '" + InterfaceChecks.printable(raw.getAnchor())
											+ "'"));
		}
	}

	private static Stream<EffectiveInterface> devices(EffectiveCluster cluster, Node owner) {
		return cluster.nodes().stream().filter(node -> owner == null || node.design() == owner)
				.flatMap(node -> cluster.interfaces().of(node).stream());
	}

	private void check(Raw raw, NetplanText text) {
		text.problems().stream().findFirst().ifPresent(problem -> report(Code.RAW_NOT_NETPLAN, raw, Literals.RAW__TEXT,
				line(raw, problem.offset()), InterfaceChecks.printable(problem.message())));
		text.entries().stream().filter(entry -> NetplanKeys.shape(entry.path()).isEmpty()).findFirst()
				.ifPresent(entry -> report(Code.UNKNOWN_NETPLAN_KEY, raw, Literals.RAW__TEXT, line(raw, entry.offset()),
						InterfaceChecks.printable(String.join(".", entry.path()))));
	}

	/** The line break after the opening quotes is not counted. */
	private static String line(Raw raw, int offset) {
		int inText = Math.max(0, offset + raw.getText().length() - LineAnchor.withYamlParents(raw).length());
		return String.valueOf(Math.max(1,
				Place.in(raw.getText(), inText, 0).line() - (raw.getText().startsWith("\n") ? 1 : 0)));
	}

	@Check
	public void idsAreUnique(Node node) {
		if (usesNetplan(node)) {
			Map<String, String> names = new HashMap<>();
			devices(effective(node), node).forEach(device -> {
				String other = names.putIfAbsent(NetplanDevice.id(device).value(), device.device().value());
				if (other != null && !other.equals(device.device().value())) {
					report(Code.DEVICE_NAME_TWICE, node, Literals.NAMED__NAME, node.getName(),
							NetplanDevice.id(device).value());
				}
			});
		}
	}

	@Check
	public void floatingAddressesAreKept(Cluster design) {
		if (!usesNetplan(design)) {
			return;
		}
		EffectiveCluster cluster = effective(design);
		Map<EffectiveNetwork, Effective<String>> floating = FloatingNetworks.of(cluster);
		Set<EObject> reported = new HashSet<>();
		devices(cluster, null).forEach(device -> device.network().map(floating::get).ifPresent(address -> {
			Stream<Effective<String>> leftOut = device.parameters().stream()
					.flatMap(block -> Settings.list(block, "leave-out").stream());
			Optional<Option> option = NetplanDevice.options(device).stream()
					.filter(own -> own.getKey().equals("critical")).reduce((_, last) -> last);
			Optional<? extends EObject> cause = option.isPresent()
					? option.filter(own -> NetplanKeys.bool(Settings.text(own.getValues().getFirst()))
							.equals(Optional.of("false")))
					: leftOut.filter(key -> key.value().equals("critical")).findFirst().map(k -> k.origin().element());
			cause.filter(reported::add).ifPresent(statement -> report(Code.FLOATING_ADDRESS_NOT_KEPT, statement,
					statement instanceof Option ? Literals.OPTION__VALUES : Literals.SETTING__VALUES,
					InterfaceChecks.printable(address.value()), device.device().value()));
		}));
	}
}
