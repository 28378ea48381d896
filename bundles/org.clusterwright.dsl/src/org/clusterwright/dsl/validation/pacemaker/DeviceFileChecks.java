package org.clusterwright.dsl.validation.pacemaker;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.dsl.validation.InterfaceChecks;
import org.clusterwright.dsl.validation.XmlFragments;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Bonding;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.effective.WholeTexts;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.lines.LineAnchor;
import org.clusterwright.model.values.Duration;
import org.clusterwright.model.values.IpVersion;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.validation.Check;

/** What NetworkManager and ifupdown reject, and what of a design their files have no place for. */
@ForStack(family = StackFamily.PACEMAKER)
public class DeviceFileChecks extends DslChecks {
	private static final String INTERFACES = "/etc/network/interfaces";
	/** The modes, by number, that an option is limited to. */
	private static final Map<String, String> MODES = Map.of("primary", "156", "lacp_rate", "4", "arp_interval", "0123", "arp_validate", "0123",
			"packets_per_slave", "0", "tlb_dynamic_lb", "56");
	/** Strings and comments. */
	private static final Pattern NFT_TEXT = Pattern.compile("\"[^\"]*\"|#.*");
	private static final Pattern NFT_ESCAPE = Pattern.compile("\"|\\binclude\\b");
	private static final Pattern OFF = Pattern.compile("0|none|slow");
	private static final Pattern IFCFG_VARIABLE = Pattern.compile("[A-Z][A-Z0-9_]*");

	@Check
	public void optionFitsTheFile(Option option) {
		EffectiveCluster cluster = effective(option);
		if (!InterfaceChecks.isForDeviceFile(option) || cluster.files().isInterfaceVariable(option.getKey(), String.join(" ", Parameters.texts(option.getValues())))) {
			return;
		}
		String key = InterfaceChecks.printable(option.getKey());
		String advice = cluster.stack().network().optionSyntax();
		if (IFCFG_VARIABLE.matcher(key).matches()) {
			report(Code.NO_EQUIVALENT, option, Literals.OPTION__KEY, "The ifcfg variable '" + key + "'", advice + ".");
		} else {
			report(Code.UNSAFE_OPTION, option, Literals.OPTION__KEY, key, advice);
		}
	}

	private static boolean takesProfileKeys(EffectiveCluster cluster) {
		return cluster.stack().network().hasProfiles();
	}

	@Check
	public void parameterFitsTheFile(Setting setting) {
		EffectiveCluster cluster = effective(setting);
		String key = String.valueOf(setting.getKey());
		for (String value : Parameters.texts(setting.getValues())) {
			if (key.equals("ethtool") && setting.eContainer() instanceof Nic && !cluster.stack().network().ethtool().matcher(value).matches()) {
				ignored(setting, "'ethtool'", "it only takes link settings here, as in \"speed 1000 duplex full autoneg on\"; use an option for anything else");
			} else if (key.equals("leave-out") && IFCFG_VARIABLE.matcher(value).matches()) {
				ignored(setting, "'leave-out " + value + "'", cluster.stack().network().program() + " does not use ifcfg variables");
				return;
			} else if (key.equals("file-suffix") && !takesProfileKeys(cluster)) {
				ignored(setting, "'file-suffix'", "all interfaces are in one file");
			} else if (key.equals("interfaces-file") && !value.matches(INTERFACES + "(?:\\.d/\\w[\\w.-]{0,99})?")) {
				report(Code.BAD_INTERFACES_FILE, setting, Literals.SETTING__VALUES, InterfaceChecks.printable(value));
			} else if (key.equals("dns") && setting.eContainer() instanceof Network network && takesProfileKeys(cluster)
					&& cluster.networks().of(network).flatMap(n -> n.subnet(IpVersion.of(value))).isEmpty()) {
				ignored(setting, "The name server " + InterfaceChecks.printable(value), "NetworkManager needs it on a network with an " + IpVersion.of(value) + " subnet");
			}
		}
	}

	private void ignored(Setting setting, String what, String why) {
		report(Code.NETWORK_SETTING_IGNORED, setting, Literals.SETTING__VALUES, what, why);
	}

	@Check
	public void routesHaveASubnet(Network network) {
		if (network.getSubnet() == null) {
			Settings.find(network, "gateway").ifPresent(g -> ignored(g, "The gateway", "the nodes have no address on this network"));
			Statements.all(network, Route.class).stream().filter(r -> takesProfileKeys(effective(r)))
					.forEach(r -> report(Code.NETWORK_SETTING_IGNORED, r, Literals.ROUTE__DESTINATION, "The route", "the nodes have no address on this network"));
		}
	}

	/** The kernel refuses only the delay. NetworkManager refuses the whole profile, so there is no bridge. */
	@Check
	public void spanningTreeHasADelay(Network network) {
		Severity severity = takesProfileKeys(effective(network)) ? Severity.ERROR : Severity.WARNING;
		Statements.section(network, "bridge").filter(b -> Settings.flag(b, "stp").filter(Effective::value).isPresent())
				.flatMap(bridge -> Settings.parsed(bridge, "delay", text -> Duration.parse(text).millis()))
				.filter(millis -> millis.value() < 2000)
				.ifPresent(delay -> reportValue(Code.BAD_VALUE, severity, delay, network, Arg.of("parameter", "delay"),
						"with 'stp yes' it must be at least 2s"));
	}

	@Check
	public void rawTextHasAPlace(Raw raw) {
		EffectiveCluster cluster = effective(raw);
		if (raw.getPath() == null || LineAnchor.isOn(raw) || WholeTexts.isWhole(cluster.files(), raw)) {
			return;
		}
		Node owner = EcoreUtil2.getContainerOfType(raw, Node.class);
		Stream<String> devices = cluster.nodes().stream().filter(n -> owner == null || n.design() == owner).flatMap(n -> cluster.interfaces().of(n).stream())
				.map(d -> d.device().value());
		if (raw.getPath().equals(INTERFACES) && raw.getAnchor() != null && devices.noneMatch(raw.getAnchor().replaceFirst("^inet6\\.", "")::equals)) {
			report(Code.NETWORK_SETTING_IGNORED, raw, Literals.RAW__ANCHOR, "This text", "there is no interface called '" + InterfaceChecks.printable(raw.getAnchor()) + "'");
		} else if (raw.getPath().matches("/etc/(?:firewalld/.*|nftables\\.conf)") && !cluster.firewall().managed().value()) {
			report(Code.NETWORK_SETTING_IGNORED, raw, Literals.RAW__PATH, "This text", "the firewall section says 'manage no'");
		} else if (isInClusterConfiguration(raw.eContainer())) {
			report(Code.NO_EQUIVALENT, raw, Literals.RAW__PATH, "Raw text for " + InterfaceChecks.printable(raw.getPath()), "Use a 'configure cib' or 'configure corosync' block.");
		}
	}

	@Check
	public void rawRulesStayInTheirPlace(Raw raw) {
		if (raw.getPath() == null || raw.getText() == null || WholeTexts.isWhole(effective(raw).files(), raw)) {
			return;
		}
		if (raw.getPath().startsWith("/etc/firewalld/")) {
			XmlFragments.problem(raw.getText()).ifPresent(why -> report(Code.RAW_NOT_XML, raw, Literals.RAW__TEXT, why));
		} else if (raw.getPath().equals("/etc/nftables.conf") && !isRules(raw.getText())) {
			report(Code.RAW_NOT_RULES, raw, Literals.RAW__TEXT);
		}
	}

	private static boolean isRules(String text) {
		String code = NFT_TEXT.matcher(text).replaceAll(" ");
		int depth = 0;
		for (int i = 0; i < code.length() && depth >= 0; i++) {
			depth += code.charAt(i) == '{' ? 1 : code.charAt(i) == '}' ? -1 : 0;
		}
		return depth == 0 && !NFT_ESCAPE.matcher(code).find();
	}

	private static boolean isInClusterConfiguration(EObject block) {
		return block instanceof Service || block instanceof ServiceResource || block instanceof VmService || block instanceof ResourceDefinition
				|| block instanceof Section section && section.eContainer() instanceof Cluster && !"lvm".equals(section.getName());
	}

	@Check
	public void bondOptionsAgree(Bonds block) {
		EffectiveCluster cluster = effective(block);
		block.getBonds().stream().findFirst().flatMap(cluster.bonding()::of).filter(b -> !cluster.nodes().isEmpty()).ifPresent(bond -> {
			Map<String, Effective<String>> options = new LinkedHashMap<>();
			cluster.bonding().options(bond, cluster.nodes().getFirst()).stream().filter(o -> !OFF.matcher(o.value().value()).matches()).forEach(o -> options.put(o.name(), o.value()));
			options.forEach((name, value) -> lacking(name, bond.mode().value(), options, takesProfileKeys(cluster))
					.ifPresent(what -> reportValue(Code.BOND_OPTION_CONFLICT, Code.BOND_OPTION_CONFLICT.severity(), value, bond.design(), name, what)));
		});
	}

	/** NetworkManager is {@code stricter} than the kernel. */
	private static Optional<String> lacking(String option, String mode, Map<String, Effective<String>> options, boolean stricter) {
		String modes = stricter && option.equals("primary") ? "1" : MODES.getOrDefault(option, mode);
		if (!modes.contains(mode)) {
			return Optional.of(modes.chars().mapToObj(c -> Bonding.MODES.get(c - '0')).collect(Collectors.joining(" or ", "mode ", "")));
		}
		return switch (option) {
			case "updelay", "downdelay" -> Optional.of("miimon").filter(o -> !options.containsKey(o));
			case "arp_ip_target" -> Optional.of("arp-interval").filter(o -> stricter && !options.containsKey("arp_interval"));
			case "num_unsol_na" -> Optional.ofNullable(options.get("num_grat_arp")).filter(o -> stricter && !o.value().equals(options.get(option).value()))
					.map(o -> "the same value as num-grat-arp; the kernel has only one counter");
			default -> Optional.empty();
		};
	}
}
