package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeColumn;
import org.eclipse.ui.forms.widgets.ScrolledForm;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Pages that are wide enough for two columns of fields, but perhaps not for their tables. */
class WideFormsTest {
	@AfterEach
	void closeDesign() {
		Workbench.closeEditors();
	}

	@Test
	void noTableLosesAColumnToTheOtherHalfOfThePage() throws Exception {
		DesignEditor editor = FormWalk.open(Workbench.tutorialText());
		List<String> cut = new ArrayList<>();
		for (String page : FormWalk.PAGES) {
			Composite body = ((ScrolledForm) FormWalk.show(editor, page)).getBody();
			for (int width = 900; width <= 1300; width += 100) {
				// The display of the tests is too small for such a window.
				body.setSize(width, body.getSize().y);
				body.layout(true, true);
				for (Tree tree : Workbench.all(Tree.class, body)) {
					if (FormWalk.isShown(tree) && isCut(tree)) {
						cut.add(tree.getData("org.clusterwright.id") + " at " + width);
					}
				}
			}
		}
		assertEquals(List.of(), cut);
	}

	private static boolean isCut(Tree tree) {
		return Stream.of(tree.getColumns()).mapToInt(TreeColumn::getWidth).sum() > tree.getParent().getSize().x;
	}
}
