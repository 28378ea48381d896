package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeItem;
import org.eclipse.ui.forms.widgets.Section;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One thing has one form, and one Add menu asks for what it needs. */
class OutlineTest {
	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	private static String postgresql() throws IOException {
		return Files.readString(Path.of(Workbench.ROOT, "examples/postgresql.cluster"));
	}

	private static void awaitTitles(String page, String... titles) {
		Supplier<List<String>> shown = () -> Workbench.all(Section.class, Workbench.find(Control.class, page + ".form"))
				.stream().filter(Section::isVisible).map(Section::getText).toList();
		Workbench.await(() -> shown.get().equals(List.of(titles)), () -> shown.get().toString());
	}

	private static void awaitService(String... rows) {
		Supplier<List<String>> shown = () -> Stream.of(Clicks.item("services.outline", "Services", "db").getItems())
				.map(TreeItem::getText).toList();
		Workbench.await(() -> shown.get().equals(List.of(rows)), () -> shown.get().toString());
	}

	@Test
	void aVolumeIsAddedMovedAndUndone() throws Exception {
		DesignEditor editor = FormWalk.open(postgresql());
		FormWalk.show(editor, "services");
		awaitTitles("services", "Service: db", "Constraints: db");
		Clicks.dialogs(Clicks.fill("values.Size", "50G"), Clicks.fill("values.Mount point", "/var/lib/postgresql/wal"),
				Clicks.fill("values.Size of the new disk", "960GB"), Clicks.button("Add"));
		Clicks.press("services.outline.add-volume");
		String db = "volume db at /var/lib/postgresql";
		String wal = "volume wal at /var/lib/postgresql/wal";
		awaitService(db, wal, "ip 192.168.10.50/24", "pgsql postgresql");
		awaitTitles("services", "Volume: wal", "Resource: wal_fs", "Constraints: wal_fs");
		Clicks.press("services.outline.down");
		awaitService(db, "ip 192.168.10.50/24", wal, "pgsql postgresql");
		editor.undo();
		editor.undo();
		assertEquals(postgresql(), editor.document().get());
	}

	@Test
	void aGuestIsAddedAndRemovedWholeEachInOneStepOfUndo() throws Exception {
		String tutorial = Files.readString(Path.of(Workbench.ROOT, "examples/an-clusterA.cluster"));
		DesignEditor editor = FormWalk.open(tutorial);
		FormWalk.show(editor, "services");
		Clicks.dialogs(Clicks.fill("values.Disk size", "much"),
				shells -> shells.stream().map(Shell::getDefaultButton).anyMatch(add -> add != null && !add.isEnabled()),
				Clicks.fill("values.Disk size", "30G"), Clicks.button("Add"), Clicks.button("Change Storage"));
		Clicks.press("services.outline.add-guest");
		awaitTitles("services", "Guest: vm5", "Cluster-managed guest: vm5");
		String added = editor.document().get();
		assertTrue(added.contains("vm vm5 in primary_n01") && added.contains("volume vm5 30GiB"), added);
		Clicks.dialogs(Clicks.button("Remove All"));
		Clicks.press("services.outline.remove");
		Workbench.await(() -> editor.document().get().equals(tutorial), editor.document()::get);
		editor.undo();
		assertEquals(added, editor.document().get());
		editor.undo();
		assertEquals(tutorial, editor.document().get());
	}

	@Test
	void aPastedColumnFillsTheRowsBelowInOneStepOrNotAtAll() throws Exception {
		DesignEditor editor = FormPagesTest.opened(FormPagesTest.NETWORK);
		Clicks.select("network.outline", "Nodes");
		awaitTitles("network", "Nodes");
		Tree table = Workbench.find(Tree.class, "network.addresses");
		for (String wrong : List.of("10.20.0.7\nsoon", "10.20.0.7\n10.20.0.8\n10.20.0.9", "10.20.0.7\t10.20.0.8")) {
			List<String> told = Clicks.dialogs(Clicks.button("OK"));
			FormPagesTest.openCell(table, 0).insert(wrong);
			Workbench.await(() -> !told.isEmpty(), "nothing was refused");
			assertEquals(FormPagesTest.TEXT, editor.document().get());
			Workbench.await(() -> table.getDisplay().getActiveShell() == table.getShell(), "the dialog stays");
		}
		FormPagesTest.openCell(table, 0).insert("10.20.0.7\r\n10.20.0.8\r\n");
		Workbench.await(() -> editor.document().get().matches("(?s).*node a.*10.20.0.7\n.*node b.*10.20.0.8\n.*"),
				editor.document()::get);
		editor.undo();
		assertEquals(FormPagesTest.TEXT, editor.document().get());
	}
}
