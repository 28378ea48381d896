package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.remote.ui.resources.ResourceTree;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.preview.GeneratedPane;
import org.eclipse.jface.action.ActionContributionItem;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.layout.GridLayout;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.ToolBar;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeItem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The generated file beside the design, the menus, and the design's history. */
class AtAGlanceTest {
	private static final int MOST_ITEMS = 12;

	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	@Test
	void noMenuIsLong() throws Exception {
		DesignEditor editor = Workbench.open(Workbench.tutorial("short-menus"));
		Workbench.shownBeside(editor);
		List<List<String>> tooLong = new ArrayList<>();
		collect(Workbench.window().getShell().getMenuBar(), tooLong);
		Workbench.all(Control.class, Workbench.window().getShell()).stream().filter(Control::isVisible)
				.map(Control::getMenu).filter(Objects::nonNull).forEach(menu -> collect(menu, tooLong));
		assertEquals(List.of(), tooLong);
	}

	private static void collect(Menu menu, List<List<String>> tooLong) {
		Optional.of(MenuItems.labels(menu)).filter(labels -> labels.size() > MOST_ITEMS).ifPresent(tooLong::add);
		Stream.of(menu.getItems()).map(MenuItem::getMenu).filter(Objects::nonNull).toList()
				.forEach(submenu -> collect(submenu, tooLong));
	}

	@Test
	void aWrappedLineGoesOnBelowItsNarrowIndent() throws Exception {
		DesignEditor editor = Workbench.open(Workbench.tutorial("wrapped"));
		Workbench.shownBeside(editor);
		StyledText file = Workbench.pane(editor).viewer().getTextWidget();
		int column = new PixelConverter(file).convertWidthInCharsToPixels(1);
		int tag = file.getText().indexOf("<!-- Predicted");
		Workbench.await(() -> file.getLineWrapIndent(file.getLineAtOffset(tag)) > file.getLocationAtOffset(tag).x,
				"it wraps to the left of its tag");
		assertTrue(file.getLocationAtOffset(tag).x < 4 * column);
	}

	@Test
	void anEarlierSaveIsRestoredAsOneEdit() throws Exception {
		DesignEditor editor = Workbench.open(Workbench.tutorial("saves"));
		String first = editor.document().get();
		for (String remark : List.of("// two\n", "// three\n")) {
			editor.document().set(remark + first);
			Workbench.page().saveEditor(editor, false);
		}
		Clicks.run("org.clusterwright.ui.compareSaves");
		Workbench.await(() -> Workbench.look(Combo.class, "history.version").isPresent(), "no comparison");
		Combo versions = Workbench.find(Combo.class, "history.version");
		assertEquals(2, versions.getItemCount());
		assertTrue(versions.getItem(0).endsWith(": added \"// two\""), versions.getItem(0));
		versions.select(1);
		versions.notifyListeners(SWT.Selection, new Event());
		Workbench.await(() -> Workbench.all(StyledText.class, versions.getParent()).stream()
				.anyMatch(side -> side.getText().equals(first)), "the first save is not shown");
		Workbench.picture("history");
		Clicks.press("history.restore");
		Workbench.await(() -> editor.document().get().equals(first), "not restored");
		editor.undo();
		assertEquals("// three\n" + first, editor.document().get());
	}

	@Test
	void theCibIsEditedAsCrmText() throws Exception {
		DesignEditor editor = Workbench.open(Workbench.design("crm",
				Workbench.tutorialText().replace("stack rhcs3", "stack el9")));
		Workbench.shownBeside(editor);
		GeneratedPane pane = Workbench.pane(editor);
		pane.select(new FileRef("an-node01", "/etc/pacemaker/cib.xml"));
		StyledText file = pane.viewer().getTextWidget();
		Clicks.run("org.clusterwright.ui.crmSyntax");
		String xml = file.getText();
		toggleForm();
		assertTrue(xml.startsWith("<cib"), xml);
		try {
			int at = file.getText().indexOf("username=apc");
			assertTrue(at > 0, file.getText());
			int keyword = file.getText().indexOf("primitive ");
			Workbench.await(() -> Optional.ofNullable(file.getStyleRangeAtOffset(keyword))
					.filter(style -> style.fontStyle == SWT.BOLD).isPresent(), "crm's keywords do not stand out");
			file.replaceTextRange(at, "username=apc".length(), "username=power");
			NativeEditingTest.whenShown("native.ok", ok -> NativeEditingTest.press((Button) ok));
			Clicks.press("native.apply");
			Workbench.await(() -> editor.document().get().contains("login power"), "the design has not changed");
		} finally {
			editor.drafts().discardAll();
		}
	}

	@Test
	void theTreeWidensForALongLabel() throws Exception {
		DesignEditor editor = Workbench.open(Workbench.design("long-label",
				Workbench.tutorialText().replace("primary_n01", "primary_n01" + "_and_more".repeat(5))));
		Workbench.shownBeside(editor);
		editor.setActivePage("org.clusterwright.ui.page.services");
		SashForm split = (SashForm) Stream.<Control>iterate(Workbench.find(Tree.class, "services.outline"),
				Control::getParent).filter(SashForm.class::isInstance).findFirst().orElseThrow();
		Workbench.await(() -> split.getWeights()[0] > 0.8 * split.getWeights()[1], "the tree stays narrow");
	}

	@Test
	void aKeyOpensTheMenuOfTheGridAtTheSelectedRow() {
		Shell shell = new Shell(Workbench.window().getShell());
		try {
			shell.setLayout(new GridLayout());
			new ResourceTree(shell, () -> { });
			Tree grid = Workbench.all(Tree.class, shell).getFirst();
			TreeItem row = new TreeItem(grid, SWT.NONE);
			grid.setSelection(row);
			shell.setBounds(100, 100, 400, 300);
			shell.layout();
			Event key = new Event();
			key.detail = SWT.MENU_KEYBOARD;
			grid.notifyListeners(SWT.MenuDetect, key);
			assertEquals(row.getBounds().y + row.getBounds().height, grid.toControl(key.x, key.y).y);
		} finally {
			shell.dispose();
		}
	}

	private static void toggleForm() {
		((ActionContributionItem) Workbench.find(ToolBar.class, "generated.fileTools").getItem(0).getData()).getAction()
				.run();
	}
}
