package org.clusterwright.ui.editor.forms.pages;

import static org.clusterwright.model.design.DesignPackage.Literals.HOST__ADDRESS;
import static org.clusterwright.model.design.DesignPackage.Literals.HOST__ALIASES;
import static org.clusterwright.model.design.DesignPackage.Literals.PDU__ADDRESS;
import static org.clusterwright.model.design.DesignPackage.Literals.PLUGGED__SWITCH;
import static org.clusterwright.model.design.DesignPackage.Literals.PLUGGED__SWITCH_PORT;
import static org.clusterwright.model.design.DesignPackage.Literals.SWITCH_PORT__PEER;
import static org.clusterwright.model.design.DesignPackage.Literals.SWITCH_PORT__UPLINK;
import static org.clusterwright.model.design.DesignPackage.Literals.SWITCH__ADDRESS;
import static org.clusterwright.model.design.DesignPackage.Literals.SWITCH__STACKED_WITH;

import java.util.List;
import java.util.Optional;
import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.forms.Cables;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.ReferenceProperty;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.core.editing.properties.WordsProperty;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.SwitchPort;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.ui.editor.forms.ElementActions;
import org.clusterwright.ui.editor.forms.ElementColumn;
import org.clusterwright.ui.editor.forms.ElementTree;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.FormSection;
import org.clusterwright.ui.editor.forms.Outline;
import org.clusterwright.ui.editor.forms.OutlineMessages;
import org.clusterwright.ui.editor.forms.SelectionError;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridLayout;
import org.eclipse.swt.widgets.Button;

/** The sections of what nodes are plugged into: switches, PDUs, and further hosts. */
final class CablingSections {
	private static final int CABLE_LINES = 9;
	private static final ReferenceProperty SWITCH = ReferenceProperty.of(PLUGGED__SWITCH);

	private CablingSections() {
	}

	static void fill(Outline outline) {
		outline.heading(OutlineMessages.equipment, state -> state.cluster().getStatements().stream()
				.filter(one -> one instanceof Switch || one instanceof Pdu || one instanceof Host).toList())
				.unlessEmpty().section().note(OutlineMessages.equipmentNote);
		switches(outline);
		outline.form(OutlineMessages.pdu, Pdu.class).fields("pdu", Additions.NAME,
				ElementColumn.of(FormMessages.network_columnAddress, 14, FeatureProperty.of(PDU__ADDRESS)),
				ElementColumn.of(FormMessages.network_columnSwitch, 10, ReferenceProperty.of(PLUGGED__SWITCH)),
				ElementColumn.of(FormMessages.network_columnPort, 6, FeatureProperty.of(PLUGGED__SWITCH_PORT)),
				ElementColumn.of(FormMessages.network_columnOutlets, 7, SettingProperty.of("outlets")),
				ElementColumn.of(FormMessages.network_columnModel, 10, SettingProperty.of("model")));
		ElementColumn host = ElementColumn.of(FormMessages.network_columnAddress, 14,
				FeatureProperty.required(HOST__ADDRESS));
		outline.form(OutlineMessages.host, Host.class).fields("host", Additions.NAME, host,
				ElementColumn.of(FormMessages.network_columnAliases, 18, new WordsProperty(HOST__ALIASES)));
	}

	/** All that can be plugged in, whichever switch is selected, so that no row moves while the user works. */
	private static void cables(Outline outline) {
		FormSection section = outline.form(OutlineMessages.cables, Switch.class);
		section.note(OutlineMessages.cablesNote);
		Button plug = section.toolkit().createButton(section.grid(), OutlineMessages.plugIn, SWT.PUSH);
		plug.setData("org.clusterwright.id", section.page().key() + ".plug-in");
		GridDataFactory.swtDefaults().span(((GridLayout) section.grid().getLayout()).numColumns, 1).applyTo(plug);
		section.page().onlyWritable(plug);
		ElementTree table = ElementTree.table(section, "cables", CABLE_LINES,
				state -> outline.around(Switch.class).isEmpty() ? List.of() : Cables.ends(state.cluster()),
				ElementColumn.shown(OutlineMessages.cableDevice, 14, Cables::title),
				ElementColumn.shown(FormMessages.network_columnBond, 6,
						end -> end instanceof Nic nic && nic.getBond() != null ? ElementNames.name(nic.getBond()) : ""),
				ElementColumn.of(FormMessages.network_columnSwitch, 8, SWITCH),
				ElementColumn.of(FormMessages.network_columnPort, 4, FeatureProperty.of(PLUGGED__SWITCH_PORT)));
		// They give the table F2 for several rows, and the line that says what is wrong with a row.
		new ElementActions(table);
		new SelectionError(table);
		plug.addListener(SWT.Selection, e -> outline.around(Switch.class).ifPresent(into -> plug(table, into)));
	}

	private static void plug(ElementTree table, Switch into) {
		String name = into.getName();
		List<ElementPath> ends = table.selectedElements().stream().map(ElementPath::of).toList();
		table.page().edit(OutlineMessages.plugIn, cluster -> {
			for (ElementPath end : ends) {
				SWITCH.write(end.find(cluster).orElseThrow(() -> new RefusedEdit(FormMessages.forms_gone)), name);
			}
		}, table.page()::told);
	}

	private static void switches(Outline outline) {
		FormSection section = outline.form(OutlineMessages.networkSwitch, Switch.class);
		section.fields("switch", Additions.NAME,
				ElementColumn.of(FormMessages.network_columnAddress, 14, FeatureProperty.of(SWITCH__ADDRESS)),
				ElementColumn.of(FormMessages.network_columnStacked, 11, ReferenceProperty.of(SWITCH__STACKED_WITH)),
				ElementColumn.of(FormMessages.network_columnPorts, 6, SettingProperty.of("ports")),
				ElementColumn.of(FormMessages.network_columnModel, 10, SettingProperty.of("model")));
		section.fact("switch-plugged", OutlineMessages.pluggedIn, (cluster, one) -> Optional.of(Effective.derived(
				Cables.summary((Switch) one).orElse(OutlineMessages.pluggedNothing), one, "the NICs, BMCs and PDUs")));
		section.choice("switch-stp", FormMessages.network_columnStp + ":", SettingProperty.of("stp"));
		section.choice("switch-managed", FormMessages.network_columnManaged + ":", SettingProperty.of("managed"));
		ElementColumn[] columns = {
				ElementColumn.of(FormMessages.network_columnPort, 6, FeatureProperty.name()),
				ElementColumn.of(FormMessages.network_columnPeer, 10, ReferenceProperty.of(SWITCH_PORT__PEER)),
				ElementColumn.of(FormMessages.network_columnVlans, 8, SettingProperty.of("vlans")),
				ElementColumn.of(FormMessages.network_columnDescription, 14, SettingProperty.of("description")) };
		cables(outline);
		outline.form(OutlineMessages.switchPorts, Switch.class).table("ports", SwitchPort.class, columns)
				.whenEmpty(FormMessages.network_noSwitchPorts);
		FormSection port = outline.form(OutlineMessages.switchPort, SwitchPort.class);
		port.fields("port", columns);
		port.choice("port-stp", FormMessages.network_columnStp + ":", SettingProperty.of("stp"));
		port.check("port-uplink", FormMessages.network_columnUplink, FeatureProperty.of(SWITCH_PORT__UPLINK));
	}
}
