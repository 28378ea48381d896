package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.editor.source.SourcePage;
import org.eclipse.core.resources.IFile;
import org.eclipse.jface.fieldassist.ControlDecoration;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.text.IDocument;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.CTabFolder;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Listener;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeItem;
import org.eclipse.ui.forms.widgets.ScrolledForm;
import org.eclipse.ui.handlers.IHandlerService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The form pages in the running workbench, with keys as a user presses them. */
class FormPagesTest {
	static final String OVERVIEW = "org.clusterwright.ui.page.overview";
	static final String NETWORK = "org.clusterwright.ui.page.network";
	private static final String SERVICES = "org.clusterwright.ui.page.services";
	static final String TEXT = """
			// a comment
			cluster c version 3 {
			    domain example.com // where
			    fencing { post-join-delay 30s }

			    network bcn 10.20.0.0/16 on bond0 cluster
			    bond bond0 { miimon 100ms }
			    node a id 1 {
			        nic eth0 mac 00:00:5E:00:53:10 in bond0 // left
			        nic eth1 mac 00:00:5E:00:53:11 in bond0
			    }
			    node b id 2 {
			        nic eth0 mac 00:00:5E:00:53:20 in bond0
			    }
			    service s {
			        start script one
			        start script two // second
			    }
			}
			""";

	private DesignEditor editor;

	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	private void open(String page) throws Exception {
		editor = opened(page);
	}

	/** An editor of {@link #TEXT} on one of its form pages. */
	static DesignEditor opened(String page) throws Exception {
		DesignEditor editor = Workbench.open(Workbench.design("forms", TEXT));
		Workbench.page().activate(editor);
		editor.setActivePage(page);
		assertTrue(Workbench.until(() -> editor.formPage().filter(p -> p.getId().equals(page) && p.isWritable()).isPresent()), "the page does not show the design");
		return editor;
	}

	private IDocument document() {
		return editor.source().document();
	}

	private void becomes(String text) {
		assertTrue(Workbench.until(() -> document().get().equals(text)), () -> document().get());
		upToDate();
	}

	private void upToDate() {
		ClusterSession session = editor.session().orElseThrow();
		assertTrue(Workbench.until(() -> session.current().filter(session::isUpToDate).isPresent()), "never checked");
		Workbench.settle();
	}

	static Text field(String id) {
		return Workbench.find(Text.class, id);
	}

	static void type(Text field, String text) {
		assertTrue(field.setFocus() && Workbench.until(field::isFocusControl), "no focus");
		field.selectAll();
		field.insert(text);
	}

	/** Presses keys as the keyboard does, so that bindings, action handlers and widgets get them as from a user. */
	static void press(int modifier, int keyCode, char character) {
		Display display = Display.getCurrent();
		if (modifier != 0) {
			hold(display, modifier, (char) 0);
		}
		if (keyCode == SWT.ESC) {
			// No key binding takes it, so it can be waited for.
			hold(display, keyCode, character);
		} else {
			post(display, SWT.KeyDown, keyCode, character);
		}
		post(display, SWT.KeyUp, keyCode, character);
		if (modifier != 0) {
			post(display, SWT.KeyUp, modifier, (char) 0);
		}
		Workbench.settle();
	}

	/** Presses a key that no binding takes, as a modifier, and waits until it arrived: the display's server loses keys while it hands the focus to a window that has just come up. */
	private static void hold(Display display, int key, char character) {
		boolean[] arrived = { false };
		Listener seen = e -> arrived[0] |= e.keyCode == key;
		display.addFilter(SWT.KeyDown, seen);
		try {
			for (int i = 0; i < Workbench.PATIENCE_MILLIS / 1000 && !arrived[0]; i++) {
				post(display, SWT.KeyDown, key, character);
				if (!Workbench.holdsWithin(1000, () -> arrived[0])) {
					post(display, SWT.KeyUp, key, character);
				}
			}
			assertTrue(arrived[0], "keys do not arrive");
		} finally {
			display.removeFilter(SWT.KeyDown, seen);
		}
	}

	private static void pressRedo() {
		Display display = Display.getCurrent();
		hold(display, SWT.SHIFT, (char) 0);
		press(SWT.CTRL, 'z', 'z');
		post(display, SWT.KeyUp, SWT.SHIFT, (char) 0);
		Workbench.settle();
	}

	private static void post(Display display, int type, int keyCode, char character) {
		Event event = new Event();
		event.type = type;
		event.keyCode = keyCode;
		event.character = character;
		assertTrue(display.post(event), "the key was not taken");
	}

	static ControlDecoration decoration(Control control) {
		return (ControlDecoration) control.getData("org.clusterwright.decoration");
	}

	private static void run(String command) throws Exception {
		Workbench.window().getService(IHandlerService.class).executeCommand(command, null);
	}

	@Test
	void aPageStaysWhereItWasScrolled() throws Exception {
		// In a tall window, the form has nothing to scroll.
		FormWalk.with(1280, 600, 1, () -> assertDoesNotThrow(this::scrollLeaveAndReturn));
	}

	private void scrollLeaveAndReturn() throws Exception {
		open(NETWORK);
		ScrolledForm form = Workbench.find(ScrolledForm.class, "network.form");
		Clicks.select("network.outline", "Networks", "bcn");
		Clicks.showUnsetFields(form);
		Text name = field("network.network-name");
		assertTrue(name.setFocus() && Workbench.until(name::isFocusControl), "no focus");
		Workbench.settle();
		Workbench.await(() -> {
			form.setOrigin(0, 150);
			Workbench.settle();
			return form.getOrigin().y == 150;
		}, () -> "the form does not scroll");
		editor.setActivePage(OVERVIEW);
		editor.setActivePage(NETWORK);
		name.getParent().notifyListeners(SWT.MouseDown, new Event());
		Workbench.settle();
		assertEquals(150, form.getOrigin().y);
		assertTrue(name.isFocusControl());
	}

	@Test
	void theTextIsShownFirstAndThePageThatWasUsedLastLater() throws Exception {
		IFile file = Workbench.design("forms-page", TEXT);
		editor = Workbench.open(file);
		assertTrue(editor.formPage().isEmpty());
		editor.setActivePage(NETWORK);
		Workbench.closeEditors();
		editor = Workbench.open(file);
		assertEquals(NETWORK, editor.formPage().orElseThrow().getId());
		editor.setActivePage(SourcePage.ID);
	}

	@Test
	void aFieldChangesOnlyItsWordsAndTheKeysUndoAndRedoIt() throws Exception {
		open(OVERVIEW);
		String edited = TEXT.replace("example.com", "example.org");
		type(field("overview.domain"), "example.org");
		assertEquals(TEXT, document().get(), "applied while it is typed");
		press(0, SWT.CR, SWT.CR);
		becomes(edited);
		press(SWT.CTRL, 'z', 'z');
		becomes(TEXT);
		assertTrue(Workbench.until(() -> field("overview.domain").getText().equals("example.com")), "the field is not refreshed");
		assertFalse(editor.isDirty());
		pressRedo();
		becomes(edited);
		editor.setActivePage("org.clusterwright.ui.page.network");
		upToDate();
		press(SWT.CTRL, 'z', 'z');
		becomes(TEXT);
	}

	@Test
	void undoInTheTextTakesBackAFormEditAndTheOtherWayRound() throws Exception {
		open(OVERVIEW);
		type(field("overview.version"), "4");
		press(0, SWT.CR, SWT.CR);
		becomes(TEXT.replace("version 3", "version 4"));
		editor.reveal(org.clusterwright.model.findings.Place.START);
		run("org.eclipse.ui.edit.undo");
		becomes(TEXT);
		editor.source().viewer().setSelectedRange(0, 0);
		editor.source().viewer().getTextWidget().insert("// typed\n");
		becomes("// typed\n" + TEXT);
		editor.setActivePage(OVERVIEW);
		upToDate();
		run("org.eclipse.ui.edit.undo");
		becomes(TEXT);
	}

	@Test
	void typingIsUndoneBeforeTheDocument() throws Exception {
		open(OVERVIEW);
		type(field("overview.version"), "4");
		press(0, SWT.CR, SWT.CR);
		String applied = TEXT.replace("version 3", "version 4");
		becomes(applied);
		type(field("overview.domain"), "other");
		assertTrue(editor.isDirty());
		press(SWT.CTRL, 'z', 'z');
		assertTrue(Workbench.until(() -> field("overview.domain").getText().equals("example.com")), () -> field("overview.domain").getText());
		assertEquals(applied, document().get());
		press(SWT.CTRL, 'z', 'z');
		becomes(TEXT);
	}

	@Test
	void anEmptyFieldAndTheResetKeyRemoveTheText() throws Exception {
		open(OVERVIEW);
		type(field("overview.domain"), "");
		press(0, SWT.CR, SWT.CR);
		becomes(TEXT.replace("    domain example.com // where\n", ""));
		press(SWT.CTRL, 'z', 'z');
		becomes(TEXT);
		Text delay = field("overview.post-join-delay");
		assertTrue(delay.setFocus() && Workbench.until(delay::isFocusControl));
		press(SWT.ALT, SWT.BS, SWT.BS);
		becomes(TEXT.replace("    fencing { post-join-delay 30s }\n", ""));
		assertTrue(Workbench.until(() -> delay.getText().isEmpty()), delay::getText);
		assertEquals("6s", delay.getMessage());
	}

	@Test
	void aSectionIsMadeForItsFirstValue() throws Exception {
		open(OVERVIEW);
		Text token = field("overview.token");
		assertEquals("10000ms", token.getMessage());
		assertTrue(token.getToolTipText().contains("cman(5)"), token.getToolTipText());
		type(token, "15s");
		press(0, SWT.CR, SWT.CR);
		becomes(TEXT.replace("30s }\n", "30s }\n    totem {\n        token 15s\n    }\n"));
		Combo secauth = Workbench.find(Combo.class, "overview.secauth");
		secauth.select(secauth.indexOf("off"));
		secauth.notifyListeners(SWT.Selection, new Event());
		becomes(TEXT.replace("30s }\n", "30s }\n    totem {\n        token 15s\n        secauth off\n    }\n"));
	}

	@Test
	void saveAppliesWhatIsTypedFirst() throws Exception {
		open(OVERVIEW);
		type(field("overview.version"), "7");
		assertTrue(editor.isDirty());
		press(SWT.CTRL, 's', 's');
		assertTrue(Workbench.until(() -> !editor.isDirty()), "still dirty");
		assertEquals(TEXT.replace("version 3", "version 7"), document().get());
		assertEquals(document().get(), editor.getEditorInput().getAdapter(IFile.class).readString());
	}

	@Test
	void whatIsRefusedStaysInTheFieldWithTheReason() throws Exception {
		open(OVERVIEW);
		Text token = field("overview.token");
		type(token, "soon");
		press(0, SWT.CR, SWT.CR);
		assertTrue(decoration(token).isVisible());
		assertTrue(decoration(token).getDescriptionText().contains("soon"), decoration(token).getDescriptionText());
		assertEquals(TEXT, document().get());
		assertEquals("soon", token.getText());
		document().replace(document().get().indexOf("a comment"), 1, "another");
		upToDate();
		assertEquals("soon", token.getText(), "a refresh took what was typed");
		press(0, SWT.ESC, SWT.ESC);
		assertTrue(Workbench.until(() -> token.getText().isEmpty()), "Escape did not take it back");
	}

	@Test
	void aRefreshLeavesFocusCaretAndTyping() throws Exception {
		open(OVERVIEW);
		Text name = field("overview.name");
		type(name, "cluster");
		name.setSelection(3);
		document().replace(document().get().indexOf("example.com"), "example.com".length(), "example.net");
		upToDate();
		assertTrue(Workbench.until(() -> field("overview.domain").getText().equals("example.net")), "not refreshed");
		assertTrue(name.isFocusControl());
		assertEquals("cluster", name.getText());
		assertEquals(3, name.getCaretPosition());
		assertSame(name, field("overview.name"));
	}

	@Test
	void aSyntaxErrorGreysThePageAndLinksToThePlace() throws Exception {
		open(OVERVIEW);
		document().replace(document().get().indexOf("domain example.com"), "domain example.com".length(), "domain");
		assertTrue(Workbench.until(() -> !field("overview.name").isEnabled()), "still enabled");
		assertEquals("example.com", field("overview.domain").getText(), "the last state is not readable");
		assertFalse(Workbench.find(Button.class, "overview.raise").isEnabled());
		Link why = Workbench.find(Link.class, "overview.problem");
		assertTrue(why.isVisible() && why.getText().contains("<a>Line "), why.getText());
		press(SWT.CTRL, 'z', 'z');
		becomes(TEXT);
		assertTrue(Workbench.until(() -> field("overview.name").isEnabled()), "not enabled again by undo");
		assertFalse(why.isVisible());
		document().replace(document().get().indexOf("domain example.com"), "domain example.com".length(), "domain");
		assertTrue(Workbench.until(why::isVisible));
		why.notifyListeners(SWT.Selection, new Event());
		assertTrue(editor.formPage().isEmpty(), "the link does not open the text");
	}

	@Test
	void findingsAreShownAtFieldsRowsAndTabs() throws Exception {
		open(OVERVIEW);
		assertFalse(decoration(field("overview.token")).isVisible());
		document().replace(document().get().indexOf("    fencing"), 0, "    totem { secauth off  rrp none }\n");
		upToDate();
		Text token = field("overview.token");
		assertTrue(Workbench.until(() -> decoration(token).isVisible()), "no decoration");
		assertTrue(decoration(token).getDescriptionText().contains("token-default"), decoration(token).getDescriptionText());
		assertFalse(decoration(field("overview.domain")).isVisible());
		CTabFolder tabs = tabs(field("overview.name"));
		int fencing = 2;
		// No node has a fence method; that is said at the nodes, and at the tab where it is fixed.
		assertEquals(JFaceResources.getResources().get(Icons.overlay(Severity.ERROR)), tabs.getItem(fencing).getImage());
		assertNull(tabs.getItem(fencing).getToolTipText(), "the status line counts the problems");
		assertEquals(tabs.getItem(fencing).getImage(), tabs.getItem(tabs.getItemCount() - 1).getImage());
		editor.setActivePage(NETWORK);
		upToDate();
		assertTrue(decoration(field("network.name")).getDescriptionText().contains("not-fenced"), decoration(field("network.name")).getDescriptionText());
		assertNull(decoration(field("network.short")).getDescriptionText());
	}

	@Test
	void rowsAreAddedMovedAndRemoved() throws Exception {
		open(NETWORK);
		Tree nics = Workbench.find(Tree.class, "network.outline");
		Clicks.select("network.outline", "Nodes", "a", "eth1");
		press(SWT.ALT, SWT.ARROW_UP, (char) 0);
		String left = "        nic eth0 mac 00:00:5E:00:53:10 in bond0 // left\n";
		String right = "        nic eth1 mac 00:00:5E:00:53:11 in bond0\n";
		// The bond knows them by numbers, which followed from their order.
		String first = left.replace(" // left", " link 1 // left");
		String second = right.replace("bond0\n", "bond0 link 2\n");
		becomes(TEXT.replace(left + right, second + first));
		Clicks.press("network.outline.down");
		String linked = TEXT.replace(left + right, first + second);
		becomes(linked);
		assertTrue(Workbench.until(() -> nics.getSelectionCount() == 1 && nics.getSelection()[0].getText().equals("eth1")), "the moved row is not selected");
		press(0, SWT.INSERT, (char) 0);
		becomes(linked.replace(second, second + "        nic eth2\n"));
		assertTrue(Workbench.until(() -> Clicks.item("network.outline", "Nodes", "a").getItemCount() == 3
				&& nics.getSelection()[0].getText().equals("eth2")), "the new row is not selected");
		// The name can be typed now; Escape leaves it as it was proposed.
		press(0, SWT.ESC, SWT.ESC);
		press(0, SWT.DEL, SWT.DEL);
		becomes(linked);
		// The design has no fencing, so the dialog names one more error first.
		DialogWait.when("the dialog for a new node", () -> Stream.of(Display.getCurrent().getShells()).filter(s -> s.isVisible() && s.getText().equals("Add")).findFirst(),
				dialog -> dialog.getDefaultButton().notifyListeners(SWT.Selection, new Event()));
		Clicks.press("network.outline.add-node");
		assertTrue(Workbench.until(() -> document().get().contains("node b2 id 3")), () -> document().get());
	}

	@Test
	void theDetailsFollowTheSelection() throws Exception {
		open(NETWORK);
		assertEquals("a", field("network.name").getText());
		Clicks.select("network.outline", "Nodes", "b");
		assertTrue(Workbench.until(() -> field("network.name").getText().equals("b")), () -> field("network.name").getText());
		assertEquals(1, Workbench.find(Tree.class, "network.nics").getItemCount());
		type(field("network.name"), "beta");
		press(0, SWT.CR, SWT.CR);
		becomes(TEXT.replace("node b", "node beta"));
		assertTrue(Workbench.until(() -> field("network.name").getText().equals("beta")), "the renamed node is not selected any more");
	}

	@Test
	void addressesAreEditedInTheMatrix() throws Exception {
		open(NETWORK);
		Clicks.select("network.outline", "Nodes");
		Tree matrix = Workbench.find(Tree.class, "network.addresses");
		assertEquals(List.of("a", "10.20.0.1"), List.of(matrix.getItem(0).getText(0), matrix.getItem(0).getText(1)));
		editCell(matrix, 0, "10.20.0.77");
		becomes(TEXT.replace("bond0 // left\n", "bond0 // left\n").replace("53:11 in bond0\n", "53:11 in bond0\n        address bcn 10.20.0.77\n"));
		assertTrue(Workbench.until(() -> matrix.getItem(0).getText(1).equals("10.20.0.77")), "not shown");
		editCell(matrix, 0, "");
		becomes(TEXT);
	}

	private static void editCell(Tree tree, int row, String text) {
		openCell(tree, row).setText(text);
		press(0, SWT.CR, SWT.CR);
	}

	static Text openCell(Tree tree, int row) {
		tree.setFocus();
		// GTK measures new rows only before it paints them.
		Idle.awaitPaint(tree);
		Rectangle cell = tree.getItem(row).getBounds(1);
		doubleClick(tree, new Point(cell.x + cell.width / 2, cell.y + cell.height / 2));
		return openedCell(tree);
	}

	static Text openedCell(Composite tree) {
		assertTrue(Workbench.until(() -> Workbench.all(Text.class, tree).stream().anyMatch(Control::isFocusControl)),
				"no cell editor");
		return Workbench.all(Text.class, tree).stream().filter(Control::isVisible).findFirst().orElseThrow();
	}

	private static CTabFolder tabs(Control within) {
		Control at = within;
		while (!(at instanceof CTabFolder folder && folder.getItemCount() > 1 && folder.getItem(0).getText().equals("Overview"))) {
			at = at.getParent();
		}
		return (CTabFolder) at;
	}

	/** A double click into a cell. */
	private static void doubleClick(Tree tree, Point at) {
		for (int type : new int[] { SWT.MouseDown, SWT.MouseUp, SWT.MouseDown, SWT.MouseDoubleClick, SWT.MouseUp }) {
			Event click = new Event();
			click.button = 1;
			click.count = type == SWT.MouseDoubleClick ? 2 : 1;
			click.x = at.x;
			click.y = at.y;
			tree.notifyListeners(type, click);
		}
		Workbench.settle();
	}

	@Test
	void resourcesAreNestedInTheTreeOfAService() throws Exception {
		open(SERVICES);
		TreeItem service = Clicks.item("services.outline", "Services", "s");
		assertEquals(List.of("script one", "script two"), Arrays.stream(service.getItems()).map(TreeItem::getText).toList());
		Clicks.select(service.getItem(1));
		Clicks.press("services.outline.nest");
		becomes(TEXT.replace("start script one\n        start script two // second\n", "start script one {\n            start script two // second\n        }\n"));
		assertTrue(Workbench.until(() -> Clicks.item("services.outline", "Services", "s").getItemCount() == 1),
				"the tree is not refreshed");
		press(SWT.CTRL, 'z', 'z');
		becomes(TEXT);
	}
}
