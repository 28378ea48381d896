package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

import org.clusterwright.apply.backup.BackupFile;
import org.clusterwright.apply.offline.Baseline;
import org.clusterwright.apply.state.Backup;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.remote.ui.changes.Changes;
import org.clusterwright.remote.ui.changes.ChangesView;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.Place;
import org.clusterwright.ui.WrappedCells;
import org.clusterwright.ui.design.Baselines;
import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.CTabFolder;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.swt.widgets.Text;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Changes view with the real planner, on nodes that only answer. */
class ChangesViewTest {
	private static final String PLAN = "org.clusterwright.remote.ui.planChanges";
	private static final String LOAD = "cman_tool version -r";

	private final ScriptedNodes nodes = new ScriptedNodes();
	private DesignEditor editor;
	private String changed;

	@AfterEach
	void close() throws Exception {
		Workbench.page().hideView(Workbench.page().findView(ChangesView.ID));
		Workbench.forgetDesign();
	}

	@Test
	void aPlanIsAppliedOnlyAtItsPlaceWhileItIsCurrentAndAfterConfirming() throws Exception {
		planChangeOfGuest("changes-apply");
		assertEquals(List.of("1. Load version 9 of cluster.conf", "reload"), row("changes.steps"));
		assertTrue(text("changes.diff").matches("(?s).*\n\\+[^\n]*vm1[^\n]*relocate.*"), text("changes.diff"));
		Table lines = Workbench.find(Table.class, "changes.lines");
		lines.setSelection(lines.getItemCount() - 1);
		lines.notifyListeners(SWT.DefaultSelection, new Event());
		int cursor = editor.selectedRegion().orElseThrow().caret();
		assertEquals(editor.document().getLineOfOffset(changed.indexOf("vm vm1")),
				editor.document().getLineOfOffset(cursor));

		editor.document().replace(0, 0, "\n");
		await("changes.plan.summary", "Out of date");
		assertFalse(button("changes.apply").isEnabled());
		editor.document().replace(0, 1, "");
		Workbench.await(() -> button("changes.apply").isEnabled(), "the plan stays out of date");

		LiveCluster site = LiveClusters.of(editor).orElseThrow();
		LiveClusters.show(Workbench.window(), LiveClusters.at(site, Place.PRACTICE));
		assertFalse(button("changes.apply").isEnabled());
		assertEquals(0, Workbench.find(Table.class, "changes.steps").getItemCount());
		LiveClusters.show(Workbench.window(), site);

		List<Boolean> isApplyLast = new ArrayList<>();
		Clicks.dialogs(_ -> Workbench.look(Button.class, "changes.confirm.apply").map(apply -> isApplyLast
				.add(List.of(apply.getParent().getChildren()).getLast() == apply)).isPresent(),
				Clicks.button("Cancel"));
		press("changes.apply");
		Idle.await();
		assertEquals(List.of(true), isApplyLast, "also where Cancel is the default");
		assertEquals(List.of(), nodes.scripts);

		nodes.react(script -> {
			if (script.contains(LOAD)) {
				nodes.have(changed);
			}
			return 0;
		});
		List<String> dialogs = Clicks.dialogs(Clicks.button("Apply to SITE"));
		press("changes.apply");
		await("changes.progress.summary", "Done.");
		assertEquals(List.of("Apply to SITE an-clusterA?"), dialogs);
		assertEquals("done", row("changes.progress.steps").get(1));
		assertTrue(text("changes.log").contains("installing /etc/cluster/cluster.conf"), text("changes.log"));
		assertEquals(List.of(new Baseline("the last apply", changed)), Baselines.of(editor, "as opened").get());
		editor.document().replace(0, 0, "\n");
		await("changes.progress.summary", "The design has changed since.");
		assertTrue(button("changes.planAgain").isVisible());
		editor.document().replace(0, 1, "");
		assertHistoryListsWhatItCounts();
	}

	private void assertHistoryListsWhatItCounts() {
		nodes.entry = new JournalEntry(JournalEntry.FORMAT_VERSION, 1, "root@desk", "", "", JournalEntry.DONE, 9, 0, "",
				"Add node n3; and 2 more changes", List.of(), "",
				List.of("add node n3", "change node n1", "unset quorum"), List.of(), "", List.of(), "").json();
		CTabFolder tabs = Workbench.find(CTabFolder.class, "changes.tabs");
		tabs.setSelection(tabs.getItemCount() - 1);
		tabs.notifyListeners(SWT.Selection, new Event());
		press("changes.refresh");
		await("changes.history.detail", "and 2 more changes\n\u2022 change node n1\n\u2022 unset quorum\n");
		assertEquals(SWT.NONE, Workbench.find(Table.class, "changes.history.entries").getScrollbarsMode());
	}

	@Test
	void aLockIsBrokenAFailureIsExplainedAndASecondCancelInterrupts() throws Exception {
		nodes.more.put("lock", "0a1b2c3d\nroot@desk\n2026-01-01T00:00:00Z\n1767225660\n");
		planChangeOfGuest("changes-failure");
		await("changes.plan.summary", "root@desk has held the lock");
		assertFalse(button("changes.apply").isEnabled());
		nodes.react(script -> {
			if (script.contains("0a1b2c3d")) {
				nodes.more.clear();
			}
			return script.contains(LOAD) ? 1 : 0;
		});
		Clicks.dialogs(Clicks.button("Break Lock"));
		press("changes.breakLock");

		Clicks.dialogs(Clicks.button("Apply to SITE"));
		press("changes.apply");
		await("changes.progress.summary", "no space left");
		await("changes.progress.summary", "0 of 1 steps are done. Plan again");
		assertEquals("failed", row("changes.progress.steps").get(1));

		CountDownLatch reached = new CountDownLatch(1);
		nodes.react(script -> {
			if (script.contains(LOAD)) {
				reached.countDown();
				new CountDownLatch(1).await();
			}
			return 0;
		});
		press("changes.planAgain");
		Clicks.dialogs(Clicks.button("Apply to SITE"));
		press("changes.apply");
		Workbench.await(() -> reached.getCount() == 0, "the step does not start");
		press("changes.cancel");
		Idle.await();
		await("changes.progress.summary", "Stopping after this step");
		assertEquals("running", row("changes.progress.steps").get(1));
		press("changes.cancel");
		await("changes.progress.summary", "The apply was canceled.");
		assertEquals("canceled", row("changes.progress.steps").get(1));
	}

	@Test
	void aBuildNeedsItsSecretsAndTheClustersName() throws Exception {
		String text = Files.readString(Path.of(Workbench.ROOT, "examples/apache.cluster"))
				.replace("secret pdu", "secret bmc").replace("stable-name data  ", "");
		nodes.beBlank(text);
		plan("changes-build", text);
		await("changes.plan.summary", "Apply will ask for the secret bmc.");
		List<Boolean> enabled = new ArrayList<>();
		List<String> dialogs = Clicks.dialogs(Clicks.type("hunter2"), Clicks.button("OK"), _ -> {
			Optional<Text> name = Workbench.look(Text.class, "changes.confirm.name");
			name.ifPresent(field -> Stream.of("", "ha-apach", "ha-apache").forEach(typed -> {
				field.setText(typed);
				enabled.add(button("changes.confirm.apply").isEnabled());
			}));
			return name.isPresent();
		}, Clicks.button("Cancel"));
		press("changes.apply");
		Workbench.await(() -> dialogs.size() == 4, dialogs::toString);
		Idle.await();
		assertEquals(List.of(false, false, true), enabled);
		await("changes.plan.summary", "the value that you typed for bmc");
		assertEquals(List.of(), nodes.scripts);
	}

	@Test
	void aPlanTakesItsPackagesFromACollectedFolderUntilThatIsCleared(@TempDir Path temp) throws Exception {
		ExportPages.mirror(temp);
		nodes.beBlank(ExportPages.DESIGN);
		plan("changes-folder", ExportPages.DESIGN);
		await("changes.plan.summary", "Apply will ask for the secret");
		assertFalse(stepTitles().contains("Copy the collected files"));
		chooseFolder(temp.resolve("mirror").toString());
		await("changes.plan.summary", "come from " + temp.resolve("mirror"));
		assertTrue(stepTitles().contains("Copy the collected files"), stepTitles());
		Workbench.picture("changes-folder");
		chooseFolder("");
		await("changes.plan.summary", "Apply will ask for the secret");
		assertFalse(stepTitles().contains("Copy the collected files"));
	}

	@Test
	void aBackupNeedsItsPassphraseTwiceAndSaysWhyItFails(@TempDir Path temp) throws Exception {
		nodes.beBlank(ExportPages.DESIGN);
		plan("changes-backup", ExportPages.DESIGN);
		await("changes.plan.summary", "Apply will ask for the secret");
		List<String> dialogs = Clicks.dialogs(Clicks.fill("backup.file", temp + "/saved"),
				Clicks.fill("backup.passphrase", "words"), Clicks.button("OK"), _ -> {
					Workbench.picture("changes-backup");
					return true;
				}, Clicks.fill("backup.repeat", "words"), Clicks.button("OK"),
				shells -> shells.stream().anyMatch(shell -> Stream.of(shell.getChildren()).anyMatch(
						child -> child instanceof Label label && label.getText().contains("is not set up"))),
				Clicks.button("OK"));
		Clicks.run("org.clusterwright.remote.ui.backup");
		Workbench.await(() -> dialogs.size() == 8, dialogs::toString);
		assertFalse(Files.exists(temp.resolve("saved")));
	}

	@Test
	void aRestoreIsPlannedFromItsBackupAlsoTheSecondTime(@TempDir Path temp) throws Exception {
		String text = ExportPages.DESIGN;
		SortedMap<String, Backup.NodeFiles> none = new TreeMap<>(
				Map.of("any", new Backup.NodeFiles(List.of(), new byte[0])));
		String name = text.replaceFirst("(?s).*?cluster (\\S+).*", "$1");
		BackupFile.write(new Backup(name, "2027-01-09T12:00:00Z", text, Map.of(), "", List.of(), none, none,
				new TreeMap<>()), temp.resolve("saved"), "words");
		nodes.beBlank(text);
		plan("changes-restore", text);
		await("changes.plan.summary", "Apply will ask for the secret");
		Clicks.dialogs(Clicks.fill("backup.file", temp + "/saved"), Clicks.fill("backup.passphrase", "words"),
				Clicks.button("OK"));
		Clicks.run("org.clusterwright.remote.ui.restore");
		String heading = "Restores the backup of " + name + " from 2027-01-09T12:00:00Z";
		await("changes.plan.summary", heading);
		assertTrue(stepTitles().contains("End the restore"), stepTitles());
		Workbench.picture("changes-restore");

		ExportPages.mirror(temp);
		editor.document().replace(0, 0, "\n");
		chooseFolder(temp.resolve("mirror").toString());
		await("changes.plan.summary", "come from " + temp.resolve("mirror"));
		assertTrue(text("changes.plan.summary").contains(heading), text("changes.plan.summary"));
	}

	private static void chooseFolder(String path) {
		DialogWait.when("the folder", () -> Workbench.look(Text.class, "changes.folder"), field -> {
			field.setText(path);
			field.getShell().getDefaultButton().notifyListeners(SWT.Selection, new Event());
		});
		press("changes.packages");
	}

	private static String stepTitles() {
		return Stream.of(Workbench.find(Table.class, "changes.steps").getItems())
				.map(item -> WrappedCells.text(item, 0)).toList().toString();
	}

	@Test
	void theCibsDifferenceIsCrmTextUnlessXmlIsAskedFor() throws Exception {
		String text = Files.readString(Path.of(Workbench.ROOT, "examples/apache.cluster"))
				.replace("stable-name data  ", "");
		nodes.beBlank(text);
		plan("changes-crm", text);
		await("changes.plan.summary", "Apply will ask for the secret");
		Table steps = Workbench.find(Table.class, "changes.steps");
		for (int i = 0; i < steps.getItemCount() && !text("changes.diff").contains("IPaddr2"); i++) {
			steps.setSelection(i);
			steps.notifyListeners(SWT.Selection, new Event());
		}
		assertTrue(text("changes.diff").contains("\n+    params ip=192.168.10.50\n"), text("changes.diff"));
		Idle.await();
		Workbench.picture("changes-crm");
		button("changes.xml").setSelection(true);
		press("changes.xml");
		assertTrue(text("changes.diff").contains("\n+<primitive "), text("changes.diff"));
	}

	@Test
	void theConfirmationListsEveryChange() throws Exception {
		String before = Workbench.tutorialText();
		nodes.have(before);
		plan("changes-many", before.replace("version 8 {", "version 9 {").replace("recovery restart",
				"recovery relocate"));
		List<String> shown = new ArrayList<>();
		Clicks.dialogs(_ -> Workbench.look(StyledText.class, "changes.confirm.details")
				.map(details -> shown.add(details.getText())).isPresent(), Clicks.button("Cancel"));
		press("changes.apply");
		Idle.await();
		for (String guest : List.of("vm1", "vm2", "vm3", "vm4")) {
			assertTrue(shown.getFirst().lines().anyMatch(line ->
					line.matches("\u2022 .*" + guest + ": recovery restart \u2192 relocate")),
					shown::toString);
		}
	}

	@Test
	void noButtonIsCutOffInANarrowView() throws Exception {
		planChangeOfGuest("changes-narrow");
		Workbench.settle();
		Composite content = Workbench.find(Composite.class, "changes.tabs").getParent();
		for (int width : List.of(button("changes.rehearse").getSize().x * 2, 300, 900)) {
			content.setSize(width, content.getSize().y);
			int tabs = Workbench.find(Composite.class, "changes.tabs").getLocation().y;
			for (String id : List.of("changes.plan", "changes.secrets", "changes.rehearse", "changes.apply")) {
				Rectangle bounds = content.getDisplay().map(button(id).getParent(), content, button(id).getBounds());
				assertTrue(bounds.x >= 0 && bounds.x + bounds.width <= width && bounds.y + bounds.height <= tabs,
						id + " is at " + bounds + " in a width of " + width);
			}
		}
	}

	private void planChangeOfGuest(String project) throws Exception {
		String before = Workbench.tutorialText();
		changed = before.replace("version 8 {", "version 9 {").replace("vm1 in primary_n01 { recovery restart",
				"vm1 in primary_n01 { recovery relocate");
		nodes.have(before);
		plan(project, changed);
		await("changes.plan.summary", "interrupts no service");
	}

	private void plan(String project, String text) throws Exception {
		editor = Workbench.open(Workbench.design(project, text));
		Changes.of(LiveClusters.of(editor).orElseThrow()).use(nodes);
		Clicks.run(PLAN);
	}

	private static Button button(String id) {
		return Workbench.find(Button.class, id);
	}

	private static void press(String id) {
		Workbench.await(() -> button(id).isEnabled() && button(id).isVisible(), id + " cannot be pressed");
		button(id).notifyListeners(SWT.Selection, new Event());
	}

	private static String text(String id) {
		return Workbench.find(StyledText.class, id).getText();
	}

	private static void await(String id, String passage) {
		Workbench.await(() -> text(id).contains(passage), () -> text(id));
	}

	private static List<String> row(String id) {
		TableItem first = Workbench.find(Table.class, id).getItem(0);
		return List.of(WrappedCells.text(first, 0), WrappedCells.text(first, 1));
	}
}
