package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.ui.Preferences;
import org.clusterwright.ui.WrappedCells;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.imports.ImportHandler;
import org.eclipse.core.resources.IProject;
import org.eclipse.jface.wizard.IWizardPage;
import org.eclipse.jface.wizard.WizardDialog;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.dnd.Clipboard;
import org.eclipse.swt.dnd.TextTransfer;
import org.eclipse.swt.dnd.Transfer;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.swt.widgets.Text;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportWizardTest {

	private static final String CONF = """
			<cluster name="shop" config_version="3">
				<cman two_node="1" expected_votes="1"/>
				<fence_daemon post_join_delay="45"/>
				<clusternodes>
					<clusternode name="n1" nodeid="1"/>
					<clusternode name="n2" nodeid="2"/>
				</clusternodes>
				<fencedevices>
					<fencedevice name="apc" agent="fence_apc" ipaddr="192.0.2.1" login="apc" passwd="hush-hush"/>
				</fencedevices>
			</cluster>
			""";
	private static final String DESIGN = """
			// Our shop
			cluster shop version 2 {
			    fencing {   post-join-delay 30s } // slow switches
			    fence-device apc agent fence_apc { ipaddr 192.0.2.1  login admin  passwd secret power }
			    node n1
			    node n2
			}
			""";

	@TempDir
	Path folder;
	private Shell wizard;

	@AfterEach
	void close() {
		if (wizard != null && !wizard.isDisposed()) {
			wizard.close();
		}
		Workbench.closeEditors();
	}

	private void open(String source) throws Exception {
		Clicks.run(ImportHandler.COMMAND);
		wizard = find(Text.class, "location").getShell();
		add(source);
	}

	private static void add(String source) {
		find(Text.class, "location").setText(source);
		Clicks.press("import.add");
	}

	private String conf() throws IOException {
		return Files.writeString(folder.resolve("old.xml"), CONF).toString();
	}

	private static <T extends Control> T find(Class<T> type, String id) {
		return Workbench.find(type, "import." + id);
	}

	private IWizardPage page() {
		return ((WizardDialog) wizard.getData()).getCurrentPage();
	}

	private void press(String... labels) {
		for (String label : labels) {
			Button button = Workbench.all(Button.class, wizard).stream().filter(b -> b.getText().replace("&", "").startsWith(label)).findFirst().orElseThrow();
			assertTrue(Workbench.until(button::isEnabled), label);
			button.notifyListeners(SWT.Selection, new Event());
		}
	}

	private static String caretLine(StyledText text) {
		return text.getLine(text.getLineAtOffset(text.getCaretOffset()));
	}

	@Test
	void pastedTextIsASourceAndIsNeverEchoed() throws Exception {
		Clicks.run(ImportHandler.COMMAND);
		Text location = find(Text.class, "location");
		wizard = location.getShell();
		Clipboard clipboard = new Clipboard(wizard.getDisplay());
		clipboard.setContents(new Object[] { CONF }, new Transfer[] { TextTransfer.getInstance() });
		clipboard.dispose();
		Clicks.press("import.paste");
		assertTrue(Workbench.until(() -> page().isPageComplete()));
		Clicks.press("import.remove");
		location.insert("no configuration\npasswd=hush-hush");
		assertTrue(Workbench.until(() -> page().getErrorMessage() != null));
		assertFalse((location.getText() + page().getErrorMessage()).contains("hush"));
		assertEquals("Pasted text 2", find(Table.class, "sources").getItem(0).getText());
	}

	@Test
	void linesAreLinkedBothWaysAndPasswordsAreMasked() throws Exception {
		open(conf());
		assertEquals("Found cluster \"shop\" with 2 nodes: n1, n2", find(Label.class, "summary").getText());
		press("Next");
		assertTrue(WrappedCells.text(find(Table.class, "files").getItem(0), 2).contains("understood"));
		press("Next");
		StyledText original = find(StyledText.class, "original");
		StyledText design = find(StyledText.class, "design");
		assertFalse((original.getText() + design.getText()).contains("hush"));
		original.setCaretOffset(original.getText().indexOf("post_join_delay"));
		assertTrue(caretLine(design).contains("post-join-delay 45s"), caretLine(design));
		design.setCaretOffset(design.getText().indexOf("node n2"));
		assertTrue(caretLine(original).contains("name=\"n2\""), caretLine(original));
	}

	@Test
	void cleanTextIsFinishedOnTheFirstPage() throws Exception {
		Preferences.node().put(Preferences.DESIGN_FOLDER, folder.toString());
		try {
			open(Files.writeString(folder.resolve("kiosk.crm"), """
					node 1: a
					node 2: b
					primitive fence stonith:fence_xvm params pcmk_host_list="a b"
					primitive web ocf:heartbeat:Dummy
					property cib-bootstrap-options: cluster-name=kiosk
					""").toString());
			press("Finish");
			Workbench.await(wizard::isDisposed, "the wizard stays open");
			assertTrue(Files.readString(folder.resolve("kiosk/kiosk.cluster")).contains("primitive web"));
		} finally {
			Preferences.node().remove(Preferences.DESIGN_FOLDER);
		}
	}

	@Test
	void finishingReplacesNothingAndKeepsPasswordsPrivate() throws Exception {
		open(conf());
		press("Next", "Next", "Next");
		Path taken = folder.resolve("taken.cluster");
		find(Text.class, "target").setText(taken.toString());
		Files.writeString(taken, "mine");
		press("Finish");
		assertTrue(page().getErrorMessage().contains("already exists"));
		assertEquals("mine", Files.readString(taken));

		find(Text.class, "target").setText(folder.resolve("shop.cluster").toString());
		find(Button.class, "savePasswords").setSelection(true);
		Clicks.press("import.savePasswords");
		press("Finish");
		DesignEditor editor = (DesignEditor) Workbench.page().getActiveEditor();
		assertTrue(editor.document().get().contains("passwd secret apc"));
		assertEquals("apc=hush-hush\n", Files.readString(folder.resolve("shop.secrets")));
		assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("shop.secrets"))));
		IProject project = editor.file().orElseThrow().getProject();
		Workbench.closeEditors();
		project.delete(true, null);
	}

	@Test
	void anUnreadableSourceBlocksTheImportUntilItIsRemoved() throws Exception {
		open(conf());
		add(folder.resolve("missing").toString());
		assertTrue(page().getErrorMessage().endsWith("missing does not exist"), page().getErrorMessage());
		assertFalse(page().canFlipToNextPage());
		Clicks.press("import.remove");
		assertTrue(page().canFlipToNextPage());
	}

	@Test
	void aMistypedSourceCanBeCorrectedInTheField() throws Exception {
		open(conf() + "x");
		assertEquals(conf() + "x", find(Text.class, "location").getText());
		add(conf());
		assertEquals(1, find(Table.class, "sources").getItemCount());
		assertTrue(page().canFlipToNextPage());
	}

	@Test
	void aGuessedStackIsStatedAndCanBeChanged() throws Exception {
		open(Files.writeString(folder.resolve("corosync.conf"), "totem {\nversion: 2\n}\nnodelist {\nnode {\nname: a\nnodeid: 1\n}\n}\n").toString());
		Label doubts = find(Label.class, "doubts");
		assertTrue(doubts.getText().contains("The stack el9 is a guess") && doubts.getText().contains("cibadmin --query"), doubts.getText());
		Combo stack = find(Combo.class, "stack");
		stack.select(stack.indexOf("debian13"));
		stack.notifyListeners(SWT.Selection, new Event());
		Workbench.await(() -> !doubts.getText().contains("guess"), "the guess is still shown");
		assertTrue(doubts.getText().contains("cibadmin --query"), doubts.getText());
	}

	@Test
	void theUserSaysWhoseASourceIs() throws Exception {
		open(Files.writeString(folder.resolve("ifcfg-eth0"), "DEVICE=eth0\nONBOOT=yes\nIPADDR=192.0.2.7\nNETMASK=255.255.255.0\n").toString());
		assertEquals("unknown", WrappedCells.text(find(Table.class, "sources").getItem(0), 1));
		Clicks.dialogs(Clicks.type("db7"), Clicks.button("OK"));
		Clicks.press("import.assign");
		assertTrue(find(Label.class, "summary").getText().endsWith("one node: db7"));
	}

	@Test
	void aHostIsReadOnlyOnceItsKeyIsTrusted() throws Exception {
		open(conf());
		NodeServer server = NodeServer.start(folder);
		try (server) {
			Path known = folder.resolve("home/.ssh/known_hosts");
			String key = Files.readString(known);
			Files.writeString(known, "");
			List<String> asked = Clicks.dialogs(shells -> {
				shells.forEach(shell -> shell.getDisplay().asyncExec(shell::close));
				return !shells.isEmpty();
			});
			add("ssh://n1");
			assertEquals(1, asked.size(), page().getErrorMessage());
			assertTrue(page().getErrorMessage().contains("key"), page().getErrorMessage());
			assertEquals("", Files.readString(known));

			Files.writeString(known, key);
			add("ssh://n1");
			assertTrue(WrappedCells.text(find(Table.class, "sources").getItem(1), 2).matches("\\d+ files?"), page().getErrorMessage());
		}
	}

	@Test
	void theTickedDifferencesAreOneUndoStep() throws Exception {
		DesignEditor editor = Workbench.open(Workbench.design("importInto", DESIGN));
		open(conf());
		Clicks.press("import.merge");
		press("Next", "Next", "Next");
		Table table = find(Table.class, "differences");
		assertTrue(Workbench.until(() -> table.getItemCount() > 0));
		assertEquals(3, table.getItemCount());
		Clicks.press("import.takeAll");
		TableItem login = Stream.of(table.getItems()).filter(item -> WrappedCells.text(item, 0).contains("login")).findFirst().orElseThrow();
		login.setChecked(false);
		Event untick = new Event();
		untick.item = login;
		untick.detail = SWT.CHECK;
		table.notifyListeners(SWT.Selection, untick);
		press("Finish");
		assertEquals(DESIGN.replace("version 2", "version 3").replace("30s", "45s"), editor.document().get());
		editor.undo();
		assertEquals(DESIGN, editor.document().get());
	}
}
