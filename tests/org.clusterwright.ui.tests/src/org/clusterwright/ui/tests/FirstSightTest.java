package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.ui.diagram.PicturePage;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.preview.GeneratedPane;
import org.clusterwright.ui.problems.DesignBuilder;
import org.eclipse.core.resources.IMarker;
import org.eclipse.jface.text.Region;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.ui.IPageLayout;
import org.eclipse.ui.forms.widgets.Section;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the editor shows without being asked. */
class FirstSightTest {
	@AfterEach
	void closeDesign() {
		Workbench.closeEditors();
		Workbench.page().hideView(Workbench.page().findViewReference(IPageLayout.ID_PROBLEM_VIEW));
	}

	@Test
	void aSmallWindowHasTheCommonThingsInSight() throws Exception {
		FormWalk.with(1280, 800, 1, () -> {
			DesignEditor editor = assertDoesNotThrow(() -> FormWalk.open(Workbench.tutorialText()));
			Workbench.shownBeside(editor);
			for (String id : List.of("overview.next", "storage.partitions", "drbd.port", "fencing.value-passwd")) {
				Composite form = FormWalk.show(editor, id.substring(0, id.indexOf('.')));
				Idle.await();
				assertTrue(editor.isBesideOpen());
				assertTrue(form.getParent().getSize().x >= 0.45 * 1280, id + " has " + form.getParent().getSize());
				Control control = Workbench.find(Control.class, id);
				int bottom = form.getDisplay().map(control.getParent(), form, control.getLocation()).y
						+ control.getSize().y;
				assertTrue(bottom <= form.getSize().y, id + " ends at " + bottom + " of " + form.getSize());
			}
			StyledText file = Workbench.pane(editor).viewer().getTextWidget();
			Workbench.await(() -> file.getClientArea().height >= 30 * file.getLineHeight(),
					() -> "the file has " + file.getSize());
			editor.setActivePage(PicturePage.ID);
			Workbench.await(() -> Pictures.look().isPresent(), "no diagram");
			Pictures.choose("NETWORK");
			Pictures.box("psu1");
			Pictures.choose("STORAGE");
			Pictures.box("DRBD r0");
			Scene scene = (Scene) Pictures.canvas().getData("org.clusterwright.scene");
			assertTrue(Pictures.canvas().getClientArea().contains(Pictures.pixel(0, 0)));
			assertTrue(Pictures.canvas().getClientArea().contains(Pictures.pixel(scene.width(), scene.height())));
		});
	}

	@Test
	void titlesAndTheGeneratedFileFollowTheSelection() throws Exception {
		DesignEditor editor = FormWalk.open(Workbench.tutorialText());
		GeneratedPane pane = Workbench.shownBeside(editor);
		Composite form = FormWalk.show(editor, "drbd");
		Clicks.select("drbd.outline", "Resources", "r1");
		form.notifyListeners(SWT.KeyDown, new Event());
		editor.selectedRegion().orElseThrow().set(new Region(editor.document().get().indexOf("resource r1"), 0));
		Workbench.await(() -> pane.chosen().orElseThrow().path().endsWith("/r1.res"), () -> "shows " + pane.chosen());
		Workbench.await(() -> Workbench.all(Section.class, form).stream()
				.anyMatch(section -> section.getText().equals("Resource options: r1")), "no title names r1");
		FileRef chosen = new FileRef("an-node02", "/etc/hosts");
		pane.select(chosen);
		editor.document().replace(0, 0, "// more\n");
		Idle.await();
		assertEquals(chosen, pane.chosen().orElseThrow());
	}

	@Test
	void theFileWithMostOfTheSelectionReplacesOneWithALittle() throws Exception {
		String text = Files.readString(
				Path.of(Workbench.ROOT, "testdata/machines/nfs.cluster"));
		DesignEditor editor = FormWalk.open(text);
		GeneratedPane pane = Workbench.shownBeside(editor);
		editor.source().viewer().getTextWidget().notifyListeners(SWT.KeyDown, new Event());
		for (List<String> pair : List.of(List.of("service files", "/cib.xml"), List.of("resource files", "/files.res"),
				List.of("network storage", "interfaces"), List.of("method bmc", "/cib.xml"),
				List.of("bond bond0", "interfaces"))) {
			editor.selectedRegion().orElseThrow().set(new Region(text.indexOf(pair.getFirst()), 0));
			Workbench.await(() -> pane.chosen().orElseThrow().path().contains(pair.getLast()),
					() -> pair + " shows " + pane.chosen());
		}
	}

	@Test
	void aLongScriptIsShownAtItsLinesWhereNoOtherFileHasAny() throws Exception {
		String text = Workbench.tutorialText();
		DesignEditor editor = FormWalk.open(text);
		GeneratedPane pane = Workbench.shownBeside(editor);
		editor.source().viewer().getTextWidget().notifyListeners(SWT.KeyDown, new Event());
		editor.selectedRegion().orElseThrow().set(new Region(text.indexOf("partition 5"), 0));
		StyledText file = pane.viewer().getTextWidget();
		Workbench.await(() -> pane.chosen().orElseThrow().path().endsWith("partition-sda.sh") && file.getTopIndex() > 0,
				() -> "shows " + pane.chosen());
	}

	@Test
	void missingMacsAreOneProblemWithOnePlace() throws Exception {
		DesignEditor editor = FormWalk.open(Workbench.tutorialText().replaceAll(" mac [0-9A-Fa-f:]{17}", ""));
		FormWalk.show(editor, "overview");
		assertEquals("Enter MAC Addresses", Workbench.find(Button.class, "overview.next").getText());
		Idle.await();
		IMarker[] markers = editor.file().orElseThrow().findMarkers(DesignBuilder.MARKER, true, 0);
		assertEquals(List.of("Export is blocked: 12 NICs need a MAC address, or a predictable name such as eno1"),
				Stream.of(markers).map(marker -> marker.getAttribute(IMarker.MESSAGE, ""))
						.filter(message -> message.contains("MAC")).toList());
		Workbench.find(Button.class, "overview.next").notifyListeners(SWT.Selection, new Event());
		Tree macs = Workbench.find(Tree.class, "network.macs");
		FormPagesTest.openedCell(macs);
		Idle.await();
		Control cell = macs.getDisplay().getFocusControl();
		assertEquals(macs, cell.getParent());
		Composite form = Workbench.find(Composite.class, "network.form");
		assertTrue(form.getClientArea().contains(macs.getDisplay().map(cell, form, 0, 0)), "out of sight");
		assertEquals(12, macs.getItemCount());

		((Text) cell).setText("52:54:00:aa:00:01");
		cell.traverse(SWT.TRAVERSE_TAB_NEXT);
		Workbench.await(() -> editor.source().viewer().getDocument().get().contains("52:54:00:aa:00:01"), "no edit");
		Idle.await();
		assertEquals("52:54:00:aa:00:01", macs.getItem(0).getText(2));
		assertEquals(macs, macs.getDisplay().getFocusControl().getParent());
	}

	@Test
	void overviewFixesAFailureInOneStep() throws Exception {
		String text = Files.readString(Path.of(Workbench.ROOT, "examples/postgresql.cluster"))
				.replace(" ring1", "");
		DesignEditor editor = FormWalk.open(text);
		FormWalk.show(editor, "overview");
		Button fix = Workbench.find(Button.class, "overview.fix");
		Clicks.dialogs(Clicks.button("Cancel"));
		fix.notifyListeners(SWT.Selection, new Event());
		Idle.await();
		assertEquals(text, editor.document().get());
		Clicks.dialogs(_ -> Workbench.look(StyledText.class, "fix.difference")
				.filter(lines -> lines.getText().contains("ring1")).isPresent(), Clicks.button("Change the Design"));
		fix.notifyListeners(SWT.Selection, new Event());
		Workbench.await(() -> !editor.document().get().equals(text), "no edit");
		assertTrue(Workbench.find(Text.class, "notice.text").getText().contains("Ctrl+Z"));
		editor.undo();
		Workbench.await(() -> editor.document().get().equals(text), "not undone");
	}

	@Test
	void aFormLeadsWithWhatIsSet() throws Exception {
		DesignEditor editor = FormWalk.open(Files.readString(Path.of(Workbench.ROOT, "examples/service.cluster")));
		FormWalk.show(editor, "services");
		Text ports = Workbench.look(Text.class, "services.service-tcp-ports").orElseThrow();
		Text ping = Workbench.look(Text.class, "services.service-ping").orElseThrow();
		assertTrue(Workbench.look(Control.class, "services.service-domain").orElseThrow().isVisible());
		assertEquals(List.of(false, false), List.of(ports.isVisible(), ping.isVisible()));

		String text = editor.document().get();
		editor.document().set(text.replace("start ip", "tcp-ports 8080  start ip"));
		Workbench.await(ports::isVisible, "a field that is set is hidden");
		editor.document().set(text);
		Workbench.await(() -> ports.getText().isEmpty(), "not reset");
		assertEquals(List.of(true, false), List.of(ports.isVisible(), ping.isVisible()));
		Clicks.showUnsetFields(ping.getParent());
		assertTrue(ping.isVisible());

		FormWalk.show(editor, "network");
		editor.document().set(text.replace(" mac 00:00:5E:00:53:01", ""));
		Idle.await();
		Clicks.select("network.outline", "Nodes", "node1", "eth0");
		assertTrue(Workbench.look(Text.class, "network.nic-mac-address").orElseThrow().isVisible());
	}

	@Test
	void theFocusComesBackWhenItsControlIsMovedOutOfTheWindow() throws Exception {
		Composite form = FormWalk.show(FormWalk.open(Workbench.tutorialText()), "overview");
		// This is how the workbench hides a perspective.
		Shell limbo = new Shell(form.getDisplay());
		try {
			Text field = new Text(form.getParent(), SWT.NONE);
			assertTrue(field.setFocus());
			Idle.await();
			field.setParent(limbo);
			assertEquals(null, form.getDisplay().getFocusControl());
			Workbench.await(Workbench.find(Text.class, "overview.name")::isFocusControl, "the keyboard is dead");
		} finally {
			limbo.dispose();
		}
	}

	@Test
	void aNoticeGoesWhenAnotherViewIsUsed() throws Exception {
		FormWalk.show(FormWalk.open(Workbench.tutorialText()), "network");
		Clicks.press("network.outline.add-psu");
		Workbench.await(() -> Workbench.look(Text.class, "notice.text").isPresent(), "no notice");
		Workbench.page().showView(IPageLayout.ID_PROBLEM_VIEW);
		assertTrue(Workbench.look(Text.class, "notice.text").isEmpty());
	}
}
