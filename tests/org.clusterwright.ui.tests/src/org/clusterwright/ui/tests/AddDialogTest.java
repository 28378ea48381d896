package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.TreeItem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What all dialogs of the Add menus have in common, and what follows them. */
class AddDialogTest {
	@TempDir
	Path temp;

	@AfterEach
	void close() {
		for (Shell shell : Display.getCurrent().getShells()) {
			if (shell.getParent() != null && !shell.isDisposed()) {
				shell.close();
			}
		}
		Workbench.closeEditors();
	}

	private static String nfs() throws IOException {
		return Files.readString(Path.of(Workbench.ROOT, "examples/nfs.cluster"));
	}

	private static String effects() {
		return Workbench.look(StyledText.class, "values.effects").map(StyledText::getText).orElse("");
	}

	@Test
	void itBeginsWithTheNameAndKeepsItsSize() throws Exception {
		FormWalk.show(FormWalk.open(nfs()), "network");
		List<Point> sizes = new ArrayList<>();
		List<Object> first = new ArrayList<>();
		List<String> done = Clicks.dialogs(Clicks.fill("values.Address", "10.20.0.203"),
				// A field that the user has not reached yet is a hint, and no error.
				shells -> effects().startsWith("Outlet of node1:") && sizes.add(shells.getFirst().getSize()),
				shells -> first.add(Workbench.all(Text.class, shells.getFirst()).stream().filter(Text::getEditable)
						.findFirst().orElseThrow().getData("org.clusterwright.id")),
				Clicks.fill("values.Outlet of node1", "7"), Clicks.fill("values.Outlet of node2", "8"),
				shells -> effects().contains("What comes with it") && sizes.add(shells.getFirst().getSize()),
				Clicks.button("Cancel"));

		Clicks.press("network.outline.add-pdu");

		Workbench.await(() -> done.size() == 7, done::toString);
		assertEquals(List.of("values.Name"), first);
		assertEquals(sizes.getFirst(), sizes.getLast());
	}

	@Test
	void aVolumeIsNotMarkedForTheErrorOfAResourceThatStartsLater() throws Exception {
		FormWalk.show(FormWalk.open(nfs()), "services");
		byte[] sound = Clicks.item("services.outline", "Services", "files").getItem(0).getImage().getImageData().data;
		Workbench.closeEditors();
		FormWalk.show(FormWalk.open(nfs().replace("192.168.10.50", "192.168.10.12")), "services");
		TreeItem service = Clicks.item("services.outline", "Services", "files");
		assertTrue(service.getItem(0).getText().startsWith("volume"));
		assertArrayEquals(sound, service.getItem(0).getImage().getImageData().data);
	}

	@Test
	void overviewDoesNotSendBundlesWithoutPackagesToASiteThatCannotDownload() throws Exception {
		DesignEditor editor = Workbench.open(Workbench.tutorial("uncollected"));
		Composite form = FormWalk.show(editor, "overview");
		Clicks.run("org.clusterwright.ui.exportBundles");
		Workbench.find(Text.class, "export.directory").setText(temp.resolve("out").toString());
		ExportPages.toFinish();
		ExportPages.press("Finish");
		Workbench.await(() -> Workbench.all(Label.class, form).stream()
				.anyMatch(label -> label.getText().matches(".*match the design, but lack \\d+ packages.*")),
				"Overview does not say what is missing");
	}
}
