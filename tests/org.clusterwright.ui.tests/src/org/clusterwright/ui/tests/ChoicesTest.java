package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.core.editing.session.ClusterSession;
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
	private static final String NOT_SET = "(not set)";
	/** How many lists are tried whose first entry names a default, and how many whose first entry is "(not set)". */
	private static final int OF_EACH_KIND = Sweep.size(2, Integer.MAX_VALUE);

	private DesignEditor editor;

	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	@Test
	void theDefaultEntryYieldsTheValueThatItNames() throws Exception {
		editor = FormWalk.open(FormWalk.trio());
		List<String> tried = new ArrayList<>();
		for (String page : Sweep.shuffled(FormWalk.PAGES)) {
			if (!wantsMore(tried, DEFAULT) && !wantsMore(tried, NOT_SET)) {
				break;
			}
			Composite form = FormWalk.show(editor, page);
			FormWalk.eachSelection(form, row -> Workbench.all(Combo.class, form).stream().filter(Combo::isVisible)
					.forEach(combo -> {
				assertTrue(Workbench.until(() -> combo.indexOf(DEFAULT) < 0), "the default is never named");
				if (combo.isVisible() && combo.getSelectionIndex() > 0 && Stream.of(DEFAULT, NOT_SET)
						.anyMatch(kind -> combo.getItem(0).endsWith(kind) && wantsMore(tried, kind))) {
					String promised = combo.getItem(0);
					tried.add(combo.getData("org.clusterwright.id") + ": " + combo.getText() + " -> " + promised);
					choose(combo, 0);
					assertEquals(promised, combo.getText(), tried.getLast());
				}
			}));
		}
		assertTrue(tried.size() >= Sweep.size(4, 8), tried::toString);
	}

	private static boolean wantsMore(List<String> tried, String kind) {
		return tried.stream().filter(choice -> choice.endsWith(kind)).count() < OF_EACH_KIND;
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
