package org.clusterwright.ui.editor.forms.pages;

import static org.clusterwright.model.design.DesignPackage.Literals.NETWORK__BOND;
import static org.clusterwright.model.design.DesignPackage.Literals.NETWORK__BRIDGE;
import static org.clusterwright.model.design.DesignPackage.Literals.NETWORK__LABEL;
import static org.clusterwright.model.design.DesignPackage.Literals.NETWORK__NIC;
import static org.clusterwright.model.design.DesignPackage.Literals.NETWORK__SECOND_SUBNET;
import static org.clusterwright.model.design.DesignPackage.Literals.NETWORK__SUBNET;
import static org.clusterwright.model.design.DesignPackage.Literals.NETWORK__VLAN;
import static org.clusterwright.model.design.DesignPackage.Literals.ROUTE__DESTINATION;
import static org.clusterwright.model.design.DesignPackage.Literals.ROUTE__GATEWAY;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.edits.NetworkEdits;
import org.clusterwright.core.editing.forms.BondMembersProperty;
import org.clusterwright.core.editing.properties.ContainedNameProperty;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.ParameterRow;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.ReferenceProperty;
import org.clusterwright.core.editing.properties.RoleProperty;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.ui.editor.forms.ElementActions;
import org.clusterwright.ui.editor.forms.ElementColumn;
import org.clusterwright.ui.editor.forms.ElementTree;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.FormSection;
import org.clusterwright.ui.editor.forms.OptionTable;
import org.clusterwright.ui.editor.forms.Outline;
import org.clusterwright.ui.editor.forms.OutlineMessages;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.osgi.util.NLS;

/** The sections of networks and bonds. */
final class NetworkSections {
	private static final int MEMBER_LINES = 6;
	private static final Set<String> BOND_FIELDS = Set.of("mode", "miimon", "updelay", "downdelay", "primary-link", "primary-reselect", "use-carrier", "arp-interval", "arp-ip-target");

	private NetworkSections() {
	}

	static void fill(Outline outline) {
		ElementColumn subnet = ElementColumn.of(FormMessages.network_columnSubnet, 16, subnet());
		ElementTree networks = outline.heading(FormMessages.network_networks, Network.class).table("networks",
				Additions.NAME, subnet,
				ElementColumn.of(FormMessages.network_columnBond, 8, ReferenceProperty.of(NETWORK__BOND)),
				ElementColumn.of(FormMessages.network_columnBridge, 8, new ContainedNameProperty(NETWORK__BRIDGE)));
		new ElementActions(networks).removable().movable();
		network(outline.form(FormMessages.network_network, Network.class));
		ElementColumn[] route = {
				ElementColumn.of(FormMessages.network_columnDestination, 18, FeatureProperty.required(ROUTE__DESTINATION)),
				ElementColumn.of(FormMessages.network_columnVia, 16, FeatureProperty.required(ROUTE__GATEWAY)) };
		outline.form(OutlineMessages.route, Route.class).fields("route", route);
		bonds(outline);
	}

	private static Property subnet() {
		return FeatureProperty.of(NETWORK__SUBNET).about(Code.NETWORK_WITHOUT_SUBNET)
				.derivedBy((c, o) -> Optional.of(o instanceof Network n && n.getSubnet() != null ? Effective.set(n.getSubnet(), o, NETWORK__SUBNET)
				: Effective.derived(FormMessages.network_unnumbered, o, "a network without a subnet")));
	}

	private static Optional<EffectiveNetwork> of(EffectiveCluster cluster, EObject network) {
		return network instanceof Network n ? cluster.networks().of(n) : Optional.empty();
	}

	private static void network(FormSection section) {
		section.text("network-name", FormMessages.forms_name, FeatureProperty.name());
		section.text("subnet", FormMessages.network_subnet, subnet());
		section.choice("bond", FormMessages.network_onBond, ReferenceProperty.of(NETWORK__BOND));
		section.text("nic", FormMessages.network_onNic, FeatureProperty.of(NETWORK__NIC));
		section.text("bridge", FormMessages.network_bridge, new ContainedNameProperty(NETWORK__BRIDGE));
		section.check("cluster", OutlineMessages.roles, FormMessages.network_roleCluster, new RoleProperty(NetworkRole.CLUSTER));
		section.check("ring1", FormMessages.network_roleRing1, new RoleProperty(NetworkRole.RING1));
		section.check("replication", FormMessages.network_roleReplication, new RoleProperty(NetworkRole.REPLICATION));
		section.check("migration", FormMessages.network_roleMigration, new RoleProperty(NetworkRole.MIGRATION));
		section.text("gateway", FormMessages.network_gateway, SettingProperty.of("gateway"));
		section.text("dns", FormMessages.network_dns, SettingProperty.of("dns"));
		section.text("vlan", FormMessages.network_vlan, FeatureProperty.of(NETWORK__VLAN));
		section.text("label", FormMessages.network_label, FeatureProperty.of(NETWORK__LABEL).derivedBy((c, o) -> of(c, o).map(EffectiveNetwork::label)));
		section.text("second-subnet", FormMessages.network_secondSubnet, FeatureProperty.of(NETWORK__SECOND_SUBNET));
		section.text("routed-subnets", FormMessages.network_routedSubnets, SettingProperty.of("routed-subnets"));
		section.choice("configured-by", FormMessages.network_configuredBy, SettingProperty.of("configured-by"));
		section.choice("default-route", FormMessages.network_defaultRoute, SettingProperty.of("default-route").derivedBy((c, o) -> of(c, o).flatMap(c.networks()::defaultRoute)));
		section.text("mtu", FormMessages.network_mtu, SettingProperty.of("mtu"));
		section.choice("direct", FormMessages.network_direct, SettingProperty.of("direct"));
		section.text("address-rule", FormMessages.network_addressRule, SettingProperty.of("addresses"));
		section.text("suffix", FormMessages.network_suffix, SettingProperty.of("suffix").derivedBy((c, o) -> of(c, o).map(c.networks()::suffix)));
		section.choice("stp", FormMessages.network_bridgeStp, SettingProperty.in("bridge", "stp"));
		section.text("delay", FormMessages.network_bridgeDelay, SettingProperty.in("bridge", "delay"));
		section.choice("snooping", FormMessages.network_bridgeSnooping, SettingProperty.in("bridge", "multicast-snooping"));
	}

	private static void bonds(Outline outline) {
		outline.heading(FormMessages.network_bonds, s -> Statements.all(s.cluster(), Bonds.class).stream()
				.flatMap(b -> b.getBonds().stream()).toList()).unlessEmpty()
				.table("bonds", Additions.NAME, ElementColumn.shown(FormMessages.network_columnTogether, 18,
				NetworkSections::together));
		members(outline);
		// The parameters are those of the statement, which may be of several bonds.
		FormSection section = outline.form(OutlineMessages.bondSettings, row -> Optional.of(row)
				.filter(Bond.class::isInstance).map(EObject::eContainer));
		bond(section);
		new OptionTable(section, "bond-parameters", 4, false, o -> ParameterRow.of((Bonds) o, BOND_FIELDS));
		outline.actions().move("separate", FormMessages.network_separate, row -> row.orElse(null) instanceof Bond bond
				&& !together(bond).isEmpty(), bond -> NetworkEdits.separate((Bond) bond));
	}

	private static void members(Outline outline) {
		FormSection section = outline.form(FormMessages.network_bond, Bond.class);
		section.text("bond-name", FormMessages.forms_name, FeatureProperty.name());
		section.fact("bond-networks", OutlineMessages.bondNetworks, NetworkSections::carried);
		ElementTree.table(section, "bond-members", MEMBER_LINES, state -> outline.around(Bond.class).isEmpty() ? List.of()
				: Statements.all(state.cluster(), Node.class)).columnsFrom(state -> {
			String bond = outline.around(Bond.class).map(ElementNames::name).orElse("");
			return List.of(ElementColumn.shown(FormMessages.network_columnNode, 10, ElementNames::name),
					ElementColumn.of(NLS.bind(OutlineMessages.bondMembers, bond), 18, new BondMembersProperty(bond)));
		});
	}

	private static Optional<Effective<String>> carried(EffectiveCluster cluster, EObject bond) {
		List<String> names = cluster.networks().on((Bond) bond).stream().map(network -> network.name().value()).toList();
		return names.isEmpty() ? Optional.empty()
				: Optional.of(Effective.derived(String.join(", ", names), bond, "the networks that are on this bond"));
	}

	/** The other bonds that share the parameters. */
	private static String together(EObject bond) {
		return String.join(", ", ((Bonds) bond.eContainer()).getBonds().stream().filter(b -> b != bond).map(b -> String.valueOf(b.getName())).toList());
	}

	private static void bond(FormSection section) {
		choice(section, "mode", FormMessages.network_mode);
		text(section, "miimon", FormMessages.network_miimon);
		text(section, "updelay", FormMessages.network_updelay);
		text(section, "downdelay", FormMessages.network_downdelay);
		text(section, "primary-link", FormMessages.network_primaryLink);
		choice(section, "primary-reselect", FormMessages.network_primaryReselect);
		choice(section, "use-carrier", FormMessages.network_useCarrier);
		text(section, "arp-interval", FormMessages.network_arpInterval);
		text(section, "arp-ip-target", FormMessages.network_arpTarget);
	}

	private static void text(FormSection section, String key, String title) {
		section.text("bond-" + key, title, setting(key));
	}

	private static void choice(FormSection section, String key, String title) {
		section.choice("bond-" + key, title, setting(key));
	}

	private static Property setting(String key) {
		return SettingProperty.of(key);
	}
}
