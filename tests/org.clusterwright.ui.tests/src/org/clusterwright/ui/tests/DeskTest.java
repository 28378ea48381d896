package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.session.DocumentEdit;
import org.clusterwright.core.help.Guide;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.Preferences;
import org.clusterwright.ui.browse.DesignsView;
import org.clusterwright.ui.diagram.PicturePage;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.generate.ReadyDesign;
import org.clusterwright.ui.preview.GeneratedPane;
import org.clusterwright.ui.problems.DesignBuilder;
import org.clusterwright.ui.start.TourView;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.IMarker;
import org.eclipse.core.resources.IResource;
import org.eclipse.core.resources.IncrementalProjectBuilder;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.NullProgressMonitor;
import org.eclipse.jface.dialogs.TitleAreaDialog;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeItem;
import org.eclipse.ui.IWorkbenchCommandConstants;
import org.eclipse.ui.commands.ICommandService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Getting around: the Designs tree, search, Back, several rows at once, preferences and the tour. */
class DeskTest {
	private static final String TEXT = """
			cluster one version 1 {
				host backup 192.0.2.9
				node a
			}
			""";

	private DesignEditor editor;
	private IFile file;

	@AfterEach
	void restore() throws CoreException {
		List.of(Preferences.FORMAT_ON_SAVE, Preferences.HIDDEN_NOTES).forEach(Preferences.node()::remove);
		Workbench.page().hideView(Workbench.page().findView(TourView.ID));
		Workbench.closeEditors();
		if (file != null) {
			file.getProject().delete(true, true, null);
		}
	}

	private void open(String text) throws CoreException {
		Workbench.closeEditors();
		file = Workbench.design("desk", text);
		editor = Workbench.open(file);
	}

	private void replace(String old, String with) {
		DocumentEdit.show(editor.document(), editor.document().get().replace(old, with));
	}

	private void awaitCheck() {
		assertTrue(Workbench.until(() -> editor.session().flatMap(s -> s.current().filter(s::isUpToDate)).isPresent()));
	}

	private String selection() {
		return editor.source().viewer().getTextWidget().getSelectionText();
	}

	private boolean hasMarker(int severity) {
		try {
			return Stream.of(file.findMarkers(DesignBuilder.MARKER, true, IResource.DEPTH_ZERO)).anyMatch(m -> m.getAttribute(IMarker.SEVERITY, -1) == severity);
		} catch (CoreException e) {
			throw new AssertionError(e);
		}
	}

	private static Optional<TreeItem> row(TreeItem[] rows, String text) {
		return Stream.of(rows).flatMap(r -> r.getText().equals(text) ? Stream.of(r) : row(r.getItems(), text).stream()).findFirst();
	}

	@Test
	void theTreeFollowsTheTextAndBackReturnsFromIt() throws Exception {
		open(TEXT);
		Workbench.page().showView(DesignsView.ID);
		replace("node a", "node renamed");
		Tree tree = Workbench.find(Tree.class, "designs.tree");
		assertTrue(Workbench.until(() -> row(tree.getItems(), "renamed").isPresent()));
		editor.source().viewer().setSelectedRange(TEXT.indexOf("backup"), "backup".length());
		Workbench.settle();
		Event enter = new Event();
		enter.item = row(tree.getItems(), "renamed").orElseThrow();
		tree.setSelection((TreeItem) enter.item);
		tree.notifyListeners(SWT.DefaultSelection, enter);
		assertTrue(Workbench.until(() -> selection().contains("renamed")), this::selection);
		Workbench.settle();
		Clicks.run(IWorkbenchCommandConstants.NAVIGATE_BACKWARD_HISTORY);
		assertEquals("backup", selection());
	}

	@Test
	void theMenuOfTheNodesAddsOne() throws Exception {
		open(Workbench.tutorialText());
		Workbench.page().showView(DesignsView.ID);
		Tree tree = Workbench.find(Tree.class, "designs.tree");
		assertTrue(Workbench.until(() -> row(tree.getItems(), "Nodes").isPresent()));
		tree.setSelection(row(tree.getItems(), "Nodes").orElseThrow());
		tree.getMenu().notifyListeners(SWT.Show, new Event());
		Clicks.dialogs(Clicks.button("Add"));
		Stream.of(tree.getMenu().getItems()).filter(item -> item.getText().startsWith("Add &Node")).findFirst()
				.orElseThrow().notifyListeners(SWT.Selection, new Event());
		assertTrue(Workbench.until(() -> editor.document().get().contains("node an-node03")));
		assertEquals(FormArea.NETWORK, editor.formPage().orElseThrow().area());
	}

	@Test
	void searchLeadsToAGeneratedLine() throws Exception {
		open(TEXT);
		Clicks.dialogs(Clicks.type("127.0.0.1"), Clicks.button("Go to Line"));
		Clicks.run("org.clusterwright.ui.search");
		GeneratedPane pane = Workbench.shownBeside(editor);
		assertEquals(new FileRef("a", "/etc/hosts"), pane.chosen().orElseThrow());
		assertEquals("127.0.0.1", pane.viewer().getTextWidget().getSelectionText());
	}

	@Test
	void problemsOfDiscardedTextGoAway() throws Exception {
		open(TEXT);
		replace("node a", "bridge\n    node a");
		assertTrue(Workbench.until(() -> hasMarker(IMarker.SEVERITY_ERROR)));
		Workbench.closeEditors();
		assertTrue(Workbench.until(() -> !hasMarker(IMarker.SEVERITY_ERROR)));
	}

	@Test
	void aProblemOfAnyLengthIsListed() throws Exception {
		file = Workbench.design("desk", "a".repeat(70_000));
		Workbench.inBackground(() -> {
			file.getProject().build(IncrementalProjectBuilder.FULL_BUILD, null);
			return null;
		});
		assertTrue(hasMarker(IMarker.SEVERITY_ERROR));
	}

	@Test
	void generatingWaitsForTheCheck() throws Exception {
		open(TEXT);
		replace("node a", "node late");
		assertEquals("late", ReadyDesign.orSay(editor, Workbench.window().getShell(), "Generate").orElseThrow().plan().trees().getFirst().name());
	}

	@Test
	void savingFormatsOnlyWhenAskedTo() throws Exception {
		open(TEXT);
		replace("    node a", "node b");
		editor.doSave(new NullProgressMonitor());
		assertEquals(TEXT.replace("    node a", "node b"), file.readString());
		Preferences.node().putBoolean(Preferences.FORMAT_ON_SAVE, true);
		replace("node b", "node a");
		editor.doSave(new NullProgressMonitor());
		assertEquals(TEXT, file.readString());
	}

	@Test
	void onlyNotesCanBeHidden() {
		Preferences.node().put(Preferences.HIDDEN_NOTES, Code.TOKEN_DEFAULT.id());
		assertFalse(Preferences.shows(new Finding(Code.TOKEN_DEFAULT, Severity.INFO, Place.START, List.of())));
		assertTrue(Preferences.shows(new Finding(Code.POST_JOIN_DELAY, Severity.INFO, Place.START, List.of())));
		Preferences.node().put(Preferences.HIDDEN_NOTES, Preferences.ALL);
		assertTrue(Preferences.shows(new Finding(Code.TOKEN_DEFAULT, Severity.WARNING, Place.START, List.of())));
	}

	@Test
	void severalRowsChangeInOneStepAndABadValueSaysWhy() throws Exception {
		String guests = TEXT.replace("node a", "node a\n    guest g1 { cpus 1 }\n    guest g2 { cpus 2 }\n    guest g3 { cpus 3 }");
		open(guests);
		editor.setActivePage("org.clusterwright.ui.page.services");
		Clicks.select("services.outline", "Guests");
		Tree table = Workbench.find(Tree.class, "services.guests");
		table.setSelection(new TreeItem[] { table.getItem(0), table.getItem(2) });
		Event click = new Event();
		click.item = table.getItem(2);
		table.notifyListeners(SWT.Selection, click);
		// The dialog complains before OK is pressed.
		Clicks.dialogs(Clicks.fill("rows." + FormMessages.services_columnCpus, "many"),
				shells -> shells.stream().anyMatch(shell -> shell.getData() instanceof TitleAreaDialog dialog
						&& dialog.getErrorMessage() != null), shells -> {
			Optional<Text> cpus = Workbench.look(Text.class, "rows." + FormMessages.services_columnCpus);
			cpus.ifPresent(field -> field.setText("8"));
			return cpus.isPresent();
		}, Clicks.button("OK"));
		Clicks.press("services.guests.edit-rows");
		assertEquals(guests.replaceAll("cpus [13]", "cpus 8"), editor.document().get());
		editor.undo();
		assertEquals(guests, editor.document().get());
		awaitCheck();
		// A single row also shows its first column, and a cleared field removes the value.
		table.setSelection(table.getItem(0));
		table.notifyListeners(SWT.Selection, new Event());
		Clicks.dialogs(shells -> {
			Workbench.look(Text.class, "rows." + FormMessages.services_columnCpus).ifPresent(field -> field.setText(""));
			return Workbench.look(Text.class, "rows." + FormMessages.forms_columnName).isPresent();
		}, Clicks.button("OK"));
		Clicks.press("services.guests.edit-rows");
		assertTrue(Workbench.until(() -> !editor.document().get().contains("cpus 1")), editor.document().get());
		awaitCheck();
		Composite tabs = editor.formPage().orElseThrow().getPartControl().getParent();
		int height = tabs.getSize().y;
		Clicks.select("services.outline", "Guests", "g1");
		Clicks.enter("services.memory", "plenty");
		assertTrue(Workbench.until(() -> Workbench.look(Label.class, "refusal.reason").filter(l -> l.getText().contains("plenty")).isPresent()));
		assertEquals(height, tabs.getSize().y, "the tabs stay where they are");
		problemLeadsToItsField();
	}

	private void problemLeadsToItsField() {
		editor.document().set(TEXT.replace("node a", "node a\n    service s { start fs data { device /dev/sdb1 } }"));
		editor.setActivePage("org.clusterwright.ui.page.overview");
		Supplier<Optional<Finding>> missing = () -> editor.forms().state()
				.flatMap(state -> state.findings().all().stream().filter(problem -> problem.code() == Code.RESOURCE_INCOMPLETE).findFirst());
		Workbench.await(() -> missing.get().isPresent(), "the mount point is not reported as missing");
		editor.showProblem(missing.get().orElseThrow());
		assertEquals(FormArea.SERVICES, editor.formPage().orElseThrow().area());
		Workbench.await(Workbench.find(Text.class, "services.value-mountpoint")::isFocusControl, "another field");
	}

	@Test
	void theFilesGiveWayInANarrowEditorUnlessAskedFor() throws Exception {
		open(TEXT);
		assertTrue(Workbench.until(editor::isBesideOpen));
		Composite whole = Workbench.find(SashForm.class, "beside.split").getParent();
		Point size = whole.getSize();
		whole.setSize(400, size.y);
		assertFalse(editor.isBesideOpen());
		whole.setSize(size);
		assertTrue(editor.isBesideOpen());
		whole.setSize(400, size.y);
		editor.toggleBeside();
		assertTrue(editor.isBesideOpen() && Workbench.pane(editor).control().getVisible());
	}

	@Test
	void theFilesComeBackAfterTheDiagram() throws Exception {
		open(TEXT);
		assertTrue(Workbench.until(editor::isBesideOpen));
		SashForm split = Workbench.find(SashForm.class, "beside.split");
		split.getParent().setSize(new PixelConverter(split).convertWidthInCharsToPixels(140), split.getSize().y);
		editor.setActivePage(PicturePage.ID);
		assertFalse(editor.isBesideOpen());
		editor.setActiveEditor(editor.source());
		assertTrue(split.getClientArea().contains(Workbench.pane(editor).control().getLocation()));
	}

	@Test
	void theTourFindsItsPlacesInTheExample() throws Exception {
		Clicks.run("org.clusterwright.ui.startTour");
		editor = (DesignEditor) Workbench.page().getActiveEditor();
		file = editor.file().orElseThrow();
		awaitCheck();
		for (String selected : List.of("sn", "10.10.0.0/16", "bond1")) {
			Clicks.press("tour.next");
			assertEquals(selected, selection());
		}
		assertEquals("/etc/hosts", Workbench.pane(editor).chosen().orElseThrow().path());
		Guide.tour().steps().stream().flatMap(step -> step.actions().stream()).map(action -> action.target().split(":", 2)).forEach(target -> {
			if (target[0].equals("page")) {
				assertNotNull(editor.findPage(target[1]), target[1]);
			} else if (target[0].equals("command")) {
				assertTrue(Workbench.window().getService(ICommandService.class).getCommand(target[1]).isDefined(), target[1]);
			}
		});
	}
}
