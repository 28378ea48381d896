package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.core.output.trace.GeneratedLines;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.preview.GeneratedPane;
import org.eclipse.core.runtime.preferences.InstanceScope;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.ToolBar;
import org.eclipse.swt.widgets.ToolItem;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeColumn;
import org.eclipse.swt.widgets.TreeItem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The generated files are beside a form while they have lines from its selection, or the user wants them there. */
class PaneRoomTest {
	private DesignEditor editor;
	private GeneratedPane pane;

	@BeforeEach
	void forgetTheSplit() {
		InstanceScope.INSTANCE.getNode("org.clusterwright.ui").remove("beside");
	}

	@AfterEach
	void close() {
		editor.drafts().discardAll();
		Workbench.closeEditors();
	}

	private void open(String text) {
		editor = assertDoesNotThrow(() -> FormWalk.open(text));
		pane = Workbench.shownBeside(editor);
	}

	private void openAtPartition() {
		open(Workbench.tutorialText());
		FormWalk.show(editor, "storage");
		click("sda5");
		Workbench.await(() -> shownPath().endsWith("partition-sda.sh"), this::shownPath);
	}

	private String shownPath() {
		return pane.chosen().orElseThrow().path();
	}

	private static void click(String row) {
		select(row, SWT.MouseDown, 0);
	}

	private static void select(String row, int input, int key) {
		TreeItem disks = Clicks.item("storage.outline", "Disks");
		Event event = new Event();
		event.keyCode = key;
		disks.getParent().notifyListeners(input, event);
		Clicks.select(row.equals("Disks") ? disks : Clicks.item("storage.outline", "Disks", "sda", row));
	}

	private void assertStays(String why) {
		assertFalse(Workbench.holdsWithin(400, () -> !editor.isBesideOpen()), why);
	}

	@Test
	void aFormWithoutLinesGetsTheRoomButNotInPassing() {
		openAtPartition();
		Tree tree = Workbench.find(Tree.class, "storage.outline");
		int width = tree.getSize().x;
		select("Disks", SWT.KeyDown, SWT.ARROW_UP);
		assertTrue(editor.isBesideOpen(), "it went while the user stepped through the tree");
		Workbench.await(() -> !editor.isBesideOpen(), "a heading keeps the files");
		assertEquals(width, tree.getSize().x, 4, "the tree has moved");
		editor.setActiveEditor(editor.source());
		assertTrue(editor.isBesideOpen(), "the source has lost the files");
		FormWalk.show(editor, "storage");
		assertFalse(editor.isBesideOpen());
		click("sda6");
		Workbench.await(editor::isBesideOpen, "the files do not come back");
	}

	@Test
	void anElementThatIsOpenedFromElsewhereLeavesNoFileOfTheLastOne() throws Exception {
		String text = Files.readString(Path.of(Workbench.ROOT, "examples/postgresql.cluster"))
				.replaceFirst("(?m)^ *fence-device ", "switch spare\n$0");
		open(text);
		FormWalk.show(editor, "network").notifyListeners(SWT.MouseDown, new Event());
		editor.showForm(new Lines(text).place(text.indexOf("start pgsql"), 0));
		Workbench.await(() -> shownPath().endsWith("cib.xml"), this::shownPath);
		editor.showForm(new Lines(text).place(text.indexOf("switch spare"), 0));
		Workbench.await(() -> !editor.isBesideOpen(), "a switch keeps a file");
	}

	@Test
	void aPaneThatWasAskedForStays() {
		openAtPartition();
		click("Disks");
		Workbench.await(() -> !editor.isBesideOpen(), "a heading keeps the files");
		editor.toggleBeside();
		click("sda5");
		click("Disks");
		assertStays("the pane that was asked for went");
		Link why = Workbench.find(Link.class, "generated.why");
		Workbench.await(() -> why.getText().startsWith("No generated file"), why::getText);
	}

	@Test
	void aDraftStays() {
		openAtPartition();
		pane.viewer().getTextWidget().replaceTextRange(0, 0, "# mine\n");
		click("Disks");
		assertStays("the draft is out of sight");
		FormWalk.show(editor, "drbd");
		Idle.await();
		assertTrue(pane.viewer().getTextWidget().getText().startsWith("# mine\n"));
	}

	@Test
	void aPickedFileStaysUntilThePaneIsToFollowAgain() {
		openAtPartition();
		Clicks.press("generated.chooser");
		Text filter = Workbench.find(Text.class, "generated.filter");
		filter.setText("node01 ifcfg-vbr2");
		Event enter = new Event();
		enter.detail = SWT.TRAVERSE_RETURN;
		filter.notifyListeners(SWT.Traverse, enter);
		click("Disks");
		assertStays("the picked file went");
		click("sda6");
		Idle.await();
		assertTrue(shownPath().endsWith("ifcfg-vbr2"), shownPath());
		ToolItem follow = Stream.of(Workbench.find(ToolBar.class, "generated.fileTools").getItems())
				.filter(item -> item.getToolTipText().startsWith("Follow")).findFirst().orElseThrow();
		assertFalse(follow.getSelection());
		follow.setSelection(true);
		follow.notifyListeners(SWT.Selection, new Event());
		Workbench.await(() -> shownPath().endsWith("partition-sda.sh"), this::shownPath);
	}

	@Test
	void eachFormHasItsOwnFileOrNoneAndWholeTables() throws Exception {
		walk(Workbench.tutorialText());
		walk(Files.readString(Path.of(Workbench.ROOT, "examples/postgresql.cluster")));
	}

	private void walk(String text) throws Exception {
		List<String> faults = new ArrayList<>();
		FormWalk.with(1280, 720, 1, () -> {
			open(text);
			for (String page : FormWalk.PAGES.subList(1, FormWalk.PAGES.size())) {
				Composite form = FormWalk.show(editor, page);
				FormWalk.eachSelection(form, row -> {
					Workbench.await(this::showsTheSelection, () -> page + row + " has " + shownPath());
					Workbench.settle();
					Workbench.all(Tree.class, form).stream().filter(FormWalk::isShown).filter(PaneRoomTest::isCut)
							.forEach(table -> faults.add(page + " " + row + ": " + describe(table)));
				});
			}
		});
		assertEquals(List.of(), faults, "cut off");
	}

	private boolean showsTheSelection() {
		GeneratedPane.Shown shown = pane.shown().orElseThrow();
		GeneratedLines made = editor.selectedRegion().orElseThrow().element()
				.map(region -> shown.snapshot().trace().orElseThrow().made(region.getOffset(), region.getLength()))
				.orElse(GeneratedLines.NOTHING);
		return editor.isBesideOpen() ? !made.lines(shown.file()).isEmpty() : made.isEmpty();
	}

	private static String describe(Tree tree) {
		return Stream.of(tree.getColumns()).map(column -> column.getText() + " " + column.getWidth()).toList() + " in "
				+ tree.getParent().getSize().x;
	}

	private static boolean isCut(Tree tree) {
		return Stream.of(tree.getColumns()).mapToInt(TreeColumn::getWidth).sum() > tree.getParent().getSize().x;
	}
}
