package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.core.session.ClusterSession;
import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Event;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The drop-down lists of the form pages. */
class ChoicesTest {
	private static final String DEFAULT = "(default)";

	private DesignEditor editor;

	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	@Test
	void theDefaultEntryYieldsTheValueThatItNames() throws Exception {
		editor = FormWalk.open(FormWalk.trio());
		List<String> tried = new ArrayList<>();
		for (String page : FormWalk.PAGES) {
			Composite form = FormWalk.show(editor, page);
			FormWalk.eachSelection(form, row -> Workbench.all(Combo.class, form).stream().filter(Combo::isVisible)
					.forEach(combo -> {
				assertTrue(Workbench.until(() -> combo.indexOf(DEFAULT) < 0), "the default is never named");
				if (combo.isVisible() && combo.getSelectionIndex() > 0 && (combo.getItem(0).endsWith(DEFAULT) || combo.getItem(0).equals("(not set)"))) {
					String promised = combo.getItem(0);
					tried.add(combo.getData("org.clusterwright.id") + ": " + combo.getText() + " -> " + promised);
					choose(combo, 0);
					assertEquals(promised, combo.getText(), tried.getLast());
				}
			}));
		}
		assertTrue(tried.size() >= 8, tried::toString);
	}

	@Test
	void keysWorkAfterAChoiceThatChangesTheList() throws Exception {
		editor = FormWalk.open(FormPagesTest.TEXT.replace("service s {", "service s {\n        depend service:gone"));
		FormWalk.show(editor, "services");
		Combo depend = Workbench.find(Combo.class, "services.service-depend");
		assertTrue(depend.setFocus() && Workbench.until(depend::isFocusControl), "no focus");
		choose(depend, 0);
		assertEquals(-1, depend.indexOf("service:gone"));
		assertTrue(depend.isFocusControl() && editor.isDirty());
		FormPagesTest.press(SWT.CTRL, 's', 's');
		Workbench.await(() -> !editor.isDirty(), "not saved");
	}

	private void choose(Combo combo, int index) {
		String before = editor.source().document().get();
		combo.select(index);
		combo.notifyListeners(SWT.Selection, new Event());
		ClusterSession session = editor.session().orElseThrow();
		assertTrue(Workbench.until(() -> !editor.source().document().get().equals(before) && editor.formPage().orElseThrow().state().filter(s -> session.isUpToDate(s.snapshot())).isPresent()),
				() -> combo.getData("org.clusterwright.id") + " changed nothing");
		Workbench.settle();
	}
}
