package org.clusterwright.ui.editor.forms.pages;

import static org.clusterwright.model.design.DesignPackage.Literals.BMC;
import static org.clusterwright.model.design.DesignPackage.Literals.BMC__ADDRESS;
import static org.clusterwright.model.design.DesignPackage.Literals.NIC__BOND;
import static org.clusterwright.model.design.DesignPackage.Literals.NIC__LINK;
import static org.clusterwright.model.design.DesignPackage.Literals.NIC__MAC;
import static org.clusterwright.model.design.DesignPackage.Literals.NODE;
import static org.clusterwright.model.design.DesignPackage.Literals.NODE__NODE_ID;
import static org.clusterwright.model.design.DesignPackage.Literals.NODE__SHORT_NAME;
import static org.clusterwright.model.design.DesignPackage.Literals.NODE__VOTES;
import static org.clusterwright.model.design.DesignPackage.Literals.PLUGGED__SWITCH;
import static org.clusterwright.model.design.DesignPackage.Literals.PLUGGED__SWITCH_PORT;
import static org.clusterwright.model.design.DesignPackage.Literals.PSU__OUTLET;
import static org.clusterwright.model.design.DesignPackage.Literals.PSU__PDU;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.forms.AddressOfNodeProperty;
import org.clusterwright.core.editing.properties.ChildProperty;
import org.clusterwright.core.editing.properties.Derivation;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.properties.NodeAddressProperty;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.ReferenceProperty;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.SwitchPort;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.IpVersion;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.ElementColumn;
import org.clusterwright.ui.editor.forms.ElementTree;
import org.clusterwright.ui.editor.forms.FormHost;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.FormSection;
import org.clusterwright.ui.editor.forms.FormState;
import org.clusterwright.ui.editor.forms.Outline;
import org.clusterwright.ui.editor.forms.OutlineMessages;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Composite;

/** Nodes with their NICs and addresses, the networks, and what is plugged where. */
public final class NodesPage extends DesignFormPage {
	private static final int LINES = 16;

	private Outline outline;

	public NodesPage(FormHost editor) {
		super(editor, FormArea.NETWORK, FormMessages.network_title);
	}

	@Override
	protected void fill(Composite body) {
		outline = outline(body, NodesPage::children);
		outline.tree().fold(row -> row instanceof Node || row instanceof Switch);
		FormSection all = outline.heading(FormMessages.network_nodes, Node.class).holding(NodeAddress.class::isInstance).section();
		all.note(FormMessages.network_addressesNote);
		addresses(all, "addresses", LINES, state -> Statements.all(state.cluster(), Node.class));
		macs(outline.heading(FormMessages.network_macs).section());
		node(outline.form(FormMessages.network_node, Node.class));
		ownAddresses(outline.form(OutlineMessages.addresses, Node.class));
		ElementColumn[] nic = { Additions.NAME,
				ElementColumn.of(FormMessages.network_columnMac, 18, FeatureProperty.of(NIC__MAC)),
				ElementColumn.of(FormMessages.network_columnBond, 9, ReferenceProperty.of(NIC__BOND)),
				ElementColumn.of(FormMessages.network_columnSwitch, 10, ReferenceProperty.of(PLUGGED__SWITCH)),
				ElementColumn.of(FormMessages.network_columnPort, 6, FeatureProperty.of(PLUGGED__SWITCH_PORT)) };
		outline.form(FormMessages.network_nics, Node.class).table("nics", Nic.class, nic[0], nic[1], nic[2]);
		nic(outline.form(FormMessages.network_nic, Nic.class), nic);
		outline.form(OutlineMessages.psu, Psu.class).fields("psu", Additions.NAME,
				ElementColumn.of(FormMessages.network_columnPdu, 12, ReferenceProperty.of(PSU__PDU)),
				ElementColumn.of(FormMessages.network_columnOutlet, 8, FeatureProperty.of(PSU__OUTLET)));
		Additions.fill(outline);
		NetworkSections.fill(outline);
		CablingSections.fill(outline);
	}

	private static List<EObject> children(EObject row) {
		return row.eContents().stream().filter(child -> child instanceof Nic || child instanceof Psu
				|| child instanceof Route || child instanceof SwitchPort).toList();
	}

	/** The NICs of all nodes, as the one place for what blocks an export. */
	private void macs(FormSection section) {
		section.note(OutlineMessages.pasteHint);
		ElementTree.table(section, "macs", LINES, NodesPage::allNics,
				ElementColumn.shown(FormMessages.network_columnNode, 12,
						nic -> String.valueOf(((Node) nic.eContainer()).getName())),
				// Not editable, so that Tab goes from one address to the next.
				ElementColumn.shown(FormMessages.network_nic, 8, nic -> String.valueOf(((Nic) nic).getName())),
				ElementColumn.of(FormMessages.network_columnMac, 18,
						FeatureProperty.of(NIC__MAC).about(Code.NIC_WITHOUT_MAC)));
	}

	private static List<Nic> allNics(FormState state) {
		return Statements.all(state.cluster(), Node.class).stream().flatMap(node -> Statements.all(node, Nic.class)
				.stream()).toList();
	}

	private static Derivation ofNode(java.util.function.Function<EffectiveNode, Effective<?>> value) {
		return (c, o) -> o instanceof Node node ? c.node(node).map(value) : Optional.empty();
	}

	/** As Add > Node. */
	public void addNode() {
		outline.actions().insert(NODE);
	}

	private static Property id() {
		return FeatureProperty.of(NODE__NODE_ID).derivedBy(ofNode(EffectiveNode::id));
	}

	private static Property votes() {
		return FeatureProperty.of(NODE__VOTES).derivedBy(ofNode(EffectiveNode::votes));
	}

	private static Property shortName() {
		return FeatureProperty.of(NODE__SHORT_NAME).derivedBy(ofNode(EffectiveNode::shortName));
	}

	private void node(FormSection section) {
		section.text("name", FormMessages.forms_name, FeatureProperty.name());
		section.fact("host", FormMessages.network_hostName, ofNode(EffectiveNode::hostName));
		section.text("id", FormMessages.network_id, id());
		section.text("bmc", FormMessages.network_bmc, new ChildProperty(BMC, FeatureProperty.required(BMC__ADDRESS), true));
		section.text("votes", FormMessages.network_votes, votes());
		section.text("short", FormMessages.network_short, shortName());
		section.text("aliases", FormMessages.network_aliases, SettingProperty.of("aliases"));
		section.text("hypervisor", FormMessages.network_hypervisor, SettingProperty.of("hypervisor"));
		section.choice("bmc-switch", FormMessages.network_bmcSwitch, new ChildProperty(BMC, ReferenceProperty.of(PLUGGED__SWITCH), false));
		section.text("bmc-port", FormMessages.network_bmcPort, new ChildProperty(BMC, FeatureProperty.of(PLUGGED__SWITCH_PORT), false));
		section.text("model", FormMessages.network_model, SettingProperty.of("model"));
		section.text("rack", FormMessages.network_rack, SettingProperty.of("rack"));
	}

	private static void nic(FormSection section, ElementColumn[] columns) {
		section.fields("nic", columns);
		section.text("nic-link", FormMessages.network_columnLink + ":", FeatureProperty.of(NIC__LINK)
				.derivedBy(NodesPage::link));
		section.choice("nic-speed", FormMessages.network_nicSpeed, SettingProperty.of("speed"));
		section.text("nic-ethtool", FormMessages.network_nicEthtool, SettingProperty.of("ethtool"));
		section.text("nic-card", FormMessages.network_nicCard, SettingProperty.of("card"));
	}

	private static Optional<Effective<?>> link(org.clusterwright.model.effective.EffectiveCluster cluster, EObject nic) {
		return nic.eContainer() instanceof Node node
				? cluster.node(node).flatMap(n -> cluster.hardware().nics(n).stream().filter(e -> e.design() == nic).findFirst()).flatMap(e -> e.link())
				: Optional.empty();
	}

	/** A row for each network, so that the table fits however many there are. */
	private void ownAddresses(FormSection section) {
		ElementTree.table(section, "own-addresses", LINES, state -> outline.around(Node.class).isEmpty() ? List.of()
				: Statements.all(state.cluster(), Network.class)).columnsFrom(state -> {
			String node = outline.around(Node.class).map(ElementNames::name).orElse("");
			List<ElementColumn> columns = new ArrayList<>();
			columns.add(ElementColumn.shown(FormMessages.network_network, 10, ElementNames::name));
			state.effective().networks().all().stream().flatMap(NodesPage::addressesOn).map(NodeAddressProperty::version)
					.distinct().sorted().forEach(version -> columns.add(ElementColumn.of(
							NLS.bind(OutlineMessages.addressOf, node) + (version == IpVersion.V4 ? "" : ", " + version),
							18, new AddressOfNodeProperty(node, version))));
			return columns;
		});
	}

	/** The matrix of nodes and networks: derived addresses are grey, written ones are not. */
	private void addresses(FormSection section, String id, int lines, Function<FormState, List<? extends EObject>> nodes) {
		ElementTree.table(section, id, lines, nodes)
				.columnsFrom(state -> {
			List<ElementColumn> columns = new ArrayList<>(List.of(ElementColumn.shown(FormMessages.network_columnNode, 14, e -> String.valueOf(((Node) e).getName()))));
			state.effective().networks().all().stream().flatMap(NodesPage::addressesOn).distinct().forEach(a -> columns
					.add(a.version() == IpVersion.V4 ? ElementColumn.of(a.network(), 16, a) : ElementColumn.of(a.network() + " " + a.version(), 22, a)));
			return columns;
		});
	}

	private static Stream<NodeAddressProperty> addressesOn(EffectiveNetwork network) {
		Stream<IpVersion> versions = network.subnets().isEmpty() ? Stream.of(IpVersion.V4) : network.subnets().stream().map(s -> s.value().version());
		return versions.map(v -> new NodeAddressProperty(network.name().value(), v));
	}
}
