package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.swt.widgets.Control;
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
		awaitTitles("services", "Service: db");
		Clicks.dialogs(Clicks.fill("values.size", "50G"), Clicks.fill("values.mount", "/var/lib/postgresql/wal"),
				Clicks.button("OK"));
		Clicks.press("services.outline.add-volume");
		awaitService("drbd db", "db_fs on db", "drbd wal", "wal_fs on wal", "ip 192.168.10.50/24", "pgsql postgresql");
		awaitTitles("services", "Resource: wal_fs");
		Clicks.press("services.outline.down");
		awaitService("drbd db", "db_fs on db", "ip 192.168.10.50/24", "drbd wal", "wal_fs on wal", "pgsql postgresql");
		editor.undo();
		editor.undo();
		assertEquals(postgresql(), editor.document().get());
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
