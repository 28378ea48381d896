package org.clusterwright.ui.editor.forms.pages;

import static org.clusterwright.model.design.DesignPackage.Literals.FENCE_CALL;
import static org.clusterwright.model.design.DesignPackage.Literals.FENCE_CALL__DEVICE;
import static org.clusterwright.model.design.DesignPackage.Literals.FENCE_DEVICE__AGENT;
import static org.clusterwright.model.design.DesignPackage.Literals.FENCE_DEVICE__PATTERN;
import static org.clusterwright.model.design.DesignPackage.Literals.FENCE_DEVICE__PDU;
import static org.clusterwright.model.design.DesignPackage.Literals.FENCE_DEVICE__PER_NODE;
import static org.clusterwright.model.design.DesignPackage.Literals.FENCE_METHOD;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.edits.FenceEdits;
import org.clusterwright.core.facts.ConfiguredResources;
import org.clusterwright.core.facts.FenceFacts;
import org.clusterwright.core.facts.FenceTexts;
import org.clusterwright.core.properties.ByKindProperty;
import org.clusterwright.core.properties.CallParameterProperty;
import org.clusterwright.core.properties.CibRows;
import org.clusterwright.core.properties.FeatureProperty;
import org.clusterwright.core.properties.FormArea;
import org.clusterwright.core.properties.ParameterRow;
import org.clusterwright.core.properties.Property;
import org.clusterwright.core.properties.ReferenceProperty;
import org.clusterwright.core.properties.SettingProperty;
import org.clusterwright.core.properties.WordProperty;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.model.catalog.FenceAgents;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Unfence;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.editor.forms.ConfiguredNote;
import org.clusterwright.ui.editor.forms.CopyText;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.ElementActions;
import org.clusterwright.ui.editor.forms.ElementColumn;
import org.clusterwright.ui.editor.forms.ElementTree;
import org.clusterwright.ui.editor.forms.FormHost;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.FormSection;
import org.clusterwright.ui.editor.forms.FormState;
import org.clusterwright.ui.editor.forms.OptionTable;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.viewers.LabelProvider;
import org.eclipse.jface.window.Window;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.ui.dialogs.ElementListSelectionDialog;
import org.eclipse.ui.dialogs.FilteredList;

/** Fence devices, and how each node is fenced: its methods in order, what fenced will run, how a person tests it. */
public final class FencingPage extends DesignFormPage {
	private ElementTree devices;
	private ElementActions deviceActions;
	private ElementTree nodes;
	private ElementTree methods;
	private FormSection call;
	private FormSection callMore;
	private FormSection sbd;
	private CopyText calls;
	private CopyText tests;

	public FencingPage(FormHost editor) {
		super(editor, FormArea.FENCING, FormMessages.fencing_title);
	}

	private List<ParameterRow> deviceRows(FenceDevice device) {
		return Stream.concat(ParameterRow.of(device).stream(),
				state().stream().flatMap(state -> CibRows.of(state.effective(), device).stream())).toList();
	}

	@Override
	protected void fill(Composite body) {
		Composite left = column(body, 1);
		nodes(section(left, FormMessages.fencing_nodes));
		methods(section(left, FormMessages.fencing_methods).about(nodes));
		call = section(left, FormMessages.fencing_call, this::selectedCall).about(nodes);
		call(call);
		callMore = section(left, FormMessages.fencing_callParameters, this::selectedCall).about(nodes);
		new OptionTable(callMore, "call-parameters", 4, true, o -> o instanceof FenceCall c ? ParameterRow.of(c) : List.of());
		Composite right = column(body, 1);
		devices(section(right, FormMessages.fencing_devices));
		device(section(right, FormMessages.fencing_device, devices::selected).about(devices));
		new OptionTable(section(right, FormMessages.fencing_parameters, devices::selected).about(devices),
				"parameters", 8, true, o -> o instanceof FenceDevice d ? deviceRows(d) : List.of());
		sbd = section(left, "SBD");
		sbd(sbd);
		Composite below = continuation(body);
		FormSection runs = section(below, FormMessages.fencing_runs).about(nodes);
		runs.note(FormMessages.fencing_runsNote);
		calls = new CopyText(runs, "runs", 9);
		FormSection byHand = section(below, FormMessages.fencing_tests).about(nodes);
		byHand.note(FormMessages.fencing_testsNote);
		tests = new CopyText(byHand, "tests", 11);
	}

	@Override
	protected void refreshed(FormState state) {
		Optional<EffectiveNode> node = nodes.selectedElement().filter(Node.class::isInstance).flatMap(n -> state.effective().node((Node) n));
		calls.show(node.map(n -> methods.selectedElement().map(e -> selected(state, n, e)).orElseGet(() -> FenceTexts.calls(state.effective(), n, Optional.empty()))).orElse(""));
		methods.hideEmptyHint(node.filter(n -> state.effective().stack().hasConfiguredFencing(state.effective(), n))
				.isPresent());
		tests.show(node.map(n -> FenceTexts.tests(state.effective(), n)).orElse(""));
		if (call.setShown(selectedCall().isPresent()) | callMore.setShown(selectedCall().isPresent())
				| sbd.setShown(sbd("timeout").isOffered(state.cluster()))) {
			getManagedForm().reflow(true);
		}
	}

	/** The calls of the selected method, or the selected call alone. */
	private static String selected(FormState state, EffectiveNode node, EObject element) {
		return element instanceof FenceCall ? FenceFacts.call(state.effective(), node, element).map(c -> FenceTexts.call(state.effective(), c)).orElse("")
				: element instanceof Unfence ? state.effective().fencing().unfence(node).stream().map(c -> FenceTexts.call(state.effective(), c)).collect(Collectors.joining("\n"))
				: FenceFacts.method(state.effective(), node, element).map(m -> FenceTexts.calls(state.effective(), node, Optional.of(m))).orElse("");
	}

	private Optional<ElementPath> selectedCall() {
		return methods.selectedElement().filter(FenceCall.class::isInstance).map(ElementPath::of);
	}

	private static void sbd(FormSection section) {
		section.text("sbd-disks", FormMessages.fencing_sbdDisks, sbd("devices").about(Code.SBD_DISKS));
		section.text("sbd-watchdog", FormMessages.fencing_sbdWatchdog, sbd("watchdog"));
		section.text("sbd-timeout", FormMessages.fencing_sbdTimeout, sbd("timeout"));
		section.text("sbd-msgwait", FormMessages.fencing_sbdMsgwait, sbd("msgwait"));
		section.text("sbd-delay", FormMessages.fencing_sbdDelay, sbd("delay-start"));
		section.choice("sbd-mode", FormMessages.fencing_sbdMode, sbd("start-mode"));
		section.choice("sbd-pacemaker", FormMessages.fencing_sbdPacemaker, sbd("watch-pacemaker"));
	}

	private static SettingProperty sbd(String key) {
		return SettingProperty.in("sbd", key).derivedBy((cluster, owner) -> cluster.stack().sbdParameter(cluster, key));
	}

	private static Property agent() {
		return new WordProperty(FeatureProperty.of(FENCE_DEVICE__AGENT).about(Code.NO_FENCE_AGENT), o -> List.copyOf(Stacks.catalog(o).fenceAgents().names()));
	}

	private void devices(FormSection section) {
		devices = ElementTree.table(section, "devices", 5, s -> Statements.all(s.cluster(), FenceDevice.class), ElementColumn.of(FormMessages.forms_columnName, 12, FeatureProperty.name()),
				ElementColumn.of(FormMessages.fencing_columnAgent, 16, agent()), ElementColumn.shown(FormMessages.fencing_columnAt, 12, FencingPage::at));
		devices.whenEmpty(FormMessages.fencing_noDevices);
		new ConfiguredNote(devices, ConfiguredResources.Kind.FENCING);
		deviceActions = new ElementActions(devices).button("add", FormMessages.fencing_addDevice, e -> true, this::addDevice).onInsert(this::addDevice).removable().movable();
	}

	private static String at(EObject device) {
		FenceDevice d = (FenceDevice) device;
		return d.isPerNode() ? FormMessages.fencing_eachNode : Optional.ofNullable(d.getPdu()).map(Pdu::getName)
				.or(() -> ParameterRow.of(d).stream().filter(row -> Stacks.fenceWords(d).isAddress(row.key()))
						.flatMap(row -> row.property().written(d).stream()).findFirst()).orElse("");
	}

	/** Asks for an agent; the list narrows while one types. */
	private void addDevice() {
		FenceAgents agents = state().map(s -> s.effective().catalog()).orElseGet(Stacks.usual()::catalog).fenceAgents();
		ElementListSelectionDialog list = new ElementListSelectionDialog(devices.control().getShell(), LabelProvider.createTextProvider(a -> line(agents, (String) a))) {
			/** Every name starts with fence_, so match anywhere. */
			@Override
			protected FilteredList createFilteredList(Composite parent) {
				FilteredList filtered = super.createFilteredList(parent);
				filtered.setFilterMatcher(new FilteredList.FilterMatcher() {
					private String part = "";

					@Override
					public void setFilter(String pattern, boolean ignoreCase, boolean ignoreWildCards) {
						part = pattern.replace("*", "").strip().toLowerCase(Locale.ROOT);
					}

					@Override
					public boolean match(Object name) {
						return line(agents, (String) name).contains(part);
					}
				});
				return filtered;
			}
		};
		list.setTitle(FormMessages.fencing_addTitle);
		list.setMessage(FormMessages.fencing_addAsk);
		list.setElements(agents.names().toArray());
		list.setMultipleSelection(false);
		if (!isWritable() || list.open() != Window.OK || !(list.getFirstResult() instanceof String agent)) {
			return;
		}
		deviceActions.insert(FormMessages.fencing_addTitle, (cluster, beside) -> FenceEdits.addDevice(cluster, agent, beside));
	}

	private static String line(FenceAgents agents, String agent) {
		String needs = agents.of(agent).map(a -> a.needs().stream().map(n -> n.get(0)).collect(Collectors.joining(", "))).orElse("");
		return needs.isEmpty() ? agent : NLS.bind(FormMessages.fencing_agentLine, agent, needs);
	}

	private static void device(FormSection section) {
		section.text("device-name", FormMessages.forms_name, FeatureProperty.name());
		section.choice("agent", FormMessages.fencing_agent, agent());
		section.check("per-node", FormMessages.fencing_perNode, FeatureProperty.of(FENCE_DEVICE__PER_NODE));
		section.text("pattern", FormMessages.fencing_pattern, FeatureProperty.of(FENCE_DEVICE__PATTERN));
		section.choice("pdu", FormMessages.fencing_pdu, ReferenceProperty.of(FENCE_DEVICE__PDU));
		section.fact("names", FormMessages.fencing_names, FenceFacts::names);
		section.fact("needs", FormMessages.fencing_needs, FenceFacts::needs);
		section.fact("callers", FormMessages.fencing_callers, FenceFacts::callers);
	}

	private void nodes(FormSection section) {
		nodes = ElementTree.table(section, "nodes", 4, s -> Statements.all(s.cluster(), Node.class),
				ElementColumn.shown(FormMessages.fencing_columnNode, 16, n -> String.valueOf(((Node) n).getName())), ElementColumn.shown(FormMessages.fencing_columnMethods, 24,
						n -> state().map(s -> FenceFacts.order(s.effective(), n)).orElse("")));
		nodes.whenEmpty(FormMessages.fencing_noNodes);
		nodes.tracing(n -> Statements.first((Node) n, FenceMethod.class));
	}

	private List<Block> methodsOfSelected() {
		return nodes.selectedElement().map(n -> Stream.<Block> concat(Statements.all((Node) n, FenceMethod.class).stream(), Statements.all((Node) n, Unfence.class).stream()).toList())
				.orElse(List.of());
	}

	private void methods(FormSection section) {
		Property name = new ByKindProperty(Map.of(FENCE_METHOD, FeatureProperty.name(), FENCE_CALL, ReferenceProperty.required(FENCE_CALL__DEVICE)));
		methods = ElementTree.tree(section, "methods", 6, s -> methodsOfSelected(), e -> e instanceof Block b ? Statements.all(b, FenceCall.class) : List.of(),
				ElementColumn.of(FormMessages.fencing_columnMethod, 16, name), ElementColumn.shown(FormMessages.fencing_columnParameters, 24, FencingPage::parameters));
		methods.whenEmpty(FormMessages.fencing_noMethods);
		new ElementActions(methods).addIn("add-method", FormMessages.fencing_addMethod, nodes::selected, (node, beside) -> FenceEdits.addMethod((Node) node, beside))
				.add("add-call", FormMessages.fencing_addCall, Optional::isPresent, (cluster, beside) -> FenceEdits.addCall(beside)).addIn("add-unfence", FormMessages.fencing_addUnfence,
						nodes::selected, (node, beside) -> FenceEdits.addUnfence((Node) node))
				.removable().movable();
	}

	private static String parameters(EObject row) {
		return row instanceof Unfence ? FormMessages.fencing_unfence : FenceFacts.parameters(row);
	}

	private static void call(FormSection section) {
		section.choice("call-device", FormMessages.fencing_callDevice, ReferenceProperty.required(FENCE_CALL__DEVICE));
		section.text("call-port", FormMessages.fencing_port, CallParameterProperty.of("port").about(Code.MISSING_FENCE_PARAMETER));
		section.choice("call-action", FormMessages.fencing_action, CallParameterProperty.of("action"));
	}
}
