package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.EditedDesign;
import org.clusterwright.ui.diagram.DiagramView;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.preview.GeneratedPane;
import org.clusterwright.ui.preview.GeneratedView;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.IPath;
import org.eclipse.core.runtime.preferences.InstanceScope;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.ui.IViewPart;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A design is open as long as somebody looks at it, with an editor or without. */
class OpenDesignTest {
	private IViewPart files;
	private IViewPart picture;

	@BeforeEach
	void show() throws Exception {
		Workbench.closeEditors();
		InstanceScope.INSTANCE.getNode("org.clusterwright.ui").put("beside", "closed 420");
		files = Workbench.page().showView(GeneratedView.ID);
		picture = Workbench.page().showView(DiagramView.ID);
	}

	@AfterEach
	void close() {
		Workbench.closeEditors();
		InstanceScope.INSTANCE.getNode("org.clusterwright.ui").remove("beside");
		Workbench.page().hideView(files);
		Workbench.page().hideView(picture);
	}

	private static boolean shows(String node) {
		return Workbench.until(() -> Arrays.stream(Workbench.find(Tree.class, "generated.tree").getItems()).anyMatch(i -> i.getText().equals(node)));
	}

	private static Link bar() {
		return Workbench.find(Link.class, "design.closed");
	}

	private static void rename(IFile design, String from, String to) throws Exception {
		Path file = design.getLocation().toPath();
		Files.writeString(file, Files.readString(file).replace(from, to));
	}

	@Test
	void viewsStayWhenTheEditorClosesAndFollowTheFile() throws Exception {
		IFile design = Workbench.tutorial("watched");
		Workbench.open(design);
		assertTrue(shows("an-node02") && Workbench.until(() -> Pictures.look().isPresent()));
		assertFalse(bar().getVisible());
		Workbench.closeEditors();
		assertTrue(shows("an-node02") && Workbench.until(() -> Pictures.look().isPresent()), "the views left with the editor");
		assertTrue(bar().getVisible() && bar().getText().contains("an-clusterA.cluster"), "nothing says whose the views are");
		assertFalse(Workbench.find(StyledText.class, "generated.text").getEditable());
		rename(design, "an-node02", "an-node99");
		assertTrue(shows("an-node99"), "a change of the file is not seen");
		Files.writeString(design.getLocation().toPath(), "cluster c version 1 {\n}\n");
		assertTrue(Workbench.until(() -> Workbench.find(Label.class, "diagram.empty").getText().contains("Nothing to draw")), "the picture is an old one");
		bar().notifyListeners(SWT.Selection, new Event());
		assertTrue(Workbench.until(() -> ActiveDesign.in(Workbench.page()).flatMap(d -> d.edited()).isPresent()), "the link opens no editor");
		assertEquals(design, EditedDesign.of(Workbench.page().getActiveEditor()).orElseThrow().file().orElseThrow());
		assertFalse(bar().getVisible());
	}

	@Test
	void aViewThatWasNotThereYetKnowsTheDesignToo() throws Exception {
		Workbench.page().hideView(files);
		Workbench.page().hideView(picture);
		IFile design = Workbench.tutorial("unwatched");
		Workbench.open(design);
		Workbench.closeEditors();
		picture = Workbench.page().showView(DiagramView.ID);
		assertTrue(Workbench.until(() -> bar().getVisible() && Pictures.look().isPresent()));
		assertEquals(design, ActiveDesign.in(Workbench.page()).orElseThrow().file().orElseThrow());
		files = Workbench.page().showView(GeneratedView.ID);
	}

	@Test
	void theLastDesignIsThereAgainWhereverItsFileIsNow() throws Exception {
		IFile design = Workbench.tutorial("watched");
		Workbench.open(design);
		Workbench.closeEditors();
		Workbench.page().hideView(files);
		Workbench.page().hideView(picture);
		files = Workbench.page().showView(GeneratedView.ID);
		assertTrue(shows("an-node02"), "the last design is forgotten");
		int node = design.readString().indexOf("an-node02");
		ActiveDesign.in(Workbench.page()).orElseThrow().reveal(new Place(node, 9, 1, 1));
		assertEquals("an-node02", ((DesignEditor) Workbench.page().getActiveEditor()).source().viewer().getTextWidget().getSelectionText());
		Workbench.closeEditors();
		design.move(IPath.fromPortableString("moved.cluster"), true, null);
		assertTrue(Workbench.until(() -> bar().getText().contains("moved.cluster")), "a renamed file is lost");
		assertTrue(shows("an-node02"));
		design.getProject().delete(true, true, null);
		assertTrue(Workbench.until(() -> GeneratedPane.of(files).orElseThrow().design().isEmpty()), "a deleted file stays");
		assertFalse(bar().getVisible());
		assertTrue(Workbench.find(Link.class, "generated.message").getVisible());
	}
}
