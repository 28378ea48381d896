package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.ui.diagram.PicturePage;
import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.Tree;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyboardTest {
	private static final List<Class<? extends Control>> OPERATED = List.of(Button.class, Text.class, Combo.class, Tree.class, Table.class);

	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	@Test
	void tabReachesEveryControlOfEveryForm() throws Exception {
		DesignEditor editor = FormWalk.open(Workbench.tutorialText());
		List<String> missed = new ArrayList<>();
		for (String page : FormWalk.PAGES) {
			Composite form = FormWalk.show(editor, page);
			FormWalk.sampleOfSelections(page, form, row -> missed.addAll(missed(form.getParent(), editor)));
		}
		assertEquals(List.of(), missed);
	}

	@Test
	void theDiagramTakesTheFocusAndItsMenuHasTheTools() throws Exception {
		FormWalk.open(Workbench.tutorialText()).setActivePage(PicturePage.ID);
		Canvas canvas = Workbench.find(Canvas.class, "diagram.canvas");
		assertTrue(Workbench.until(canvas::isFocusControl));
		canvas.getMenu().notifyListeners(SWT.Show, new Event());
		Menu view = Stream.of(canvas.getMenu().getItems()).filter(i -> i.getText().equals("&View")).findFirst().orElseThrow().getMenu();
		view.notifyListeners(SWT.Show, new Event());
		assertEquals(List.of("Storage", "Network and Fencing"), Stream.of(view.getItems()).limit(2).map(MenuItem::getText).toList());
	}

	@Test
	void typingOnAParameterEditsItAndTheFilterGoesWithTheSelection() throws Exception {
		Clicks.showUnsetFields(FormWalk.show(FormWalk.open(Workbench.tutorialText()), "fencing"));
		Text filter = Workbench.find(Text.class, "fencing.parameters.filter");
		filter.setText("passwd_script");
		Table table = Workbench.find(Table.class, "fencing.parameters");
		table.setFocus();
		table.setSelection(0);
		Event key = new Event();
		key.character = '/';
		table.notifyListeners(SWT.KeyDown, key);
		Text cell = (Text) table.getDisplay().getFocusControl();
		assertEquals("/", cell.getText());
		cell.traverse(SWT.TRAVERSE_ESCAPE);
		Clicks.select("fencing.outline", "Fence devices", "pdu2");
		assertTrue(Workbench.until(() -> filter.getText().isEmpty()));
	}

	private static List<String> missed(Control page, DesignEditor editor) {
		Display display = page.getDisplay();
		editor.setFocus();
		assertTrue(Workbench.until(() -> display.getFocusControl() != null));
		Set<Control> reached = new HashSet<>();
		while (reached.add(display.getFocusControl())) {
			Event tab = new Event();
			tab.keyCode = SWT.TAB;
			tab.character = SWT.TAB;
			display.getFocusControl().traverse(SWT.TRAVERSE_NONE, tab);
		}
		Stream<Control> controls = OPERATED.stream().flatMap(type -> Workbench.all(type, page).stream());
		return controls.filter(c -> c.isVisible() && c.isEnabled() && !reached.contains(c)).map(c -> c + " " + c.getData("org.clusterwright.id")).toList();
	}
}
