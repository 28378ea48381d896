package org.clusterwright.ui.editor.forms.pages;

import static org.clusterwright.model.design.DesignPackage.Literals.FENCE_CALL__DEVICE;
import static org.clusterwright.model.design.DesignPackage.Literals.FENCE_DEVICE__PATTERN;
import static org.clusterwright.model.design.DesignPackage.Literals.FENCE_DEVICE__PDU;
import static org.clusterwright.model.design.DesignPackage.Literals.FENCE_DEVICE__PER_NODE;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.CibResourceEdits;
import org.clusterwright.core.editing.facts.FenceFacts;
import org.clusterwright.core.editing.facts.FenceTexts;
import org.clusterwright.core.editing.properties.CallParameterProperty;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.properties.ParameterRow;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.ReferenceProperty;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Unfence;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.NodePattern;
import org.clusterwright.model.effective.ReservationSetup;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.editor.forms.CopyText;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.ElementColumn;
import org.clusterwright.ui.editor.forms.FormHost;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.FormSection;
import org.clusterwright.ui.editor.forms.FormState;
import org.clusterwright.ui.editor.forms.OptionTable;
import org.clusterwright.ui.editor.forms.Outline;
import org.clusterwright.ui.editor.forms.OutlineMessages;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.swt.widgets.Composite;

/** Fence devices, and how each node is fenced: its methods in order, what fenced will run, how a person tests it. */
public final class FencingPage extends DesignFormPage {
	private static final Property DEVICE = ReferenceProperty.required(FENCE_CALL__DEVICE);

	private Outline outline;
	private CopyText calls;
	private CopyText tests;

	public FencingPage(FormHost editor) {
		super(editor, FormArea.FENCING, FormMessages.fencing_title);
	}

	@Override
	protected void fill(Composite body) {
		outline = outline(body, row -> row.eContents().stream().filter(FencingPage::isStep).toList());
		outline.labels(row -> row instanceof FenceCall ? DEVICE.written(row).orElse("?") : "");
		outline.tree().fold(FencingPage::isStep);
		outline.tree().tracing(row -> row instanceof Node node ? Statements.first(node, FenceMethod.class)
				: Optional.of(row));
		outline.actions().only(row -> !(row instanceof Node));
		Additions.fill(outline);
		devices();
		methods();
		sbd(outline.heading("SBD").when(state -> sbd("timeout").isOffered(state.cluster())).holding("sbd").section());
		outline.heading(FormMessages.fencing_reservations).holding(ReservationSetup.SECTION)
				.when(state -> !state.effective().reservations().registrations().isEmpty()).section()
				.choice("key-watchdog", FormMessages.fencing_keyWatchdog, SettingProperty.in(ReservationSetup.SECTION, ReservationSetup.WATCHDOG)
						.derivedBy((cluster, owner) -> Optional.of(Effective.derived(cluster.reservations().hasWatchdog(), owner, "whether the design manages storage"))));
	}

	private static boolean isStep(EObject row) {
		return row instanceof FenceMethod || row instanceof Unfence || row instanceof FenceCall;
	}

	@Override
	protected void refreshed(FormState state) {
		Optional<EffectiveNode> node = outline.around(Node.class).flatMap(state.effective()::node);
		calls.show(node.flatMap(n -> outline.tree().selectedElement().map(e -> selected(state, n, e))).orElse(""));
		tests.show(node.map(n -> FenceTexts.tests(state.effective(), n)).orElse(""));
	}

	/** The calls of the selected method, or the selected call alone. */
	private static String selected(FormState state, EffectiveNode node, EObject element) {
		return element instanceof FenceCall ? FenceFacts.call(state.effective(), node, element).map(c -> FenceTexts.call(state.effective(), c)).orElse("")
				: element instanceof Unfence ? state.effective().fencing().unfence(node).stream().map(c -> FenceTexts.call(state.effective(), c)).collect(Collectors.joining("\n"))
				: FenceFacts.method(state.effective(), node, element).map(m -> FenceTexts.calls(state.effective(), node, Optional.of(m))).orElse("");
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

	private void devices() {
		outline.heading(FormMessages.fencing_devices, FencingPage::allDevices).table("devices", Additions.NAME,
				ElementColumn.shown(FormMessages.fencing_columnAgent, 16,
				row -> String.valueOf(row instanceof FenceDevice device ? device.getAgent() : ((ResourceStatement) row)
				.getAgent())),
				ElementColumn.shown(FormMessages.fencing_columnAt, 12, row -> row instanceof FenceDevice ? at(row)
				: ""))
				.whenEmpty(FormMessages.fencing_noDevices);
		ResourceForm.fill(outline, FormMessages.fencing_device);
		device(outline.form(OutlineMessages.fenceReach, FenceDevice.class));
	}

	private static List<EObject> allDevices(FormState state) {
		return Stream.<EObject>concat(Statements.all(state.cluster(), FenceDevice.class).stream(),
				CibResourceEdits.all(state.cluster()).filter(FormArea::isFenceDevice)).toList();
	}

	private static String at(EObject device) {
		FenceDevice d = (FenceDevice) device;
		return d.isPerNode() ? FormMessages.fencing_eachNode : Optional.ofNullable(d.getPdu()).map(Pdu::getName)
				.or(() -> ParameterRow.of(d).stream().filter(row -> Stacks.fenceWords(d).isAddress(row.key()))
						.flatMap(row -> row.property().written(d).stream()).findFirst()).orElse("");
	}

	private static void device(FormSection section) {
		section.check("per-node", FormMessages.fencing_perNode, FeatureProperty.of(FENCE_DEVICE__PER_NODE));
		section.where(device -> ((FenceDevice) device).isPerNode()).text("pattern", FormMessages.fencing_pattern, FeatureProperty.of(FENCE_DEVICE__PATTERN)
				.derivedBy((cluster, device) -> Optional.of(pattern((FenceDevice) device))));
		section.choice("pdu", FormMessages.fencing_pdu, ReferenceProperty.of(FENCE_DEVICE__PDU));
		section.fact("names", FormMessages.fencing_names, FenceFacts::names);
		section.fact("needs", FormMessages.fencing_needs, FenceFacts::needs);
		section.fact("callers", FormMessages.fencing_callers, FenceFacts::callers);
	}

	private static Effective<String> pattern(FenceDevice device) {
		if (device.getPattern() != null) {
			return Effective.set(device.getPattern(), device, FENCE_DEVICE__PATTERN);
		}
		return Effective.derived(NodePattern.usual(device.getName()), device,
				"the device's name and the node's short name");
	}

	private void methods() {
		outline.heading(FormMessages.fencing_methods, Node.class).table("nodes",
				ElementColumn.shown(FormMessages.fencing_columnNode, 16, n -> String.valueOf(((Node) n).getName())),
				ElementColumn.shown(FormMessages.fencing_columnMethods, 24, n -> state()
				.map(s -> order(s.effective(), n)).orElse("")))
				.whenEmpty(FormMessages.fencing_noNodes);
		FormSection node = outline.form(FormMessages.network_node, Node.class);
		node.fact("order", OutlineMessages.fencedBy,
				(cluster, one) -> Optional.of(Effective.derived(order(cluster, one), one,
				"the node's fence methods and devices")));
		FormSection test = outline.form(FormMessages.fencing_tests, Node.class);
		test.note(FormMessages.fencing_testsNote);
		tests = new CopyText(test, "tests", 16);
		FormSection method = outline.form(OutlineMessages.fenceMethod, FenceMethod.class);
		method.text("method-name", FormMessages.forms_name, FeatureProperty.name());
		method.table("calls", FenceCall.class, ElementColumn.of(FormMessages.drbd_columnDevice, 12, DEVICE),
				ElementColumn.of(OutlineMessages.plug, 8, CallParameterProperty.of("port")),
				ElementColumn.of(FormMessages.resources_action, 8, CallParameterProperty.of("action")),
				ElementColumn.of(OutlineMessages.delay, 8, CallParameterProperty.of("delay")));
		FormSection call = outline.form(FormMessages.fencing_call, FenceCall.class);
		call(call);
		new OptionTable(call, "call-parameters", 4, true, o -> ParameterRow.of((FenceCall) o));
		FormSection runs = outline.form(FormMessages.fencing_runs, row -> Optional.of(row).filter(FencingPage::isStep))
				.folded();
		runs.note(FormMessages.fencing_runsNote);
		calls = new CopyText(runs, "runs", 9);
	}

	private static String order(EffectiveCluster cluster, EObject node) {
		String order = FenceFacts.order(cluster, node);
		return order.isEmpty() ? OutlineMessages.notFenced : order;
	}

	private static void call(FormSection section) {
		section.choice("call-device", FormMessages.fencing_callDevice, DEVICE);
		section.text("call-port", FormMessages.fencing_port, CallParameterProperty.of("port").about(Code.MISSING_FENCE_PARAMETER));
		section.choice("call-action", FormMessages.fencing_action, CallParameterProperty.of("action"));
	}
}
