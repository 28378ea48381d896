package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.Supplier;
import org.clusterwright.core.diagram.ConstraintScene;
import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.diagram.PicturePage;
import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.swt.SWT;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** In the constraints diagram, boxes, tags and arrows lead to their lines. */
class ConstraintDiagramTest {
	private static final String DESIGN = """
			cluster lab version 1 {
			    stack debian12
			    node a id 1
			    configure cib {
			        primitive first { agent systemd:first }
			        primitive second { agent systemd:second }
			        order in-turn { first first  then second }
			        colocation together { rsc second  with-rsc first  score INFINITY }
			    }
			}
			""";

	@AfterEach
	void close() {
		// The choice is remembered, and other tests expect the storage diagram.
		Pictures.look().ifPresent(_ -> Pictures.choose("STORAGE"));
		Workbench.closeEditors();
	}

	@Test
	void aClickSelectsTheLineOfABoxATagOrAnArrow() throws Exception {
		DesignEditor editor = Workbench.open(Workbench.tutorial("constraints"));
		editor.setActivePage(PicturePage.ID);
		assertTrue(Workbench.until(() -> Pictures.look().isPresent()), "no diagram");
		Pictures.choose("CONSTRAINTS");
		editor.source().document().set(DESIGN);
		editor.source().selectAndReveal(DESIGN.indexOf("primitive second"), 0);
		assertTrue(Workbench.until(() -> Pictures.look().isPresent()
				&& String.valueOf(Pictures.canvas().getData("org.clusterwright.spoken")).startsWith("second")));
		Pictures.key('f');

		Scene scene = ConstraintScene.of(Stacks.effective(new ClusterLanguage().validate(DESIGN).root().orElseThrow()),
				DiagramOptions.ALL);
		Box first = box(scene, "first systemd:first");
		assertSelects(editor, first.centerX(), first.centerY(), "primitive first");
		assertSelects(editor, box(scene, "with").centerX(), box(scene, "with").centerY(), "colocation together");
		assertSelects(editor, first.x() + first.width() + 4, first.centerY(), "order in-turn");
	}

	private static Box box(Scene scene, String text) {
		return scene.stops().stream().filter(box -> box.text().equals(text)).findFirst().orElseThrow();
	}

	private static void assertSelects(DesignEditor editor, double x, double y, String line) {
		Pictures.mouse(SWT.MouseDown, Pictures.pixel(x, y), 1);
		Pictures.mouse(SWT.MouseUp, Pictures.pixel(x, y), 1);
		Supplier<String> selected = editor.source().viewer().getTextWidget()::getSelectionText;
		assertTrue(Workbench.until(() -> selected.get().startsWith(line)), selected);
	}
}
