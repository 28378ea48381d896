package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;

import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.preview.GeneratedPane;
import org.eclipse.jface.text.IDocument;
import org.eclipse.jface.text.ITextOperationTarget;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.contexts.IContextService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Generated files are edited in place: what is typed becomes one edit of the design, or a reason. */
class NativeEditingTest {
	private static final String VBR0 = "/etc/sysconfig/network-scripts/ifcfg-vbr0";
	private static final String ETH0 = "/etc/sysconfig/network-scripts/ifcfg-eth0";

	private DesignEditor editor;
	private IDocument design;
	private String original;
	private GeneratedPane pane;

	@BeforeEach
	void open() throws Exception {
		Workbench.closeEditors();
		editor = Workbench.open(Workbench.tutorial("native"));
		design = editor.source().document();
		original = design.get();
		pane = Workbench.pane(editor);
		assertTrue(Workbench.until(() -> pane.plan().isPresent()), "no files");
	}

	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	private void select(String node, String path) {
		pane.select(new FileRef(node, path));
		assertTrue(Workbench.until(() -> pane.shown().filter(s -> s.ref().equals(new FileRef(node, path))).isPresent()), "not shown: " + path);
	}

	private String file() {
		return pane.viewer().getDocument().get();
	}

	/** Types over a part of the file, as the keyboard does. */
	private void type(String old, String instead) {
		StyledText text = pane.viewer().getTextWidget();
		assertTrue(text.getEditable(), "cannot be edited");
		int at = text.getText().indexOf(old);
		assertTrue(at >= 0, old + " is not in\n" + text.getText());
		text.setSelection(at, at + old.length());
		text.insert(instead);
	}

	private Button button(String id) {
		return Workbench.all(Button.class, pane.control()).stream().filter(b -> id.equals(b.getData("org.clusterwright.id"))).findFirst().orElseThrow();
	}

	private String state() {
		return Workbench.all(Label.class, pane.control()).stream().filter(l -> "native.state".equals(l.getData("org.clusterwright.id"))).findFirst().orElseThrow().getText();
	}

	static void press(Button button) {
		button.notifyListeners(SWT.Selection, new Event());
	}

	/** Does something as soon as a dialog has a widget; dialogs turn the event loop themselves. */
	static void whenShown(String id, Consumer<Control> act) {
		DialogWait.when(id, () -> Arrays.stream(Display.getCurrent().getShells()).map(shell -> find(shell, id))
				.filter(Objects::nonNull).findFirst(), act);
	}

	private static Control find(Shell shell, String id) {
		return shell.isVisible() ? Workbench.all(Control.class, shell).stream().filter(c -> Objects.equals(id, c.getData("org.clusterwright.id"))).findFirst().orElse(null) : null;
	}

	static String said(String id) {
		Control control = null;
		for (Shell shell : Display.getCurrent().getShells()) {
			control = control == null ? find(shell, id) : control;
		}
		return switch (control) {
			case StyledText text -> text.getText();
			case Link link -> link.getText();
			case Label label -> label.getText();
			case null, default -> throw new AssertionError("no " + id);
		};
	}

	@Test
	void anAddressBecomesAnOverrideOfItsNodeAndUndoTakesItBack() {
		select("an-node02", VBR0);
		assertTrue(state().startsWith("You can edit this file"), state());
		assertFalse(button("native.apply").isVisible());
		type("10.20.0.2\"", "10.20.0.22\"");
		assertTrue(state().startsWith("Edited"), state());
		assertTrue(button("native.apply").isVisible());
		Workbench.picture("native-edited");
		String[] shown = new String[2];
		whenShown("native.ok", ok -> {
			shown[0] = said("native.difference");
			shown[1] = said("native.others");
			Workbench.picture("native-proposal");
			press((Button) ok);
		});
		press(button("native.apply"));
		assertTrue(Workbench.until(() -> !design.get().equals(original)), "the design did not change");
		assertTrue(shown[0].contains("+         address bcn 10.20.0.22"), shown[0]);
		assertTrue(shown[1].contains("an-node01  /etc/hosts"), shown[1]);
		String node1 = original.substring(original.indexOf("node an-node01"), original.indexOf("node an-node02"));
		assertTrue(design.get().contains(node1), "node 1 changed");
		assertEquals(original, design.get().replace("        address bcn 10.20.0.22\n", ""));
		assertTrue(Workbench.until(() -> state().startsWith("You can edit this file") && file().contains("IPADDR=\"10.20.0.22\"")), () -> state() + file());
		editor.source().viewer().doOperation(ITextOperationTarget.UNDO);
		assertEquals(original, design.get());
		assertTrue(Workbench.until(() -> file().contains("IPADDR=\"10.20.0.2\"")), this::file);
	}

	@Test
	void thePreviewSaysNothingOfWhiteSpace() {
		select("an-node01", "/etc/cluster/cluster.conf");
		type("post_join_delay=\"30\"", "  post_join_delay=\"45\"");
		boolean[] isSaid = {true};
		whenShown("native.ok", ok -> {
			isSaid[0] = Workbench.look(Control.class, "native.afterwards").isPresent();
			press((Button) ok);
		});
		press(button("native.apply"));
		assertTrue(Workbench.until(() -> design.get().contains("post-join-delay 45s")), design::get);
		assertFalse(isSaid[0]);
	}

	@Test
	void anEditThatChangesOtherLinesGoesStraightToThePreview() {
		select("an-node01", "/shared/definitions/vm1.xml");
		type("<memory>2097152", "<memory>4194304");
		String[] adjusted = new String[1];
		whenShown("native.ok", ok -> {
			adjusted[0] = said("native.respelledText");
			press((Button) ok);
		});
		press(button("native.apply"));
		assertTrue(Workbench.until(() -> design.get().contains("memory 4GiB") && file().contains("<currentMemory>4194304")), this::file);
		assertTrue(adjusted[0].contains("+   <currentMemory>4194304"), adjusted[0]);
	}

	@Test
	void aRefusalSaysWhyAndNothingChanges() {
		select("an-node01", ETH0);
		type("MASTER=\"bond0\"", "MASTER=\"bond7\"");
		String[] shown = new String[1];
		whenShown("native.reason", link -> {
			shown[0] = said("native.reason");
			Workbench.picture("native-refused");
			Event place = new Event();
			place.text = "file";
			link.notifyListeners(SWT.Selection, place);
		});
		press(button("native.apply"));
		assertTrue(Workbench.until(() -> shown[0] != null && pane.viewer().getTextWidget().getSelectionText().equals("MASTER=\"bond7\"")), () -> shown[0]);
		assertTrue(shown[0].contains("MASTER is the bond that the NIC is in"), shown[0]);
		assertTrue(shown[0].contains("Line 7 of the file"), shown[0]);
		assertEquals(original, design.get());
		assertTrue(file().contains("bond7"), "the edit is gone");
		press(button("native.discard"));
		assertFalse(file().contains("bond7"));
		assertFalse(button("native.apply").isVisible());
	}

	@Test
	void anAddedLineGoesStraightToThePreviewAndIsKeptOnAllNodes() {
		addLine(false);
		assertTrue(file().contains("DEVICE=\"vbr0\"\nUSERCTL=no\n"), this::file);
	}

	@Test
	void thePreviewCanKeepALineOnOneNode() {
		addLine(true);
		assertFalse(file().contains("USERCTL"), this::file);
	}

	/** Types on the first node, and ends with the second node's file in view. */
	private void addLine(boolean isForOneNode) {
		select("an-node01", VBR0);
		type("DEVICE=\"vbr0\"\n", "DEVICE=\"vbr0\"\nUSERCTL=no\n");
		String typed = file();
		whenShown("native.ok", ok -> {
			if (isForOneNode) {
				Button choice = (Button) find(ok.getShell(), "native.choice1");
				choice.setSelection(true);
				press(choice);
			}
			Workbench.picture("native-raw");
			press((Button) ok);
		});
		press(button("native.apply"));
		Workbench.await(() -> pane.shown().orElseThrow().file().content().text().equals(typed), design::get);
		select("an-node02", VBR0);
	}

	@Test
	void keysInTheFileDoNotReachTheDesign() {
		IContextService contexts = editor.getSite().getService(IContextService.class);
		editor.setFocus();
		assertTrue(Workbench.until(() -> contexts.getActiveContextIds().contains("org.eclipse.ui.textEditorScope")), "the source page has no keys");
		select("an-node01", ETH0);
		pane.viewer().getTextWidget().setFocus();
		assertTrue(Workbench.until(() -> !contexts.getActiveContextIds().contains("org.eclipse.ui.textEditorScope")), "the keys of the source page are on");
		type("ONBOOT=\"yes\"", "ONBOOT=\"no\"");
		pane.viewer().doOperation(ITextOperationTarget.UNDO);
		assertTrue(file().contains("ONBOOT=\"yes\""), this::file);
		assertFalse(button("native.apply").isVisible());
		editor.source().viewer().getTextWidget().setFocus();
		assertTrue(Workbench.until(() -> contexts.getActiveContextIds().contains("org.eclipse.ui.textEditorScope")), "the source page lost its keys");
		assertEquals(original, design.get());
	}

	@Test
	void escapeKeepsTheEditAndUndoBringsADiscardedOneBack() throws Exception {
		select("an-node01", ETH0);
		type("ONBOOT=\"yes\"", "ONBOOT=\"no\"");
		assertTrue(pane.viewer().getTextWidget().setFocus() && Workbench.until(pane.viewer().getTextWidget()::isFocusControl), "no focus");
		FormPagesTest.press(0, SWT.ESC, SWT.ESC);
		assertTrue(file().contains("ONBOOT=\"no\""), "Escape threw the edit away");
		press(button("native.discard"));
		assertTrue(file().contains("ONBOOT=\"yes\"") && !editor.isDirty(), this::file);
		Clicks.run("org.eclipse.ui.edit.undo");
		assertTrue(file().contains("ONBOOT=\"no\"") && editor.isDirty(), this::file);
		assertEquals(original, design.get());
	}

	@Test
	void undoInTheFileTakesBackTheEditThatItBecame() throws Exception {
		select("an-node02", VBR0);
		type("10.20.0.2\"", "10.20.0.22\"");
		whenShown("native.ok", ok -> press((Button) ok));
		press(button("native.apply"));
		assertTrue(Workbench.until(() -> file().contains("10.20.0.22") && !design.get().equals(original) && state().startsWith("You can edit this file")), this::file);
		assertTrue(editor.isDirty());
		pane.viewer().getTextWidget().setFocus();
		Clicks.run("org.eclipse.ui.edit.undo");
		assertTrue(Workbench.until(() -> design.get().equals(original) && file().contains("10.20.0.2\"")), this::file);
	}

	@Test
	void undoAndRedoInTheFileGoOnInTheDesignsHistory() throws Exception {
		select("an-node02", VBR0);
		design.replace(design.get().indexOf("10.20.0.0/16"), "10.20.0.0/16".length(), "10.20.0.0/17");
		Workbench.await(() -> file().contains("255.255.128.0"), "the file does not follow");
		pane.viewer().getTextWidget().setFocus();
		Clicks.run("org.eclipse.ui.edit.undo");
		Workbench.await(() -> design.get().equals(original) && file().contains("255.255.0.0"), "not undone");
		Clicks.run("org.eclipse.ui.edit.redo");
		Workbench.await(() -> design.get().contains("/17") && file().contains("255.255.128.0"), "not redone");
	}

	@Test
	void eachFileHasAHistoryOfItsOwn() throws Exception {
		select("an-node01", ETH0);
		type("ONBOOT=\"yes\"", "ONBOOT=\"no\"");
		select("an-node02", VBR0);
		type("10.20.0.2\"", "10.20.0.22\"");
		select("an-node01", ETH0);
		pane.viewer().getTextWidget().setFocus();
		Clicks.run("org.eclipse.ui.edit.undo");
		assertTrue(file().contains("ONBOOT=\"yes\"") && file().contains("DEVICE=\"eth0\""), this::file);
		Clicks.run("org.eclipse.ui.edit.undo");
		assertTrue(file().contains("DEVICE=\"eth0\""), this::file);
		select("an-node02", VBR0);
		assertTrue(file().contains("10.20.0.22"), this::file);
	}

	@Test
	void scriptsCanBeEditedToo() {
		select("an-node01", "/shared/provision/vm1.sh");
		assertTrue(state().startsWith("Only values"), state());
		type("--ram 2048", "--ram 4096");
		assertTrue(Workbench.until(() -> state().startsWith("Edited")), this::state);
	}

	@Test
	void aDraftOutlivesTheChoiceOfAnotherFileAndAChangeOfTheDesign() throws Exception {
		select("an-node02", VBR0);
		type("10.20.0.2\"", "10.20.0.22\"");
		select("an-node01", ETH0);
		assertFalse(button("native.apply").isVisible());
		select("an-node02", VBR0);
		assertTrue(file().contains("10.20.0.22"), this::file);
		int at = design.get().indexOf("Back-Channel");
		design.replace(at, 4, "Main");
		assertTrue(Workbench.until(() -> state().startsWith("The design has changed since you began editing")), this::state);
		assertTrue(file().contains("10.20.0.22") && file().contains("# Back-Channel"), this::file);
		whenShown("native.ok", ok -> press((Button) ok));
		press(button("native.apply"));
		assertTrue(Workbench.until(() -> design.get().contains("address bcn 10.20.0.22")), () -> design.get());
		assertTrue(Workbench.until(() -> file().contains("10.20.0.22") && file().contains("# Main-Channel")), this::file);
	}
}
