package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.Predicate;

import org.clusterwright.ui.WrappedCells;
import org.clusterwright.ui.diagram.PicturePage;
import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Table;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Constraints are added, edited and removed in their table and in their diagram. */
class ConstraintFormsTest {
	private static final String DESIGN = """
			cluster lab version 1 {
			    stack debian12
			    node a id 1
			    primitive db systemd:db
			    primitive web systemd:web

			    order in-turn: db then web
			}
			""";

	private DesignEditor editor;

	@AfterEach
	void close() {
		Pictures.look().ifPresent(_ -> Pictures.choose("STORAGE"));
		Workbench.closeEditors();
	}

	private void awaitText(Predicate<String> wanted) {
		Workbench.await(() -> wanted.test(editor.document().get()), editor.document()::get);
	}

	private static Predicate<List<Shell>> choose(String field, String value) {
		return _ -> Workbench.look(Combo.class, "constraint." + field).map(combo -> {
			combo.setText(value);
			combo.notifyListeners(SWT.Selection, new Event());
			return true;
		}).orElse(false);
	}

	@Test
	void inTheTable() throws Exception {
		editor = Workbench.open(Workbench.design("constraint-table", DESIGN));
		editor.setActivePage("org.clusterwright.ui.page.services");
		Clicks.select("services.outline", "Constraints (1)");
		Table table = Workbench.find(Table.class, "services.constraints");
		Workbench.await(() -> table.getItemCount() == 1, "no row");
		assertEquals("db, then web", WrappedCells.text(table.getItem(0), 1));
		Clicks.dialogs(choose("kind", "Optional"), Clicks.button("OK"));
		Clicks.press("services.constraints.edit");
		String optional = DESIGN.replace("then web", "then web kind=Optional");
		awaitText(optional::equals);

		Clicks.dialogs(choose("first", "web"), choose("first-action", "stop"), choose("then", "db"),
				Clicks.button("OK"));
		Clicks.press("services.outline.add-constraint");
		awaitText(text -> text.contains("order web:stop then db\n"));
		Workbench.await(() -> table.getSelectionIndex() == 1, "the new row is not selected");
		Clicks.dialogs(Clicks.button("Remove"));
		Clicks.press("services.constraints.remove");
		awaitText(optional::equals);
	}

	@Test
	void aGeneratedConstraintLeadsToItsSource() throws Exception {
		editor = Workbench.open(Workbench.design("constraint-source", DESIGN.replace("node a id 1",
				"fence-device b agent fence_ipmilan { ip 192.0.2.9 }\n"
						+ "node a id 1 { method m { call b } }\nnode c id 2")));
		editor.setActivePage("org.clusterwright.ui.page.services");
		Clicks.select("services.outline", "Constraints (2)");
		Table table = Workbench.find(Table.class, "services.constraints");
		Workbench.await(() -> table.getItemCount() > 0, "no row");
		assertEquals("b never runs on a (from fence device b)", WrappedCells.text(table.getItem(0), 1));
		Clicks.press("services.constraints.edit");
		assertEquals("fencing", editor.formPage().orElseThrow().key());
	}

	@Test
	void inTheFormOfAResource() throws Exception {
		editor = Workbench.open(Workbench.design("constraint-own",
				DESIGN.replace("then web\n", "then web\n    location web avoids a\n")));
		editor.setActivePage("org.clusterwright.ui.page.services");
		Table table = Workbench.find(Table.class, "services.own-constraints");
		Workbench.await(() -> table.isVisible() && table.getItemCount() == 1, "db lacks its order");
		Clicks.select(Clicks.item("services.outline", "Services").getItem(1));
		Workbench.await(() -> table.getItemCount() == 2, "web lacks its location");
		table.setSelection(1);
		Clicks.dialogs(Clicks.button("Remove"));
		Clicks.press("services.own-constraints.remove");
		awaitText(DESIGN::equals);
		Workbench.await(() -> table.getItemCount() == 1, "the row stays");
		Clicks.select("services.outline", "Constraints (1)");
	}

	@Test
	void inTheDiagram() throws Exception {
		editor = Workbench.open(Workbench.design("constraint-diagram", DESIGN));
		editor.setActivePage(PicturePage.ID);
		Workbench.await(() -> Pictures.look().isPresent(), "no diagram");
		Pictures.choose("CONSTRAINTS");
		select("order in-turn", "then");
		Clicks.dialogs(Clicks.button("Remove"));
		Pictures.key(SWT.DEL);
		awaitText(text -> !text.contains("order"));
		Clicks.undo();
		awaitText(DESIGN::equals);
		// Until then, the boxes are those of the text without the constraint.
		select("order in-turn", "then");

		select("primitive web", "web");
		Clicks.dialogs(choose("first", "db"), choose("kind", "Serialize"), Clicks.button("OK"));
		// A Diagram view that an earlier test left open has the same button.
		Workbench.all(Button.class, Pictures.canvas().getParent().getParent()).stream()
				.filter(button -> "diagram.constraint.add".equals(button.getData("org.clusterwright.id")))
				.findFirst().orElseThrow().notifyListeners(SWT.Selection, new Event());
		awaitText(text -> text.contains("order db then web kind=Serialize"));
	}

	private void select(String statement, String label) {
		editor.source().selectAndReveal(DESIGN.indexOf(statement), 0);
		Workbench.await(() -> Pictures.look()
				.filter(canvas -> String.valueOf(canvas.getData("org.clusterwright.spoken"))
				.startsWith(label)).isPresent(), label + " is not selected");
	}
}
