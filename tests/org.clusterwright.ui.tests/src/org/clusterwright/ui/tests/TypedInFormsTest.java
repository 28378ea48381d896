package org.clusterwright.ui.tests;

import static org.clusterwright.ui.tests.FormPagesTest.NETWORK;
import static org.clusterwright.ui.tests.FormPagesTest.OVERVIEW;
import static org.clusterwright.ui.tests.FormPagesTest.TEXT;
import static org.clusterwright.ui.tests.FormPagesTest.decoration;
import static org.clusterwright.ui.tests.FormPagesTest.field;
import static org.clusterwright.ui.tests.FormPagesTest.openCell;
import static org.clusterwright.ui.tests.FormPagesTest.press;
import static org.clusterwright.ui.tests.FormPagesTest.type;
import static org.clusterwright.ui.tests.NativeEditingTest.whenShown;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.function.Supplier;

import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.ui.design.DesignHistory;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.generate.ReadyDesign;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.NullProgressMonitor;
import org.eclipse.jface.text.IDocument;
import org.eclipse.jface.text.Region;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.Tree;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What is typed into a form is never lost: not by another selection, by saving, by closing or by Escape. */
class TypedInFormsTest {
	private DesignEditor editor;

	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	private IDocument document() {
		return editor.source().document();
	}

	private static void answer(Button button) {
		NativeEditingTest.press(button);
	}

	/** A toolbar button or a key leaves the focus in the field. */
	@Test
	void commandsThatUseTheDesignTakeWhatIsTyped() throws Exception {
		editor = FormPagesTest.opened(OVERVIEW);
		type(field("overview.token"), "12s");
		assertTrue(ReadyDesign.awaitCheck(editor));
		assertTrue(editor.session().orElseThrow().current().orElseThrow().design().text().contains("token 12s"));
	}

	@Test
	void aMissingMacIsTypedIntoItsOwnCell() throws Exception {
		editor = FormPagesTest.opened(NETWORK);
		document().set(TEXT.replace(" mac 00:00:5E:00:53:11", ""));
		Supplier<Optional<Finding>> missing = () -> editor.forms().state().flatMap(state -> state.findings().all()
				.stream().filter(problem -> problem.code() == Code.NIC_WITHOUT_MAC).findFirst());
		Workbench.await(() -> missing.get().isPresent(), "the MAC address is not reported as missing");
		editor.showProblem(missing.get().orElseThrow());
		Tree nics = Workbench.find(Tree.class, "network.macs");
		FormPagesTest.openedCell(nics).setText("00:00:5E:00:53:11");
		editor.commitTyping();
		assertTrue(document().get().contains("nic eth1 mac 00:00:5E:00:53:11"), document().get());
	}

	@Test
	void whatEscapeTakesBackUndoBringsAgain() throws Exception {
		editor = FormPagesTest.opened(OVERVIEW);
		Text token = field("overview.token");
		type(token, "soon");
		press(0, SWT.ESC, SWT.ESC);
		assertTrue(Workbench.until(() -> token.getText().isEmpty()));
		assertFalse(editor.isDirty());
		press(SWT.CTRL, 'z', 'z');
		assertTrue(Workbench.until(() -> token.getText().equals("soon")), token::getText);
	}

	@Test
	void whatIsRefusedStaysWithItsElementAndIsNotLostBySavingOrClosing() throws Exception {
		editor = FormPagesTest.opened(NETWORK);
		type(field("network.id"), "1x");
		Clicks.select("network.outline", "Nodes", "b");
		assertTrue(Workbench.until(() -> field("network.id").getText().equals("2")), () -> field("network.id").getText());
		assertNull(decoration(field("network.id")).getDescriptionText());
		String[] said = new String[1];
		whenShown("refused.cancel", b -> {
			said[0] = Workbench.all(Label.class, b.getShell()).stream().map(Label::getText).reduce("", String::concat);
			Workbench.picture("refused-saved");
			answer((Button) b);
		});
		editor.doSave(new NullProgressMonitor());
		assertTrue(said[0].contains("node a, ID: \u201c1x\u201d"), said[0]);
		assertTrue(editor.isDirty());
		whenShown("refused.show", b -> answer((Button) b));
		assertFalse(Workbench.page().closeEditor(editor, true), "closing loses the value");
		assertTrue(Workbench.until(() -> field("network.id").getText().equals("1x") && field("network.id").isFocusControl()), () -> field("network.id").getText());
		assertTrue(decoration(field("network.id")).isVisible(), "it does not say why");
		type(field("network.id"), "7");
		press(0, SWT.CR, SWT.CR);
		assertTrue(Workbench.until(() -> document().get().equals(TEXT.replace("node a id 1", "node a id 7"))), () -> document().get());
	}

	@Test
	void whatIsTypedIntoACellCountsFromTheFirstKey() throws Exception {
		editor = FormPagesTest.opened(NETWORK);
		Clicks.select("network.outline", "Nodes");
		Tree matrix = Workbench.find(Tree.class, "network.addresses");
		openCell(matrix, 0).setText("10.20.0.77");
		assertTrue(editor.isDirty(), "closing would lose it unasked");
		editor.doSave(new NullProgressMonitor());
		assertTrue(editor.getEditorInput().getAdapter(IFile.class).readString().contains("address bcn 10.20.0.77"), "not saved");
		openCell(matrix, 0).setText("10.20.0.78");
		press(0, SWT.ESC, SWT.ESC);
		assertFalse(editor.isDirty());
		press(SWT.CTRL, 'z', 'z');
		assertTrue(Workbench.until(() -> Workbench.all(Text.class, matrix).stream().anyMatch(t -> t.isVisible() && t.getText().equals("10.20.0.78"))), "undo does not bring it again");
		press(0, SWT.CR, SWT.CR);
		assertTrue(Workbench.until(() -> document().get().contains("address bcn 10.20.0.78")), () -> document().get());
	}

	@Test
	void whatIsTypedAfterAddIsTheName() throws Exception {
		editor = FormPagesTest.opened(NETWORK);
		Tree nics = Workbench.find(Tree.class, "network.outline");
		Clicks.select("network.outline", "Nodes", "a", "eth1");
		press(0, SWT.INSERT, (char) 0);
		assertTrue(Workbench.until(() -> Workbench.all(Text.class, nics).stream().anyMatch(Text::isFocusControl)), "the name cannot be typed");
		Keys.type("p1p1");
		press(0, SWT.CR, SWT.CR);
		assertTrue(Workbench.until(() -> document().get().contains("        nic p1p1\n")), () -> document().get());
	}

	@Test
	void undoIsCalledByWhatItTakesBack() throws Exception {
		editor = FormPagesTest.opened(OVERVIEW);
		type(field("overview.domain"), "example.org");
		press(0, SWT.CR, SWT.CR);
		assertTrue(Workbench.until(() -> document().get().contains("example.org")));
		assertEquals("Set Domain", DesignHistory.last(document()).orElseThrow().getLabel());
	}

	/** The selected element stays the same one when the text before it changes, though no page says so again. */
	@Test
	void theSelectedRegionMovesWithTheText() throws Exception {
		editor = FormPagesTest.opened(OVERVIEW);
		int at = TEXT.indexOf("node b");
		editor.selectedRegion().orElseThrow().set(new Region(at, 6));
		document().replace(TEXT.indexOf("    fencing"), "    fencing { post-join-delay 30s }\n".length(), "");
		assertEquals(new Region(document().get().indexOf("node b"), 6), editor.selectedRegion().orElseThrow().get());
	}
}
